/* test_protocol_play.c -- a user watches the protocol on the run screen, and acts on what it shows. */
#include "tests/viz/live_bench.h"

#include "sim/trace/record.h"
#include "tests/support/node_memory.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_protocol_play_suite(void);

enum { N1, N2, N3, N4, N5 };

static Bench bench;
static App *const app = &bench.app;
static const ProtocolLayer *const layer = &bench.app.run.screen.protocol;

static void open_free_play(void)
{
    live_bench_open(&bench, "scenarios/drills/free-play.lua");
    app_present(app, 0);
    bench_play(&bench, 1000);
}

/* Returns the wall time from the crash of n1 until all nodes know its successor, and the purposes drawn, as bits. */
static uint32_t watch_failover(unsigned *purposes)
{
    uint32_t ms = 0;
    bench_command(&bench, RUN_CRASH, N1);
    for (; ms < 60000 && !(app->model.hosts.items[N4].is_primary && app->model.factions.count == 1);
         ms += 100) {
        bench_play(&bench, 100);
        for (uint32_t i = 0; i < layer->messages.count; i++)
            *purposes |= 1U << layer->messages.items[i].transit.purpose;
    }
    return ms;
}

static void a_failover_shows_each_of_its_messages_in_12_to_25_seconds(void)
{
    unsigned purposes = 0, without = 0;
    open_free_play();
    uint32_t ms = watch_failover(&purposes);
    CU_ASSERT(ms >= 12000 && ms <= 25000);
    CU_ASSERT_EQUAL(purposes, (1U << (PURPOSE_OWNER + 1)) - 1);
    CU_ASSERT(bench_says(&bench, "n2 sends \"vote\" to n4."));
    SimTime promoted = layer->meter.failover.promoted.time;
    bench_close(&bench);

    open_free_play();
    press(&bench, 'n');
    CU_ASSERT(watch_failover(&without) < ms);
    CU_ASSERT_EQUAL(without, 0);
    CU_ASSERT_EQUAL(app->index.facts->failovers.promotions.items[0].time, promoted);
    bench_close(&bench);
}

/* The picture is then behind the simulation, in which the election has been won already. */
static void playback_slows_only_for_messages_that_are_drawn(void)
{
    uint32_t hidden = 0;
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    bench_command(&bench, RUN_VIEW, N5); /* a replica of another shard sees no votes */
    for (uint32_t step = 0; step < 300; step++) {
        SimTime before = app->time;
        bench_play(&bench, 100);
        hidden += layer->hides_wave && app->time > before; /* the clock also stops for captions */
    }
    /* A wave that is played slowly takes 14 of these steps. */
    CU_ASSERT(hidden > 0 && hidden < 7);
    bench_close(&bench);
}

static void a_newcomer_gets_a_simplified_view_with_a_next_step(void)
{
    unsigned purposes = 0;
    open_free_play();
    free_play_introduce(app);
    watch_failover(&purposes);
    CU_ASSERT(!bench_says(&bench, "and restart it"));
    bench_play(&bench, 12000);
    CU_ASSERT(bench_says(&bench, "click n1 and restart it"));
    CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, RUN_TOGGLE_DETAILS, 0));
    bench_close(&bench);
}

static void a_crash_while_votes_fly_comes_before_their_arrival(void)
{
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    for (uint32_t ms = 0;
         ms < 30000 &&
         !(layer->messages.count > 0 &&
           layer->messages.items[layer->messages.count - 1].transit.purpose == PURPOSE_VOTE);
         ms += 100)
        bench_play(&bench, 100);
    CU_ASSERT(!app->model.hosts.items[N4].is_primary && layer->meter.failover.asked.seq > 0);
    bench_command(&bench, RUN_CRASH, N4);
    bench_play(&bench, 3000);
    CU_ASSERT_EQUAL(app->index.facts->failovers.promotions.count, 0);
    bench_close(&bench);
}

