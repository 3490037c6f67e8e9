/* test_figure_migration.c -- the stills of the migration figure, mostly without a lesson. */
#include "tests/viz/figure_bench.h"

#include <CUnit/CUnit.h>

void test_figure_migration_suite(void);

enum { N1, N2, N3 };
enum { AHEAD, CURRENT, DONE, FAILED }; /* the state of a step */

/* At 1 s, the first six of twelve keys are on n2. */
#define HALF_MOVED                                                                                 \
    "local function key(i) return '{cart58}:' .. i end\n"                                          \
    "for i = 1, 12 do c.n1:call('SET', key(i), 'x') end\n"                                         \
    "c.n2:setslot(1179, 'importing', c.n1) c.n1:setslot(1179, 'migrating', c.n2)\n"                \
    "for i = 1, 6 do c.n1:migrate(c.n2, key(i)) end wait '1s'\n"
#define CLUSTER "local c = cluster { primaries = 3, formed = true }\n"

static uint32_t count_keys(const Diagram *still, HostId host, KeyStyle state)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        KeyStyle style = object->state == KEY_HIGHLIGHTED ? KEY_SHOWN : (KeyStyle)object->state;
        count += object->kind == OBJECT_KEY && object->host == host && style == state;
    }
    return count;
}

static uint32_t state_of(const Diagram *still, ObjectKind kind, HostId host, const char *name)
{
    const DiagramObject *object = diagram_find(still, kind, host, name);
    return object ? object->state : UINT32_MAX;
}

static const Diagram *open_at(Bench *bench, const char *source, SimSpan ms)
{
    bench_open(bench, source);
    return still_at(bench, FIGURE_MIGRATION, ms * SIM_MS);
}

static void keys_deleted_with_the_slot_are_lost(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench, CLUSTER HALF_MOVED "c.n2:setslot(1179, 'node', c.n2) wait '2s'", 900);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_SHOWN), 6);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_KEY, N1, "{cart58}:3"), KEY_ABSENT);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_SHAPE, HOST_NONE, "MIGRATE"), CURRENT);

    still = still_at(&bench, FIGURE_MIGRATION, 3 * SIM_SEC);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_LOST), 6);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_SHOWN), 6);
    CU_ASSERT_TRUE(still_has_text(still, "6 of 12 keys") && still_has_text(still, "6 keys lost"));
    CU_ASSERT_EQUAL(state_of(still, OBJECT_SHAPE, HOST_NONE, "MIGRATE"), FAILED);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_RANGE, N2, "1179"));
    bench_close(&bench);
}

static void names_are_whole_if_a_prefix_saves_no_column(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        CLUSTER "for i = 1, 9 do c.n1:call('SET', 'k:' .. i .. '{cart58}', 'x') end\n"
                "c.n2:setslot(1179, 'importing', c.n1) c.n1:setslot(1179, 'migrating', c.n2)\n"
                "for i = 1, 9 do c.n1:migrate(c.n2, 'k:' .. i .. '{cart58}') end wait '1s'",
        900);
    CU_ASSERT_TRUE(still_has_text(still, "k:1{cart58}") && !still_has_text(still, "prefix"));
    bench_close(&bench);
}

static void epochs_can_replace_a_mark_that_is_left(void)
{
    Bench bench;
    bench_open(&bench, CLUSTER HALF_MOVED
               "figure { 'migration', c.n1, c.n2, slot = 1179, show = 'epochs' }\n"
               "beat 'Open.' beat 'Claimed.' c.n2:setslot(1179, 'node', c.n2) wait '2s'");
    CU_ASSERT_TRUE(still_has_text(still_of_beat(&bench, 1), "IMPORTING"));
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT_TRUE(still_has_text(still, "epoch 1") && still_has_text(still, "epoch 4"));
    bench_close(&bench);
}

static void a_handover_has_the_messages_of_the_pause(void)
{
    Bench bench;
    bench_open(&bench, "profile 'valkey-9.1'\n" CLUSTER "link(c.n1, c.n2, { latency = '40ms' })\n"
                       "figure { 'sequence', c.n1, c.n2, show = 'handover' }\n"
                       "beat 'It moves.' c:move_slot(0, c.n2, { atomic = true })");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "take over?") && still_has_text(still, "grant"));
    CU_ASSERT_FALSE(still_has_text(still, "snapshot"));
    bench_close(&bench);
}

