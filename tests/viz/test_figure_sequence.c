/* test_figure_sequence.c -- the sequence figure: values, stale reads, cuts, bulk traffic and breaks. */
#include "tests/viz/figure_bench.h"

#include "tests/support/script_run.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_figure_sequence_suite(void);

#define SHOP                                                                                       \
    "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '1s' }\n"      \
    "local n1, shop = c.n1, client { name = 'shop' } local n4 = c:replicas_of(n1)[1]\n"            \
    "local a, b = shop:connect(n1), shop:connect(n4)\n"                                            \
    "a:call 'SET cart:mia tea' b:call 'READONLY' wait '10ms'\n"

static uint32_t count_named(const Diagram *still, const char *name)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < still->objects.count; i++)
        count += strcmp(still->objects.items[i].name, name) == 0;
    return count;
}

static void a_lane_shows_an_earlier_crash_until_the_restart(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'cluster', c, keys = 'cart:mia' } n4:kill() wait '1s'\n"
                            "figure { 'sequence', n1, n4, keys = 'cart:mia', span = '2s' }\n"
                            "beat 'a' wait '1s' beat 'b' wait '10ms' n4:restart() wait '1s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "crashed") && !still_has_text(still, "empty"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_SHAPE, HOST_NONE, "running"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "crashed") && still_has_text(still, "empty"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_SHAPE, HOST_NONE, "running"));
    bench_close(&bench);
}

static void a_restart_of_a_live_process_is_no_crash(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', shop, n4, keys = 'cart:mia' }\n"
                            "beat 'a' n4:freeze() n1:kill() wait '1s' n4:restart() wait '1s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "empty") && !still_has_text(still, "crashed"));
    bench_close(&bench);
}

static void only_reads_between_the_ok_and_the_copy_are_stale(void)
{
    Bench bench;
    bench_open(&bench, SHOP "link(n1, n4, { latency = '80ms' }) local t = now()\n"
                            "figure { 'sequence', n1, shop, n4, keys = 'cart:mia' } beat 'a'\n"
                            "b:call 'GET cart:mia' a:call 'SET cart:mia jam'\n"
                            "for _ = 1, 3 do wait '30ms' b:call 'GET cart:mia' end\n"
                            "figure { 'sequence', n1, shop, n4, keys = 'cart:mia', since = t,\n"
                            "  hide = { 'stale', 'lag' } } beat 'b'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(count_named(still, "stale"), 2);
    CU_ASSERT(still_has_text(still, "80 ms: the replica is behind"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_ARROW), 5 * 2 + 2); /* + replication and time axis */
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "SET cart:mia jam"));
    CU_ASSERT_FALSE(still_has_text(still, "stale") || still_has_text(still, "behind"));
    bench_close(&bench);
}

static void only_a_delayed_copy_is_labelled_with_a_delay(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "link(n1, n4, { latency = '10ms' })\n"
                    "figure { 'sequence', n1, n4, keys = 'cart:mia', hide = 'lag' } beat 'a'\n"
                    "a:call 'SET cart:mia jam' wait '20ms'\n"
                    "delay_message { from = n1, to = n4, kind = 'REPL', by = '140ms' }\n"
                    "beat 'b' a:call 'SET cart:mia mug' wait '160ms'");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "delayed"));
    CU_ASSERT_EQUAL(count_named(still_of_beat(&bench, 2), "copy, delayed 140 ms"), 1);
    bench_close(&bench);
}

