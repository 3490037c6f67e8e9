/* replication.c -- This file finds the faults that have kept a primary's data from its replicas until it failed.
 *
 * Most traces have no replication offsets. So it judges by the state of each replica's link, by the faults on that
 * link, and by how many writes the primary has acknowledged since each of them began. */
#include "sim/analysis/episodes/harm.h"

#include "sim/analysis/diagnosis/input/input.h"

/* --- recording --- */

void replication_take(Episodes *self, const TraceRecord *record)
{
    if (record->host >= self->hosts.count) return;
    HostTrack *track = &self->hosts.items[record->host];
    const HostState *host = &self->facts->outline.hosts.items[record->host];
    if (record->type == TRACE_WORKLOAD_WEIGHT) track->weight = record->u.WORKLOAD_WEIGHT.weight;
    ReplicaLink link = {self->now, record->host, HOST_NONE, false};
    if (track->role == HOST_REPLICA) {
        link.primary = track->primary;
        link.is_up = state_runs_node(host) && host->repl == REPL_CONNECTED &&
                     !(host->observed.condition & CONDITION_LINK_STALLED);
    }
    ReplicaLink last = {.primary = HOST_NONE};
    if (track->link > 0) last = self->links.items[track->link - 1];
    if (last.primary == link.primary && last.is_up == link.is_up) return;
    array_push(nullptr, &self->links, link);
    track->link = self->links.count;
}

void replication_count_write(Episodes *self, HostId client, HostId primary)
{
    HostTrack *track = &self->hosts.items[primary];
    uint32_t faults = self->facts->faults.all.count, weight = self->hosts.items[client].weight;
    if (track->counted_faults != faults)
        array_push(nullptr, &self->writes, ((Sample){self->now.seq, track->writes, primary}));
    track->counted_faults = faults;
    track->writes += weight > 0 ? weight : 1;
}

/* Returns how many writes of workloads the primary has acknowledged since the fault began. */
static uint64_t count_writes_since(const Episodes *self, HostId primary, const Fault *fault)
{
    for (uint32_t i = array_until(&self->writes, fault->seq); i < self->writes.count; i++)
        if (self->writes.items[i].host == primary)
            return self->hosts.items[primary].writes - self->writes.items[i].value;
    return 0;
}

HostId replication_primary_at(const Episodes *self, HostId replica, uint64_t seq)
{
    for (uint32_t i = self->links.count; i-- > 0;) {
        const ReplicaLink *link = &self->links.items[i];
        if (link->replica == replica && link->at.seq <= seq) return link->primary;
    }
    return HOST_NONE;
}

/* --- one replica --- */

/* How a fault holds up replication. Of several slowdowns, the one with the highest value is blamed. */
typedef enum Hindrance {
    HINDRANCE_NONE,
    HINDRANCE_DISK,
    HINDRANCE_CPU,
    HINDRANCE_LATENCY,
    HINDRANCE_THROUGHPUT,
    HINDRANCE_STOP
} Hindrance;

static Hindrance hindrance_of_rule(const NetRuleState *rule, const ReplicaLink *link)
{
    HostId primary = link->primary, replica = link->replica;
    if (rule->port != PORT_ANY)
        return (!rule->only_new || !link->is_up) &&
                       rules_close_port(rule, 1, replica, primary, PORT_CLIENTS)
                   ? HINDRANCE_STOP
                   : HINDRANCE_NONE;
    bool is_forward = bitset_has(rule->from, primary) && bitset_has(rule->to, replica);
    bool is_backward = bitset_has(rule->from, replica) && bitset_has(rule->to, primary);
    if (!is_forward && !is_backward) return HINDRANCE_NONE;
    if (rule_cuts(rule)) return HINDRANCE_STOP;
    if (!is_forward && rule->oneway) return HINDRANCE_NONE;
    return rule->bytes_per_s > 0 || rule->loss_ppm > 0 ? HINDRANCE_THROUGHPUT : HINDRANCE_LATENCY;
}

static Hindrance hindrance_of(const Fault *fault, const ReplicaLink *link)
{
    if (fault->rule) return hindrance_of_rule(fault->rule, link);
    if (fault->host != link->replica) return HINDRANCE_NONE;
    if (fault->kind == FAULT_EXIT || fault->kind == FAULT_FREEZE) return HINDRANCE_STOP;
    if (fault->kind == FAULT_SLOW) return HINDRANCE_CPU;
    /* A full disk matters only to a synchronization, unless it makes the replica exit. */
    return fault->kind == FAULT_DISK_SLOW || (fault->kind == FAULT_DISK_FULL && !link->is_up)
               ? HINDRANCE_DISK
               : HINDRANCE_NONE;
}

