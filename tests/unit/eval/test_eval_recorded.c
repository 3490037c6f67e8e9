/* test_eval_recorded.c -- scripts get the replies that redis-server 7.0.15 gave them (protocol.md
 * §1.7): Lua 5.1 with its libraries, numbers, errors and grammar. */
#include "tests/support/fixture.h"
#include "tests/support/recorded.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

#define ROWS_LEAST 500

static void quote(Slice word, Text *line)
{
    text_append(line, "\"");
    for (uint32_t i = 0; i < word.size; i++)
        text_append(line, "\\x%02x", (unsigned char)word.chars[i]);
    text_append(line, "\" ");
}

static void expect_row(Fixture *fixture, uint32_t connection, const Recorded *row)
{
    Text line = {0}, got = {0}, told = {0};
    Slice words[RECORDED_WORDS];
    recorded_words(row, words);
    for (int i = 0; i < RECORDED_WORDS; i++) quote(words[i], &line);
    Command command = {
        .kind = CMD_CONN_CALL, .host = HOST_NONE, .text = slice_of(text_chars(&line))};
    command.u.number = connection;
    uint32_t call = fixture_submit(fixture, &command);
    SimTime limit = sim_now(fixture->sim) + 10 * SIM_SEC;
    while (sim_call_status(fixture->sim, call, NULL) == CALL_PENDING &&
           sim_now(fixture->sim) < limit)
        fixture_run(fixture, 100 * SIM_US);
    if (sim_call_status(fixture->sim, call, NULL) == CALL_DONE)
        recorded_escape(sim_call_resp(fixture->sim, call), &got);
    bool same = slice_equal(slice_of(text_chars(&got)), slice_of(text_chars(&row->reply)));
    text_append(&told, "%s\n      got  %s\n      want %s", text_chars(&row->script),
                text_chars(&got), text_chars(&row->reply));
    if (!same) printf("\n    %s", text_chars(&told));
    CU_assertImplementation(same, __LINE__, text_chars(&told), __FILE__, "", CU_FALSE);
    text_deinit(&line);
    text_deinit(&got);
    text_deinit(&told);
}

static void scripts_get_the_replies_of_redis_server(void)
{
    RecordedRows all;
    FixtureConfig config = fixture_config(1, 1, 0, 15000);
    Fixture fixture = fixture_open(&config);
    CU_ASSERT_TRUE_FATAL(recorded_read(&all, "tests/unit/eval/redis_scripts.txt"));
    CU_ASSERT_TRUE(all.rows.count >= ROWS_LEAST);
    fixture_run(&fixture, SIM_SEC);
    fixture_call(&fixture, 0, "CLUSTER ADDSLOTSRANGE 0 16383");
    fixture_run(&fixture, 3 * SIM_SEC);
    uint32_t connection = fixture_connect(&fixture, 0);
    for (uint32_t i = 0; i < all.rows.count; i++)
        expect_row(&fixture, connection, &all.rows.items[i]);
    recorded_free(&all);
    fixture_close(&fixture);
}

void test_eval_recorded_suite(void);
void test_eval_recorded_suite(void)
{
    CU_pSuite suite = CU_add_suite("eval: recorded replies", NULL, NULL);
    CU_add_test(suite, "scripts get the replies of redis-server",
                scripts_get_the_replies_of_redis_server);
}