/* build/beats checks each sentence alone, and so does not notice a wrong order. */
static void the_description_has_the_order_of_the_events(void)
{
    static Bench bench;
    Text words = {0};
    size_t size = 0;
    char *source = script_read_file("scenarios/lessons/08-primaries-and-replicas.lua", &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    bench_open(&bench, source);
    free(source);
    description_write(&still_of_beat(&bench, 6)->description, " ", &words);
    CU_ASSERT_PTR_NOT_NULL(strstr(
        words.chars, "shop sends \"SET cart:mia 3\" to n1. n1 now has cart:mia = 3. "
                     "n1 sends a copy of the write to n4. n1 replies \"OK\" to shop. "
                     "app sends \"GET cart:mia\" to n4. n4 replies \"2\" to app, which is stale. "
                     "n4 now has cart:mia = 3."));
    text_deinit(&words);
    bench_close(&bench);
}

static void wait_blocks_and_a_cut_stops_the_copy(void)
{
    Bench bench;
    bench_open(&bench, SHOP "link(n1, n4, { latency = '50ms' })\n"
                            "figure { 'sequence', shop, n1, n4, keys = 'cart:mia' } beat 'a'\n"
                            "a:call 'SET cart:mia jam' a:call 'WAIT 1 0'\n"
                            "figure { 'sequence', shop, n1, n4, keys = 'cart:mia' } beat 'b'\n"
                            "cut(n1, n4) a:call 'SET cart:mia pot' wait '20s' b:call 'PING'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "waits 100 ms") && still_has_text(still, "confirmation"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(count_named(still, "stopped"), 1);
    CU_ASSERT(still_has_text(still, "20 s later"));
    bench_close(&bench);
}

static void bulk_traffic_shows_the_gap_between_two_primaries(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "local t = now() figure { 'sequence', shop, n1, n4, keys = 'stock:mug' }\n"
                    "beat 'a' for _ = 1, 20 do a:call 'INCR stock:mug' wait '50ms' end\n"
                    "backstage(function() n1:kill() wait '6s' b:call 'INCR stock:mug' end)\n"
                    "figure { 'sequence', shop, n1, n4, keys = 'stock:mug', since = t,\n"
                    "  show = 'writes' } beat 'b'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), 0);
    CU_ASSERT_EQUAL(count_named(still, "request"), 20);
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "6 s: neither acknowledges writes"));
    bench_close(&bench);
}

/* Labels that do not fit would turn the messages into dots, which the checks for overlap would not notice. */
static void a_narrow_area_keeps_the_messages_in_order_downwards(void)
{
    static const char *const texts[] = {"MOVED 1191 n5", "SET cart:mia jam", "OK"};
    const Rect areas[] = {FIGURE_PORTRAIT, FIGURE_NARROW};
    for (size_t i = 0; i < ARRAY_LENGTH(areas); i++) {
        Bench bench;
        bench_open(&bench,
                   SHOP "local web = c:client { name = 'web', rate = 0 } web:get 'cart:mia'\n"
                        "n4:call 'CLUSTER FAILOVER' wait '1s'\n"
                        "figure { 'sequence', n1, web, n4 } beat 'a' web:set('cart:mia', 'jam')");
        lesson_set_bare(&bench.app, areas[i]);

        const Diagram *still = still_of_beat(&bench, 1);
        const DiagramObject *pill = diagram_find(still, OBJECT_PILL, HOST_NONE, "SET cart:mia jam");
        CU_ASSERT_PTR_NOT_NULL_FATAL(pill);
        CU_ASSERT_EQUAL_FATAL(still_count(still, OBJECT_PILL), 1 + ARRAY_LENGTH(texts));
        for (size_t k = 0; pill && k < ARRAY_LENGTH(texts); k++, pill++) {
            CU_ASSERT_STRING_EQUAL(pill[1].name, texts[k]);
            CU_ASSERT(rect_bottom(pill->bounds) <= pill[1].bounds.y);
        }
        bench_close(&bench);
    }
}

static void a_manual_failover_has_a_pause_and_five_messages(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "link(n4, { n1, c.n2, c.n3 }, { latency = '10ms' }) wait '12345678901ns'\n"
                    "local t = now() n4:call 'CLUSTER FAILOVER' wait '200ms'\n"
                    "for _, k in ipairs { 2, 5 } do figure { 'sequence', n1, n4, c.n2,\n"
                    "  since = t, show = 'failover', upto = k } beat 'a' end");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "MFSTART") && still_has_text(still, "PING offset"));
    CU_ASSERT_FALSE(still_has_text(still, "AUTH_REQUEST") || still_has_text(still, "paused for"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), 5);
    CU_ASSERT_EQUAL(count_named(still, "paused"), 1);
    bench_close(&bench);
}