bool replication_is_current(const Episodes *self, HostId replica)
{
    const FaultList *faults = &self->facts->faults;
    const ReplicaLink *link = &self->links.items[self->hosts.items[replica].link - 1];
    for (uint32_t i = 0; i < faults->active.count && link->is_up; i++)
        if (hindrance_of(&faults->all.items[faults->active.items[i]], link) != HINDRANCE_NONE)
            return false;
    return link->is_up;
}

/* The faults that have held up one replica when its primary failed. */
typedef struct Hindrances {
    const Fault *stop, *slowdown;
    bool is_stopped; /* a fault of the kind HINDRANCE_STOP was still active */
} Hindrances;

static Hindrances find_hindrances(const Episodes *self, const ReplicaLink *link,
                                  const Fault *failure)
{
    const FaultList *faults = &self->facts->faults;
    Hindrances found = {};
    Hindrance worst = HINDRANCE_NONE;
    /* A fault that has ended still counts if the link has not worked since. */
    SimTime since = clock_since(link->is_up ? failure->from : link->at.time, STATE_DELAY);
    for (uint32_t i = 0; i < faults->all.count && faults->all.items[i].from <= failure->from; i++) {
        const Fault *fault = &faults->all.items[i];
        Hindrance hindrance =
            fault == failure || fault->to < since ? HINDRANCE_NONE : hindrance_of(fault, link);
        bool is_active = fault->to > failure->from;
        if (hindrance == HINDRANCE_STOP) {
            /* A replica that is down lacks all data, whatever has held it up before. */
            if (!found.stop || (fault->kind == FAULT_EXIT && is_active)) found.stop = fault;
            found.is_stopped |= is_active;
        } else if (hindrance > worst) {
            worst = hindrance;
            found.slowdown = fault;
        }
    }
    return found;
}

/* Adds what has held up the replica, and returns whether there is anything. */
static bool blame_link(const Episodes *self, const ReplicaLink *link, const DataLoss *loss,
                       LossBlame *blame)
{
    Hindrances found = find_hindrances(self, link, loss->failure);
    const Fault *stop = found.stop;
    if (!link->is_up && !found.is_stopped &&
        input_has_wrong_masterauth(self->trace, link->replica, link->primary,
                                   clock_since(loss->failure->from, 1))) {
        bitset_add(blame->wrong_masterauth.words, link->replica);
        /* Only the fault that broke the link matters, because it would not have come up again anyway. */
        if (stop && stop->from <= link->at.time) blame_add_to_loss(self, stop, blame);
        return true;
    }
    if (stop) blame_add_to_loss(self, stop, blame);
    /* A slowdown matters only if clearly more is missing than was written after replication had stopped. */
    uint64_t unsent = count_writes_since(self, link->primary, stop ? stop : loss->failure);
    bool is_slowed = found.slowdown && loss->count > unsent + unsent / 10 &&
                     !(stop && (stop->kind == FAULT_EXIT || stop->seq < found.slowdown->seq));
    if (is_slowed) blame_add_to_loss(self, found.slowdown, blame);
    return stop || is_slowed;
}

/* --- all replicas --- */

/* A replica with all the data would have saved it, so the faults count only if every replica had one. If one replica
 * was promoted in spite of that, only its own faults count. */
bool replication_blame(const Episodes *self, const DataLoss *loss, LossBlame *blame)
{
    LossBlame all = *blame, promoted = *blame;
    HostBits seen = {};
    bool has_replica = false, has_current = false, is_promoted_behind = false;
    for (uint32_t i = self->links.count; i-- > 0;) {
        const ReplicaLink *link = &self->links.items[i];
        if (link->at.seq >= loss->failure->seq || hosts_has(&seen, link->replica)) continue;
        bitset_add(seen.words, link->replica);
        if (link->primary != loss->primary) continue;
        has_replica = true;
        has_current |= !blame_link(self, link, loss, &all);
        if (link->replica == loss->successor)
            is_promoted_behind = blame_link(self, link, loss, &promoted);
    }
    if (!has_replica || (has_current && !is_promoted_behind)) return false;
    *blame = has_current ? promoted : all;
    return true;
}
