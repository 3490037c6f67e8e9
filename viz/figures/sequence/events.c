/* events.c -- what happens to the actors of a sequence; see sequence.h. */
#include "viz/figures/sequence/sequence.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"
#include "viz/scene/stale_read.h"

#include <stdio.h>
#include <string.h>

#define CHANGES_MAX 4000u
#define FLIGHT_MAX  SIM_MS /* longest transit of a request without added latency */
/* Most records between a replica's confirmation and the reply to WAIT. */
#define CONFIRMATION_MAX 200u

uint32_t sequence_track(const Sequence *self, HostId host)
{
    for (uint32_t i = 0; i < self->track_count; i++) {
        if (self->tracks[i].host == host) return i;
    }
    return TRACK_NONE;
}

bool sequence_shows(const Sequence *self, uint64_t seq)
{
    return !self->hides_backstage || figure_shows_record(self->input, seq);
}

/* --- the network --- */

static bool applies(const Sequence *self, const Fault *fault, uint32_t from, uint32_t to)
{
    const NetRuleState *rule = fault->rule;
    HostId a = self->tracks[from].host, b = self->tracks[to].host;
    return rule && ((bitset_has(rule->from, a) && bitset_has(rule->to, b)) ||
                    (!rule->oneway && bitset_has(rule->from, b) && bitset_has(rule->to, a)));
}

const Fault *sequence_cut(const Sequence *self, uint32_t from, uint32_t to, Instant instant)
{
    const FaultList *faults = &self->input->index->facts->faults;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault_is_active(fault, instant.order / 2) && applies(self, fault, from, to) &&
            rule_cuts(fault->rule))
            return fault;
    }
    return NULL;
}

uint32_t sequence_wall_below(const Sequence *self, const Fault *cut)
{
    for (uint32_t last = 0; last + 1 < self->track_count; last++) {
        bool divides = true;
        for (uint32_t a = 0; a <= last; a++) {
            for (uint32_t b = last + 1; b < self->track_count; b++)
                divides = divides && applies(self, cut, a, b) && applies(self, cut, b, a);
        }
        if (divides) return last;
    }
    return TRACK_NONE;
}

static SimSpan added_latency(const Sequence *self, uint32_t from, uint32_t to, uint64_t seq)
{
    const FaultList *faults = &self->input->index->facts->faults;
    SimSpan latency = 0;
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault_is_active(fault, seq) && applies(self, fault, from, to))
            latency += fault->rule->latency;
    }
    return latency;
}

static void add_link(Sequence *self, const Fault *fault)
{
    for (uint32_t a = 0; a < self->track_count; a++) {
        for (uint32_t b = a + 1; b < self->track_count; b++) {
            if (!applies(self, fault, a, b) && !applies(self, fault, b, a)) continue;
            SlowLink link = {a, b, instant_of(fault->seq, fault->from), fault->rule->latency,
                             fault->rule->oneway};
            array_push(NULL, &self->links, link);
            return;
        }
    }
}

static void read_links(Sequence *self)
{
    const FaultList *faults = &self->input->index->facts->faults;
    array_clear(&self->links);
    for (uint32_t i = 0; i < faults->all.count; i++) {
        const Fault *fault = &faults->all.items[i];
        if (fault->seq > self->start.seq && fault->seq <= self->end.seq && fault->rule &&
            fault->rule->latency > 0 && sequence_shows(self, fault->seq))
            add_link(self, fault);
    }
}

/* --- roles --- */

static void add_role(Sequence *self, const TraceRecord *record)
{
    const TraceState *state = &self->input->model->state;
    uint32_t index = sequence_track(self, record->host);
    if (index == TRACK_NONE) return;
    RoleChange role = {instant_of(record->seq, record->time), record->type == TRACE_PROCESS_EXITED,
                       false, HOST_NONE, false};
    role.is_shut_down = role.is_down && record->u.PROCESS_EXITED.reason == EXIT_SHUTDOWN;
    if (record->type == TRACE_SELF_REPL) {
        NodeId primary = record->u.SELF_REPL.primary;
        role.is_replica = record->u.SELF_REPL.link != REPL_NONE;
        if (role.is_replica && primary < state->nodes.count)
            role.primary = state->nodes.items[primary].host;
    }
    Track *track = &self->tracks[index];
    array_push(NULL, &track->roles, role);
    uint32_t at = track->roles.count - 1;
    for (; at > 0 && instant_is_before(role.at, track->roles.items[at - 1].at); at--)
        track->roles.items[at] = track->roles.items[at - 1];
    track->roles.items[at] = role;
}