static Transit click_a_ping(void)
{
    for (uint32_t ms = 0; ms < 5000; ms += 50) {
        bench_play(&bench, 50);
        for (uint32_t i = 0; i < layer->messages.count; i++) {
            Transit ping = layer->messages.items[i].transit;
            if (ping.kind != MSG_PING) continue;
            press(&bench, ' ');
            act(&bench, RUN_EXAMINE, (int64_t)ping.seq);
            return ping;
        }
    }
    CU_FAIL("no PING is drawn");
    return (Transit){0};
}

static void a_heartbeat_can_be_read_and_dropped(void)
{
    static const char *const clusters[] = {"3", "15"};
    for (size_t i = 0; i < ARRAY_LENGTH(clusters); i++) {
        char source[160];
        snprintf(source, sizeof(source),
                 "cluster { primaries = %s, replicas = 1, formed = true } wait '20s'", clusters[i]);
        bench_open_at(&bench, source, SIM_SEC);
        app->ui.paused = false;
        Transit ping = click_a_ping();
        CU_ASSERT(bench_says(&bench, "PING from") &&
                  bench_says(&bench, "The gossip: what it believes of other nodes"));
        click_on(&bench, RUN_MESSAGE_FAULT, 0);
        finish_command(&bench);

        Records faults = records_between(&app->index.records, TRACE_MSG_FAULT, 0, UINT64_MAX);
        TraceRecord fault = {0};
        CU_ASSERT(faults.count == 1 && records_take_first(&faults, &fault));
        CU_ASSERT(fault.time == ping.sent && fault.host == ping.from &&
                  fault.u.MSG_FAULT.to == ping.to);
        bench_close(&bench);
    }
}

static void an_open_question_hides_the_protocol(void)
{
    bench_open(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '5s' }\n"
        "wait '1s' c.n1:kill() wait '3s'\n"
        "predict { 'Who wins?', choices = { 'n4', 'nobody' }, answer = 1 } wait '6s'");
    go(&bench, 3500 * SIM_MS);
    CU_ASSERT(layer->timers.count > 0 && layer->meter.kind == METER_REPORTS);
    app->ui.paused = false;
    for (uint32_t ms = 0; ms < 10000 && !app->ui.question_open; ms += 100) bench_play(&bench, 100);
    CU_ASSERT(app->ui.question_open);
    CU_ASSERT(layer->timers.count == 0 && layer->messages.count == 0 &&
              layer->meter.kind == METER_NONE);
    bench_close(&bench);
}

static const DrawItem *on_stage(const char *text)
{
    const DrawList *list = &app->run.screen.surface->figure;
    for (const DrawItem *item = list->items.items; item < list->items.items + list->items.count;
         item++) {
        if (item->kind == DRAW_TEXT && strcmp(list->chars.items + item->first, text) == 0)
            return item;
    }
    return NULL;
}

static void the_meter_follows_a_failover_slowly_enough_to_be_read(void)
{
    static const char *const phases[] = {"Who suspects n1?", "Election delay of n4",
                                         "Who voted for n4?"};
    uint32_t ms[ARRAY_LENGTH(phases)] = {0};
    open_free_play();
    CU_ASSERT(layer->meter.kind == METER_NONE && on_stage("PING"));
    bench_command(&bench, RUN_CRASH, N1);
    for (uint32_t step = 0; step < 400; step++) {
        bench_play(&bench, 100);
        for (size_t i = 0; i < ARRAY_LENGTH(phases); i++) ms[i] += on_stage(phases[i]) ? 100 : 0;
    }
    CU_ASSERT(ms[0] >= 3000 && ms[1] >= 3000 && ms[2] >= 3000);
    CU_ASSERT_EQUAL(layer->meter.kind, METER_NONE);
    bench_close(&bench);
}