static void a_full_copy_among_messages_is_labelled(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "figure { 'sequence', n1, n4, c.n2, keys = 'cart:mia', show = 'failover' }\n"
                    "beat 'a' n1:call 'SET cart:mia pot' wait '1s' n1:kill()\n"
                    "wait_until(function() return n4:role() == 'primary' end, '60s')\n"
                    "beat 'b' n1:restart() wait '10s'");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "full copy"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "full copy"));
    bench_close(&bench);
}

static void on_a_fixed_scale_twice_the_time_is_twice_as_long(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "for i = 1, 2 do figure { 'sequence', shop, n1, span = '1s' } beat 'a'\n"
                    "n1:freeze() wait(i * 300 .. 'ms') n1:thaw() wait '10ms' end");

    float widths[2] = {0};
    for (uint32_t i = 0; i < 2; i++) {
        const DiagramObject *pause =
            diagram_find(still_of_beat(&bench, i + 1), OBJECT_SHAPE, 0, "frozen");
        if (pause) widths[i] = pause->bounds.w;
    }
    CU_ASSERT(widths[0] > 200);
    CU_ASSERT_DOUBLE_EQUAL(widths[1], 2 * widths[0], 8);
    bench_close(&bench);
}

static void a_stuck_reply_and_unanswered_pings_are_drawn(void)
{
    Bench bench;
    bench_open(&bench, SHOP "local web = c:client { name = 'web', rate = 0, attempts = 1 }\n"
                            "web:get 'cart:mia' figure { 'sequence', web, n1 } beat 'a'\n"
                            "one_way(n1, web) web:get 'cart:mia'\n"
                            "figure { 'sequence', n1, c.n2, show = 'pings' } beat 'b' wait '2s'\n"
                            "beat 'c' n1:freeze() wait '3s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "1 s: no reply"));
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind == OBJECT_PARTITION) CU_ASSERT(object->bounds.w > 600);
    }
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PARTITION), 1);
    CU_ASSERT_EQUAL(count_named(still, "stopped"), 1);
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 2), "PING"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 3), "PING"));
    bench_close(&bench);
}

static void the_axis_has_one_zero_and_says_when_it_is_stretched(void)
{
    Bench bench;
    bench_open(
        &bench, SHOP
        "figure { 'sequence', shop, n1 } beat 'a' a:call 'PING' wait '9s' a:call 'PING'\n"
        "figure { 'sequence', shop, n1 } beat 'b' a:call 'GET cart:mia' a:call 'GET cart:mia'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(count_named(still, "0 ms"), 1);
    CU_ASSERT_FALSE(still_has_text(still, "not to scale"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "not to scale"));
    bench_close(&bench);
}

static void a_node_shows_two_keys_and_refuses_after_a_crash(void)
{
    Bench bench;
    bench_open(&bench, SHOP
               "figure { 'sequence', shop, n1, keys = { 'cart:mia', 'mugs' }, show = 'pair' }\n"
               "beat 'a' n1:call 'SET mugs 499'\n"
               "beat 'b' n1:kill() wait '1ms' shop:connect(n1):call 'PING'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "tea") && still_has_text(still, "499"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_NODE), 1);
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "refused"));
    bench_close(&bench);
}

