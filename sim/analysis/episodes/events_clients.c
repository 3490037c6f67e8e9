/* events_clients.c -- This file counts what clients get, and makes the events for recoveries and lasting outages. */
#include "sim/analysis/episodes/internal.h"

#include "sim/analysis/diagnosis/diagnosis.h"

#define FAILURE_SPACING (100 * SIM_MS)
#define QUIET_TIME                                                                                 \
    (3 * SIM_SEC) /* after this long without errors, stale entries of a slot map are ignored */
/* A diagnosis reads the whole trace so far. These limit the records read by one diagnosis, and by all together. */
#define DIAGNOSIS_RECORDS_MAX 3000000U
#define DIAGNOSES_RECORDS_MAX 30000000U

/* --- recovery --- */

static bool is_outage_open(const Episodes *self, HostId client)
{
    SimTime since;
    outages_of_client(&self->facts->outages, client, self->now.time, &since);
    return since != SIM_TIME_NEVER;
}

/* Returns whether each node in the client's slot map serves or redirects its requests. RESULT_NO_OWNER counts as a
 * redirect, because the state used here lacks the node tables from which MOVED would follow. */
static bool map_works(const Episodes *self, HostId client)
{
    const ClientMap *map = &self->hosts.items[client].map;
    for (uint32_t i = 0; i < map->count; i++) {
        SlotRequest request = {client, map->items[i].first, ACCESS_WRITE};
        SlotResult found = service_through(&self->facts->outline, request, map->items[i].host);
        if (found.host == map->items[i].host && found.result != RESULT_SERVED &&
            found.result != RESULT_NO_OWNER)
            return false;
    }
    return true;
}

static void look_for_recovery(Episodes *self, HostId client)
{
    HostTrack *track = &self->hosts.items[client];
    SimTime now = self->now.time, since;
    if (!track->is_affected || self->facts->outline.hosts.items[client].observed.waiting > 0 ||
        is_outage_open(self, client) ||
        (now < track->affected_at + QUIET_TIME && !map_works(self, client)))
        return;
    const Stretches *outages = outages_of_client(&self->facts->outages, client, now, &since);
    groups_add(self, VERB_SERVED, client, HOST_NONE,
               stretches_within(outages, track->recovered_at, now));
    track->is_affected = false;
    track->recovered_at = now;
}

static void take_map(Episodes *self, const TraceRecord *record)
{
    ClientMap *map = &self->hosts.items[record->host].map, changed = {0};
    if (clientmap_change(NULL, map, record->u.CLIENT_MAP.slots, self->hosts.count, &changed)) {
        array_deinit(NULL, map);
        *map = changed;
    } else {
        array_deinit(NULL, &changed);
    }
}

/* --- counts --- */

static Sample last_of(const Samples *samples)
{
    return samples->count > 0 ? samples->items[samples->count - 1] : (Sample){0};
}

static void add_sample(const Episodes *self, Samples *samples, uint64_t value)
{
    array_push(NULL, samples, ((Sample){.seq = self->now.seq, .value = value}));
}

static void count_failures(Episodes *self, HostId client, uint64_t count)
{
    HostTrack *track = &self->hosts.items[client];
    self->failed += count;
    if (self->now.time < track->next_failure_sample) return;
    track->next_failure_sample = self->now.time + FAILURE_SPACING;
    array_push(NULL, &self->failures, ((Sample){self->now.seq, self->now.time, client}));
}

static void count_redirects(Episodes *self, uint64_t count)
{
    if (groups_last(self)->verbs & VERB_BIT(VERB_MIGRATE))
        add_sample(self, &self->redirects, last_of(&self->redirects).value + count);
}

static void note_latency(Episodes *self, SimSpan took)
{
    Moment begin = groups_opener(self, self->groups.count - 1)->at;
    Sample last = last_of(&self->latencies);
    if (begin.time + took <= self->now.time && (last.seq < begin.seq || took > last.value))
        add_sample(self, &self->latencies, took);
}

static void take_operation(Episodes *self, HostId client, const ClientOperation *operation)
{
    HostTrack *track = &self->hosts.items[client];
    if (operation->end == CLIENT_ERROR || operation->end == CLIENT_LOST)
        count_failures(self, client,
                       operation->is_workload && track->weight > 0 ? track->weight : 1);
    if (!operation->is_workload) return;
    if (!track->rests) roles_set(self, client, HOST_CLIENT);
    if (operation->end == CLIENT_OK) note_latency(self, operation->took);
    if (operation->end == CLIENT_OK && operation->is_read && track->replica_read == 0 &&
        operation->to < self->hosts.count && self->hosts.items[operation->to].role == HOST_REPLICA)
        track->replica_read = self->now.seq;
    if (operation_is_affected(operation)) {
        track->is_affected = true;
        track->affected_at = self->now.time;
    } else {
        look_for_recovery(self, client);
    }
}

