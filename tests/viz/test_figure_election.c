/* test_figure_election.c -- the meters, marks and phases of the election figure equal the run. */
#include "tests/viz/figure_bench.h"

#include "sim/trace/record.h"
#include "tests/support/script_run.h"
#include "viz/figures/election/voters.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

static void a_voter_that_refuses_requests_does_not_seem_to_refuse_its_vote(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { replicas = 1, formed = true, node_timeout = '1s' }\n"
                       "wait '8s'\n"
                       "figure { 'election', c }\n"
                       "beat 'Silence.' c.n1:kill() wait '100ms'\n"
                       "beat 'Down.' wait_until(function() return c:states() == 0 end, '9s')\n"
                       "beat 'Elected.' wait_until(function() return c:owner(0) end, '9s')\n");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "refuse"));
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "refused") && still_has_text(still, "refuses"));
    still = still_of_beat(&bench, 3);
    CU_ASSERT(still_has_text(still, "refused") && !still_has_text(still, "refuses"));
    bench_close(&bench);
}

void test_figure_election_suite(void);

enum { N1, N2, N3, N4 };

static void open_file(Bench *bench, const char *path)
{
    size_t size = 0;
    char *source = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    /* The checks describe one run, in which a primary is the first to reach the quorum. */
    Text text = {0};
    text_append(&text, "replay { edition = 2, settings = { profile = 'redis-7.0' } } %s", source);
    bench_open(bench, text_chars(&text));
    text_deinit(&text);
    free(source);
}

/* Checks the boxes of a meter from the left. `wanted` has a letter for each: counted, pending, refused or silent. */
static void expect_meter(const Diagram *still, const char *name, const char *wanted)
{
    char letters[64] = "";
    for (uint32_t i = 0, count = 0; i < still->objects.count && count + 1 < sizeof(letters); i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_VOTER && strcmp(object->name, name) == 0)
            letters[count++] = "cprs"[object->state];
    }
    if (strcmp(letters, wanted) != 0) printf("\n  %s: got %s, want %s\n", name, letters, wanted);
    CU_ASSERT_STRING_EQUAL(letters, wanted);
}

static void parts_appear_as_the_lesson_introduces_them(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/09-anatomy-of-a-failover.lua");

    const Diagram *still = still_of_beat(&bench, 3);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, N2, "timer"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_VOTER), 0);
    CU_ASSERT_FALSE(still_has_text(still, "FAIL"));
    still = still_of_beat(&bench, 6);
    expect_meter(still, "suspects", "cps");
    const DiagramObject *note = diagram_find(still, OBJECT_FLAG, HOST_NONE, "PFAIL");
    CU_ASSERT(note && note->host == diagram_find(still, OBJECT_VOTER, HOST_NONE, "suspects")->host);
    CU_ASSERT_FALSE(still_has_text(still, "report"));
    still = still_of_beat(&bench, 7);
    CU_ASSERT(still_has_text(still, "report") && still_has_text(still, "n1: FAIL"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_FLAG, N1, "FAIL"));
    still = still_of_beat(&bench, 8);
    expect_meter(still, "suspects", "ccs");
    expect_meter(still, "votes", "");
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_FLAG, N2, "refuses clients"));
    still = still_of_beat(&bench, 9);
    expect_meter(still, "votes", "ccs");
    CU_ASSERT_FALSE(still_has_text(still, "Silence"));

    /* n4 is a voter now, but the meters keep what was counted. */
    CU_ASSERT(bench.app.model.hosts.items[N4].is_primary);
    expect_meter(still, "suspects", "ccs");
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_VOTER, N1, "votes"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_VOTER, N4, "votes"));
    still = still_of_beat(&bench, 10);
    CU_ASSERT_TRUE(still_has_text(still, "Silence"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_VOTER), 0);
    bench_close(&bench);
}

