/* test_protocol.c -- the messages, timers and meters of the run screen are those of the run.
 *
 * Random runs are played frame by frame. A second simulator runs the same scenario in step, at trace level 2 and
 * without a bus log. Its trace and the memory of its nodes are the reference. PROTOCOL_SEEDS sets the number of
 * runs. */
#include "tests/viz/live_bench.h"

#include "sim/trace/record.h"
#include "tests/support/node_memory.h"
#include "viz/scene/message.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_protocol_suite(void);

#define FRAME_WALL_MS 70U

static Bench bench;
static App *const app = &bench.app;
static const ProtocolLayer *const layer = &bench.app.run.screen.protocol;

typedef struct Checked {
    uint32_t heartbeats, logged, blocked, decisive, requests, pings, delays, reports, votes,
        suspects;
    uint32_t epochs, offsets, waits, grants;
} Checked;

static Checked checked;

static void write_scenario(uint32_t seed, Text *out)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    static const char *const faults[] = {"%s:kill()", "%s:freeze()", "isolate(%s)",
                                         "%s:power_off()", "isolate { %s, c.n2 }"};
    static const uint32_t sizes[] = {3, 4, 3, 14};
    uint32_t primaries = sizes[seed % ARRAY_LENGTH(sizes)], mix = seed * 2654435761U >> 8;
    char victim[16];
    snprintf(victim, sizeof(victim), "c.n%u", mix % 2 == 0 ? 1U : 3U);
    text_append(out,
                "profile '%s'\nlocal c = cluster { primaries = %u, replicas = %u, node_timeout = "
                "'2s', formed = true }\n"
                "c:client { name = 'shop', rate = 20 } wait '%ums'\n",
                profiles[seed % ARRAY_LENGTH(profiles)], primaries,
                primaries > 4 ? 1 : 1 + mix / 2 % 2, 500 + mix / 4 % 1000);
    const char *fault = faults[mix / 4096 % ARRAY_LENGTH(faults)], *place = strstr(fault, "%s");
    text_append(out, "%.*s%s%s wait '5s' heal() wait '2s'\n", (int)(place - fault), fault, victim,
                place + 2);
}

/* Returns the record in which the reference has sent this message, or 0. A decisive message that waits for its
 * connection has no time of arrival in that record. */
static uint64_t find_sent(const Trace *trace, const Transit *message, TraceRecord *record)
{
    for (int is_waiting = 0; is_waiting < (message->purpose == PURPOSE_ROUTINE ? 1 : 2);
         is_waiting++) {
        for (uint64_t seq = trace_last_at(trace, message->sent); seq > 0; seq--) {
            trace_get(trace, seq, record);
            if (record->time < message->sent) break;
            if (record->type == TRACE_MSG_SENT && record->host == message->from &&
                record->u.MSG_SENT.to == message->to && record->u.MSG_SENT.kind == message->kind &&
                record->u.MSG_SENT.due == (is_waiting ? 0 : message->due))
                return seq;
        }
    }
    return 0;
}

static bool has_arrived(const Trace *trace, uint64_t sent)
{
    TraceRecord record;
    for (uint64_t seq = sent + 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.type == TRACE_MSG_RECEIVED && record.cause == sent) return true;
    }
    return false;
}

/* A message that ends at a wall has not arrived. A decisive one in flight has not arrived yet, and any other is on
 * time. */
static void check_fate(const Trace *trace, const DrawnMessage *drawn)
{
    TraceRecord sent = {0};
    uint64_t seq = find_sent(trace, &drawn->transit, &sent);
    CU_ASSERT_FATAL(seq > 0);
    bool is_decisive = drawn->transit.purpose != PURPOSE_ROUTINE;
    CU_ASSERT(drawn->is_blocked ? sent.u.MSG_SENT.due == 0
                                : is_decisive || sent.u.MSG_SENT.due > 0);
    CU_ASSERT(!(drawn->is_blocked || is_decisive) || !has_arrived(trace, seq));
}

