/* test_figure_gossip.c -- the gossip figure shows who knows a fact, and the heartbeat that told it. */
#include "tests/viz/figure_bench.h"

#include "sim/trace/record.h"
#include "tests/support/script_run.h"
#include "viz/figures/gossip/lists.h"
#include "viz/figures/gossip/mesh.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>

void test_figure_gossip_suite(void);

enum { N1, N2, N3, N4, N5, N7 = 6 };

static void open_file(Bench *bench, const char *path)
{
    size_t size = 0;
    char *source = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    bench_open(bench, source);
    free(source);
}

static void open_scenario(Bench *bench)
{
    open_file(bench, "tests/viz/scenarios/gossip.lua");
}

static bool knows(const Diagram *still, HostId host)
{
    const DiagramObject *badge = diagram_find(still, OBJECT_SHAPE, host, "knows");
    CU_ASSERT_PTR_NOT_NULL_FATAL(badge);
    return badge && badge->state != 0;
}

static void knowledge_of_a_node_spreads(void)
{
    static Bench bench;
    open_scenario(&bench);
    const TraceState *state = &bench.app.model.state;

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "0 of 6") && still_has_text(still, "About the sender"));

    still = still_of_beat(&bench, 2);
    for (HostId host = 0; host < (HostId)N7; host++)
        CU_ASSERT_EQUAL(knows(still, host),
                        state_belief(state, host, state->hosts.items[N7].node)->known);
    CU_ASSERT_TRUE(still_has_text(still, "3 of 6") && still_has_text(still, "new to n"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), 3);

    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 3), "6 of 6"));
    bench_close(&bench);
}

static void slots_and_suspicions_are_facts_too(void)
{
    static Bench bench;
    open_scenario(&bench);
    const TraceState *state = &bench.app.model.state;

    const Diagram *still = still_of_beat(&bench, 4);
    for (HostId host = 0; host <= (HostId)N7; host++) {
        SlotsId slots = state_belief(state, host, state->hosts.items[N2].node)->slots;
        CU_ASSERT_EQUAL(knows(still, host), bitset_has(bitpool_words(state->slots, slots), 0));
    }
    CU_ASSERT_TRUE(still_has_text(still, "from n2 to") && still_has_text(still, "believes"));

    still = still_of_beat(&bench, 5);
    CU_ASSERT_TRUE(still_has_text(still, "know that n1"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_FLAG, N1, NULL));
    bench_close(&bench);
}

static void any_number_of_nodes_fits(void)
{
    static const struct {
        const char *nodes, *text;
    } rows[] = {{"", "No other node"},
                {"node {}", "No other node"},
                {"cluster { primaries = 6, replicas = 1, formed = true }", "Gossip about 3 nodes"},
                {"cluster { primaries = 30, replicas = 1, formed = true }", "49 more nodes"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        static Bench bench;
        char source[200];
        snprintf(source, sizeof(source), "%s figure { 'gossip' } beat 'Gossip.' wait '2s'",
                 rows[i].nodes);
        bench_open(&bench, source);
        CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 1), rows[i].text));
        bench_close(&bench);
    }
}

static uint32_t pair_state(const Diagram *still, const char *pair)
{
    const DiagramObject *line = diagram_find(still, OBJECT_ARROW, HOST_NONE, pair);
    return line ? line->state : PAIR_NONE;
}

