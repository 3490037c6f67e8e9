/* runlog.c -- This file replays a run, and logs what changes in the simulator after each event (runlog.h). */
#include "tests/sentences/runlog.h"

#include <stddef.h>
#include <stdlib.h>
#include <string.h>

#include "sim/analysis/episodes/episodes.h"
#include "sim/base/assert.h"
#include "sim/base/text/scan.h"
#include "sim/client/workload_internal.h"
#include "sim/world/fast/refusals.h"
#include "sim/world/observe/logs.h"
#include "sim/world/world.h"
#include "tests/sentences/cluster_sample.h"

#define LOOK_PERIOD SIM_MS         /* a change that writes no record is noticed within this time */
#define CENSUS_LEAD (200 * SIM_MS) /* longer than the time between two samples of the simulator */

static const Stamp NEVER = {{UINT64_MAX, SIM_TIME_NEVER}, {UINT64_MAX, SIM_TIME_NEVER}};

typedef struct HostCursor {
    SimTime busy_until;
    uint32_t cron_count, key_count;
    uint64_t log_lines;
    /* The rest is for a client. `requests` has an index into RunLog.requests for each of Workload.requests. */
    uint64_t progress, map_changes;
    uint32_t serial, next; /* of the last new request; where the search for changes resumes */
    ARRAY_OF(uint32_t) requests;
} HostCursor;

typedef struct Replay {
    RunLog *log;
    Sim *sim;
    ClusterSample cluster;
    HostCursor hosts[LOGGED_HOSTS];
    Stamp stamp; /* of the last event or command */
    const Command *command;
    SimTime looked;
    const Moments *moments;
    uint32_t next_moment;
    bool wants_census;
} Replay;

/* --- hosts --- */

static void log_moves(Replay *self, const HostSample *before, const HostSample *after)
{
    const BitPool *pool = self->sim->slots;
    /* A process that fails to save its new slots exits before it tells anybody of them. */
    if (before->slots == after->slots || !sample_has_process(before) ||
        !sample_has_process(after) || !before->is_primary ||
        world_host(self->sim, after->host)->fails)
        return;
    const uint64_t *had = bitpool_words(pool, before->slots),
                   *has = bitpool_words(pool, after->slots);
    const uint32_t *counts = keyspace_slot_counts(world_host(self->sim, after->host)->keys);
    for (uint32_t word = 0; word < LOGGED_WORDS; word++) {
        for (EACH_HOST(bit, has[word] & ~had[word])) {
            uint16_t slot = (uint16_t)(word * 64 + bit);
            HostId from = sample_open_peer(before, slot, true);
            if (from == HOST_NONE) from = sample_listed_owner(&self->cluster, before, slot);
            array_push(NULL, &self->log->moves,
                       ((LoggedMove){self->stamp, slot, from, after->host, .keys = counts[slot]}));
        }
    }
}

static void keep_if_changed(Replay *self, HostSample *sample)
{
    const size_t offset = offsetof(HostSample, host);
    const HostSample *before = self->cluster.hosts[sample->host];
    if (before && memcmp((const char *)before + offset, (char *)sample + offset,
                         sizeof(*sample) - offset) == 0)
        return;
    sample->at = self->stamp;
    sample->before = before;
    sample->is_commanded = self->command != NULL;
    if (before) log_moves(self, before, sample);
    if (before &&
        (before->at_risk != sample->at_risk || before->keys_at_risk != sample->keys_at_risk))
        self->wants_census = true;
    array_push(NULL, &self->log->samples, memcpy(malloc(sizeof(*sample)), sample, sizeof(*sample)));
    cluster_step(&self->cluster);
    /* A full synchronization or an exit is about to destroy a copy, so the last holders of its keys are noted. */
    bool syncs = before && sample->link == REPL_SYNC && before->link != REPL_SYNC;
    if ((syncs || world_host(self->sim, sample->host)->exiting) && self->moments->count > 0)
        runlog_count_keys(self->log, &self->cluster, false);
}