static void check_messages(const Sim *sim)
{
    for (uint32_t i = 0; i < layer->messages.count; i++) {
        const Transit *message = &layer->messages.items[i].transit;
        check_fate(sim_trace(sim), &layer->messages.items[i]);
        checked.decisive += message->purpose != PURPOSE_ROUTINE;
        checked.heartbeats += message->purpose == PURPOSE_ROUTINE;
        checked.logged += (message->seq & MESSAGE_LOGGED) != 0;
        checked.blocked += layer->messages.items[i].is_blocked;
    }
    for (uint32_t i = 0; i < layer->requests.count; i++) {
        const DrawnRequest *request = &layer->requests.items[i];
        ClientOperation operation;
        TraceRecord record;
        trace_get(app->source.trace, request->seq, &record);
        CU_ASSERT(record.host == request->client && record.time <= app->time);
        CU_ASSERT(request->end == CLIENT_REDIRECT
                      ? record.type == TRACE_REDIRECTED
                      : client_operation_ended(&(ClientParts){0}, &record, &operation) &&
                            operation.end == request->end &&
                            (operation.to == HOST_NONE || operation.to == request->node));
        checked.requests++;
    }
}

static void check_timers(Sim *sim)
{
    for (uint32_t i = 0; i < layer->timers.count; i++) {
        const DrawnTimer *timer = &layer->timers.items[i];
        ElectionMemory election = memory_of_election(sim, timer->host);
        CU_ASSERT(timer->kind == DEADLINE_PONG
                      ? timer->from == memory_of_peer(sim, timer->host, timer->peer).pinged &&
                            timer->to == timer->from + 2 * SIM_SEC
                  : timer->kind == DEADLINE_VOTES
                      ? election.has_asked && timer->from == election.due
                      : !election.has_asked && timer->to == election.due);
        checked.pings += timer->kind == DEADLINE_PONG;
        checked.delays += timer->kind == DEADLINE_ELECTION;
    }
}

static void check_numbers(Sim *sim)
{
    for (uint32_t i = 0; i < layer->diagram.objects.count && layer->mode != PROTOCOL_OFF; i++) {
        const DiagramObject *label = &layer->diagram.objects.items[i];
        if (label->kind != OBJECT_LABEL || label->host == HOST_NONE) continue;
        NodeMemory memory = memory_of_node(sim, label->host);
        bool is_epoch = strstr(label->name, "epoch") != NULL;
        CU_ASSERT_STRING_EQUAL(strchr(label->name, ' ') + 1,
                               count_text(is_epoch ? memory.current_epoch : memory.offset).chars);
        CU_ASSERT(label->host == app->ui.selected || layer->meter.kind == METER_DELAY);
        checked.epochs += is_epoch;
        checked.offsets += !is_epoch && memory.offset > 0;
    }
}

static bool has_granted(const Trace *trace, HostId voter, const Failover *failover)
{
    TraceRecord record;
    for (uint64_t seq = trace_count(trace); seq > 0; seq--) {
        trace_get(trace, seq, &record);
        if (record.time < failover->asked.time) break;
        if (record.type == TRACE_VOTE_GRANTED && record.host == voter)
            return record.u.VOTE_GRANTED.candidate ==
                   app->model.state.hosts.items[failover->candidate].node;
    }
    return false;
}

static void check_reports(Sim *sim, const ProtocolMeter *meter)
{
    const Failover *failover = &meter->failover;
    NodeId subject = app->model.state.hosts.items[failover->subject].node;
    PeerMemory memory = memory_of_peer(sim, failover->observer, subject);
    bool counts_itself =
        figure_is_voter(&app->model, failover->observer) && memory.flags & (FLAG_PFAIL | FLAG_FAIL);
    CU_ASSERT_EQUAL(meter->count, memory.reports + counts_itself);
    checked.reports += meter->count > 0;
    for (const Voter *voter = meter->voters; voter < meter->voters + meter->voter_count; voter++) {
        bool suspects = memory_of_peer(sim, voter->host, subject).flags & (FLAG_PFAIL | FLAG_FAIL);
        CU_ASSERT_EQUAL(voter->state == VOTER_COUNTED, suspects);
        checked.suspects += suspects;
    }
}