static void the_mesh_shows_connections_cuts_and_suspicions(void)
{
    static Bench bench;
    bench_open(
        &bench,
        "local c = cluster { primaries = 4, node_timeout = '2s' } wait '1s'\n"
        "figure { 'gossip', show = 'mesh' }\n"
        "beat 'One pair.' c.n1:meet(c.n2) wait '1s'\n"
        "beat 'All.' c.n2:meet(c.n3) c.n3:meet(c.n4) wait '10s' assert(c:links() == 12)\n"
        "beat 'Slots.' c.n1:addslots(1) c.n2:addslots(2) c.n4:addslots(4) wait '5s'\n"
        "beat 'Cuts.' cut(c.n1, c.n4) cut(c.n2, c.n4) wait '8s'\n"
        "figure { 'gossip', show = { 'mesh', 'timers' }, hide = 'flags' } beat 'No flags.'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), 1);
    CU_ASSERT_TRUE(still_has_text(still, "1 connected pair") &&
                   still_has_text(still, "2 connections"));

    still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(pair_state(still, "n1 n2"), PAIR_MET);
    CU_ASSERT_EQUAL(pair_state(still, "n1 n4"), PAIR_NEW);
    CU_ASSERT_TRUE(still_has_text(still, "6 connected pairs") &&
                   still_has_text(still, "12 connections"));

    /* n3 has only been told that n4 is FAIL. */
    still = still_of_beat(&bench, 4);
    CU_ASSERT_EQUAL(pair_state(still, "n1 n4"), PAIR_CUT);
    CU_ASSERT_EQUAL(pair_state(still, "n1 n3"), PAIR_CONNECTED);
    CU_ASSERT_TRUE(still_has_text(still, "8 connections") &&
                   still_has_text(still, "n4 is suspected by 2"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_FLAG, N4, "FAIL"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_LABEL, N2, "suspects n4"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_LABEL, N3, "suspects n4"));

    still = still_of_beat(&bench, 5);
    CU_ASSERT_FALSE(still_has_text(still, "suspect") || still_has_text(still, "FAIL"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_LABEL, N2, "no reply from n4"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_LABEL, N2, "for 2 s"));
    bench_close(&bench);
}

static void the_mesh_counts_nodes_that_it_does_not_draw(void)
{
    static Bench bench;
    bench_open(&bench, "cluster { primaries = 30, formed = true }\n"
                       "figure { 'gossip', show = 'mesh' } beat 'See *n30*.' wait '1s'");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "870 connections") && still_has_text(still, "12 of 30"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_NODE, HOST_NONE, "n30"));
    bench_close(&bench);
}

static uint32_t entry_state(const Diagram *still, HostId host, const char *listed)
{
    const DiagramObject *entry = diagram_find(still, OBJECT_SHAPE, host, listed);
    return entry ? entry->state : ENTRY_ABSENT;
}

static void the_lists_follow_meet_and_forget(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, node_timeout = '2s' } wait '1s'\n"
                       "figure { 'gossip', show = { 'lists', 'ids', 'timers' }, subject = c.n3 }\n"
                       "beat 'One pair.' c.n1:meet(c.n2) wait '1s'\n"
                       "beat 'All.' c.n1:meet(c.n3) wait '10s'\n"
                       "beat 'Forgotten.' c.n2:forget(c.n3) wait '20s'\n"
                       "beat 'Back.' wait '50s'\n"
                       "beat 'Both.' c.n1:forget(c.n3) c.n2:forget(c.n3) wait '70s'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    char id[8];
    snprintf(id, sizeof(id), "%.6s", bench.app.model.state.nodes.items[N1].id);
    CU_ASSERT_EQUAL(entry_state(still, N1, "n1"), ENTRY_LISTED);
    CU_ASSERT_EQUAL(entry_state(still, N2, "n1"), ENTRY_NEW);
    CU_ASSERT_EQUAL(entry_state(still, N3, "n1"), ENTRY_ABSENT);
    CU_ASSERT_TRUE(still_has_text(still, "To n1: CLUSTER MEET 10.0.0.2 6379") &&
                   still_has_text(still, id));

    still = still_of_beat(&bench, 3);
    CU_ASSERT_EQUAL(entry_state(still, N1, "n3"), ENTRY_LISTED);
    CU_ASSERT_EQUAL(entry_state(still, N2, "n3"), ENTRY_FORGOTTEN);
    CU_ASSERT_TRUE(still_has_text(still, "40 s"));

    still = still_of_beat(&bench, 4);
    CU_ASSERT_EQUAL(entry_state(still, N2, "n3"), ENTRY_NEW);
    CU_ASSERT_TRUE(still_has_text(still, "from n1"));

    still = still_of_beat(&bench, 5);
    CU_ASSERT_EQUAL(entry_state(still, N2, "n3"), ENTRY_ABSENT);
    char line[48];
    snprintf(line, sizeof(line), "To n1 n2: CLUSTER FORGET %.6s...",
             bench.app.model.state.nodes.items[N3].id);
    CU_ASSERT_TRUE(still_has_text(still, line));
    bench_close(&bench);
}

