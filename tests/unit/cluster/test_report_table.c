/* test_report_table.c -- failure reports of hundreds of nodes: the table against a plain list, and its records. */
#include "tests/support/lone_node.h"

#include "sim/cluster/fast/large.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/log/report_notes.h"
#include "sim/cluster/fast/report_table.h"
#include "sim/trace/report_change.h"

#include <CUnit/CUnit.h>

void test_report_table_suite(void);

#define REPORTERS 4
#define FIRST     (LONE_SELF + 1) /* the lowest node number of the reporters and the peers */
#define VALID_MS  4000            /* reports expire after twice the node timeout */

typedef struct Trial {
    LoneNode *lone;
    uint32_t node_count, wrong;
    NodeMs times[LARGE_CLUSTER + 100][REPORTERS]; /* 0: no report */
    ReportMatrix recorded;
    uint32_t records, changes;
} Trial;

static LoneNode *know_many(uint32_t count)
{
    LoneNode *lone = lone_create();
    while (lone->directory.nodes.count < count)
        array_push(NULL, &lone->directory.nodes, (NodeEntry){.addr = 1});
    for (uint32_t i = 0; i < count; i++)
        if (!peer_known(lone->node, (NodeId)i))
            peer_add(lone->node, (NodeId)i, 1, FLAG_PRIMARY, &lone->env);
    lone_clear(lone);
    return lone;
}

static void fold_report(Trial *trial, bool added, Report report)
{
    trial->changes++;
    if (reports_has(&trial->recorded, report) == added) trial->wrong++;
    else if (added) reports_add(NULL, &trial->recorded, report);
    else reports_remove(&trial->recorded, report);
}

static void fold_records(Trial *trial)
{
    const EffectList *out = &trial->lone->out;
    report_notes_end(&trial->lone->env);
    for (uint32_t i = 0; i < out->records.count; i++, trial->records++) {
        ReportChange change;
        CU_ASSERT_TRUE_FATAL(
            report_change_read(&out->records.items[i], trial->node_count, &change));
        for (NodeId peer = 0; (peer = nodeset_next(&change.peers, peer)) != NODE_NONE; peer++) {
            for (NodeId by = 0; (by = nodeset_next(&change.reporters, by)) != NODE_NONE; by++)
                fold_report(trial, change.added, (Report){peer, by});
        }
    }
    lone_clear(trial->lone);
}

static void check_count(Trial *trial, NodeId peer)
{
    uint32_t valid = 0;
    for (uint32_t i = 0; i < REPORTERS; i++) {
        NodeMs time_ms = trial->times[peer][i];
        valid += time_ms != 0 && trial->lone->env.now_ms - time_ms <= VALID_MS;
    }
    trial->wrong += failure_report_count(trial->lone->node, peer, &trial->lone->env) != valid;
}

/* Applies a message about one node or 40. Messages about one node give each cell of a ReportTile a time of its own. */
static void take_message(Trial *trial, Rng *rng)
{
    LoneNode *lone = trial->lone;
    uint32_t reporter = rng_below(rng, REPORTERS), entries = rng_below(rng, 50) == 0 ? 40 : 1;
    bool is_failing = rng_below(rng, 5) > 0;
    uint32_t span = trial->node_count - FIRST, first = rng_below(rng, span);
    for (uint32_t i = 0; i < entries; i++) {
        NodeId peer = (NodeId)(FIRST + (first + i) % span);
        if (is_failing)
            failure_report_add(lone->node, peer, (NodeId)(FIRST + reporter), &lone->env);
        else failure_report_remove(lone->node, peer, (NodeId)(FIRST + reporter), &lone->env);
        trial->times[peer][reporter] = is_failing ? lone->env.now_ms : 0;
    }
    check_count(trial, (NodeId)(FIRST + rng_below(rng, span)));
}

static void try_cluster_of(uint32_t count)
{
    Trial trial = {.lone = know_many(count), .node_count = count};
    Rng rng = rng_derive(count, "test", 0);
    for (uint32_t round = 0; round < 30000; round++) {
        lone_wait(trial.lone, round % 5000 == 0 ? VALID_MS - 100 : rng_below(&rng, 3));
        take_message(&trial, &rng);
        fold_records(&trial);
    }
    EXPECT_EQ_IN("counts and records", trial.wrong, 0);
    CU_ASSERT_TRUE(trial.records < trial.changes);

    ReportMatrix held = {0};
    Report extra;
    failure_list_reports(trial.lone->node, &held, NULL);
    CU_ASSERT_TRUE(held.count > count);
    EXPECT_EQ_IN("recorded", trial.recorded.count, held.count);
    CU_ASSERT_FALSE(reports_find_extra(&held, &trial.recorded, &extra));
    reports_deinit(NULL, &held);
    reports_deinit(NULL, &trial.recorded);
    lone_destroy(trial.lone);
}

static void counts_are_those_of_a_plain_list(void)
{
    try_cluster_of(200);
    try_cluster_of(LARGE_CLUSTER + 100);
}

static void a_batch_has_room_for_the_largest_table(void)
{
    LoneNode *lone = know_many(FIRST + 3);
    ReportBatch batch;
    peers_reserve(lone->node, NODES_MAX - 16, lone->env.mem);
    peers_reserve(lone->node, NODES_MAX, lone->env.mem);
    CU_ASSERT_EQUAL_FATAL(lone->node->capacity, NODES_MAX);
    failure_report_add(lone->node, FIRST + 1, FIRST, &lone->env);

    failure_batch_begin(lone->node, FIRST, &batch);
    CU_ASSERT_TRUE(failure_batch_remove(lone->node, FIRST + 1, &batch, &lone->env));
    CU_ASSERT_TRUE(failure_batch_add(lone->node, FIRST + 2, &batch, &lone->env));
    failure_batch_end(lone->node, &batch, &lone->env);

    CU_ASSERT_FALSE(failure_has_report(lone->node, FIRST + 1, FIRST));
    CU_ASSERT_TRUE(failure_has_report(lone->node, FIRST + 2, FIRST));
    lone_destroy(lone);
}

void test_report_table_suite(void)
{
    CU_pSuite suite = CU_add_suite("report table", NULL, NULL);
    CU_add_test(suite, "counts are those of a plain list, and the records give the table",
                counts_are_those_of_a_plain_list);
    CU_ADD_TEST(suite, a_batch_has_room_for_the_largest_table);
}