void client_events_take(Episodes *self, const TraceRecord *record)
{
    ClientOperation operation;
    if (record->type == TRACE_REAL_OUTAGE && record->u.REAL_OUTAGE.recovered)
        groups_add(self, VERB_PROGRAM, HOST_NONE, HOST_NONE, record->u.REAL_OUTAGE.span);
    if (record->host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[record->host];
    if (client_operation_ended(&self->client_parts, record, &operation))
        take_operation(self, record->host, &operation);
    switch ((unsigned)record->type) {
    case TRACE_CLIENT_MAP: take_map(self, record); break;
    case TRACE_REDIRECTED: count_redirects(self, 1); break;
    case TRACE_REQUESTS_WAITING:
        if (record->u.REQUESTS_WAITING.count > 0 && !track->rests)
            roles_set(self, record->host, HOST_CLIENT);
        break;
    case TRACE_WORKLOAD_WEIGHT: track->weight = record->u.WORKLOAD_WEIGHT.weight; break;
    case TRACE_WORKLOAD_RESTS:
        track->rests = record->u.WORKLOAD_RESTS.rests;
        if (track->rests) roles_set(self, record->host, HOST_IDLE);
        break;
    default: break;
    }
}

/* --- an outage that lasts --- */

static bool has_outage(const Episodes *self)
{
    for (uint32_t i = 0; i < self->hosts.count; i++) {
        const HostTrack *track = &self->hosts.items[i];
        if (track->role == HOST_OWNER &&
            observed_result(&self->facts->outline.hosts.items[i], ACCESS_WRITE) != RESULT_SERVED)
            return true;
    }
    return is_outage_open(self, HOST_NONE);
}

/* Returns whether an outage's cause needs an event of its own: not if other events show it, or it ends in moments. */
static bool deserves_event(CauseKind kind)
{
    static const CauseKind known[] = {
        CAUSE_TWO_OWNERS,         CAUSE_WRITES_PAUSED, CAUSE_BUSY,
        CAUSE_MEMORY_FULL,        CAUSE_DISK_FULL,     CAUSE_BUS_PORT_CLOSED,
        CAUSE_CLIENT_PORT_CLOSED, CAUSE_MIN_REPLICAS,  CAUSE_AWAITING_TIMEOUT,
        CAUSE_ELECTION,           CAUSE_STILL_MARKED,  CAUSE_REJOIN_DELAY};
    for (size_t i = 0; i < ARRAY_LENGTH(known); i++)
        if (kind == known[i]) return false;
    return kind <= CAUSE_OPEN_SLOT;
}
_Static_assert(CAUSE_OPEN_SLOT < 64, "a set of causes is one word");

/* Returns whether `text` equals the last diagnosed cause of an outage, with no repair or recovery since then. */
static bool repeats(const Episodes *self, const Text *text)
{
    for (const RunEvent *event = self->events.items + self->events.count - 1;
         event > self->events.items; event--) {
        if (event->verb == VERB_SERVED || template_verb(event->verb)->kind == EPISODE_HEALING)
            break;
        if (event->verb == VERB_CAUSE)
            return strcmp(text_chars(&self->explanations.items[event->number].text),
                          text_chars(text)) == 0;
    }
    return false;
}

void client_events_explain(Episodes *self)
{
    if (self->formed == 0 || !has_outage(self) || self->now.seq > DIAGNOSIS_RECORDS_MAX ||
        self->explained_records > DIAGNOSES_RECORDS_MAX)
        return;
    Diagnosis diagnosis = {0};
    self->explained_records += self->now.seq;
    diagnose_trace(&diagnosis, self->trace, self->now.seq, self->now.time, NULL);
    for (uint32_t i = 0; i < diagnosis.causes.count; i++) {
        const Cause *cause = &diagnosis.causes.items[i];
        if (!cause->is_decisive || !deserves_event(cause->kind)) continue;
        if (cause->kind == CAUSE_OPEN_SLOT && diagnosis.causes.items[0].kind != CAUSE_OPEN_SLOT)
            break;
        if (bitset_has(&self->explained_causes, cause->kind) || repeats(self, &cause->text)) break;
        Explanation explanation = {.needs_repair =
                                       cause->lasts && diagnosis.outlook == OUTLOOK_STAYS};
        text_append(&explanation.text, "%s", text_chars(&cause->text));
        array_push(NULL, &self->explanations, explanation);
        bitset_add(&self->explained_causes, cause->kind);
        groups_add(self, VERB_CAUSE, HOST_NONE, HOST_NONE, self->explanations.count - 1);
        break;
    }
    diagnosis_deinit(&diagnosis);
}
