/* test_terminal_rows.c -- the rows of viz/terminal: folds, copying, size, time and history. */
#include "sim/base/hash/hash.h"
#include "tests/viz/terminal_fixture.h"

#include <CUnit/CUnit.h>

void test_terminal_rows_suite(void);

static const TerminalPosition start = {0, 0}, end = {UINT32_MAX, 0};

static const char *copied(TerminalFixture *f, TerminalPosition from, TerminalPosition to)
{
    text_clear(&f->result);
    terminal_copy(f->terminal, from, to, &f->result);
    return text_chars(&f->result);
}

static void a_reshard_is_folded(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_enter(f, "redis-cli --cluster reshard 10.0.0.1:6379\n5\n<2>\n<1>\ndone");
    CU_ASSERT_EQUAL(terminal_status(f->terminal).context, TERMINAL_IN_QUESTION);
    term_enter(f, "yes");
    term_expect(term_rows(f),
                "$ redis-cli --cluster reshard 10.0.0.1:6379\n"
                "+Cluster check\n"
                "[OK] All nodes agree about slots configuration.\n"
                ">>> Check for open slots...\n"
                ">>> Check slots coverage...\n"
                "[OK] All 16384 slots covered.\n"
                "How many slots do you want to move (from 1 to 16384)? 5\n"
                "What is the receiving node ID? # [n2]\n"
                "Please enter all the source node IDs.\n"
                "  Type 'all' to use all the nodes as source nodes for the hash slots.\n"
                "  Type 'done' once you entered all the source nodes IDs.\n"
                "Source node #1: # [n1]\n"
                "Source node #2: done\n"
                "+Plan for 5 slots\n"
                "Do you want to proceed with the proposed reshard plan (yes/no)? yes\n"
                "+3 earlier slots\n"
                "Moving slot 3 from 10.0.0.1:6379 to 10.0.0.2:6379: \n"
                "Moving slot 4 from 10.0.0.1:6379 to 10.0.0.2:6379: \n");
    uint32_t count = term_row_count(f);
    term_expect(term_explanation(f, count - 1),
                "Slot 4 moves from [n1] to [n2]. A dot appears for each key, if any.");
    term_expect(terminal_status(f->terminal).hops->tool, "reshard");

    Text folded = {0};
    terminal_copy(f->terminal, start, end, &folded);
    CU_ASSERT_FALSE(terminal_toggle_fold(f->terminal, 0));
    CU_ASSERT_TRUE(terminal_toggle_fold(f->terminal, count - 3));
    CU_ASSERT_PTR_NOT_NULL(strstr(term_rows(f), "-3 earlier slots\nMoving slot 0 "));
    term_expect(copied(f, start, end), text_chars(&folded));
    text_deinit(&folded);
    term_close(f);
}

static void a_progress_bar_is_one_short_row(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_enter(
        f, "redis-cli --cluster rebalance 10.0.0.1:6379 --cluster-weight <3>=0 --cluster-simulate");
    uint32_t last = term_row_count(f) - 1;
    CU_ASSERT_PTR_NOT_NULL(strstr(term_rows(f), "\n####################… 2,730 slots\n"));
    CU_ASSERT_EQUAL(strspn(copied(f, (TerminalPosition){last, 0}, end), "#"), 2730);
    term_expect(term_explanation(f, last - 1),
                "The plan moves 2,730 slots from [n3] to [n2]. Each # is a slot.");
    term_close(f);
}

static void copying_gives_the_full_text(void)
{
    static const char line[] = "<4> 10.0.0.4:6379@16379 slave <1> 0 1700000000000 1 connected\n";
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_record(f, "section", "nodes\t0");
    term_record(f, "output", line);
    term_expect(term_rows(f), "(n4)# 10.0.0.4:6379@16379 slave # … 1 connected\n");
    term_expect(copied(f, start, end), term_expand(f, line));
    term_expect(copied(f, (TerminalPosition){0, 14}, (TerminalPosition){0, 2}),
                term_expand(f, "<4> 10.0"));
    f->options.shows_full = true;
    term_seek(f, f->model.state.seq);
    term_expect(term_rows(f) + strlen("(n4)"), term_expand(f, line));
    term_close(f);
}

static void any_bytes_stay_text(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_record(f, "output", "a\tb\x1b[2J\r<b>*x*\xff\xe2\x80\x8f \xc3");
    term_record(f, "output", "\xa9\r");
    term_record(f, "output", "\n\n");
    term_expect(term_rows(f), "a       b\\x1b[2J\\x0d<b>*x*\\xff\\xe2\\x80\\x8f é\n\n");
    term_close(f);
}