static void lanes_show_who_owns_a_slot(void)
{
    Bench bench;
    bench_open(&bench,
               CLUSTER "figure { 'sequence', c.n1, c.n2, slot = 0 }\n"
                       "beat 'Before.' wait '1s' beat 'After.' c:move_slot(0, c.n2) wait '1s'");
    for (uint32_t beat = 1; beat <= 2; beat++) {
        const Diagram *still = still_of_beat(&bench, beat);
        CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, N1, "owner"));
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_SHAPE, N1, "not owner") != NULL, beat == 2);
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_SHAPE, N2, "owner") != NULL, beat == 2);
    }
    bench_close(&bench);
}

static void a_crashed_target_loses_its_keys_and_does_not_reply(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench,
                CLUSTER "c:client { rate = 20, keys = '{cart58}:{1..6}', mix = { get = 1 } }\n" //
                HALF_MOVED "c.n2:kill() wait '3s' c.n2:restart() wait '4s' c:fix() wait '1s'",
                900);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_PILL, HOST_NONE, "ASK 1179 n2"), PILL_ASK);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_CLIENT), 2);

    still = still_at(&bench, FIGURE_MIGRATION, 3 * SIM_SEC);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_LOST), 6);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_SHOWN), 6);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), 3);
    CU_ASSERT_TRUE(still_has_text(still, "no reply"));

    still = still_at(&bench, FIGURE_MIGRATION, 9 * SIM_SEC);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_KEY, N2, "{cart58}:6"), KEY_LOST);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_SHOWN), 6);
    bench_close(&bench);
}

static void keys_on_disk_are_not_lost(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench,
                "local c = cluster { primaries = 3, replicas = 0, formed = true, conf = "
                "'appendonly yes' }\n" HALF_MOVED "c.n2:kill() wait '3s' c.n2:restart() wait '4s'",
                2000);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_AT_RISK), 6);
    still = still_at(&bench, FIGURE_MIGRATION, 7 * SIM_SEC);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_SHOWN), 6);
    CU_ASSERT_FALSE(still_has_text(still, "lost"));
    bench_close(&bench);
}

static void keys_with_a_replica_are_only_at_risk(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench,
                "local c = cluster { primaries = 3, replicas = 1, formed = true }\n" HALF_MOVED
                "c.n1:kill() wait '2s'",
                2000);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_AT_RISK), 6);
    CU_ASSERT_FALSE(still_has_text(still, "lost"));
    bench_close(&bench);
}

static void a_source_that_is_replaced_has_lost_no_keys(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
        "c.n1:call('SET', '{cart58}:1', 'x') c.n2:setslot(1179, 'importing', c.n1)\n"
        "c.n1:setslot(1179, 'migrating', c.n2) wait '1s' c.n5:call 'CLUSTER FAILOVER' wait '4s'",
        4000);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_AT_RISK), 0);
    CU_ASSERT_FALSE(still_has_text(still, "lost"));
    bench_close(&bench);
}

static void flushed_keys_do_not_name_later_ones(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        "local c = cluster { primaries = 3, formed = true }\n"
        "c.n1:call('SET', '{cart58}:old', 'x') c.n1:call 'FLUSHALL'\n"
        "c.n1:call('MSET', '{cart58}:a', 'x', '{cart58}:b', 'x')\n"
        "c.n2:setslot(1179, 'importing', c.n1) c.n1:setslot(1179, 'migrating', c.n2) wait '2s'",
        1000);
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_SHOWN), 2);
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_KEY, N1, "{cart58}:old"));
    bench_close(&bench);
}

static void keys_are_counted_without_a_mark(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench, CLUSTER HALF_MOVED "c.n1:migrate(c.n2, key(7)) wait '1s' c:fix() wait '2s'", 4000);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_SHOWN), 12);
    CU_ASSERT_FALSE(still_has_text(still, "lost"));
    CU_ASSERT_EQUAL(state_of(still, OBJECT_SHAPE, HOST_NONE, "ADDSLOTS"), DONE);
    bench_close(&bench);
}

/* The total of keys stays 30, also while a key is on both nodes, and although only twelve cells are drawn per node. */
static void the_total_never_changes(void)
{
    Bench bench;
    uint32_t stills = 0;
    open_at(&bench,
            CLUSTER "for i = 1, 30 do c.n1:call('SET', '{cart58}:' .. i, 'x') end wait '1s'\n"
                    "c:move_slot(1179, c.n2, { pipeline = 7 }) wait '1s'",
            2000);
    for (SimTime time = SIM_SEC; time < SIM_SEC + 15 * SIM_MS; time += 40 * SIM_US) {
        const Diagram *still = still_at(&bench, FIGURE_MIGRATION, time);
        if (!still_has_text(still, " keys on n2")) continue;
        CU_ASSERT_TRUE(still_has_text(still, " of 30 keys"));
        CU_ASSERT_EQUAL(still_count(still, OBJECT_KEY), 24);
        stills++;
    }
    CU_ASSERT_TRUE(stills > 50);
    bench_close(&bench);
}

