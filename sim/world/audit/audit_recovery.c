/* audit_recovery.c -- see audit_recovery.h. */
#include "sim/world/audit/audit_recovery.h"

#include "sim/world/audit/audit_internal.h"

#include <string.h>

/* a client is slow if it recovers more than this long after the cluster; less is a usual timeout or backoff */
#define SLOW_RECOVERY (5 * SIM_SEC)

/* --- stalls --- */

/* Whether the program read the topology after `since`. Programs without keys count too: ioredis uses a second name. */
static bool has_read_topology(const Audit *audit, uint8_t number, SimTime since)
{
    for (uint32_t i = 0; i < audit->programs.count; i++) {
        const Program *program = &audit->programs.items[i];
        if ((i == number || !program->recovery.uses_keys) && program->polling.last_round >= since)
            return true;
    }
    return false;
}

/* Whether the program waits for slots that no node serves, which blocks a client that sends one request at a time. */
static bool waits_elsewhere(const Audit *audit, uint8_t program)
{
    for (uint32_t i = 0; i < audit->stats.count; i++) {
        const ClientNodeStats *each = audit->stats.items[i];
        if (each->program == program && each->outage && each->outage->is_steady &&
            each->outage->is_unserved)
            return true;
    }
    return false;
}

void recovery_on_served_tick(Sim *sim, const ClientNodeStats *stats)
{
    Outage *outage = stats->outage;
    HostId owner = outage->slot < SLOT_COUNT ? sim_owner(sim, (uint16_t)outage->slot) : stats->host;
    SimSpan delay = waits_elsewhere(sim->audit, stats->program) ? 0 : AUDIT_TICK;
    outage->served_for += delay;
    if (owner == stats->host) return;
    if (outage->moved_at == 0) {
        outage->moved_at = sim->now;
        outage->successor = owner;
    }
    if (!has_read_topology(sim->audit, stats->program, outage->moved_at - AUDIT_TICK))
        outage->stale_for += delay;
}

/* Returns the reason, such as a stale slot map, for most of the time that a client's outage outlasted the cluster's. */
static StallReason reason_of(const Outage *outage)
{
    if (outage->ignores_moved) return STALL_IGNORES_MOVED;
    if (outage->longest_wait > outage->served_for * 3 / 4) return STALL_WAITS;
    return outage->stale_for > outage->served_for / 2 ? STALL_STALE_MAP : STALL_UNKNOWN;
}

/* Whether `stall` is the worse of two late recoveries of a client: by certainty, never recovering, a known reason, then
 * length. */
static bool is_worse(const Stall *stall, const Stall *other)
{
    bool has_reason = stall->reason != STALL_UNKNOWN;
    if (other->excess == 0) return true;
    if (stall->is_certain != other->is_certain) return stall->is_certain;
    if (stall->has_recovered != other->has_recovered) return !stall->has_recovered;
    if (has_reason != (other->reason != STALL_UNKNOWN)) return has_reason;
    return stall->excess > other->excess;
}

void recovery_on_outage_end(Sim *sim, const ClientNodeStats *stats, OutageEnd end)
{
    const Outage *outage = stats->outage;
    Stall *worst = &sim->audit->programs.items[stats->program].recovery.stall;
    SimSpan tolerated = end == OUTAGE_RECOVERED ? SLOW_RECOVERY : AUDIT_GRACE;
    Stall stall = {.excess = outage->served_for,
                   .began = outage->began,
                   .node = stats->host,
                   .owner = outage->moved_at > 0 ? outage->successor : stats->host,
                   .reason = reason_of(outage),
                   .has_recovered = end == OUTAGE_RECOVERED,
                   .is_certain = outage->failed_for > tolerated};
    if (stall.excess > tolerated && is_worse(&stall, worst)) *worst = stall;
}

/* --- ASK --- */

void recovery_note_ask(Sim *sim, const ClientNodeStats *stats, uint32_t slot)
{
    sim->audit->programs.items[stats->program].last_ask = (LastAsk){sim->now, slot, stats->host};
    audit_note_usage(sim, slot, SLOT_ACCESS_ASK);
}

void recovery_note_moved(Sim *sim, const ClientNodeStats *stats, uint32_t slot, HostId target,
                         SimTime sent)
{
    Program *program = &sim->audit->programs.items[stats->program];
    const LastAsk *ask = &program->last_ask;
    Bounces *bounces = &program->recovery.bounces;
    if (program->has_sent_asking || ask->time == 0 || ask->slot != slot || ask->node != target)
        return;
    if (sent < ask->time || sent - ask->time > AUDIT_GRACE) return;
    if (bounces->count++ == 0) *bounces = (Bounces){1, sim->now, target};
}

void recovery_note_asking(Sim *sim, const ClientNodeStats *stats)
{
    Program *program = &sim->audit->programs.items[stats->program];
    program->has_sent_asking = true;
    program->recovery.bounces = (Bounces){0};
}

/* --- abandoned requests --- */

/* Returns true if a retry of the request could still come, or could be going unseen because its node is down. */
static bool may_be_retried(Sim *sim, const Program *program, const FailedRequest *request)
{
    const ClientNodeStats *stats = audit_client_node_stats(sim, program->name, request->node);
    return sim->now - request->time <= AUDIT_GRACE ||
           (outage_lasts(sim, stats) && stats->outage->began <= request->time);
}

void recovery_note_unsuccessful(Sim *sim, Program *program, const FailedRequest *request)
{
    Abandoned *abandoned =
        request->is_repeated ? &program->recovery.given_up : &program->recovery.not_retried;
    if (may_be_retried(sim, program, request)) return;
    /* A later request for the slot may have been a retry with other arguments, such as a new token. */
    SlotAccess access = request->writes ? SLOT_ACCESS_WRITE : SLOT_ACCESS_ANY;
    bool is_certain =
        request->is_safe && audit_last_usage(sim, request->slot, access) < request->time;
    bool is_earliest = abandoned->count == 0 || request->time < abandoned->time;
    bool is_example = is_certain == (abandoned->certain > 0) ? is_earliest : is_certain;
    abandoned->count++;
    abandoned->certain += is_certain;
    if (!is_example) return;
    abandoned->time = request->time;
    abandoned->node = request->node;
}

/* --- results --- */

Recovery sim_audit_recovery(const Sim *sim, const char *program)
{
    for (uint32_t i = 0; sim->audit && i < sim->audit->programs.count; i++)
        if (strcmp(sim->audit->programs.items[i].name, program) == 0)
            return sim->audit->programs.items[i].recovery;
    return (Recovery){0};
}

SimTime sim_audit_ended(const Sim *sim)
{
    return sim->audit && sim->audit->has_ended ? sim->audit->ended : SIM_TIME_NEVER;
}
