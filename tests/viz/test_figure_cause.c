/* test_figure_cause.c -- how the cluster figure of a walkthrough shows the subject and the cause of its caption.
 * tests/beats/labels.c checks that its texts are true. */
#include "tests/viz/figure_bench.h"

#include "sim/trace/record.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_figure_cause_suite(void);

#define CLUSTER(options) "local c = cluster { formed = true, node_timeout = '2s', " options " }\n"
#define SHOP                                                                                       \
    "c:client { name = 'shop', rate = 100, keys = 'k{1..9999}', in_order = true } wait '1s'\n"
/* The only slot that moves, 0, has so many keys that its target stops among them. */
#define HALF_MOVED(stop)                                                                           \
    CLUSTER("primaries = 4, replicas = 1")                                                         \
    SHOP "for i = 1, 300 do c.n1:call('SET {06S}' .. i .. ' x') end "                              \
         "c:reshard { slots = 1, from = c.n1, to = c.n3, pipeline = 1, background = true } "       \
         "while c.n3:call('CLUSTER COUNTKEYSINSLOT 0') < 100 do wait '100us' end " stop

static Bench bench;
static App *const app = &bench.app;

static void open_run(const char *script)
{
    bench_open(&bench, script);
    run_open(app);
    app_resize(app, 1280, 720, 1);
    run_complete(app);
}

static void open_cluster(const char *options, const char *actions)
{
    char script[1024];
    snprintf(script, sizeof(script), CLUSTER("%s") "%s", options, actions);
    open_run(script);
}

static const Diagram *shown_at(SimTime time)
{
    run_seek(app, time);
    frame(&bench);
    return app_still(app);
}

/* Goes to the first slide whose caption has this cause. */
static const Diagram *slide_with(CauseForm form)
{
    for (uint32_t step = 0; step < app->run.screen.steps.count; step++) {
        run_go_to(app, step, true);
        frame(&bench);
        if (app->run.screen.caption.cause.form == form) break;
    }
    CU_ASSERT_EQUAL(app->run.screen.caption.cause.form, form);
    return app_still(app);
}

static Rect node_rect(const Diagram *still, HostId host)
{
    const DiagramObject *node = diagram_find(still, OBJECT_NODE, host, NULL);
    CU_ASSERT_PTR_NOT_NULL(node);
    return node ? node->bounds : (Rect){0};
}

static bool has_arrow(const Diagram *still, const char *label, HostId from, HostId to)
{
    const DiagramObject *pill = diagram_find(still, OBJECT_PILL, HOST_NONE, label);
    if (!pill) return false;
    const Point *path = still->paths.items + pill[-1].path_first;
    return rect_contains(rect_inset(node_rect(still, from), -6, -6), path[0]) &&
           rect_contains(rect_inset(node_rect(still, to), -6, -6), path[pill[-1].path_count - 1]);
}

static HostId first_of(const HostBits *hosts)
{
    return (HostId)bitset_next(hosts->words, HOSTS_MAX, 0);
}

static void a_blocked_migrate_is_an_arrow_and_its_source_is_no_voter(void)
{
    open_run(HALF_MOVED("c.n3:freeze() wait '7s'"));

    const Diagram *still = slide_with(RECORDED_MIGRATE);
    CU_ASSERT(has_arrow(still, "MIGRATE", 0, 2) && still_has_text(still, "2 of 4 primaries"));
    CU_ASSERT(!still_has_text(shown_at(2500 * SIM_MS), "no progress"));
    CU_ASSERT(still_has_text(shown_at(6500 * SIM_MS), "no progress for 5 s"));

    still = shown_at(6500 * SIM_MS);
    CU_ASSERT(still_has_text(still, "No majority"));
    bench_close(&bench);
}

static void a_refused_vote_is_an_arrow_to_the_candidate(void)
{
    open_cluster("primaries = 3, replicas = 2, zones = { 'a', 'b', 'c' }, profile = 'valkey-9.1'",
                 SHOP "isolate 'a' wait '1s' c.n2:kill() wait '15s' heal() wait '9s'");

    const Diagram *still = slide_with(RECORDED_VOTE_REFUSED);
    const Clause *cause = &app->run.screen.caption.cause.data;

    CU_ASSERT(has_arrow(still, "vote refused", first_of(&cause->other), first_of(&cause->who)));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, first_of(&cause->who), "ring"));
    bench_close(&bench);
}

static void only_the_nodes_that_cause_a_refusal_have_a_note(void)
{
    open_cluster("primaries = 3, replicas = 1, cluster_replica_no_failover = true",
                 SHOP "c.n2:kill() wait '9s'");

    const Diagram *still = slide_with(RECORDED_NO_FAILOVER);

    CU_ASSERT(still_has_text(still, "crashed") && still_has_text(still, "cannot take over"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_FLAG), 2);
    bench_close(&bench);
}

static void the_holders_of_missing_writes_are_ringed(void)
{
    open_cluster(
        "primaries = 20, replicas = 1, zones = { 'a', 'b', 'c', 'd' }",
        "c:client { zone = 'b', rate = 200, keys = 'k{1..9999}', in_order = true } wait '2s' "
        "isolate 'b' wait '7s' heal() wait '3s'");

    const Diagram *still = slide_with(RECORDED_MISSING_WRITES);

    for (HostId host = 0; host < 40; host++)
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_SHAPE, host, "ring") != NULL,
                        hosts_has(&app->run.screen.caption.cause.data.who, host));
    bench_close(&bench);
}