static void a_quorum_of_suspicions_says_why_it_is_no_fail_yet(void)
{
    bench_open(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '5s' }\n"
        "c:client { name = 'shop', rate = 20 } wait '4s' isolate(c.n1) wait '12s'");
    const ProtocolMeter *meter = &layer->meter;
    uint32_t unshared = 0;
    for (SimTime time = 9 * SIM_SEC; time < 12 * SIM_SEC; time += 100 * SIM_MS) {
        go(&bench, time);
        if (meter->kind != METER_REPORTS) continue;
        bool is_unshared = meter->count < 2 && meter->voters[0].state == VOTER_COUNTED &&
                           meter->voters[1].state == VOTER_COUNTED;
        CU_ASSERT_EQUAL(on_stage("Suspicions not yet shared:") != NULL, is_unshared);
        CU_ASSERT_EQUAL(
            bench_says(&bench,
                       "Suspicions not yet shared: n2, n3. Failure reports: 1 of 2 needed."),
            is_unshared);
        unshared += is_unshared;
    }
    CU_ASSERT(unshared > 0);
    bench_close(&bench);
}

static void a_node_that_the_user_cuts_off_travels_for_600_ms(void)
{
    uint32_t places = 0;
    open_free_play();
    bench_command(&bench, RUN_ISOLATE, N1);
    for (uint32_t ms = 0; ms <= 700; ms += 50) {
        Rect target = diagram_find(app_still(app), OBJECT_NODE, N1, NULL)->bounds;
        const DrawItem *name = on_stage("n1");
        bool has_arrived = name && rect_contains(target, (Point){name->rect.x, name->rect.y});
        places += name && !has_arrived;
        CU_ASSERT(ms < 700 || has_arrived);
        bench_play(&bench, 50);
    }
    CU_ASSERT(places >= 4);
    bench_close(&bench);
}

static uint32_t offsets_during_the_delay(const char *fault)
{
    char source[256];
    uint32_t count = 0;
    snprintf(
        source, sizeof(source),
        "local c = cluster { primaries = 3, replicas = 2, node_timeout = '2s', formed = true } "
        "%s c.n1:feed(512) wait '500ms' c.n1:kill() wait '6s'",
        fault);
    bench_open(&bench, source);
    while (layer->meter.kind != METER_DELAY && app->time < 6 * SIM_SEC)
        go(&bench, app->time + 100 * SIM_MS);
    go(&bench, app->time + 200 * SIM_MS);
    CU_ASSERT_EQUAL(layer->meter.kind, METER_DELAY);
    for (uint32_t i = 0; i < layer->diagram.objects.count; i++)
        count += strstr(layer->diagram.objects.items[i].name, "offset") != NULL;
    bench_close(&bench);
    return count;
}

static void offsets_appear_only_if_they_decide_the_election(void)
{
    CU_ASSERT_EQUAL(offsets_during_the_delay(""), 0);
    CU_ASSERT_EQUAL(offsets_during_the_delay("cut(c.n1, c:replicas_of(c.n1)[1])"), 2);
}

static void no_served_request_travels_to_a_node_that_refuses(void)
{
    uint32_t served[2] = {0};
    open_free_play();
    bench_command(&bench, RUN_CRASH, N1);
    app->ui.selected = N2;
    for (uint32_t step = 0; step < 300 && !app->model.hosts.items[N4].is_primary; step++) {
        bench_play(&bench, 100);
        for (uint32_t i = 0; i < layer->requests.count; i++) {
            const DrawnRequest *request = &layer->requests.items[i];
            if (request->end == CLIENT_OK) served[app->model.hosts.items[request->node].accepts]++;
        }
    }
    CU_ASSERT(served[false] == 0 && served[true] > 0);
    bench_close(&bench);
}

static void several_failovers_share_one_gauge(void)
{
    unsigned counts = 0;
    bench_open(
        &bench,
        "local c = cluster { primaries = 12, replicas = 1, node_timeout = '2s', formed = true } "
        "wait '1s' for i = 1, 4 do c[i]:kill() end wait '6s'");
    go(&bench, 2 * SIM_SEC);
    CU_ASSERT(on_stage("Failure reports") && on_stage("0 of 7 needed"));
    for (SimTime time = 3 * SIM_SEC; time < 7 * SIM_SEC; time += 20 * SIM_MS) {
        char value[32];
        go(&bench, time);
        uint32_t won =
            records_between(&app->index.records, TRACE_ELECTION_WON, 0, app->model.state.seq).count;
        snprintf(value, sizeof(value), "%u of 4", won);
        CU_ASSERT(won == 0 || (on_stage("Failovers") && on_stage(value)));
        if (on_stage(value)) counts |= 1U << won;
    }
    CU_ASSERT((counts & 1) && (counts & 14) && (counts & 16));
    bench_close(&bench);
}