static void long_output_has_few_rows(void)
{
    static const struct {
        const char *piece, *label;
    } rows[] = {{"line\n", "+99,980 more lines"}, {"€€€x", " more bytes"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        TerminalFixture *f = term_open(FORMED_CLUSTER);
        Text part = {0};
        for (int k = 0; k < 5000; k++) text_append(&part, "%s", rows[i].piece);
        for (int k = 0; k < 20; k++) term_record(f, "output", text_chars(&part));
        CU_ASSERT_EQUAL(term_row_count(f), 21);
        CU_ASSERT_PTR_NOT_NULL(strstr(term_rows(f), rows[i].label));
        CU_ASSERT_EQUAL(strlen(copied(f, start, (TerminalPosition){20, UINT32_MAX})),
                        20 * part.size - (i == 0));

        term_record(f, "prompt", "$ ");
        CU_ASSERT_TRUE(terminal_toggle_fold(f->terminal, 10));
        terminal_take_unchanged(f->terminal);
        term_record(f, "input", "help");
        CU_ASSERT_TRUE(term_row_count(f) > 900);
        CU_ASSERT_EQUAL(terminal_take_unchanged(f->terminal), term_row_count(f) - 1);
        text_deinit(&part);
        term_close(f);
    }
}

static size_t size_of_rows(const char *rows, uint32_t count)
{
    size_t size = 0;
    for (uint32_t i = 0; i < count; i++) size += strcspn(rows + size, "\n") + 1;
    return size;
}

/* The records come in any order, and some are malformed, as in a damaged file. */
static void going_back_gives_the_same_rows(void)
{
    static const char *const records[][2] = {{"prompt", "$ "},
                                             {"prompt", ""},
                                             {"input", "get <1>\nx"},
                                             {"output", "."},
                                             {"output", "a\r"},
                                             {"output", "\n"},
                                             {"output", "Moving slot 1\nMoving slot 2\n"},
                                             {"output", "-> \nMOVED \nslave0:\n"},
                                             {"output", "<2> :0@0 slave\n"},
                                             {"section", "moves"},
                                             {"section", "check"},
                                             {"section", "plan\t-1"},
                                             {"section", "nodes\t999"},
                                             {"section", "info"},
                                             {"section", "log"},
                                             {"section", "redirect"},
                                             {"request", "1"},
                                             {"reply", "2\tmoved\t77"},
                                             {"tool", ""},
                                             {"action", ""},
                                             {"interrupt", ""},
                                             {"clear", ""},
                                             {"other", "x"}};
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    Text seen[600] = {0};
    uint64_t seqs[ARRAY_LENGTH(seen)];
    for (uint32_t i = 0; i < ARRAY_LENGTH(seen); i++) {
        const char *const *record = records[hash_u64(HASH_START, i) % ARRAY_LENGTH(records)];
        term_record(f, record[0], record[1]);
        seqs[i] = f->model.state.seq;
        text_append(&seen[i], "%s", term_rows(f));
        size_t same = size_of_rows(text_chars(&seen[i]), terminal_take_unchanged(f->terminal));
        if (i > 0) CU_ASSERT_NSTRING_EQUAL(text_chars(&seen[i]), text_chars(&seen[i - 1]), same);
    }
    for (uint32_t i = ARRAY_LENGTH(seen); i-- > 0;) {
        term_seek(f, seqs[i]);
        term_expect(term_rows(f), text_chars(&seen[i]));
        text_deinit(&seen[i]);
    }
    term_close(f);
}

static void a_record_cannot_name_a_later_host(void)
{
    Error err;
    TerminalFixture *f = term_open(FORMED_CLUSTER);
    term_record(f, "request", "6\tPING");
    uint64_t request = f->model.state.seq;
    CU_ASSERT_TRUE(script_do(f->run.script, "client { name = 'shop' }", &err));
    script_run(f->run.script, f->model.time + SIM_SEC, &err);
    terminal_reset(f->terminal);
    term_seek(f, trace_count(f->model.trace));
    CU_ASSERT_EQUAL(terminal_status(f->terminal).hops->count, 1);
    term_seek(f, request);
    CU_ASSERT_EQUAL(terminal_status(f->terminal).hops->count, 0);
    term_close(f);
}

static void the_history_outlasts_the_run(void)
{
    TerminalFixture *f = term_open(FORMED_CLUSTER), *other = term_open(FORMED_CLUSTER);
    term_enter(f, "sleep 1\nsleep 1\n\nredis-cli -h n2\nping");
    term_expect(terminal_status(f->terminal).short_prompt, "n2> ");
    term_expect(terminal_history(f->terminal, 1), "ping");
    CU_ASSERT_PTR_NULL(terminal_history(f->terminal, 2));
    term_seek(f, 0);
    term_seek(f, trace_count(f->model.trace));

    terminal_update(f->terminal, &other->model, &other->index.records, f->options);
    CU_ASSERT_EQUAL(term_row_count(f), 0);
    term_expect(terminal_history(f->terminal, 1), "redis-cli -h n2");
    term_expect(terminal_history(f->terminal, 2), "sleep 1");
    CU_ASSERT_PTR_NULL(terminal_history(f->terminal, 3));
    term_close(other);
    term_close(f);
}

static void the_script_has_rows_on_request(void)
{
    TerminalFixture *f =
        term_open(FORMED_CLUSTER "print('a\\n  b', 2) report('keys', 7) terminal 'sleep 1' "
                                 "expect(true, 'up') expect(false, 'fast')");
    term_expect(term_rows(f), "$ sleep 1\n");
    f->options.shows_script = true;
    term_seek(f, f->model.state.seq);
    term_expect(term_rows(f), "a\n  b 2\nkeys: 7\n$ sleep 1\nPassed: up\nFailed: fast\n");
    term_close(f);
}

void test_terminal_rows_suite(void)
{
    CU_pSuite suite = CU_add_suite("terminal rows", NULL, NULL);
    CU_add_test(suite, "a reshard is folded", a_reshard_is_folded);
    CU_add_test(suite, "a progress bar is one short row", a_progress_bar_is_one_short_row);
    CU_add_test(suite, "copying gives the full text", copying_gives_the_full_text);
    CU_add_test(suite, "any bytes stay text", any_bytes_stay_text);
    CU_add_test(suite, "long output has few rows", long_output_has_few_rows);
    CU_add_test(suite, "going back gives the same rows", going_back_gives_the_same_rows);
    CU_add_test(suite, "a record cannot name a later host", a_record_cannot_name_a_later_host);
    CU_add_test(suite, "the history outlasts the run", the_history_outlasts_the_run);
    CU_add_test(suite, "the script has rows on request", the_script_has_rows_on_request);
}