static void a_cut_at_the_handover_stops_the_claim(void)
{
    Bench bench;
    bench_open(
        &bench,
        "profile 'valkey-9.1'\n" SHOP
        "on('atomic_migration', function(e) if e.step == 'done' then isolate(c.n2) end end)\n"
        "figure { 'sequence', n1, c.n2, show = 'grant' } beat 'a'\n"
        "n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 NODE ' .. c.n2:id()) wait '1s'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PILL), 2);
    CU_ASSERT_EQUAL(count_named(still, "stopped"), 1);
    bench_close(&bench);
}

static void a_grant_reaches_a_frozen_node_at_once(void)
{
    Bench bench;
    bench_open(&bench,
               "profile 'valkey-9.1'\n" SHOP "on('atomic_migration', function(e)\n"
               "  if e.step == 'grants' and e.node == n1 then c.n2:freeze() end end)\n"
               "figure { 'sequence', n1, c.n2, show = 'grant', span = '5s' } beat 'a'\n"
               "n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 NODE ' .. c.n2:id()) wait '4s'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *frozen = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "frozen");
    const DiagramObject *grant = diagram_find(still, OBJECT_PILL, HOST_NONE, "grant");
    CU_ASSERT(frozen && grant && grant->bounds.x < frozen->bounds.x + frozen->bounds.w / 8);
    bench_close(&bench);
}

static void a_handover_shows_the_last_streamed_write(void)
{
    Bench bench;
    bench_open(
        &bench,
        "profile 'valkey-9.1'\n" SHOP "link(n1, c.n2, { latency = '40ms' }) local follows\n"
        "on('atomic_migration', function(e) follows = follows or e.step == 'follows' end)\n"
        "figure { 'sequence', n1, c.n2, keys = 'cart:mia', show = 'handover' } beat 'a'\n"
        "n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 1191 1191 NODE ' .. c.n2:id())\n"
        "wait_until(function() return follows end, '5s') a:call 'SET cart:mia jam' wait '1s'");

    CU_ASSERT(still_has_text(still_of_beat(&bench, 1), "copy"));
    bench_close(&bench);
}

static void a_queue_a_promotion_and_a_map_are_marked(void)
{
    Bench bench;
    bench_open(&bench, SHOP "local web = c:client { name = 'web', rate = 0 } web:get 'cart:mia'\n"
                            "figure { 'sequence', shop, n1, show = 'queue' } beat 'a'\n"
                            "a:call 'MULTI' a:call 'GET cart:mia' a:call 'EXEC'\n"
                            "figure { 'sequence', n1, n4, keys = 'cart:mia', show = 'promotion' }\n"
                            "beat 'b' cut(n1, n4) a:call 'SET cart:mia jam'\n"
                            "beat 'c' n4:call 'CLUSTER FAILOVER TAKEOVER' wait '3s'\n"
                            "figure { 'sequence', n1, web, n4, show = 'map' }\n"
                            "beat 'd' web:connect(n1):call 'PING' web:get 'cart:mia' wait '1ms'");

    CU_ASSERT(still_has_text(still_of_beat(&bench, 1), "queued: GET cart:mia (slot 1191)"));
    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 2), "not copied"));
    const Diagram *still = still_of_beat(&bench, 3);
    CU_ASSERT(still_has_text(still, "promoted") && still_has_text(still, "not copied"));
    still = still_of_beat(&bench, 4);
    CU_ASSERT(still_has_text(still, "1191 \xE2\x86\x92 n1") &&
              still_has_text(still, "1191 \xE2\x86\x92 n5"));
    bench_close(&bench);
}

static void a_replica_reaches_the_offset_of_its_paused_primary(void)
{
    Bench bench;
    bench_open(&bench, SHOP "delay_message { from = n1, to = n4, kind = 'REPL', by = '100ms' }\n"
                            "figure { 'sequence', n1, n4, keys = 'cart:mia', span = '200ms',\n"
                            "  show = { 'failover', 'offsets' }, hide = 'lag' } beat 'a'\n"
                            "a:call 'SET cart:mia jam' n4:call 'CLUSTER FAILOVER' wait '60ms'\n"
                            "beat 'b' while n4:offset() < n1:offset() do wait '10us' end");

    const Diagram *still = still_of_beat(&bench, 1);
    char offset[OBJECT_TEXT_SIZE] = "none";
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const char *name = still->objects.items[i].name;
        if (strncmp(name, "PING ", 5) == 0) snprintf(offset, sizeof(offset), "%s", name + 5);
    }
    CU_ASSERT_EQUAL(count_named(still, offset), 1);
    CU_ASSERT_EQUAL(count_named(still, "copy, delayed 100 ms"), 1);
    CU_ASSERT_EQUAL(count_named(still_of_beat(&bench, 2), offset), 2);
    bench_close(&bench);
}