static void no_meter_counts_where_no_side_can_decide(void)
{
    bench_open_at(
        &bench,
        "local c = cluster { primaries = 4, replicas = 1, node_timeout = '1s', formed = true } "
        "isolate { c.n1, c.n2 } wait '4s'",
        3 * SIM_SEC);
    CU_ASSERT(layer->mode != PROTOCOL_OFF && layer->meter.kind == METER_NONE);
    bench_close(&bench);
}

static void the_meter_has_the_tally_of_a_split_vote(void)
{
    bench_open_at(&bench,
                  "profile { name = 'redis-7.0', rules = { ['election-jitter'] = false } }\n"
                  "local c = cluster { primaries = 6, replicas = 1, node_timeout = '2s', formed = "
                  "true, zones = 2,\n"
                  "                    zone_link = { latency = '150ms' } }\n"
                  "wait '1s' c.n1:kill() c.n2:kill() wait '8s'",
                  7 * SIM_SEC);
    CU_ASSERT(bench_says(&bench, "Split vote in epoch") &&
              bench_says(&bench, "2 for n8, 2 for n9, 4 needed.") && on_stage("4 needed"));
    bench_close(&bench);
}

static void a_selected_node_of_a_large_cluster_shows_its_unanswered_ping(void)
{
    bench_open_at(
        &bench,
        "cluster { primaries = 15, replicas = 1, node_timeout = '5s', formed = true } wait '1s'",
        SIM_SEC);
    run_continue(app);
    bench_command(&bench, RUN_CRASH, N1);
    act(&bench, RUN_INSPECT, N3 + 1);
    bench_play(&bench, 3500);
    const DrawnTimer *ring = layer->timers.items, *end = ring + layer->timers.count;
    while (ring < end && ring->host != N3) ring++;
    CU_ASSERT_FATAL(ring < end && ring->peer == app->model.state.hosts.items[N1].node);
    CU_ASSERT_EQUAL(ring->from,
                    memory_of_peer(script_sim(app->source.script), N3, ring->peer).pinged);
    CU_ASSERT_FALSE(bench_says(&bench, "Only some heartbeats"));

    go(&bench, SIM_SEC / 2);
    CU_ASSERT(layer->timers.count == 0 &&
              bench_says(&bench, "Only some heartbeats and pings of n3"));
    bench_close(&bench);
}

void test_protocol_play_suite(void)
{
    CU_pSuite suite = CU_add_suite("watching the protocol", NULL, NULL);
    CU_ADD_TEST(suite, a_failover_shows_each_of_its_messages_in_12_to_25_seconds);
    CU_ADD_TEST(suite, playback_slows_only_for_messages_that_are_drawn);
    CU_ADD_TEST(suite, a_newcomer_gets_a_simplified_view_with_a_next_step);
    CU_ADD_TEST(suite, a_crash_while_votes_fly_comes_before_their_arrival);
    CU_ADD_TEST(suite, a_heartbeat_can_be_read_and_dropped);
    CU_ADD_TEST(suite, the_meter_follows_a_failover_slowly_enough_to_be_read);
    CU_ADD_TEST(suite, a_quorum_of_suspicions_says_why_it_is_no_fail_yet);
    CU_ADD_TEST(suite, a_node_that_the_user_cuts_off_travels_for_600_ms);
    CU_ADD_TEST(suite, offsets_appear_only_if_they_decide_the_election);
    CU_ADD_TEST(suite, no_served_request_travels_to_a_node_that_refuses);
    CU_ADD_TEST(suite, several_failovers_share_one_gauge);
    CU_ADD_TEST(suite, no_meter_counts_where_no_side_can_decide);
    CU_ADD_TEST(suite, the_meter_has_the_tally_of_a_split_vote);
    CU_ADD_TEST(suite, a_selected_node_of_a_large_cluster_shows_its_unanswered_ping);
    CU_ADD_TEST(suite, an_open_question_hides_the_protocol);
}