static const SampledMap *sample_map(Replay *self, const Workload *workload, const SampledMap *last)
{
    SampledMap *map = calloc(1, sizeof(*map));
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (slot > 0 && workload->map[slot] == workload->map[slot - 1]) {
            map->hosts[slot] = map->hosts[slot - 1];
            continue;
        }
        HostId host = sim_workload_owner(self->sim, workload->number, (uint16_t)slot);
        map->hosts[slot] =
            host == HOST_NONE && workload->map[slot] != NODE_UNKNOWN ? HOST_NOWHERE : host;
        bitset_add(map->edges, slot);
    }
    if (last && memcmp(last, map, sizeof(*map)) == 0) {
        free(map);
        return last;
    }
    array_push(NULL, &self->log->maps, map);
    return map;
}

static void sample_client(Replay *self, HostSample *sample)
{
    sample->status = PROCESS_NEVER;
    for (uint32_t i = 1; i < self->sim->workloads.count; i++) {
        const Workload *workload = self->sim->workloads.items[i].workload;
        if (self->sim->workloads.items[i].host != sample->host) continue;
        uint64_t changes = workload->question.loaded_at + workload->counts.moved + 1;
        if (changes != self->hosts[sample->host].map_changes)
            sample->map = sample_map(self, workload, sample->map);
        self->hosts[sample->host].map_changes = changes;
        sample->is_working = !workload_rests(workload);
        sample->redirects = workload->counts.moved + workload->counts.asked;
    }
}

static void sample_host(Replay *self, HostId number)
{
    HostSample sample;
    if (self->cluster.hosts[number]) memcpy(&sample, self->cluster.hosts[number], sizeof(sample));
    else memset(&sample, 0, sizeof(sample));
    if (!self->cluster.hosts[number]) sample.primary = HOST_NONE;
    sample.host = number;
    sample.key_count = self->hosts[number].key_count;
    runlog_sample_network(self->sim, number, &sample);
    if (sim_host_is_client(self->sim, number)) sample_client(self, &sample);
    else runlog_sample_node(self->sim, number, &self->hosts[number].log_lines, &sample);
    self->hosts[number].key_count = sample.key_count;
    keep_if_changed(self, &sample);
}

/* A node that only answers the bus is read once for each tick, unless the event has written a record. */
static bool may_have_changed(Replay *self, HostId number, bool has_records)
{
    const Host *host = &self->sim->hosts.items[number];
    const HostSample *last = self->cluster.hosts[number];
    HostCursor *cursor = &self->hosts[number];
    if (!last || (host->is_client && has_records)) return true;
    if (host->is_client) return false;
    uint32_t cron_count = host->node ? host->node->cron_count : 0;
    bool has_run = host->busy_until != cursor->busy_until &&
                   (has_records || !host->quiet || cron_count != cursor->cron_count);
    if (has_run) {
        cursor->busy_until = host->busy_until;
        cursor->cron_count = cron_count;
    }
    return has_run || host->status != last->status || host->loading != last->is_loading ||
           host->ended_badly != last->has_failed || host->observed.at_risk != last->at_risk ||
           host->observed.discarded != last->discarded ||
           host->observed.lost_keys != last->lost_keys ||
           host->observed.keys_at_risk != last->keys_at_risk;
}

/* --- requests --- */

static void log_end(Replay *self, const Workload *workload, const Request *request,
                    LoggedRequest *logged)
{
    const Op *op = &workload->ops.items[request->op];
    /* Of the operations with several keys, the log covers only those that fail as a whole. */
    SIM_ASSERT(op->kind == OP_SET || op->kind == OP_GET || op->failed);
    logged->ended = self->stamp;
    logged->has_failed = op->failed;
    if (op->failed || request->is_read || self->moments->count == 0) return;
    char key[KEY_TEXT_SIZE];
    NodeAddress address = workload_address(workload, request->sent_to);
    runlog_note_write(self->log, (Slice){key, keys_text(&workload->keys, op->key, key)},
                      (int64_t)workload_value(op, 0),
                      conns_host_at(self->sim, address.ip, address.port), request->unanswered > 0);
}