static void check_votes(Sim *sim, const ProtocolMeter *meter)
{
    ElectionMemory election = memory_of_election(sim, meter->failover.candidate);
    if (election.has_asked && !meter->failover.promoted.seq) {
        CU_ASSERT_EQUAL(meter->count, election.votes);
        checked.votes++;
    }
    for (const Voter *voter = meter->voters; voter < meter->voters + meter->voter_count; voter++) {
        CU_ASSERT(voter->state != VOTER_COUNTED ||
                  has_granted(sim_trace(sim), voter->host, &meter->failover));
        checked.grants += voter->state == VOTER_COUNTED;
    }
}

static void check_meter(Sim *sim)
{
    const ProtocolMeter *meter = &layer->meter;
    for (HostId host = 0; host < app->model.hosts.count && layer->mode != PROTOCOL_OFF; host++) {
        uint16_t shard = app->model.hosts.items[host].shard;
        if (status(&bench, host) == PROCESS_DEAD && app->model.shards.items[shard].owner == host)
            CU_ASSERT(meter->kind != METER_NONE);
    }
    if (meter->kind == METER_REPORTS && !meter->failover.failed.seq) check_reports(sim, meter);
    if (meter->kind == METER_VOTES || meter->kind == METER_TALLIES) check_votes(sim, meter);
    if (meter->kind == METER_DELAY) {
        ElectionMemory election = memory_of_election(sim, meter->failover.candidate);
        CU_ASSERT(!election.has_asked &&
                  llabs((long long)(election.due / SIM_MS + meter->count) -
                        (long long)(app->time / SIM_MS + meter->total)) <= 2);
        checked.waits++;
    }
}

/* The first record of this type has a cause that arrived. Its message must have been drawn in an earlier frame. */
static void check_cause_came_first(TraceType type, const RecordNumbers *drawn)
{
    Records records = records_between(&app->index.records, (int)type, 0, UINT64_MAX);
    TraceRecord record;
    bool was_drawn = false;
    if (!records_take_first(&records, &record)) return;
    while (record.type != TRACE_MSG_SENT && record.cause > 0)
        trace_get(app->source.trace, record.cause, &record);
    for (uint32_t i = 0; i < drawn->count; i++) was_drawn |= drawn->items[i] == record.seq;
    if (record.type == TRACE_MSG_SENT) CU_ASSERT(was_drawn);
}

/* The run that has been watched has the records of one without a view and without a bus log. */
static void check_same_run(const Text *text, uint32_t seed)
{
    Error err = {{0}};
    TraceDifference difference;
    Script *plain = runner_open("random.lua", (Slice){text->chars, text->size}, RUN_RECORDED,
                                (ScriptOptions){.seed = seed}, &err);
    CU_ASSERT_EQUAL(runner_advance_to(plain, SIM_TIME_MAX, &err), RUN_FINISHED);
    CU_ASSERT_PTR_NULL(sim_bus_log(script_sim(plain)));
    CU_ASSERT_FALSE(
        trace_difference(app->source.trace, sim_trace(script_sim(plain)), 2, &difference));
    script_destroy(plain);
}