static void an_atomic_migration_copies_and_then_switches(void)
{
    Bench bench;
    uint32_t copied = 0;
    open_at(&bench,
            "profile 'valkey-9.1'\n" CLUSTER "link(c.n1, c.n2, { latency = '50ms' })\n"
            "for i = 1, 5 do c.n1:call('SET', '{cart58}:' .. i, 'x') end\n"
            "c:reshard { slots = '1000-1999', to = c.n2, atomic = true } wait '2s'",
            2000);
    for (SimTime time = 0; time < SIM_SEC; time += 20 * SIM_MS) {
        const Diagram *still = still_at(&bench, FIGURE_MIGRATION, time);
        copied += count_keys(still, N1, KEY_SHOWN) == 5 && count_keys(still, N2, KEY_SHOWN) == 5;
        CU_ASSERT_FALSE(still_has_text(still, "lost"));
    }
    const Diagram *still = still_at(&bench, FIGURE_MIGRATION, 2 * SIM_SEC);
    CU_ASSERT_TRUE(copied > 0);
    CU_ASSERT_TRUE(still_has_text(still, "1,000 slots") && still_has_text(still, "5 of 5 keys on"));
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_SHOWN), 0);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_SHAPE, HOST_NONE, "switch owner"), DONE);
    bench_close(&bench);
}

static void the_stream_holds_a_change_until_the_target_has_it(void)
{
    Bench bench;
    bench_open(&bench,
               "profile 'valkey-9.1'\n" CLUSTER "link(c.n1, c.n2, { latency = '50ms' })\n"
               "local shop, at = c:client { rate = 0 } shop:set('cart:mia', 'tea')\n"
               "on('atomic_migration', function(e) at = e.node.name .. e.step end)\n"
               "local function reach(step) wait_until(function() return at == step end) end\n"
               "c:move_slot(1191, c.n2, { atomic = true, background = true }) reach 'n2follows'\n"
               "figure { 'migration', c.n1, c.n2, shop, keys = 'cart:mia', show = 'stream' }\n"
               "beat 'Write.' shop:set('cart:mia', 'mug')\n"
               "beat 'Pause.' reach 'n1pauses'\n"
               "spawn(function() shop:set('stock:mug', 1) end) reach 'n2pauses'\n"
               "beat 'Switch.' wait '1s'");
    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_TRUE(still_has_text(still, "1 change under way") && still_has_text(still, "tea"));
    CU_ASSERT_EQUAL(count_keys(still, HOST_NONE, KEY_SHOWN), 1);
    CU_ASSERT_FALSE(still_has_text(still, "waiting"));

    still = still_of_beat(&bench, 2);
    CU_ASSERT_TRUE(still_has_text(still, "exact copy") && !still_has_text(still, "tea"));
    CU_ASSERT_TRUE(still_has_text(still, "waiting") && still_has_text(still, "SET stock:mug 1"));
    CU_ASSERT_TRUE(still_has_text(still, "(slot 4675)"));
    CU_ASSERT_EQUAL(count_keys(still, HOST_NONE, KEY_SHOWN), 0);

    still = still_of_beat(&bench, 3);
    CU_ASSERT_FALSE(still_has_text(still, "waiting") || still_has_text(still, "paused"));
    CU_ASSERT_EQUAL(count_keys(still, N1, KEY_SHOWN), 0);
    bench_close(&bench);
}

static void a_killed_operator_is_down(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench,
                CLUSTER "local tool = c:move_slot(0, c.n2, { pace = '400ms', background = true })\n"
                        "wait '1s' tool:kill() wait '2s'",
                900);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_CLIENT, HOST_NONE, OPERATOR_NAME), 0);
    CU_ASSERT_TRUE(still_has_text(still, "SETSLOT 0 MIGRATING n2"));
    still = still_at(&bench, FIGURE_MIGRATION, 2 * SIM_SEC);
    CU_ASSERT_EQUAL(state_of(still, OBJECT_CLIENT, HOST_NONE, OPERATOR_NAME), NODE_STATE_DOWN);
    bench_close(&bench);
}

static void a_lesson_needs_only_a_key(void)
{
    Bench bench;
    bench_open(&bench, CLUSTER "c:set('{a}1', 1) c:set('{a}2', 2)\n"
                               "figure { 'migration', c, keys = '{a}1' } beat 'Before.'\n"
                               "beat 'After.' c:move_slot(slot_of 'a', c.n2)");
    CU_ASSERT_EQUAL(count_keys(still_of_beat(&bench, 1), N3, KEY_SHOWN), 2);
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(count_keys(still, N2, KEY_SHOWN), 2);
    CU_ASSERT_EQUAL(count_keys(still, N3, KEY_ABSENT), 2);
    bench_close(&bench);
}