static void each_kind_of_failure_is_explained(void)
{
    static const struct {
        const char *meter, *boxes, *text;
    } beats[] = {{"reaches", "ccc", "a quorum"},    {"reaches", "css", "Refuses clients"},
                 {"votes", "ccs", "n1 is cut off"}, {"votes", "ccp", "manual failover"},
                 {"votes", "", "without votes"},    {"suspects", "css", "No quorum is left"},
                 {"suspects", "ccs", "no replica"}, {"suspects", "ppp", "n2 answers again"}};
    static Bench bench;
    open_file(&bench, "tests/viz/scenarios/elections.lua");
    for (uint32_t i = 0; i < ARRAY_LENGTH(beats); i++) {
        const Diagram *still = still_of_beat(&bench, i + 1);
        expect_meter(still, beats[i].meter, beats[i].boxes);
        if (!still_has_text(still, beats[i].text)) printf("\n  no \"%s\"\n", beats[i].text);
        CU_ASSERT_TRUE(still_has_text(still, beats[i].text));
    }
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "suspected"));
    bench_close(&bench);
}

/* Both replicas ask at once, and each is nearer to one of the two voters. */
static void a_split_vote_shows_the_refusal(void)
{
    static Bench bench;
    bench_open(
        &bench,
        "local c = cluster { primaries = 3, replicas = 2, formed = true, node_timeout = '2s',\n"
        "                    link = { latency = '120ms', jitter = '0ms' } }\n"
        "profile { name = 'redis-7.0', rules = { ['rank-delay'] = false, ['election-jitter'] = "
        "false } }\n"
        "local a, b = table.unpack(c:replicas_of(c.n1))\n"
        "link(a, c.n3, { latency = '500ms' }) link(b, c.n2, { latency = '500ms' })\n"
        "local refusals = 0\n"
        "on('vote_refused', function(e) if e.node:role() == 'primary' then refusals = refusals + 1 "
        "end end)\n"
        "wait '5s' figure { 'election' } beat 'n1 crashes.' c.n1:kill()\n"
        "wait_until(function() return refusals == 2 end, '20s') wait '600ms'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    expect_meter(still, "votes", "crs");
    CU_ASSERT_TRUE(still_has_text(still, "refuses: it has voted for n"));
    bench_close(&bench);
}

static void counts_cover_the_whole_cluster(void)
{
    static const struct {
        const char *cluster;
        uint32_t voters;
    } rows[] = {
        {"node {}:addslotsrange(0, 16383)", 1},
        {"cluster { primaries = 6, replicas = 1, formed = true, node_timeout = '1s' }", 6},
        {"cluster { primaries = 30, replicas = 1, formed = true, node_timeout = '1s' }", 30}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        static Bench bench;
        char source[200];
        snprintf(source, sizeof(source), "wait '1s' %s wait '1s' find('n1'):kill() wait '5s'",
                 rows[i].cluster);
        bench_open(&bench, source);
        CU_ASSERT_EQUAL(still_count(still_at(&bench, FIGURE_ELECTION, SIM_MS), OBJECT_VOTER), 0);
        const Diagram *still = still_at(&bench, FIGURE_ELECTION, 7 * SIM_SEC);
        CU_ASSERT_EQUAL(still_count(still, OBJECT_VOTER), rows[i].voters * (i == 0 ? 1 : 2));
        CU_ASSERT_TRUE(still_has_text(still, i == 0 ? "no replica" : "wins"));
        const DiagramObject *crashed = diagram_find(still, OBJECT_VOTER, N1, "suspects");
        CU_ASSERT_TRUE(crashed && crashed->state == VOTER_SILENT);
        bench_close(&bench);
    }
}

/* Only n1 and n2 have slots, and the hosts have held reports about n1 in an earlier cluster. */
static void the_deciding_reports_are_those_of_the_trace(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 6, node_timeout = '2s', formed = true }\n"
                       "c.n1:kill() wait '4s'\n"
                       "for _, each in ipairs(c.nodes) do each:restart { wipe = true } end\n"
                       "wait '1s' c.n1:addslotsrange(0, 99) c.n2:addslotsrange(100, 16383)\n"
                       "for i = 2, 6 do c.nodes[i]:meet(c.n1) end\n"
                       "wait '5s' c.n6:replicate(c.n1) wait '8s' c.n1:kill() wait '18s'\n");

    const Diagram *still = still_at(&bench, FIGURE_ELECTION, 33 * SIM_SEC);

    TraceRecord failed = {0};
    uint64_t crash = trace_last_at(bench.app.source.trace, 18 * SIM_SEC);
    Records records = records_between(&bench.app.index.records, TRACE_FAILED, crash, UINT64_MAX);
    CU_ASSERT_TRUE(records_take_first(&records, &failed) && failed.host != N2);
    const DiagramObject *own = diagram_find(still, OBJECT_VOTER, failed.host, "suspects");
    CU_ASSERT_TRUE(own && own->state == VOTER_COUNTED);
    CU_ASSERT_TRUE(still_has_text(still, "marked it FAIL with 2 reports."));
    CU_ASSERT_TRUE(still_has_text(still, "lost elections"));
    bench_close(&bench);
}