static void check_run(uint32_t seed)
{
    Text text = {0};
    Error err = {{0}};
    RecordNumbers drawn = {0};
    write_scenario(seed, &text);
    AppOptions options = {.source.seed = seed};
    bench = (Bench){0};
    CU_ASSERT_TRUE_FATAL(source_open_script(&app->source, "random.lua", text.chars, text.size,
                                            &options.source, &err));
    app_start(app, &options);
    app_resize(app, 1280, 720, 1);
    run_open(app);
    if (seed % 4 == 2) app->ui.selected = 1;
    Script *reference =
        runner_open("random.lua", (Slice){text.chars, text.size}, RUN_STREAMED,
                    (ScriptOptions){.seed = seed, .has_level = true, .level = 2}, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(reference);
    for (app->ui.paused = false; !app->ui.paused;) {
        while (run_has_work(app)) run_pass_time(app, 0, NULL);
        run_pass_time(app, FRAME_WALL_MS, NULL);
        frame(&bench);
        script_run(reference, app->time, &err);
        if (app->model.state.seq != trace_last_at(app->source.trace, app->time)) continue;
        check_messages(script_sim(reference));
        check_timers(script_sim(reference));
        check_numbers(script_sim(reference));
        check_meter(script_sim(reference));
        for (uint32_t i = 0; i < layer->messages.count; i++) {
            if (layer->messages.items[i].transit.purpose != PURPOSE_ROUTINE)
                array_push(NULL, &drawn, layer->messages.items[i].transit.seq);
        }
    }
    CU_ASSERT_EQUAL(app->source.status, SCRIPT_FINISHED);
    check_cause_came_first(TRACE_FAIL_HEARD, &drawn);
    check_cause_came_first(TRACE_VOTE_GRANTED, &drawn);
    check_cause_came_first(TRACE_VOTE_COUNTED, &drawn);
    if (trace_header(app->source.trace)->level == 2) check_cause_came_first(TRACE_FAILED, &drawn);
    check_same_run(&text, seed);
    script_destroy(reference);
    app_close(app);
    array_deinit(NULL, &drawn);
    text_deinit(&text);
}

static void the_picture_of_random_runs_is_true(void)
{
    const char *wanted = getenv("PROTOCOL_SEEDS");
    uint32_t count = wanted ? (uint32_t)strtoul(wanted, NULL, 10) : 12;
    for (uint32_t seed = 1; seed <= count; seed++) {
        unsigned failures = CU_get_number_of_failures();
        check_run(seed);
        if (CU_get_number_of_failures() > failures) printf("\n  seed %u has failed", seed);
    }
    CU_ASSERT(checked.heartbeats && checked.logged && checked.blocked && checked.decisive &&
              checked.requests);
    CU_ASSERT(checked.pings && checked.delays && checked.reports && checked.votes &&
              checked.suspects);
    CU_ASSERT(checked.epochs && checked.offsets && checked.waits && checked.grants);
}

static bool draws_keys_at(SimTime time)
{
    run_seek(app, time);
    frame(&bench);
    return diagram_find(&layer->diagram, OBJECT_SHAPE, 0, "migrated keys") != NULL;
}

static void no_key_leaves_a_source_that_has_finished(void)
{
    bench_open(&bench, "local c = cluster { primaries = 3, keys = 50000, formed = true } "
                       "c:reshard { slots = '4461-6460', to = c.n3 } wait '1s'");
    run_complete(app);
    const MovedSlot *last = &app->index.facts->migrations.list.items[0].moves.items[999];
    uint32_t before = 0, after = 0;
    CU_ASSERT_FATAL(last[0].from == 0 && last[1].from == 1);
    for (SimSpan gap = SIM_MS; gap < 200 * SIM_MS; gap += 20 * SIM_MS) {
        before += draws_keys_at(last->time - gap);
        after += draws_keys_at(last->time + gap);
    }
    CU_ASSERT(before > 0);
    CU_ASSERT_EQUAL(after, 0);
    bench_close(&bench);
}

static void no_key_travels_after_a_fault_has_stopped_its_migration(void)
{
    static const char *const faults[] = {"c.n3:kill()", "c.n3:freeze()", "c.n1:power_off()",
                                         "isolate(c.n3)"};
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        char script[256];
        uint32_t before = 0, after = 0;
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = 3, keys = 50000, formed = true } "
                 "c:reshard { slots = 5000, from = c.n1, to = c.n3, background = true } "
                 "wait '2s' %s wait '2s'",
                 faults[i]);
        bench_open(&bench, script);
        while (run_has_work(app)) run_pass_time(app, 0, NULL);
        for (SimSpan gap = SIM_MS; gap < SIM_SEC; gap += 20 * SIM_MS) {
            before += draws_keys_at(2 * SIM_SEC - gap);
            after += draws_keys_at(2 * SIM_SEC + gap);
        }
        CU_ASSERT(before > 0);
        CU_ASSERT_EQUAL(after, 0);
        bench_close(&bench);
    }
}

static void a_redirect_in_a_reshard_is_never_a_bare_mark(void)
{
    bench_open(&bench, "local c = cluster { primaries = 12, keys = 50000, formed = true } "
                       "c:client { rate = 200, keys = 'key:{1..50000}' } "
                       "c:reshard { slots = 1300, from = c.n1, to = c.n3 }");
    run_complete(app);
    CU_ASSERT(app->index.redirects.count > 0);
    for (uint32_t i = 0; i < app->index.redirects.count; i++) {
        for (SimSpan gap = SIM_MS; gap < SIM_SEC; gap *= 3) {
            run_seek(app, app->index.redirects.items[i].time + gap);
            frame(&bench);
            for (uint32_t k = 0; k < layer->diagram.objects.count; k++)
                CU_ASSERT_STRING_NOT_EQUAL(layer->diagram.objects.items[k].name, "redirect");
        }
    }
    bench_close(&bench);
}