static void the_lists_mark_outdated_addresses(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true } wait '1s'\n"
                       "figure { 'gossip', show = { 'lists', 'addresses' } }\n"
                       "beat 'Before.' wait '1s'\n"
                       "beat 'Moved.' isolate(c.n2) c.n2:restart { ip = '10.9.0.2' } wait '1s'\n"
                       "beat 'Found.' heal() wait '10s' beat 'Met.' c.n1:meet(c.n2) wait '1s'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "at 10.0.0.2") && !still_has_text(still, "outdated"));

    still = still_of_beat(&bench, 2);
    CU_ASSERT_TRUE(still_has_text(still, "at 10.9.0.2"));
    CU_ASSERT_TRUE(still_has_text(still, "outdated: 10.0.0.2"));
    CU_ASSERT_FALSE(still_has_text(still, "outdated: 10.0.0.1"));
    CU_ASSERT_EQUAL(entry_state(still, N2, "n1"), ENTRY_LISTED);
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 3), "PING from 10.9.0.2"));
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 4), "MEET to 10.9.0.2"));
    bench_close(&bench);
}

static void each_list_has_its_own_coverage(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 2 } c.n1:meet(c.n2)\n"
                       "c.n1:addslotsrange(0, 16380) wait '10s'\n"
                       "figure { 'gossip', show = { 'lists', 'slots', 'coverage' } }\n"
                       "beat 'Taken.' cut(c.n1, c.n2) c.n2:addslotsrange(16381, 16383)\n"
                       "beat 'Known.' heal() wait '10s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "3 slots unassigned") &&
              still_has_text(still, "all slots assigned"));
    CU_ASSERT(entry_state(still, N1, "n2") == ENTRY_LISTED &&
              still_count(still, OBJECT_ARROW) == 0);

    still = still_of_beat(&bench, 2);
    CU_ASSERT(!still_has_text(still, "unassigned") && still_has_text(still, "my slots"));
    CU_ASSERT(entry_state(still, N1, "n2") == ENTRY_NEW && still_count(still, OBJECT_ARROW) == 1);
    bench_close(&bench);
}

static void an_operation_is_one_line_above_the_lists(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 9 } wait '1s'\n"
                       "figure { 'gossip', show = 'lists' } beat 'See *n9*.' c:create()");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "--cluster create") && still_has_text(still, "7 of 9"));
    CU_ASSERT_FALSE(still_has_text(still, "CLUSTER"));
    CU_ASSERT_EQUAL(entry_state(still, N1, "n9"), ENTRY_NEW);
    bench_close(&bench);
}

static void a_closed_port_leaves_one_connection(void)
{
    static Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 3, node_timeout = '2s', formed = true }\n"
               "wait '3s'\n"
               "figure { 'gossip', c.n1, c.n2, show = 'connections' } beat 'Open.' wait '5s'\n"
               "beat 'Closed.' firewall(c.n2, { port = 'bus' }) wait '5s'\n"
               "figure { 'gossip', show = 'mesh' } beat 'Mesh.'\n");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_count(still, OBJECT_PILL) == 4 && still_count(still, OBJECT_PARTITION) == 0);

    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_count(still, OBJECT_PILL) == 2 && still_count(still, OBJECT_PARTITION) == 1);
    CU_ASSERT(still_has_text(still, "opened by n2") &&
              still_has_text(still, "n1's connection is blocked"));

    still = still_of_beat(&bench, 3);
    CU_ASSERT(pair_state(still, "n2 n1") == PAIR_SINGLE && pair_state(still, "n1 n2") == PAIR_NONE);
    bench_close(&bench);
}

static void gossip_is_ignored_until_the_timer_ends(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 4, formed = true }\n"
                       "figure { 'gossip', fact = 'node', subject = c.n4 }\n"
                       "beat 'Forgotten.' c.n1:forget(c.n4) wait '20s' beat 'Back.' wait '60s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(diagram_find(still, OBJECT_SHAPE, N1, "timer") && still_has_text(still, "40 s"));
    CU_ASSERT(diagram_find(still, OBJECT_FLAG, N4, "ignored") && still_has_text(still, "2 of 3"));

    still = still_of_beat(&bench, 2);
    CU_ASSERT(!diagram_find(still, OBJECT_SHAPE, N1, "timer") &&
              still_has_text(still, "new to n1"));
    bench_close(&bench);
}

static void a_tombstone_misses_the_disk_of_a_dead_node(void)
{
    static Bench bench;
    bench_open(
        &bench,
        "profile 'redis-8.6' local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
        "wait '1s' c.n4:kill() c.n3:kill() c.n5:kill() c.n6:kill()\n"
        "figure { 'gossip', c.n1, c.n2, c.n4, show = { 'lists', 'timers' } }\n"
        "beat 'Forgotten.' c.n1:forget(c.n4) wait '10s'\n"
        "figure { 'gossip', show = { 'lists', 'timers', 'disks' }, subject = c.n4 } beat "
        "'Lists.'\n");
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 1), "n4's tombstone"));
    CU_ASSERT_EQUAL(figure_node_look(&bench.app.model, N4).role, NODE_REPLICATES);

    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(entry_state(still, N2, "n4"), ENTRY_FORGOTTEN);
    CU_ASSERT_EQUAL(entry_state(still, N3, "n4"), ENTRY_LISTED);
    bench_close(&bench);
}