static void acks_a_timeout_and_an_election_are_shown(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "figure { 'sequence', n1, n4, show = 'acks' }\n"
                    "beat 'a' wait '2s' isolate(n1)\n"
                    "figure { 'sequence', shop, n1, n4, keys = 'cart:mia', span = '9s',\n"
                    "  show = { 'timeout', 'election' } }\n"
                    "beat 'b' wait '500ms' beat 'c' wait '5s' heal() n1:restart() wait '1s'");

    CU_ASSERT_EQUAL(count_named(still_of_beat(&bench, 1), "ACK"), 2);
    const Diagram *still = still_of_beat(&bench, 2);
    CU_ASSERT_FALSE(still_has_text(still, "node timeout") || still_has_text(still, "votes"));
    still = still_of_beat(&bench, 3);
    CU_ASSERT_EQUAL(count_named(still, "node timeout"), 1);
    CU_ASSERT(still_has_text(still, "waits for votes"));
    bench_close(&bench);
}

static void an_unknown_lane_hides_its_replies(void)
{
    Bench bench;
    bench_open(&bench, SHOP "link(n1, n4, { latency = '80ms' })\n"
                            "figure { 'sequence', n1, shop, n4, keys = 'cart:mia', unknown = n4,\n"
                            "  show = 'unknown' } beat 'a'\n"
                            "a:call 'SET cart:mia jam' b:call 'GET cart:mia'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_PILL, HOST_NONE, "?"));
    CU_ASSERT_FALSE(still_has_text(still, "stale"));
    float request = 0, reply = 0; /* the heights of the last two messages */
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (object->kind != OBJECT_ARROW || object->bounds.h < object->bounds.w) continue;
        request = reply;
        reply = object->bounds.h;
    }
    CU_ASSERT(reply > 0 && request > 0.9f * reply);
    bench_close(&bench);
}

static void a_heartbeat_has_the_claim_of_the_moment_it_was_sent(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', n1, n4, slot = 7, show = 'claims' }\n"
                            "beat 'a' wait '700ms' beat 'b' n1:delslots(7) wait '700ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "claims 7") && !still_has_text(still, "without 7"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "claims 7") && still_has_text(still, "without 7"));
    bench_close(&bench);
}

static void a_crashed_node_claims_no_slot(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', n1, c.n2, slot = 7 } beat 'a' wait '300ms'\n"
                            "n1:kill() wait '300ms' n1:restart() wait '300ms'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(count_named(still, "crashed"), 1);
    CU_ASSERT_EQUAL(count_named(still, "owner"), 2);
    bench_close(&bench);
}

static void ticks_follow_requests_that_labels_push_off_a_fixed_scale(void)
{
    Bench bench;
    bench_open(&bench, SHOP "for _, gap in ipairs { '400ms', '40ms' } do\n"
                            "figure { 'sequence', shop, n1, span = '1s' } beat 'a'\n"
                            "a:call 'PING' wait(gap) a:call 'GET cart:mia' wait '400ms' end");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "not to scale"));
    const Diagram *still = still_of_beat(&bench, 2);
    const DiagramObject *tick = diagram_find(still, OBJECT_LABEL, HOST_NONE, "0.2 s");
    const DiagramObject *get = diagram_find(still, OBJECT_PILL, HOST_NONE, "GET cart:mia");
    CU_ASSERT(still_has_text(still, "not to scale"));
    CU_ASSERT(tick && get && rect_center(tick->bounds).x > rect_right(get->bounds));
    bench_close(&bench);
}