static void an_open_slot_still_serves_its_remaining_keys(void)
{
    open_run(HALF_MOVED("c.n3:kill() wait '9s' expect(c.n1:call('CLUSTER COUNTKEYSINSLOT 0') > "
                        "100, 'keys remain')"));
    SimTime end = app->run.screen.steps.items[app->run.screen.steps.count - 1].begin.time;

    const Diagram *still = shown_at(end - SIM_MS);

    CU_ASSERT(still_has_text(still, "1 slot: new keys refused"));
    CU_ASSERT(app->model.state.expect_failed == 0);
    bench_close(&bench);
}

/* The count must equal the slots that the target claims after every record, whatever the tool has reported. */
static void a_slot_counts_as_moved_once_its_target_owns_it(void)
{
    open_cluster("primaries = 3, keys = 30000",
                 "c:reshard { slots = 5, from = c.n1, to = c.n2 } wait '1s'");
    const SlotMigration *migration = app->index.facts->migrations.list.items;
    MigrationProgress progress = {0};

    for (uint64_t seq = migration->begin.seq; seq <= migration->end.seq; seq++) {
        TraceRecord record;
        trace_get(app->source.trace, seq, &record);
        Moment moment = {trace_last_at(app->source.trace, record.time), record.time};
        model_seek_moment(&app->model, moment.seq, moment.time);
        migration_progress(migration, moment, &progress);
        CU_ASSERT_EQUAL(5462 + progress.moved, app->model.hosts.items[1].slot_count);
    }
    CU_ASSERT_EQUAL(progress.moved, 5);
    migration_progress_deinit(&progress);
    bench_close(&bench);
}

static void migrated_writes_are_at_risk_in_the_shard_of_the_target(void)
{
    open_cluster(
        "primaries = 3, replicas = 1",
        "c:client { rate = 0 }:set('{06S}', 1) wait '1s' c:reshard { slots = 1, from = c.n1, "
        "to = c.n2 } wait '1s' c.n2:restart { delete_data = true } wait '1s'");

    const Diagram *still = shown_at(2500 * SIM_MS);

    CU_ASSERT_EQUAL(app->model.state.hosts.items[0].observed.at_risk, 1);
    HostId holder = holders_find(app->index.facts, &app->model.state, 0).first;
    CU_ASSERT_EQUAL(state_own_entry(&app->model.state, holder)->primary,
                    app->model.state.hosts.items[1].node);
    CU_ASSERT(diagram_find(still, OBJECT_FLAG, holder, "note") &&
              still_has_text(still, "still has 1 key") &&
              !diagram_find(still, OBJECT_FLAG, 0, "note"));
    bench_close(&bench);
}

static void a_candidate_with_too_few_votes_has_lost_the_election(void)
{
    open_run(
        "local c = cluster { formed = true, node_timeout = '1s', primaries = 5, replicas = 1 } "
        "firewall(c.n2, { port = 'bus' }) wait '1s' c.n1:kill() c.n4:kill() wait '6s'");
    CU_ASSERT(still_has_text(shown_at(5900 * SIM_MS), "lost the"));
    bench_close(&bench);
}

static void writes_follow_a_failover_and_then_a_migration(void)
{
    open_cluster("primaries = 3, replicas = 1",
                 "c:client { rate = 0 }:set('{06S}', 1) local replica = c:replicas_of(c.n1)[1] "
                 "wait '1s' replica:call 'CLUSTER FAILOVER' wait '3s' "
                 "c:reshard { slots = 1, from = replica, to = c.n2 } wait '1s' "
                 "c.n2:restart { delete_data = true } wait '1s'");

    shown_at(5500 * SIM_MS);
    const TraceState *state = &app->model.state;
    HostId first = holders_find(app->index.facts, state, 0).first;

    CU_ASSERT_EQUAL(state->hosts.items[0].observed.at_risk, 1);
    CU_ASSERT_EQUAL(state_own_entry(state, first)->primary, state->hosts.items[1].node);
    bench_close(&bench);
}

void test_figure_cause_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_cause", NULL, NULL);
    CU_ADD_TEST(suite, a_blocked_migrate_is_an_arrow_and_its_source_is_no_voter);
    CU_ADD_TEST(suite, a_refused_vote_is_an_arrow_to_the_candidate);
    CU_ADD_TEST(suite, only_the_nodes_that_cause_a_refusal_have_a_note);
    CU_ADD_TEST(suite, the_holders_of_missing_writes_are_ringed);
    CU_ADD_TEST(suite, an_open_slot_still_serves_its_remaining_keys);
    CU_ADD_TEST(suite, a_slot_counts_as_moved_once_its_target_owns_it);
    CU_ADD_TEST(suite, migrated_writes_are_at_risk_in_the_shard_of_the_target);
    CU_ADD_TEST(suite, a_candidate_with_too_few_votes_has_lost_the_election);
    CU_ADD_TEST(suite, writes_follow_a_failover_and_then_a_migration);
}