static void log_requests(Replay *self, const WorkloadHost *client)
{
    const Workload *workload = client->workload;
    HostCursor *cursor = &self->hosts[client->host];
    uint64_t progress = workload->serials + workload->counts.well + workload->counts.failed;
    if (progress == cursor->progress) return;
    uint32_t count = workload->requests.count;
    while (cursor->requests.count < count) array_push(NULL, &cursor->requests, UINT32_MAX);
    for (uint32_t left = count; left > 0 && cursor->progress < progress; left--) {
        uint32_t i = cursor->next = (cursor->next + (left < count)) % count;
        const Request *request = &workload->requests.items[i];
        uint32_t *index = &cursor->requests.items[i];
        const Op *op = &workload->ops.items[request->op];
        if (request->serial > cursor->serial && op->kind != OP_CALL) {
            SIM_ASSERT(*index == UINT32_MAX);
            *index = self->log->requests.count;
            cursor->progress++;
            array_push(NULL, &self->log->requests,
                       ((LoggedRequest){op->begun, NEVER, client->host, request->slot,
                                        request->is_read, false}));
        }
        if (*index == UINT32_MAX || request->state != REQUEST_FREE) continue;
        SIM_ASSERT(self->log->requests.items != NULL);
        log_end(self, workload, request, &self->log->requests.items[*index]);
        *index = UINT32_MAX;
        cursor->progress++;
    }
    cursor->progress = progress;
    cursor->serial = workload->serials;
}

/* --- faults and operations --- */

static bool is_in_force(const Sim *sim, const LoggedFault *fault)
{
    for (uint32_t i = 0; i < sim->rules.count && !fault->is_message; i++)
        if (sim->rules.items[i].id == fault->rule.id) return true;
    for (uint32_t i = 0; i < sim->message_faults.count && fault->is_message; i++) {
        const PendingMessageFault *pending = &sim->message_faults.items[i];
        if (pending->from == fault->sender && pending->fault.to == fault->message.to &&
            pending->fault.kind == fault->message.kind)
            return true;
    }
    return false;
}

static void log_atomic_call(Replay *self, HostId host, Slice command)
{
    Text line = {0};
    AtomicCall call = {.time = self->sim->now, .is_import = scan_has(command, "IMPORT")};
    text_append_bytes(&line, command.chars, command.size);
    char *at = line.chars + strcspn(text_chars(&line), "0123456789");
    while (*at >= '0' && *at <= '9') {
        uint32_t first = (uint32_t)strtoul(at, &at, 10), last = (uint32_t)strtoul(at, &at, 10);
        call.slot = (uint16_t)first;
        call.count += last - first + 1;
        at += *at == ' ';
    }
    const char *id = strstr(text_chars(&line), " NODE ");
    call.target = call.is_import ? host : HOST_NONE;
    for (uint32_t i = 0; id && i < self->sim->directory.nodes.count; i++)
        if (strncmp(id + strlen(" NODE "), self->sim->directory.nodes.items[i].id, NODE_ID_SIZE) ==
            0)
            call.target = self->sim->directory.nodes.items[i].host;
    array_push(NULL, &self->log->atomic_calls, call);
    text_deinit(&line);
}

static void log_report(Replay *self, const Command *command)
{
    for (uint32_t i = self->log->moves.count; i-- > 0;) {
        LoggedMove *move = &self->log->moves.items[i];
        if (move->slot != command->u.operation.slot || move->to != command->u.operation.to)
            continue;
        move->reporters[move->reporters[0] != 0] = command->u.operation.number;
        move->reported_at = self->sim->now;
        return;
    }
}

/* A link between zones is logged as a fault only while it loses all packets. */
static void log_zone_link(Replay *self, const Command *command)
{
    LoggedFault fault = {self->stamp, NEVER, .is_zone_link = true, .rule = {.cut = true}};
    for (uint32_t i = 0; i < self->sim->hosts.count; i++) {
        const char *zone = self->sim->hosts.items[i].zone;
        if (strcmp(zone, command->u.zone.a) == 0) fault.rule.from[0] |= mask_of((HostId)i);
        if (strcmp(zone, command->u.zone.b) == 0) fault.rule.to[0] |= mask_of((HostId)i);
    }
    for (uint32_t i = 0; i < self->log->faults.count; i++) {
        LoggedFault *old = &self->log->faults.items[i];
        if (old->is_zone_link && moment_is_after(old->removed.last, self->stamp.last) &&
            (old->rule.from[0] | old->rule.to[0]) == (fault.rule.from[0] | fault.rule.to[0]))
            old->removed = self->stamp;
    }
    if (command->u.zone.profile.loss_ppm >= 1000000) array_push(NULL, &self->log->faults, fault);
}