static void both_figures_call_a_read_stale_only_after_the_acknowledgement(void)
{
    Bench bench;
    bench_open(&bench, SHOP
               "cut(n1, n4) link(shop, n1, { latency = '50ms' })\n"
               "figure { 'cluster', c, keys = 'cart:mia' }\n"
               "spawn(function() a:call 'SET cart:mia jam' end)\n"
               "for _ = 1, 2 do wait '70ms' for _, kind in ipairs { 'sequence', 'cluster' } do\n"
               "figure { kind, n1, shop, n4, keys = 'cart:mia' }\n"
               "beat 'a' b:call 'GET cart:mia' end end");

    for (uint32_t beat = 1; beat <= 4; beat++) {
        const DiagramObject *reply =
            diagram_find(still_of_beat(&bench, beat), OBJECT_PILL, HOST_NONE, "tea");
        CU_ASSERT(reply && (reply->state == PILL_ERROR) == (beat > 2));
    }
    bench_close(&bench);
}

static void exists_is_stale_only_if_the_replica_lacks_the_key(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "cut(n1, n4) for _, key in ipairs { 'cart:mia', 'b' } do\n"
                    "figure { 'cluster', n1, shop, n4, keys = key } a:call('SET', key, 'jam')\n"
                    "beat 'a' b:call('EXISTS', key) end");

    for (uint32_t beat = 1; beat <= 2; beat++) {
        const Diagram *still = still_of_beat(&bench, beat);
        uint32_t marked = 0;
        for (uint32_t i = 0; i < still->objects.count; i++)
            marked += still->objects.items[i].kind == OBJECT_PILL &&
                      still->objects.items[i].state == PILL_ERROR;
        CU_ASSERT_EQUAL(marked, beat - 1);
    }
    bench_close(&bench);
}

static void a_slow_reply_leaves_at_the_instant_of_the_write(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "link(n1, shop, { latency = '40ms', one_way = true })\n"
                    "figure { 'sequence', shop, n1, keys = 'cart:mia', show = 'instants' }\n"
                    "beat 'a' a:call 'SET cart:mia jam'");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *dot = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "instant");
    const DiagramObject *reply = diagram_find(still, OBJECT_PILL, HOST_NONE, "OK");
    CU_ASSERT(dot && reply && dot->bounds.x + 200 < reply->bounds.x);
    bench_close(&bench);
}

static void a_partition_costs_consistency_only_with_a_promotion(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', shop, n1, n4, keys = 'cart:mia',\n"
                            "  show = { 'writes', 'promotion', 'cap' } } isolate { n1, shop }\n"
                            "for _, count in ipairs { 5, 40 } do beat 'a'\n"
                            "for _ = 1, count do a:call 'SET cart:mia jam' wait '100ms' end end");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_FALSE(still_has_text(still, "not consistent") || still_has_text(still, "refuses"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT(still_has_text(still, "not consistent") && still_has_text(still, "not available"));
    CU_ASSERT(still_has_text(still, "refuses writes") && still_has_text(still, "tea"));
    bench_close(&bench);
}

static void a_dropped_write_is_lost_and_a_shutdown_is_no_crash(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', n1, c.n2, keys = 'cart:mia', show = 'lost' }\n"
                            "beat 'a' a:call 'SET cart:mia jam'\n"
                            "beat 'b' c.n2:setslot(1191, 'importing', n1)\n"
                            "c.n2:setslot(1191, 'node', c.n2) wait '1s'\n"
                            "figure { 'sequence', n1, n4 } beat 'c' n4:terminate() wait '1s'");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "lost"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), "lost"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 3), "stopped"));
    bench_close(&bench);
}

