/* test_terminal_complete.c -- Tab, the suggestion keys, and a click on a node (viz/terminal/complete.h). */
#include "tests/viz/terminal_fixture.h"
#include "viz/terminal/complete.h"

#include <CUnit/CUnit.h>

void test_terminal_complete_suite(void);

static void tab_completes_by_context(void)
{
    static const char *const rows[][2] = {
        {"red", "redis-"},
        {"redis-", ""},
        {"redis-cli --cl", "--cluster "},
        {"redis-cli -h n2", "10.0.0.2 "},
        {"redis-cli -p ", "6379 "},
        {"redis-cli -a 'x | y' HGETA", "HGETALL "},
        {"redis-cli hexp", ""},
        {"redis-cli -h n1 cluster countk", "countkeysinslot "},
        {"redis-cli cluster forget n5", "<5> "},
        {"redis-cli get n5", ""},
        {"redis-cli get ca", "cart:mia "},
        {"redis-cli mset x ca", ""},
        {"redis-cli cluster nodes |gr", "grep "},
        {"redis-cli --cluster res", "reshard "},
        {"redis-cli --cluster check ", "10.0.0."},
        {"redis-cli --cluster del-node n1", "10.0.0.1:6379 "},
        {"redis-cli --cluster del-node -a x n1:6379 n4", "<4> "},
        {"redis-cli --cluster rebalance n1:6379 --cluster-weight n2", "<2>="},
        {"redis-cli --cluster call n1:6379 config rew", "rewrite "},
        {"tail n3", "n3/redis.log "},
        {"\" \\ \xff", ""},
    };
    TerminalFixture *f = term_open(FORMED_CLUSTER "terminal 'redis-cli -h n1 get cart:mia'");
    TerminalChoices choices = {0};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        terminal_complete(f->terminal, slice_of(rows[i][0]), &choices);
        term_expect(choices.common, term_expand(f, rows[i][1]));
    }
    term_enter(f, "redis-cli --cluster reshard 10.0.0.1:6379\n5");
    terminal_complete(f->terminal, (Slice){term_expand(f, "<3>"), 4}, &choices);
    term_expect(choices.common, term_expand(f, "<3>"));
    terminal_suggest(f->terminal, slice_of(""), &choices);
    CU_ASSERT_EQUAL(choices.list.count, 3);

    f->options.conceals_roles = true;
    term_seek(f, f->model.state.seq);
    terminal_suggest(f->terminal, slice_of(""), &choices);
    CU_ASSERT_EQUAL(choices.list.count, 6);
    terminal_choices_deinit(&choices);
    term_close(f);
}

static void tab_completes_the_keys_of_a_goal(void)
{
    TerminalFixture *f =
        term_open(FORMED_CLUSTER
                  "lab { 'One' } goal { 'Set.', hints = { 'A.', 'B.' }, solution = '', why = 'C.', "
                  "keys = { 'cart:zoe', 'cart two' }, check = function() return true end }");
    TerminalChoices choices = {0};
    f->options.goal = records_between(&f->index.records, TRACE_LAB, 0, UINT64_MAX).seqs[1];
    term_seek(f, f->model.state.seq);
    terminal_complete(f->terminal, slice_of("redis-cli set c"), &choices);
    term_expect(choices.common, "cart:zoe ");
    terminal_choices_deinit(&choices);
    term_close(f);
}

static void a_click_inserts_what_the_line_needs(void)
{
    static const char *const rows[][2] = {{"", "<2> "},
                                          {"redis-cli --cluster check", " 10.0.0.2:6379 "},
                                          {"redis-cli cluster meet ", "10.0.0.2 6379 "},
                                          {"redis-cli cluster replicate ", "<2> "}};
    TerminalFixture *f = term_open(FORMED_CLUSTER "client { name = 'shop' }");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        text_clear(&f->result);
        CU_ASSERT_FALSE(terminal_node_word(f->terminal, slice_of(rows[i][0]), 6, &f->result));
        CU_ASSERT_TRUE(terminal_node_word(f->terminal, slice_of(rows[i][0]), 1, &f->result));
        term_expect(text_chars(&f->result), term_expand(f, rows[i][1]));
    }
    term_close(f);
}

/* Taps a suggestion key, which must be among the first four, since a phone shows only those without scrolling. */
static void tap(TerminalFixture *f, const char *label, Text *line)
{
    TerminalChoices keys = {0};
    terminal_suggest(f->terminal, slice_of(text_chars(line)), &keys);
    uint32_t i = 0;
    while (i < keys.list.count && strcmp(keys.list.items[i].label, label) != 0) i++;
    CU_ASSERT_TRUE_FATAL(i < keys.list.count && i < 4);
    text_cut(line, keys.from);
    text_append(line, "%s", keys.list.items[i].text);
    terminal_choices_deinit(&keys);
}

static void taps_alone_create_a_cluster(void)
{
    static const char *const lines[][6] = {
        {"redis-cli", "--cluster", "create", "all 6 nodes", "--cluster-replicas 1"},
        {"yes"},
        {"sleep", "5"},
        {"redis-cli", "-c -p", "7001"},
        {"cluster", "info"}};
    TerminalFixture *f =
        term_open("cluster { primaries = 6, ip = '127.0.0.1', port = 7000 } wait '1s'");
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++) {
        Text line = {0};
        for (const char *const *label = lines[i]; *label; label++) tap(f, *label, &line);
        term_enter(f, text_chars(&line));
        text_deinit(&line);
    }
    CU_ASSERT_PTR_NOT_NULL(strstr(term_rows(f), "cluster_state:ok\n"));
    CU_ASSERT_PTR_NOT_NULL(strstr(term_rows(f), "cluster_known_nodes:6\ncluster_size:3\n"));
    term_expect(terminal_status(f->terminal).short_prompt, "7001> ");
    Text line = {0};
    term_enter(f, "shutdown");
    tap(f, "exit", &line);
    text_deinit(&line);
    term_close(f);
}

void test_terminal_complete_suite(void)
{
    CU_pSuite suite = CU_add_suite("terminal complete", NULL, NULL);
    CU_add_test(suite, "tab completes by context", tab_completes_by_context);
    CU_add_test(suite, "a click inserts what the line needs", a_click_inserts_what_the_line_needs);
    CU_add_test(suite, "taps alone create a cluster", taps_alone_create_a_cluster);
    CU_ADD_TEST(suite, tab_completes_the_keys_of_a_goal);
}