static void the_curve_rises_with_the_nodes_that_know(void)
{
    static Bench bench;
    bench_open(&bench,
               "local c, new = cluster { primaries = 8, formed = true }, node {} wait '1s'\n"
               "figure { 'gossip', fact = 'node', subject = new, show = 'spread' }\n"
               "beat 'None.' beat 'All.' new:meet(c.n1) wait '15s'\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "0 of 8") &&
              !diagram_find(still, OBJECT_SHAPE, HOST_NONE, "curve"));

    still = still_of_beat(&bench, 2);
    const DiagramObject *curve = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "curve");
    CU_ASSERT(still_has_text(still, "8 of 8") && curve && curve->bounds.h > 300);
    bench_close(&bench);
}

/* protocol.md §6.10: the bit survives a promotion, but not an accepted claim or a restart. */
static void the_not_claiming_bit_is_drawn_at_its_node(void)
{
    static const struct {
        uint32_t beat;
        bool is_marked[N7];
    } rows[] = {
        {8, {[N5] = true}},  {9, {[N5] = true}}, {11, {false}}, {12, {[N1] = true, [N2] = true}},
        {17, {[N1] = true}},
    };
    static Bench bench;
    open_file(&bench, "scenarios/incidents/missing-slot.lua");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        const Diagram *still = still_of_beat(&bench, rows[i].beat);
        for (HostId host = 0; host < (HostId)N7; host++)
            CU_ASSERT_EQUAL(diagram_find(still, OBJECT_FLAG, host, "unclaimed") != NULL,
                            rows[i].is_marked[host]);
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_FLAG, N5, "no owner") != NULL,
                        rows[i].beat == 11 || rows[i].beat == 12);
    }
    bench_close(&bench);
}

static void a_mesh_without_connections_has_no_count(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/06-the-mesh-and-the-rumour.lua");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "0 connected"));
    bench_close(&bench);
}

static void a_suspicion_without_flags_reads_silent(void)
{
    static Bench bench;
    bench_open(&bench,
               "local c = cluster { primaries = 6, formed = true, node_timeout = '5s' }\n"
               "figure { 'gossip', c, fact = 'suspicion', subject = c.n6, hide = 'flags' }\n"
               "local seen on('report_added', function() seen = true end)\n"
               "beat 'Silence.' c.n6:kill() wait_until(function() return seen end, '30s')\n");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "says: silent") && still_has_text(still, "my PING: "));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_SHAPE, N1, "knows"));
    CU_ASSERT(!still_has_text(still, "FAIL") && !still_has_text(still, "suspect"));
    bench_close(&bench);
}

static void a_tombstone_stops_gossip_below_its_list(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 4, formed = true }\n"
                       "figure { 'gossip', c.n1, c.n2, c.n4, subject = c.n4,\n"
                       "  show = { 'lists', 'timers', 'ignored' } }\n"
                       "beat 'Forgotten.' c.n1:forget(c.n4) beat 'Ignored.' wait '20s'\n"
                       "beat 'Back.' wait '60s'\n");
    for (uint32_t beat = 1; beat <= 3; beat++)
        CU_ASSERT_EQUAL(still_has_text(still_of_beat(&bench, beat), "n2's gossip: ignored"),
                        beat == 2);
    bench_close(&bench);
}

static void each_side_has_a_list_and_a_history(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/12-healing-epochs-factions.lua");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 5), "n3 votes again only from epoch 5"));
    const Diagram *still = still_of_beat(&bench, 9);
    for (HostId host = 0; host < (HostId)N7; host++)
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_SHAPE, host, "list") != NULL, host <= N2);
    still = still_of_beat(&bench, 13);
    CU_ASSERT(still_has_text(still, "n1 takes over") && !still_has_text(still, "lost"));
    still = still_of_beat(&bench, 14);
    const DiagramObject *loser = diagram_find(still, OBJECT_SHAPE, N4, "history");
    CU_ASSERT(loser && loser->state && still_has_text(still, " lost"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, N1, "65 writes"));
    CU_ASSERT(still_has_text(still, "epoch"));
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 16), "epoch"));
    bench_close(&bench);
}