void sequence_read_roles(Sequence *self)
{
    static const TraceType types[] = {TRACE_SELF_REPL, TRACE_PROCESS_STARTED, TRACE_PROCESS_EXITED};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        TraceRecord record;
        Records records =
            records_between(&self->input->index->records, (int)types[i], 0, self->end.seq);
        while (records_take_first(&records, &record)) add_role(self, &record);
    }
}

RoleChange sequence_role_at(const Track *track, Instant instant)
{
    for (uint32_t i = track->roles.count; i-- > 0;) {
        if (!instant_is_before(instant, track->roles.items[i].at)) return track->roles.items[i];
    }
    return (RoleChange){.primary = HOST_NONE};
}

/* The trace records a restart as a kill and a start, with only the time to boot between them. */
Instant sequence_restart_begin(const Track *track, Instant start)
{
    const SimSpan boot_max = 20 * SIM_MS;
    RoleChange before = sequence_role_at(track, (Instant){start.time, start.order - 1});
    bool is_killed = before.is_down && !before.is_shut_down;
    return is_killed && start.time - before.at.time <= boot_max ? before.at : start;
}

/* --- values and copies --- */

static void send_copies(Sequence *self, uint32_t from, ValueChange write)
{
    for (uint32_t to = 0; to < self->track_count; to++) {
        if (sequence_role_at(&self->tracks[to], write.at).primary == self->tracks[from].host)
            array_push(NULL, &self->copies,
                       ((Transfer){from, to, write.at, INSTANT_NEVER, write.value, false}));
    }
}

/* Notes that a write has arrived at a replica. Writes arrive in order, so the search in self->copies begins at *next,
 * which is advanced past this write. A full synchronisation is added as a new entry. */
static void receive_copy(Sequence *self, Transfer arrival, uint32_t *next)
{
    if (arrival.is_full) {
        array_push(NULL, &self->copies, arrival);
        *next = self->copies.count;
    }
    for (uint32_t i = *next; i < self->copies.count; i++) {
        Transfer *copy = &self->copies.items[i];
        if (copy->from != arrival.from || copy->to != arrival.to ||
            !trace_text_equal(copy->value, arrival.value))
            continue;
        copy->arrived = arrival.arrived;
        *next = i + 1;
        return;
    }
}

/* Adds an arrow for a write that the stream of an atomic migration has carried to the target. */
static void receive_streamed(Sequence *self, Transfer arrival)
{
    const Track *source = &self->tracks[arrival.from];
    for (uint32_t i = source->values.count; i-- > 0;) {
        const ValueChange *write = &source->values.items[i];
        if (write->change != KEY_STORED || !trace_text_equal(write->value, arrival.value)) continue;
        arrival.sent = write->at;
        array_push(NULL, &self->copies, arrival);
        return;
    }
}

/* Shows a key as absent from when its crashed node restarts without it. The trace has no record of that change. */
static void add_empty_restart(Track *track, Instant start, Instant before)
{
    ValueChange *last = &track->values.items[track->values.count - 1];
    if (last->change != KEY_CRASHED) return;
    if (instant_is_before(start, last->at)) start = last->at;
    for (uint32_t i = 0; i < track->roles.count; i++) {
        RoleChange role = track->roles.items[i];
        if (role.is_down || !instant_is_before(start, role.at) || role.at.time >= before.time)
            continue;
        Instant at = sequence_restart_begin(track, role.at);
        if (instant_is_before(at, last->at)) last->at = at;
        array_push(NULL, &track->values, ((ValueChange){.at = at, .change = KEY_INITIAL}));
        return;
    }
}

