/* test_next_commands.c -- what the dock says that redis-cli will send next is what it sends next. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "viz/panels/dock/next_commands.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_next_commands_suite(void);

#define CHARS_SEEN 50u /* of a long line, at the width of Details */

/* Keys in one slot that need three MIGRATEs, slots of two owners, empty ones; replicas are not told. */
static const char moves[] = "local c = cluster { primaries = 4, replicas = 1, formed = true }\n"
                            "for i = 1, 25 do c:set('{cart58}:' .. i, i) end\n"
                            "wait '1s'\n"
                            "c:move_slot(1179, c.n3)\n"
                            "wait '3s'\n"
                            "c:reshard { slots = '4094-4098', to = c.n4 }\n"
                            "wait '3s'\n"
                            "c:move_slot(1179, c.n1, { dies_after = 25 })\n"
                            "wait '1s'\n";

/* The row of a command that has been sent, as the tab shows it. */
static bool is_shown_as_sent(Bench *bench, const char *line)
{
    char row[NEXT_LINE + 16];
    size_t known = strcspn(line, "."); /* "MIGRATE n3 ..." */
    if (known > CHARS_SEEN) known = CHARS_SEEN;
    snprintf(row, sizeof(row), " %08X \"%.*s", theme_get(THEME_DARK)->text, (int)known, line);
    frame(bench);
    return draw_occurs(&bench->app.list, row) > 0;
}

static void next_command_is_the_next_one(void)
{
    Bench bench;
    bench_open(&bench, moves);
    run_show_panel(&bench.app, DOCK_COMMANDS);
    go(&bench, 12 * SIM_SEC);
    App *app = &bench.app;
    uint32_t compared = 0, named = 0;
    for (uint32_t i = 0; i < app->index.orders.count; i++) {
        const IndexEntry *order = &app->index.orders.items[i];
        TraceRecord record;
        NextCommand next;
        trace_get(app->source.trace, order->seq, &record);
        if (record.type != TRACE_CALL_SENT) continue;
        TraceText command = record.u.CALL_SENT.command;
        if (command.size > 13 && memcmp(command.chars, "CLUSTER NODES", 13) == 0) continue;
        model_seek_record(&app->model, order->seq - 1);
        if (next_commands(&app->model, &app->index, 1, &next) == 0) continue;
        model_seek_record(&app->model, order->seq);
        bool is_right = next.host == record.host && is_shown_as_sent(&bench, next.line);
        if (!is_right)
            printf("\n  %.4f s: n%u> %.*s, not n%u> %s", (double)order->time / 1e9,
                   record.host + 1u, (int)command.size, command.chars, next.host + 1u, next.line);
        CU_ASSERT_TRUE(is_right);
        compared++;
        named += strstr(next.line, "MIGRATE n3 {cart58}:") != NULL;
    }
    CU_ASSERT_TRUE(compared > 50);
    CU_ASSERT_EQUAL(named, 3);
    bench_close(&bench);
}

/* Nobody goes on when the operator is dead, nor when all is done. */
static void no_command_follows_the_end(void)
{
    Bench bench;
    NextCommand next[NEXT_MAX];
    bench_open_at(&bench, moves, 4 * SIM_SEC);
    CU_ASSERT_TRUE(bench.app.model.operation.done);
    CU_ASSERT_EQUAL(next_commands(&bench.app.model, &bench.app.index, NEXT_MAX, next), 0);
    go(&bench, 12 * SIM_SEC);
    CU_ASSERT_TRUE(bench.app.model.operation.is_broken);
    CU_ASSERT_EQUAL(next_commands(&bench.app.model, &bench.app.index, NEXT_MAX, next), 0);
    bench_close(&bench);
}

/* A node that is down answers nothing: the row says so, in whole words. */
static void command_without_a_reply_says_why(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "c:move_slot(1179, c.n3, { pace = '300ms', background = true })\n"
                       "wait '1s'\n"
                       "c.n3:kill()\n"
                       "wait '1s'\n");
    run_show_panel(&bench.app, DOCK_COMMANDS);
    go(&bench, 2 * SIM_SEC);
    frame(&bench);
    CU_ASSERT_TRUE(draw_occurs(&bench.app.list, "\"connection closed\"") > 0);
    bench_close(&bench);
}

void test_next_commands_suite(void)
{
    CU_pSuite suite = CU_add_suite("next commands", NULL, NULL);
    CU_ADD_TEST(suite, next_command_is_the_next_one);
    CU_ADD_TEST(suite, no_command_follows_the_end);
    CU_ADD_TEST(suite, command_without_a_reply_says_why);
}
