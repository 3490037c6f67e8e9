/* events_clients.c -- This file makes the events with which the requests of a client begin to fail, or recover. */
#include "sim/analysis/episodes/harm.h"

#define WAITING_PERIOD (100 * SIM_MS) /* the simulator counts waiting requests this often */
/* After this long without errors, stale entries of a slot map are ignored. */
#define QUIET_TIME (3 * SIM_SEC)

/* --- recovery --- */

static bool is_outage_open(const Episodes *self, HostId client)
{
    SimTime since;
    outages_of_client(&self->facts->outages, client, self->now.time, &since);
    return since != SIM_TIME_NEVER;
}

/* Returns whether each node in the client's slot map serves its requests, or redirects them to one that does.
 * RESULT_NO_OWNER counts as a redirect, because the state used here lacks the tables from which MOVED would follow. */
static bool map_works(const Episodes *self, HostId client)
{
    const ClientMap *map = &self->hosts.items[client].map;
    for (uint32_t i = 0; i < map->count; i++) {
        SlotRequest request = {client, map->items[i].first, ACCESS_WRITE};
        SlotResult found = service_through(&self->facts->outline, request, map->items[i].host);
        if (found.result == RESULT_NO_OWNER)
            found = service_of_slot(&self->facts->outline, request);
        else if (found.host != map->items[i].host) continue;
        if (found.result != RESULT_SERVED) return false;
    }
    return true;
}

static void look_for_recovery(Episodes *self, HostId client)
{
    HostTrack *track = &self->hosts.items[client];
    const Harm *harm = harm_at(self, self->now);
    SimTime now = self->now.time, quiet_since = track->affected_at;
    /* No request may have met a new failure yet. */
    if (harm->share != SENTENCE_NONE && harm->since > quiet_since) quiet_since = harm->since;
    if (!track->is_affected || self->facts->outline.hosts.items[client].observed.waiting > 0 ||
        now < track->settled_at || is_outage_open(self, client) ||
        (now < quiet_since + QUIET_TIME && !map_works(self, client)))
        return;
    groups_add(self, VERB_SERVED, client, HOST_NONE, 0);
    track->is_affected = false;
}

static void take_map(Episodes *self, const TraceRecord *record)
{
    ClientMap *map = &self->hosts.items[record->host].map, changed = {0};
    bool fits =
        clientmap_change(NULL, map, record->u.CLIENT_MAP.slots, self->hosts.count, &changed);
    array_deinit(NULL, fits ? map : &changed);
    if (fits) *map = changed;
}

/* --- failures --- */

/* A client whose requests begin to fail long after the last event gets an event of its own. */
static void note_affected(Episodes *self, HostId client, SimSpan took)
{
    HostTrack *track = &self->hosts.items[client];
    if (self->timers[TIMER_REFUSALS] != SIM_TIME_NEVER) node_events_confirm_refusals(self, true);
    SimTime last = self->events.items[self->events.count - 1].at.time;
    if (!track->is_affected && self->now.time > last + FLAP_TIME + took &&
        harm_at(self, self->now)->slots == 0)
        groups_add(self, VERB_AFFECTED, client, HOST_NONE, 0);
    if (!track->is_affected) harm_note_change(self, false);
    track->is_affected = true;
    track->affected_at = self->now.time;
}

/* Returns whether the operation that the record ends has been refused for its keys. The further keys of a workload's
 * operation extend the first, so they share its slot only through a hash tag. */
static bool is_cross_slot(const Episodes *self, const TraceRecord *record,
                          const ClientOperation *operation)
{
    TraceRecord first = *record;
    if (operation->end != CLIENT_ERROR || operation->took >= OVERDUE ||
        self->hosts.items[record->host].is_affected || harm_at(self, self->now)->slots > 0)
        return false;
    if (record->type == TRACE_WRITES_ENDED && record->u.WRITES_ENDED.keys > 1 &&
        record->seq < trace_count(self->trace))
        trace_get(self->trace, record->seq + 1, &first);
    else if (record->type != TRACE_READ_ENDED || record->u.READ_ENDED.more == 0) return false;
    if (first.type != TRACE_READ_ENDED && first.type != TRACE_WRITE_ENDED) return false;
    TraceText key =
        first.type == TRACE_READ_ENDED ? first.u.READ_ENDED.key : first.u.WRITE_ENDED.key;
    return key.size > 0 && !memchr(key.chars, '}', key.size);
}

static void take_operation(Episodes *self, const TraceRecord *record,
                           const ClientOperation *operation)
{
    HostId client = record->host;
    HostTrack *track = &self->hosts.items[client];
    if (!operation->is_workload) return;
    if (!track->rests) roles_set(self, client, HOST_CLIENT);
    if (operation->end == CLIENT_OK && !operation->is_read && operation->to < self->hosts.count)
        replication_count_write(self, client, operation->to);
    if (is_cross_slot(self, record, operation)) bitset_add(self->cross_slot.words, client);
    else if (operation_is_affected(operation)) note_affected(self, client, operation->took);
    else look_for_recovery(self, client);
}

void client_events_take(Episodes *self, const TraceRecord *record)
{
    ClientOperation operation;
    if (record->type == TRACE_REAL_OUTAGE && record->u.REAL_OUTAGE.recovered)
        groups_add(self, VERB_PROGRAM, HOST_NONE, HOST_NONE, record->u.REAL_OUTAGE.span);
    if (record->host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[record->host];
    if (client_operation_ended(&self->client_parts, record, &operation))
        take_operation(self, record, &operation);
    switch ((unsigned)record->type) {
    case TRACE_CLIENT_MAP: take_map(self, record); break;
    case TRACE_REQUESTS_WAITING:
        track->settled_at = record->time + WAITING_MIN + WAITING_PERIOD;
        if (record->u.REQUESTS_WAITING.count > 0 && !track->rests)
            roles_set(self, record->host, HOST_CLIENT);
        break;
    case TRACE_WORKLOAD_RESTS:
        track->rests = record->u.WORKLOAD_RESTS.rests;
        if (track->rests) roles_set(self, record->host, HOST_IDLE);
        break;
    default: break;
    }
}