static void read_values(Sequence *self)
{
    const RunIndex *index = self->input->index;
    uint32_t next[TRACKS_MAX] = {0};
    TraceRecord record;
    Instant start = instant_of(self->start.seq, self->start.time);
    array_clear(&self->copies);
    for (uint32_t i = 0; i < self->track_count; i++) {
        Track *track = &self->tracks[i];
        KeyState state = watched_state(&index->watched, track->key, track->host, self->start.seq);
        array_clear(&track->values);
        array_push(NULL, &track->values,
                   ((ValueChange){{0, 0}, state.value, state.exists, KEY_INITIAL}));
        if (track->key.size > 0 && sequence_role_at(track, start).is_down)
            track->values.items[0].change = KEY_CRASHED;
    }
    Records records =
        records_between(&index->records, TRACE_KEY_CHANGED, self->start.seq, self->end.seq);
    for (; records.count > CHANGES_MAX; records.count--) records.seqs++;
    while (records_take_first(&records, &record)) {
        const TraceKEY_CHANGED *key = &record.u.KEY_CHANGED;
        uint32_t at = sequence_track(self, record.host), from = sequence_track(self, key->from);
        if (at < self->track_count - 1 && self->tracks[at + 1].is_second &&
            trace_text_equal(key->key, self->tracks[at + 1].key))
            at++;
        if (at == TRACK_NONE || !trace_text_equal(key->key, self->tracks[at].key)) continue;
        ValueChange value = {instant_of(record.seq, record.time), key->value, key->exists,
                             key->change};
        if (key->change != KEY_LOADED) add_empty_restart(&self->tracks[at], start, value.at);
        array_push(NULL, &self->tracks[at].values, value);
        if (!sequence_shows(self, record.seq)) continue;
        Transfer arrival = {from,     at,         {record.time, value.at.order - 1},
                            value.at, key->value, key->change == KEY_SYNCED};
        if (key->change == KEY_STORED) send_copies(self, at, value);
        else if (from != TRACK_NONE && (key->change == KEY_REPLICATED || key->change == KEY_SYNCED))
            receive_copy(self, arrival, &next[at]);
        else if (from != TRACK_NONE && key->change == KEY_IMPORTED &&
                 figure_lists(self->input, "show", "handover"))
            receive_streamed(self, arrival);
    }
    for (uint32_t i = 0; i < self->track_count; i++)
        add_empty_restart(&self->tracks[i], start, instant_of(self->end.seq, self->end.time));
}

/* --- calls --- */

static bool is_drawn(const Exchange *exchange, const void *context)
{
    const Sequence *self = context;
    return sequence_track(self, exchange->client) != TRACK_NONE &&
           sequence_track(self, exchange->node) != TRACK_NONE &&
           sequence_shows(self, exchange->sent);
}

/* A request that the client has given up on can still arrive once the cut heals. The only evidence is the write that it
 * causes. */
static void find_late_arrival(const Sequence *self, Call *call)
{
    const Fault *cut = sequence_cut(self, call->client, call->node, call->sent);
    const Track *node = &self->tracks[call->node];
    call->is_stuck = cut;
    if (!cut || !trace_text_equal(call->exchange.key, node->key)) return;
    for (uint32_t i = 1; i < node->values.count && call->is_stuck; i++) {
        const ValueChange *value = &node->values.items[i];
        uint64_t seq = value->at.order / 2;
        if (value->change != KEY_STORED || seq < cut->end_seq) continue;
        if (records_between(&self->input->index->records, TRACE_REQUEST_SENT, call->exchange.sent,
                            seq)
                .count > 0)
            return; /* the write may be that of a later request */
        call->arrived = value->at;
        call->is_stuck = false;
    }
}

/* Estimates when a request reaches the node and when its reply leaves, which the trace shows only for writes of the
 * drawn key. Each direction gets half the round trip or, if the node delays its reply, the link's latency. */