static void messages_name_their_facts(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/21-elections.lua");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 14), "n6, epoch"));
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 15), "n6, epoch 12"));
    bench_close(&bench);
    open_file(&bench, "scenarios/lessons/05-birth-of-a-cluster.lua");
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 7), "n3's ID, address"));
    bench_close(&bench);
    open_file(&bench, "scenarios/lessons/15-add-and-remove-nodes.lua");
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 9), "from n"));
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 10), "n6's gossip: ignored"));
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 11), "n8's tombstone"));
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 14), "from n6"));
    bench_close(&bench);
}

static void a_ping_leaves_its_sender_a_stranger(void)
{
    static Bench bench;
    open_file(&bench, "scenarios/lessons/05-birth-of-a-cluster.lua");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 4), "MEET: add me"));
    const Diagram *still = still_of_beat(&bench, 6);
    CU_ASSERT(still_has_text(still, "n3 is a stranger") && !still_has_text(still, "not trusted"));
    bench_close(&bench);
    bench_open(&bench, "local c = cluster { primaries = 3 } c.n1:meet(c.n2) wait '1s'\n"
                       "for _, kind in ipairs { 'PING', 'PONG' } do\n"
                       "  delay_message { from = c.n1, to = c.n2, kind = kind, by = '6s' } end\n"
                       "c.n1:meet(c.n3) wait '10ms'\n"
                       "figure { 'gossip', c, show = { 'lists', 'ids', 'strangers' } }\n"
                       "beat 'A PING.' wait_until(function()\n"
                       "  return c.n3:sees(c.n2) and c.n3:sees(c.n2).connected end, '30s')\n"
                       "wait '10ms'\n");
    still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "stranger") && still_has_text(still, "PING: not trusted"));
    bench_close(&bench);
    bench_open(&bench, "local c = cluster { primaries = 3 }\n"
                       "figure { 'gossip', c, show = { 'lists', 'ids', 'strangers' } }\n"
                       "beat 'Met.' c.n1:meet(c.n2) c.n1:meet(c.n3) wait '20s'\n");
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "stranger"));
    bench_close(&bench);
}

static void entries_show_the_cost_of_bitmaps(void)
{
    static Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 6, formed = true }\n"
                       "figure { 'gossip', c, show = 'bitmaps' } beat 'a' wait '3s'");
    CU_ASSERT(still_has_text(still_of_beat(&bench, 1), "+2,048 bytes"));
    bench_close(&bench);
}

void test_figure_gossip_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_gossip", NULL, NULL);
    CU_ADD_TEST(suite, knowledge_of_a_node_spreads);
    CU_ADD_TEST(suite, slots_and_suspicions_are_facts_too);
    CU_ADD_TEST(suite, any_number_of_nodes_fits);
    CU_ADD_TEST(suite, the_mesh_shows_connections_cuts_and_suspicions);
    CU_ADD_TEST(suite, the_mesh_counts_nodes_that_it_does_not_draw);
    CU_ADD_TEST(suite, the_lists_follow_meet_and_forget);
    CU_ADD_TEST(suite, the_lists_mark_outdated_addresses);
    CU_ADD_TEST(suite, each_list_has_its_own_coverage);
    CU_ADD_TEST(suite, an_operation_is_one_line_above_the_lists);
    CU_ADD_TEST(suite, a_closed_port_leaves_one_connection);
    CU_ADD_TEST(suite, gossip_is_ignored_until_the_timer_ends);
    CU_ADD_TEST(suite, a_tombstone_misses_the_disk_of_a_dead_node);
    CU_ADD_TEST(suite, the_curve_rises_with_the_nodes_that_know);
    CU_ADD_TEST(suite, the_not_claiming_bit_is_drawn_at_its_node);
    CU_ADD_TEST(suite, a_mesh_without_connections_has_no_count);
    CU_ADD_TEST(suite, a_suspicion_without_flags_reads_silent);
    CU_ADD_TEST(suite, a_tombstone_stops_gossip_below_its_list);
    CU_ADD_TEST(suite, each_side_has_a_list_and_a_history);
    CU_ADD_TEST(suite, a_ping_leaves_its_sender_a_stranger);
    CU_ADD_TEST(suite, entries_show_the_cost_of_bitmaps);
    CU_ADD_TEST(suite, messages_name_their_facts);
}