static void a_pause_ends_where_the_claim_deletes_the_key(void)
{
    Bench bench;
    bench_open(&bench,
               "profile 'valkey-9.1'\n" SHOP "link(n1, c.n2, { latency = '40ms' })\n"
               "figure { 'sequence', n1, c.n2, keys = 'cart:mia', show = { 'grant', 'lost' } }\n"
               "beat 'a' c:move_slot(1191, c.n2, { atomic = true })");

    const Diagram *still = still_of_beat(&bench, 1);
    const DiagramObject *pause = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "paused");
    CU_ASSERT_PTR_NOT_NULL_FATAL(pause);
    if (!pause) return;
    bool meets = false;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *arrow = &still->objects.items[i];
        float gap = rect_right(arrow->bounds) - rect_right(pause->bounds);
        meets = meets || (arrow->kind == OBJECT_ARROW && gap > -20 && gap < 20);
    }
    CU_ASSERT(meets && !still_has_text(still, "lost"));
    bench_close(&bench);
}

static void a_cut_of_one_link_is_named_and_divides_no_other_lanes(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', n1, shop, n4, keys = 'cart:mia' } beat 'a'\n"
                            "cut(n1, n4) a:call 'SET cart:mia pot' wait '10ms' b:call 'PING'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT(still_has_text(still, "n1\xE2\x80\x93n"));
    CU_ASSERT_EQUAL(still_count(still, OBJECT_PARTITION), 1);
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *wall = &still->objects.items[i];
        CU_ASSERT(wall->kind != OBJECT_PARTITION || wall->bounds.w < 60);
    }
    bench_close(&bench);
}

static void one_thread_makes_one_client_wait_and_two_lose_a_write(void)
{
    Bench bench;
    bench_open(&bench,
               SHOP "local app = client { name = 'app' } local d = app:connect(n1)\n"
                    "figure { 'sequence', shop, n1, app, keys = 'stock:mug', show = 'thread' }\n"
                    "d:call 'SET stock:mug 5' wait '1ms' n1:slow(200) local t = now() beat 'a'\n"
                    "spawn(function() a:call 'INCR stock:mug' end)\n"
                    "d:call 'INCR stock:mug' wait '20ms'\n"
                    "figure { 'sequence', shop, n1, app, keys = 'stock:mug', show = 'race',\n"
                    "  since = t } beat 'b'");

    const Diagram *still = still_of_beat(&bench, 1);
    CU_ASSERT_EQUAL(count_named(still, "waits for the thread"), 1);
    CU_ASSERT(still_has_text(still, "INCR: 6 \xE2\x86\x92 7"));
    still = still_of_beat(&bench, 2);
    CU_ASSERT_EQUAL(count_named(still, "reads 5"), 2);
    CU_ASSERT(still_has_text(still, "stock:mug 6, not 7"));
    bench_close(&bench);
}

static void both_sides_have_timers_and_a_full_copy_strikes_out_a_write(void)
{
    Bench bench;
    bench_open(&bench, SHOP "figure { 'sequence', n1, n4, keys = 'cart:mia', span = '20s',\n"
                            "  show = { 'promotion', 'timers', 'lost' } }\n"
                            "beat 'a' isolate { n1, shop } a:call 'SET cart:mia jam' wait '5s'\n"
                            "beat 'b' heal() wait '15s'");

    CU_ASSERT_EQUAL(count_named(still_of_beat(&bench, 1), "timer"), 3);
    for (uint32_t beat = 1; beat <= 2; beat++) {
        const Diagram *still = still_of_beat(&bench, beat);
        uint32_t lost = 0;
        for (uint32_t i = 0; i < still->objects.count; i++) {
            const DiagramObject *key = &still->objects.items[i];
            lost += strcmp(key->value, "jam") == 0 && key->state == KEY_LOST;
        }
        CU_ASSERT_EQUAL(lost, beat - 1);
    }
    bench_close(&bench);
}