static void place_flights(const Sequence *self, Call *call)
{
    const Exchange *exchange = &call->exchange;
    const Track *node = &self->tracks[call->node];
    SimSpan flight = added_latency(self, call->client, call->node, exchange->sent);
    SimSpan took = (exchange->ended ? exchange->ended_at : self->end.time) - exchange->sent_at;
    call->is_held = !exchange->has_reply || took > 2 * (flight + FLIGHT_MAX);
    if (!call->is_held || flight > took / 2) flight = took / 2;
    call->sent = (Instant){exchange->sent_at, 2 * exchange->sent};
    call->arrived = (Instant){call->sent.time + flight, call->sent.order + 1};
    call->ended = exchange->ended ? instant_of(exchange->ended, exchange->ended_at) : INSTANT_NEVER;
    call->replied = call->ended;
    if (!exchange->has_reply) {
        find_late_arrival(self, call);
        return;
    }
    call->replied = (Instant){call->ended.time - flight + (flight > 0), call->ended.order - 1};
    SimSpan back = added_latency(self, call->node, call->client, exchange->sent);
    if (back > flight && back + flight < took) call->replied.time = call->ended.time - back;
    if (sequence_cut(self, call->client, call->node, call->sent))
        call->arrived = (Instant){call->replied.time, call->replied.order - 1};
    bool may_write = trace_text_equal(exchange->key, node->key) ||
                     request_is_word(request_word(exchange->command, 0), "exec");
    for (uint32_t i = 1; i < node->values.count && may_write; i++) {
        Instant at = node->values.items[i].at;
        if (node->values.items[i].change != KEY_STORED || instant_is_before(at, call->sent) ||
            instant_is_before(call->ended, at))
            continue;
        if (!call->is_held || node->pauses.count == 0) call->arrived = at;
        if (call->replied.time < at.time) call->replied.time = at.time;
        return;
    }
}

/* Adjusts the times of a request that a paused node held: it arrives during the pause, and is answered at its end. */
static void fit_to_pause(const Sequence *self, Call *call)
{
    const Track *node = &self->tracks[call->node];
    for (uint32_t i = 0; i < node->pauses.count && call->is_held && call->exchange.has_reply; i++) {
        const Pause *pause = &node->pauses.items[i];
        if (instant_is_before(pause->to, call->arrived) ||
            instant_is_before(call->replied, pause->to))
            continue;
        SimSpan flight = call->ended.time - pause->to.time;
        if (flight < FLIGHT_MAX || call->sent.time + flight >= pause->to.time) continue;
        call->replied.time = pause->to.time;
        call->arrived.time = call->sent.time + flight;
    }
}

/* Finds the replica's confirmation for which a WAIT waited. Only trace level 2 or higher records it. */
static void find_confirmation(const Sequence *self, Call *call)
{
    const Exchange *exchange = &call->exchange;
    const Trace *trace = self->input->model->trace;
    call->confirmation.from = TRACK_NONE;
    if (!request_is_word(request_word(exchange->command, 0), "wait") || !exchange->has_reply ||
        strcmp(exchange->reply, "0") == 0)
        return;
    for (uint64_t seq = exchange->ended;
         seq > exchange->sent && exchange->ended - seq < CONFIRMATION_MAX; seq--) {
        TraceRecord received, sent;
        trace_get(trace, seq, &received);
        if (received.type != TRACE_MSG_RECEIVED || received.host != exchange->node ||
            received.u.MSG_RECEIVED.kind != MSG_REPL || received.cause == 0 ||
            received.cause >= seq)
            continue;
        trace_get(trace, received.cause, &sent);
        call->confirmation = (Transfer){.from = sequence_track(self, sent.host),
                                        .to = call->node,
                                        .sent = instant_of(sent.seq, sent.time),
                                        .arrived = instant_of(seq, received.time)};
        if (call->replied.time < received.time) call->replied.time = received.time;
        return;
    }
}

/* Whether an array reply contains an error. The record has each element on an indented line. */
static bool has_inner_error(const Sequence *self, const Exchange *exchange)
{
    TraceRecord record;
    if (exchange->reply_type != '*') return false;
    trace_get(self->input->model->trace, exchange->ended, &record);
    if (record.type != TRACE_REQUEST_ENDED) return false;
    TraceText reply = record.u.REQUEST_ENDED.reply;
    char previous = 0;
    for (uint32_t i = 0; i < reply.size; i++) {
        if (previous == '\n' && reply.chars[i] == '-') return true;
        if (reply.chars[i] != ' ') previous = reply.chars[i];
    }
    return false;
}