static void log_command(Replay *self, const Command *command, uint32_t number)
{
    RunLog *log = self->log;
    LoggedFault fault = {.added = self->stamp, .removed = NEVER, .sender = command->host};
    LoggedInput input = {self->stamp, *command, NULL};
    fault.is_message = command->kind == CMD_MESSAGE_FAULT;
    if (fault.is_message) fault.message = command->u.message;
    if (command->kind == CMD_RULE_ADD)
        fault.rule = self->sim->rules.items[self->sim->rules.count - 1];
    if (fault.is_message || command->kind == CMD_RULE_ADD) array_push(NULL, &log->faults, fault);
    if (command->kind == CMD_ZONE_PROFILE) log_zone_link(self, command);
    if (scan_has(command->text, "CLUSTER MIGRATESLOTS") ||
        scan_has(command->text, "CLUSTER MIGRATION IMPORT"))
        log_atomic_call(self,
                        command->kind == CMD_CONN_CALL ? conns_at(self->sim, command->u.number)->to
                                                       : command->host,
                        command->text);
    if (command->kind == CMD_OPERATION && command->u.operation.news == OPERATION_MOVES)
        log_report(self, command);
    if (command->kind == CMD_CALL) input.command.u.number = number;
    else if (command->kind == CMD_GATE_SEND)
        input.command.host = conns_at(self->sim, command->u.number)->to;
    else if (command->kind != CMD_OPERATION || command->u.operation.news == OPERATION_MOVES) return;
    else if (command->u.operation.news == OPERATION_BEGINS)
        input.command.u.operation.number = number;
    Slice text = command->kind == CMD_GATE_SEND ? command->text2 : command->text;
    array_push(NULL, &log->inputs, input);
    char *copy = log->inputs.items[log->inputs.count - 1].text = calloc(1, text.size + 1);
    if (text.size > 0) memcpy(copy, text.chars, text.size);
}

/* --- the replay --- */

static void stamp(Replay *self)
{
    uint64_t before = self->stamp.last.seq, count = trace_count(self->sim->trace);
    self->stamp = (Stamp){{before + (count > before), self->sim->now}, {count, self->sim->now}};
}

static void look(Replay *self, bool has_records, HostMask affected)
{
    Sim *sim = self->sim;
    RunLog *log = self->log;
    for (uint32_t i = 1; i < sim->workloads.count; i++)
        log_requests(self, &sim->workloads.items[i]);
    if (!has_records && !affected && queue_next_time(sim->queue) < self->looked + LOOK_PERIOD)
        return;
    self->looked = sim->now;
    SIM_ASSERT(sim->hosts.count <= LOGGED_HOSTS);
    for (uint32_t i = 0; i < sim->hosts.count; i++)
        if (may_have_changed(self, (HostId)i, has_records) || affected & mask_of(i))
            sample_host(self, (HostId)i);
    for (LoggedFault *fault = log->faults.items;
         has_records && fault && fault < log->faults.items + log->faults.count; fault++)
        if (fault->removed.last.time == SIM_TIME_NEVER && !fault->is_zone_link &&
            !is_in_force(sim, fault))
            fault->removed = self->stamp;
    bool is_near = self->next_moment < self->moments->count &&
                   self->moments->items[self->next_moment].time < sim->now + CENSUS_LEAD;
    if (self->wants_census && is_near) runlog_count_keys(log, &self->cluster, true);
    self->wants_census = false;
}

/* Counts the keys if one of the moments lies before the next event or command, which is due at `time`. */
static void count_keys_before(Replay *self, SimTime time)
{
    const Moments *moments = self->moments;
    uint32_t first = self->next_moment;
    while (self->next_moment < moments->count && moments->items[self->next_moment].time <= time &&
           moments->items[self->next_moment].seq <= self->stamp.last.seq)
        self->next_moment++;
    if (self->next_moment == first) return;
    runlog_count_keys(self->log, &self->cluster, true);
    self->log->censuses.items[self->log->censuses.count - 1].at = moments->items[first];
}

static bool step(Replay *self, SimTime until)
{
    Sim *sim = self->sim;
    SimTime time = queue_next_time(sim->queue), due = sim->observer.sample_due;
    if (time > until) return false;
    count_keys_before(self, time);
    if (!sim_step(sim, time))
        return false; /* with a later limit, a fast path could run two events */
    bool has_records = trace_count(sim->trace) > self->stamp.last.seq;
    bool is_sample = time >= due && sim->observer.sample_due != due;
    if (is_sample)
        array_push(NULL, &self->log->sample_times, ((Moment){trace_count(sim->trace), time}));
    self->wants_census |= is_sample;
    stamp(self);
    look(self, has_records || is_sample, 0);
    return true;
}