static void votes_that_never_arrive_are_named(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/incidents/closed-bus-port.lua");
    const Diagram *still = still_at(&bench, FIGURE_ELECTION, 200 * SIM_SEC);
    CU_ASSERT_TRUE(still_has_text(still, "Votes sent: 2. Received in time: 0."));
    bench_close(&bench);
}

static void a_living_suspect_is_drawn_as_it_is(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/09-anatomy-of-a-failover.lua");
    uint32_t crossed = diagram_find(still_of_beat(&bench, 6), OBJECT_VOTER, N1, "suspects")->count;
    const Diagram *still = still_of_beat(&bench, 12);
    CU_ASSERT(diagram_find(still, OBJECT_VOTER, N1, "suspects")->count < crossed);
    CU_ASSERT(still_has_text(still, "loses a link") && !still_has_text(still, "no reply"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_PILL, HOST_NONE, "PING"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 13), "no reply"));
    bench_close(&bench);
}

/* An arrow without room is left out, which no other check notices. */
static void a_portrait_area_has_room_for_both_votes(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/09-anatomy-of-a-failover.lua");
    lesson_set_bare(&bench.app, FIGURE_PORTRAIT);
    const Diagram *still = still_of_beat(&bench, 9);
    CU_ASSERT(diagram_find(still, OBJECT_PILL, N2, "V") &&
              diagram_find(still, OBJECT_PILL, N3, "V"));
    Text words = {0};
    description_write(&still->description, " ", &words);
    CU_ASSERT_PTR_NOT_NULL(
        strstr(words.chars, "n2 and n3 have voted for n4. n4 has votes from 2 of 3"));
    text_clear(&words);
    expect_meter(still, "suspects", "ccs");
    expect_meter(still, "votes", "ccs");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 10), "Vote: "));
    description_write(&still_of_beat(&bench, 6)->description, " ", &words);
    CU_ASSERT(strstr(words.chars, ". n3 suspects n1. ") && !strstr(words.chars, "n2 suspect"));
    text_deinit(&words);
    bench_close(&bench);
}

/* Checks which nodes are drawn within a shape. `wanted` has the digits of their names, from the left. */
static void expect_within(const Diagram *still, const char *shape, const char *wanted)
{
    const DiagramObject *frame = diagram_find(still, OBJECT_SHAPE, HOST_NONE, shape);
    char numbers[16] = "";
    for (uint32_t i = 0, count = 0;
         frame && i < still->objects.count && count + 1 < sizeof(numbers); i++) {
        const DiagramObject *node = &still->objects.items[i];
        if (node->kind == OBJECT_NODE && rect_meets(frame->bounds, node->bounds))
            numbers[count++] = node->name[1];
    }
    CU_ASSERT_STRING_EQUAL(numbers, wanted);
}