/* Returns how many heartbeats are drawn in the second from `from` on. */
static uint32_t count_heartbeats(SimTime from)
{
    uint32_t count = 0;
    for (SimTime time = from; time < from + SIM_SEC; time += 50 * SIM_MS) {
        run_seek(app, time);
        frame(&bench);
        for (uint32_t i = 0; i < layer->messages.count; i++)
            count += layer->messages.items[i].transit.purpose == PURPOSE_ROUTINE;
    }
    return count;
}

static void a_reshard_shows_only_the_heartbeats_of_the_selected_node(void)
{
    bench_open(&bench, "local c = cluster { primaries = 3, keys = 50000, formed = true } wait '2s' "
                       "c:reshard { slots = 5000, from = c.n1, to = c.n3 } wait '2s'");
    run_complete(app);
    SimTime end = app->index.facts->migrations.list.items[0].end.time;
    CU_ASSERT(count_heartbeats(SIM_SEC / 2) > 0 && count_heartbeats(end + SIM_SEC / 2) > 0);
    CU_ASSERT_EQUAL(count_heartbeats(end - 3 * SIM_SEC / 2), 0);
    app->ui.selected = 1;
    CU_ASSERT(count_heartbeats(end - 3 * SIM_SEC / 2) > 0);
    bench_close(&bench);
}

static void a_meter_replaces_many_rings(void)
{
    static const struct {
        uint32_t primaries, least, most;
    } rows[] = {{3, 5, 5}, {10, 0, 1}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char script[160];
        uint32_t rings = 0;
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = %u, replicas = 1, formed = true } wait '1s' "
                 "c.n1:kill() wait '8s'",
                 rows[i].primaries);
        bench_open(&bench, script);
        run_complete(app);
        run_seek(app, 8 * SIM_SEC);
        frame(&bench);
        for (uint32_t k = 0; k < layer->diagram.objects.count; k++)
            rings += strcmp(layer->diagram.objects.items[k].name, "timer") == 0;
        CU_ASSERT(layer->timers.count > rows[i].primaries && layer->meter.kind == METER_REPORTS);
        CU_ASSERT(rings >= rows[i].least && rings <= rows[i].most);
        bench_close(&bench);
    }
}

static void a_twin_opens_with_its_failed_node_down(void)
{
    bench_open(
        &bench,
        "local function line(n, role, slots) return ('%040d 10.0.0.%d:6379@16379 %s 0 0 %d "
        "connected %s\\n'):format(n, n, role, n, slots) end "
        "cluster { like = line(1, 'master -', '0-5460') .. line(2, 'master -', '5461-10922') .. "
        "line(3, 'master,fail -', '10923-16383') .. line(4, ('slave %040d'):format(3), '') } wait "
        "'5s'");
    frame(&bench);
    CU_ASSERT(app->time == 0 && app->model.state.hosts.items[2].status == PROCESS_DEAD);
    CU_ASSERT(bench_says(&bench, "n3 is down"));
    CU_ASSERT_EQUAL(layer->meter.kind, METER_NONE); /* nothing is left to detect */
    bench_close(&bench);
}

void test_protocol_suite(void)
{
    CU_pSuite suite = CU_add_suite("the protocol on the stage", NULL, NULL);
    CU_ADD_TEST(suite, the_picture_of_random_runs_is_true);
    CU_ADD_TEST(suite, no_key_leaves_a_source_that_has_finished);
    CU_ADD_TEST(suite, no_key_travels_after_a_fault_has_stopped_its_migration);
    CU_ADD_TEST(suite, a_redirect_in_a_reshard_is_never_a_bare_mark);
    CU_ADD_TEST(suite, a_reshard_shows_only_the_heartbeats_of_the_selected_node);
    CU_ADD_TEST(suite, a_meter_replaces_many_rings);
    CU_ADD_TEST(suite, a_twin_opens_with_its_failed_node_down);
}