/* If the MGET were shortened to its first key, it would not explain the TRYAGAIN. */
static void small_areas_shorten_requests_and_steps(void)
{
    Bench bench;
    bench_open(&bench,
               CLUSTER HALF_MOVED "local shop = c:client { rate = 0 }\n"
                                  "shop:connect(c.n1):call('MGET', key(1), key(12)) wait '1s'");
    const Diagram *still = still_in(&bench, FIGURE_MIGRATION, 1500 * SIM_MS, FIGURE_NARROW);
    CU_ASSERT_TRUE(still_has_text(still, "TRYAGAIN") && still_has_text(still, "MGET 2 keys"));

    still = still_in(&bench, FIGURE_MIGRATION, 1500 * SIM_MS, FIGURE_PORTRAIT);
    CU_ASSERT_TRUE(still_has_text(still, "MGET") && !still_has_text(still, "MGET {"));
    CU_ASSERT_EQUAL(state_of(still, OBJECT_SHAPE, HOST_NONE, "NODE"), AHEAD);
    CU_ASSERT_FALSE(still_has_text(still, "NODE"));
    CU_ASSERT_TRUE(still_has_text(still, "MIGRATE"));
    bench_close(&bench);
}

static void messages_from_the_target_are_drawn(void)
{
    Bench bench;
    bench_open(&bench, CLUSTER HALF_MOVED
               "figure { 'migration', c.n1, c.n2, slot = 1179, show = 'claim' }\n"
               "beat 'a' c.n2:migrate(c.n1, key(1))\n"
               "beat 'b' c.n2:setslot(1179, 'node', c.n2) wait '2s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "RESTORE") && !still_has_text(still, "claim"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(!still_has_text(still, "RESTORE") && still_has_text(still, "claim"));
    bench_close(&bench);
}

static void a_command_for_both_nodes_has_two_arrows(void)
{
    Bench bench;
    bench_open(&bench,
               CLUSTER HALF_MOVED "local a = c:client { rate = 0 } a:get 'x'\n"
                                  "for _, nodes in ipairs { { c.n1 }, { c.n2, c.n1 } } do\n"
                                  "  figure { 'migration', c.n1, c.n2, a, slot = 1179 } beat 'a'\n"
                                  "  for _, n in ipairs(nodes) do n:setslot(1179, 'stable') end\n"
                                  "  a:get(key(1))\n"
                                  "end");

    uint32_t arrows = still_count(still_of_beat(&bench, 1), OBJECT_ARROW);
    CU_ASSERT_EQUAL(still_count(still_of_beat(&bench, 2), OBJECT_ARROW), arrows + 1);
    bench_close(&bench);
}

void test_figure_migration_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_migration", NULL, NULL);
    CU_ADD_TEST(suite, keys_deleted_with_the_slot_are_lost);
    CU_ADD_TEST(suite, names_are_whole_if_a_prefix_saves_no_column);
    CU_ADD_TEST(suite, epochs_can_replace_a_mark_that_is_left);
    CU_ADD_TEST(suite, a_handover_has_the_messages_of_the_pause);
    CU_ADD_TEST(suite, lanes_show_who_owns_a_slot);
    CU_ADD_TEST(suite, a_crashed_target_loses_its_keys_and_does_not_reply);
    CU_ADD_TEST(suite, keys_with_a_replica_are_only_at_risk);
    CU_ADD_TEST(suite, a_source_that_is_replaced_has_lost_no_keys);
    CU_ADD_TEST(suite, flushed_keys_do_not_name_later_ones);
    CU_ADD_TEST(suite, keys_are_counted_without_a_mark);
    CU_ADD_TEST(suite, the_total_never_changes);
    CU_ADD_TEST(suite, an_atomic_migration_copies_and_then_switches);
    CU_ADD_TEST(suite, the_stream_holds_a_change_until_the_target_has_it);
    CU_ADD_TEST(suite, a_killed_operator_is_down);
    CU_ADD_TEST(suite, a_lesson_needs_only_a_key);
    CU_ADD_TEST(suite, small_areas_shorten_requests_and_steps);
    CU_add_test(suite, "keys on disk are not lost", keys_on_disk_are_not_lost);
    CU_ADD_TEST(suite, messages_from_the_target_are_drawn);
    CU_ADD_TEST(suite, a_command_for_both_nodes_has_two_arrows);
}