static void the_quorums_of_two_candidates_overlap(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/21-elections.lua");
    expect_meter(still_of_beat(&bench, 3), "ballots", "pppppp");
    const Diagram *still = still_of_beat(&bench, 6);
    expect_meter(still, "ballots", "ccpccp");
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, N3, "refused"));
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 7), "may vote again"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 7), "even in epoch 12"));
    still = still_of_beat(&bench, 8);
    const DiagramObject *candidate = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "wait");
    const DiagramObject *voter = diagram_find(still, OBJECT_SHAPE, N3, "wait");
    CU_ASSERT_FATAL(candidate && voter && still_has_text(still, "may vote again"));
    CU_ASSERT_DOUBLE_EQUAL(candidate->bounds.w / voter->bounds.w, 2, 0.05);
    still = still_of_beat(&bench, 9);
    CU_ASSERT(still_has_text(still, "0.5 s fixed + ") && still_has_text(still, "random") &&
              still_has_text(still, "for less data"));
    still = still_of_beat(&bench, 11);
    expect_meter(still, "ballots", "ccccppp");
    expect_within(still, "solid frame", "234");
    expect_within(still, "overlap", "34");
    bench_close(&bench);
}

static void two_quorums_of_five_share_one_voter(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 5, replicas = 1, formed = true }\n"
                       "wait '1s' figure { 'election', c, show = 'frames' } beat 'Two.'\n");
    expect_within(still_of_beat(&bench, 1), "overlap", "3");
    bench_close(&bench);
}

static void copies_and_voters_lie_apart(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/24-guarantees.lua");
    const DiagramObject *cart = diagram_find(still_of_beat(&bench, 11), OBJECT_KEY, N4, NULL);
    CU_ASSERT_STRING_EQUAL(cart ? cart->value : "", "mug");
    const Diagram *still = still_of_beat(&bench, 12);
    expect_within(still, "solid frame", "14");
    expect_within(still, "overlap", "");
    CU_ASSERT(still_has_text(still, "Voted for n7: 2 of 3"));
    const DiagramObject *copy = diagram_find(still, OBJECT_KEY, N4, NULL);
    CU_ASSERT(copy && copy->state == KEY_LOST);
    still = still_of_beat(&bench, 13);
    copy = diagram_find(still, OBJECT_SHAPE, N1, "mug");
    CU_ASSERT(copy && copy->state == KEY_SHOWN && still_has_text(still, "on disk"));
    CU_ASSERT(still_has_text(still, "not simulated") &&
              diagram_find(still, OBJECT_SHAPE, HOST_NONE, "overlap"));
    CU_ASSERT(still_has_text(still, "frozen") && !still_has_text(still, "votes no"));
    CU_ASSERT(!still_has_text(still, "Vote for me?"));
    still = still_of_beat(&bench, 14);
    CU_ASSERT(still_has_text(still, "votes no") && still_has_text(still, "Vote for me?"));
    CU_ASSERT(still_has_text(still, "Raft, not simulated"));
    bench_close(&bench);
}

static void a_view_holds_the_nodes_that_reply(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { replicas = 1, formed = true, node_timeout = '1s' }\n"
                       "figure { 'election', c, observer = c.n3, show = 'view' }\n"
                       "beat 'Silence.' c.n1:kill() c.n2:freeze() wait '3s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    expect_within(still, "view", "3456");
    expect_meter(still, "reaches", "css");
    CU_ASSERT(still_has_text(still, "crashed") && still_has_text(still, "frozen"));
    bench_close(&bench);
}

static void a_new_node_does_not_inherit_the_failure_of_its_host(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true, node_timeout = '1s' }\n"
                       "c.n1:kill() wait '4s'\n"
                       "for _, each in ipairs(c.nodes) do each:restart { wipe = true } end\n"
                       "wait '100ms'\n"
                       "for i, each in ipairs(c.nodes) do each:addslotsrange(i, i) end\n"
                       "c.n2:meet(c.n1) c.n3:meet(c.n1) wait '5s'\n"
                       "figure { 'election', c, subject = c.n1 }\n"
                       "beat 'A new cluster.' wait '100ms'\n");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "Silence"));
    bench_close(&bench);
}