static void the_age_of_the_last_ack_is_shown_at_a_refusal(void)
{
    Bench bench;
    bench_open(&bench, SHOP "n1:call 'CONFIG SET min-replicas-to-write 1 min-replicas-max-lag 1'\n"
                            "figure { 'sequence', shop, n1, n4, show = 'acks' }\n"
                            "beat 'a' wait '2s' cut(n1, n4)\n"
                            "beat 'b' for _ = 1, 30 do wait '100ms' a:call 'SET cart:mia jam' end");

    CU_ASSERT_FALSE(still_has_text(still_of_beat(&bench, 1), "refusal"));
    CU_ASSERT(still_has_text(still_of_beat(&bench, 2), " s from last ACK to first refusal"));
    bench_close(&bench);
}

void test_figure_sequence_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_figure_sequence", NULL, NULL);
    CU_ADD_TEST(suite, a_lane_shows_an_earlier_crash_until_the_restart);
    CU_ADD_TEST(suite, a_restart_of_a_live_process_is_no_crash);
    CU_ADD_TEST(suite, only_reads_between_the_ok_and_the_copy_are_stale);
    CU_ADD_TEST(suite, only_a_delayed_copy_is_labelled_with_a_delay);
    CU_ADD_TEST(suite, the_description_has_the_order_of_the_events);
    CU_ADD_TEST(suite, wait_blocks_and_a_cut_stops_the_copy);
    CU_ADD_TEST(suite, a_queue_a_promotion_and_a_map_are_marked);
    CU_ADD_TEST(suite, a_replica_reaches_the_offset_of_its_paused_primary);
    CU_ADD_TEST(suite, acks_a_timeout_and_an_election_are_shown);
    CU_ADD_TEST(suite, an_unknown_lane_hides_its_replies);
    CU_ADD_TEST(suite, a_stuck_reply_and_unanswered_pings_are_drawn);
    CU_ADD_TEST(suite, a_manual_failover_has_a_pause_and_five_messages);
    CU_ADD_TEST(suite, a_full_copy_among_messages_is_labelled);
    CU_ADD_TEST(suite, on_a_fixed_scale_twice_the_time_is_twice_as_long);
    CU_ADD_TEST(suite, the_axis_has_one_zero_and_says_when_it_is_stretched);
    CU_ADD_TEST(suite, a_node_shows_two_keys_and_refuses_after_a_crash);
    CU_ADD_TEST(suite, a_cut_at_the_handover_stops_the_claim);
    CU_ADD_TEST(suite, a_grant_reaches_a_frozen_node_at_once);
    CU_ADD_TEST(suite, a_handover_shows_the_last_streamed_write);
    CU_ADD_TEST(suite, a_heartbeat_has_the_claim_of_the_moment_it_was_sent);
    CU_ADD_TEST(suite, bulk_traffic_shows_the_gap_between_two_primaries);
    CU_ADD_TEST(suite, a_narrow_area_keeps_the_messages_in_order_downwards);
    CU_ADD_TEST(suite, a_slow_reply_leaves_at_the_instant_of_the_write);
    CU_ADD_TEST(suite, a_partition_costs_consistency_only_with_a_promotion);
    CU_ADD_TEST(suite, a_dropped_write_is_lost_and_a_shutdown_is_no_crash);
    CU_ADD_TEST(suite, a_pause_ends_where_the_claim_deletes_the_key);
    CU_ADD_TEST(suite, a_crashed_node_claims_no_slot);
    CU_ADD_TEST(suite, a_cut_of_one_link_is_named_and_divides_no_other_lanes);
    CU_ADD_TEST(suite, one_thread_makes_one_client_wait_and_two_lose_a_write);
    CU_ADD_TEST(suite, both_sides_have_timers_and_a_full_copy_strikes_out_a_write);
    CU_ADD_TEST(suite, the_age_of_the_last_ack_is_shown_at_a_refusal);
    CU_ADD_TEST(suite, exists_is_stale_only_if_the_replica_lacks_the_key);
    CU_ADD_TEST(suite, ticks_follow_requests_that_labels_push_off_a_fixed_scale);
    CU_ADD_TEST(suite, both_figures_call_a_read_stale_only_after_the_acknowledgement);
}