/* This follows sim_run_to_command, but looks at the simulator after each event. */
static void replay_command(Replay *self, const Command *command)
{
    Sim *sim = self->sim;
    CommandKind kind = command->kind;
    uint32_t number = 0;
    while (sim->event_count < command->after_event && sim->now < command->time &&
           step(self, command->time - 1))
        continue;
    refusals_expand_all(sim);
    while (sim->event_count < command->after_event && step(self, command->time)) continue;
    count_keys_before(self, command->time);
    bool destroys =
        kind == CMD_KILL || kind == CMD_TERMINATE || kind == CMD_WIPE || kind == CMD_DELETE_DATA;
    if (destroys && self->moments->count > 0) runlog_count_keys(self->log, &self->cluster, false);
    if (destroys && host_has_process(world_host(sim, command->host)))
        self->hosts[command->host].key_count =
            keyspace_total_count(world_host(sim, command->host)->keys);
    bool is_replayed = sim_run_to_command(sim, command) && sim_submit(sim, command, &number, NULL);
    SIM_ASSERT(is_replayed);
    stamp(self);
    self->command = command;
    log_command(self, command, number);
    bool affects_all = kind == CMD_RULE_ADD || kind == CMD_RULE_REMOVE || kind == CMD_FORM ||
                       kind == CMD_RULES || kind == CMD_START || kind == CMD_ZONE_PROFILE;
    look(self, true, affects_all ? UINT64_MAX : mask_of(command->host));
    self->command = NULL;
    if (kind == CMD_FORM && self->moments->count > 0)
        runlog_count_keys(self->log, &self->cluster, false);
}

RunLog *runlog_create(const Sim *original, const Moments *moments)
{
    const Trace *trace = sim_trace(original);
    RunLog *log = calloc(1, sizeof(*log));
    SIM_ASSERT(log != NULL);
    SimConfig config = sim_config_of(trace);
    Text texts = {0};
    config.scripts = original->config.scripts;
    config.skips_keyframes = true;
    log->sim = sim_create(&config, NULL);
    if (sim_tells_lag(original)) sim_tell_lag(log->sim);
    SIM_ASSERT(sim_keep_logs(log->sim, NULL));
    Replay replay = {.log = log, .sim = log->sim, .cluster = {.log = log}, .moments = moments};
    for (uint32_t i = 0; i < trace_command_count(trace); i++) {
        Command command;
        bool is_valid = command_read(trace, i, &command, &texts, NULL);
        SIM_ASSERT(is_valid);
        replay_command(&replay, &command);
    }
    while (log->sim->event_count < original->event_count && step(&replay, trace_end(trace)))
        continue;
    count_keys_before(&replay, SIM_TIME_NEVER);
    SIM_ASSERT(trace_count(log->sim->trace) == trace_count(trace));
    for (uint32_t i = 0; i < LOGGED_HOSTS; i++) array_deinit(NULL, &replay.hosts[i].requests);
    text_deinit(&texts);
    return log;
}

void runlog_destroy(RunLog *log)
{
    for (uint32_t i = 0; i < log->samples.count; i++) free(log->samples.items[i]);
    for (uint32_t i = 0; i < log->maps.count; i++) free(log->maps.items[i]);
    for (uint32_t i = 0; i < log->inputs.count; i++) free(log->inputs.items[i].text);
    for (uint32_t i = 0; i < log->censuses.count; i++)
        array_deinit(NULL, &log->censuses.items[i].keys);
    array_deinit(NULL, &log->samples);
    array_deinit(NULL, &log->maps);
    array_deinit(NULL, &log->requests);
    array_deinit(NULL, &log->faults);
    array_deinit(NULL, &log->moves);
    array_deinit(NULL, &log->inputs);
    array_deinit(NULL, &log->atomic_calls);
    array_deinit(NULL, &log->sample_times);
    array_deinit(NULL, &log->censuses);
    array_deinit(NULL, &log->keys.keys);
    free(log->key_index);
    sim_destroy(log->sim);
    free(log);
}