static void all_four_votes_of_five_primaries_are_drawn(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 5, replicas = 1, formed = true,\n"
                       "  node_timeout = '1s' } wait '12s'\n"
                       "figure { 'election', c } beat 'a' c.n1:kill() wait '4s'");
    const Diagram *still = still_of_beat(&bench, 1);
    for (HostId voter = N2; voter < 5; voter++)
        CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_PILL, voter, "V"));
    bench_close(&bench);
}

static void the_votes_of_a_manual_failover_are_apart(void)
{
    static Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 3, replicas = 1, formed = true } wait '1s'\n"
               "figure { 'election', c, subject = c.n1 } beat 'a'\n"
               "local r = c:replicas_of(c.n1)[1] link(c.n1, r, { latency = '10ms' })\n"
               "link({ c.n2, c.n3 }, r, { latency = '200ms' }) r:failover()\n"
               "wait_until(function() return r:role() == 'primary' end, '2s') wait '2ms'");
    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *below = diagram_find(still, OBJECT_PILL, N1, "V");
    const DiagramObject *far = diagram_find(still, OBJECT_PILL, N3, "V");
    CU_ASSERT(below && below->bounds.x < diagram_find(still, OBJECT_NODE, N1, NULL)->bounds.x + 10);
    CU_ASSERT(far &&
              far->bounds.x + far->bounds.w < diagram_find(still, OBJECT_NODE, N3, NULL)->bounds.x);
    bench_close(&bench);
}

static void only_a_voter_of_redis_pauses_after_its_vote(void)
{
    static Bench bench;
    for (int is_valkey = 0; is_valkey <= 1; is_valkey++) {
        Text script = {0};
        text_append(&script,
                    "profile '%s'\n"
                    "local c = cluster { replicas = 1, formed = true, node_timeout = '1s' }\n"
                    "wait '12s' cut(c:replicas_of(c.n1)[1], c.n3) c.n1:kill()\n"
                    "local voted on('vote_granted', function() voted = true end)\n"
                    "wait_until(function() return voted end, '9s')\n"
                    "figure { 'election', c, subject = c.n1, show = 'rounds' }\n"
                    "beat 'a' wait '1.9s'",
                    is_valkey ? "valkey-9.1" : "redis-7.0");
        bench_open(&bench, script.chars);
        const Diagram *still = still_of_beat(&bench, 1);
        CU_ASSERT_EQUAL(still_has_text(still, "no vote"), !is_valkey);
        CU_ASSERT_EQUAL(still_has_text(still, "may vote again"), is_valkey);
        bench_close(&bench);
        text_deinit(&script);
    }
}

void test_figure_election_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_election", NULL, NULL);
    CU_ADD_TEST(suite, parts_appear_as_the_lesson_introduces_them);
    CU_ADD_TEST(suite, a_portrait_area_has_room_for_both_votes);
    CU_ADD_TEST(suite, a_living_suspect_is_drawn_as_it_is);
    CU_ADD_TEST(suite, each_kind_of_failure_is_explained);
    CU_ADD_TEST(suite, a_split_vote_shows_the_refusal);
    CU_ADD_TEST(suite, counts_cover_the_whole_cluster);
    CU_ADD_TEST(suite, the_deciding_reports_are_those_of_the_trace);
    CU_ADD_TEST(suite, votes_that_never_arrive_are_named);
    CU_ADD_TEST(suite, the_quorums_of_two_candidates_overlap);
    CU_ADD_TEST(suite, two_quorums_of_five_share_one_voter);
    CU_ADD_TEST(suite, copies_and_voters_lie_apart);
    CU_ADD_TEST(suite, a_voter_that_refuses_requests_does_not_seem_to_refuse_its_vote);
    CU_ADD_TEST(suite, a_new_node_does_not_inherit_the_failure_of_its_host);
    CU_ADD_TEST(suite, a_view_holds_the_nodes_that_reply);
    CU_ADD_TEST(suite, all_four_votes_of_five_primaries_are_drawn);
    CU_ADD_TEST(suite, the_votes_of_a_manual_failover_are_apart);
    CU_ADD_TEST(suite, only_a_voter_of_redis_pauses_after_its_vote);
}