/* Abbreviates an EVAL to its last argument, because the script's source would not fit into the request's label. */
static void label_script(Exchange *exchange)
{
    TraceText command = exchange->command;
    uint32_t at = command.size;
    while (at > 0 && command.chars[at - 1] != ' ') at--;
    snprintf(exchange->request, sizeof(exchange->request), "EVAL \xE2\x80\xA6 %.20s",
             figure_text((TraceText){command.chars + at, command.size - at}).chars);
}

static void read_calls(Sequence *self)
{
    Exchange found[CALLS_MAX + 1];
    ExchangeQuery query = {self->start.seq, self->end.seq, true, is_drawn, self};
    self->call_count = exchanges_last(self->input->index, &self->input->model->state, &query, found,
                                      ARRAY_LENGTH(found));
    for (uint32_t i = 0; i < self->call_count; i++) {
        Call *call = &self->calls[i];
        bool is_read = request_is_word(request_word(found[i].command, 0), "get") &&
                       found[i].end == CLIENT_OK && !found[i].is_asking;
        *call = (Call){.exchange = found[i],
                       .client = sequence_track(self, found[i].client),
                       .node = sequence_track(self, found[i].node)};
        if (request_is_word(request_word(found[i].command, 0), "eval"))
            label_script(&call->exchange);
        call->has_inner_error = has_inner_error(self, &found[i]);
        if (found[i].is_refused) { /* the machine replies, although the process is down */
            call->exchange.has_reply = true;
            snprintf(call->exchange.reply, sizeof(call->exchange.reply), "refused");
        }
        is_read = is_read && trace_text_equal(found[i].key, self->tracks[call->node].key);
        place_flights(self, call);
        fit_to_pause(self, call);
        find_confirmation(self, call);
        /* A redirect and its retry share one record, and so one place on the axis. Move the retry on if both labels
         * need room: when time runs downwards, and after a request that had to wait. */
        if (i > 0 && (self->has_columns || call[-1].is_held) &&
            call[-1].ended.order == call->sent.order)
            call->sent.order++;
        call->is_compact =
            !call->is_held && (self->detail == DETAIL_COMPACT || (is_read && self->call_count > 3));
        call->is_stale =
            stale_read_detect(self->input->index, &self->input->model->state, &found[i],
                              sequence_role_at(&self->tracks[call->node], call->sent).primary);
    }
}

/* Moves a migration message's arrival back if its receiver was frozen then: the trace records only when it was read. */
static void arrive_unread(const Sequence *self, Signal *signal)
{
    Transfer *flight = &signal->flight;
    if (signal->awaits == ATOMIC_COUNT ||
        sequence_cut(self, flight->from, flight->to, flight->sent))
        return;
    SimTime due =
        flight->sent.time + added_latency(self, flight->from, flight->to, flight->sent.order / 2);
    Instant at = {due, 2 * trace_last_at(self->input->model->trace, due) + 1};
    const Track *receiver = &self->tracks[flight->to];
    for (uint32_t i = 0; i < receiver->pauses.count; i++) {
        const Pause *pause = &receiver->pauses.items[i];
        if (pause->kind == PAUSE_FROZEN && instant_is_before(pause->from, at) &&
            instant_is_before(at, pause->to) && instant_is_before(at, flight->arrived))
            flight->arrived = at;
    }
}

void sequence_read_events(Sequence *self)
{
    read_values(self);
    read_links(self);
    sequence_read_signals(self);
    for (uint32_t i = 0; i < self->track_count; i++) sequence_read_pauses(self, &self->tracks[i]);
    for (uint32_t i = 0; i < self->signal_count; i++) arrive_unread(self, &self->signals[i]);
    self->call_count = 0;
    if (self->detail != DETAIL_BULK) read_calls(self);
}
