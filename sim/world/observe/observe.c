/* observe.c -- This file records whether servers are loading, blocked and so on, and how many requests are waiting. */
#include "sim/world/observe/observe.h"

#include "sim/client/pending.h"
#include "sim/server/condition.h"
#include "sim/trace/record.h"
#include "sim/world/observe/lost_keys.h"
#include "sim/world/world.h"

void observe_want_sample(Sim *sim)
{
    if (sim->observer.sample_due == SIM_TIME_NEVER)
        sim->observer.sample_due = (sim->now / OBSERVE_PERIOD + 1) * OBSERVE_PERIOD;
}

/* --- servers --- */

static uint16_t condition_without_process(const Host *host)
{
    const DataDisk *disk = host->data;
    bool has_file = disk && (disk->aof.exists || disk->rdb.exists);
    return (uint16_t)((host->powered ? 0 : CONDITION_NO_POWER) |
                      (has_file ? CONDITION_DATA_ON_DISK : 0));
}

/* Returns true while a long command blocks the server. The duration of most commands is known when they start; that of
 * a script or MIGRATE shows only as time passes. */
static bool is_blocked(Sim *sim, Host *host, uint16_t condition)
{
    if (host->served > 0 && host->busy_until >= sim->now + BLOCKED_MIN)
        host->blocked_until = host->busy_until;
    bool is_held = !(condition & (CONDITION_LOADING | CONDITION_BUSY)) && process_is_away(host);
    if (!is_held) host->held_since = SIM_TIME_NEVER;
    else if (host->held_since == SIM_TIME_NEVER) host->held_since = sim->now;
    if (is_held) observe_want_sample(sim);
    return sim->now < host->blocked_until ||
           (is_held && sim->now - host->held_since >= BLOCKED_MIN);
}

static uint16_t condition_of(Sim *sim, Host *host)
{
    if (!host_has_process(host)) {
        host->blocked_until = 0;
        return condition_without_process(host);
    }
    uint16_t condition = server_condition_flags(host->server, sim->now) |
                         (host->observed.condition & CONDITION_LINK_STALLED);
    return is_blocked(sim, host, condition) ? condition | CONDITION_BLOCKED : condition;
}

/* Returns true if the server spends most of the long turn that blocks it waiting for its disk. */
static bool waits_for_disk(const Sim *sim, const Host *host)
{
    if (sim->now >= host->blocked_until) return false;
    if (host->served == 0) return host->observed.reasons[DECISION_BLOCK].id == REASON_DISK_WAIT;
    SimSpan wait = (server_disk_wait(host->server) + host->conf_fsync) * host->slow_permille / 1000;
    return 2 * wait > host->blocked_until - sim->now;
}

static void observe_block(Sim *sim, HostId number, uint16_t condition)
{
    Host *host = world_host(sim, number);
    Reason reason = {0};
    if (condition & (CONDITION_BLOCKED | CONDITION_BUSY)) {
        uint32_t connection;
        reason.id = (uint8_t)server_block_reason(host->server, &connection);
        if (reason.id == REASON_LONG_COMMAND && waits_for_disk(sim, host))
            reason.id = REASON_DISK_WAIT;
        HostId target =
            reason.id == REASON_MIGRATE ? conns_target(sim, number, connection) : HOST_NONE;
        reason.peer = target == HOST_NONE ? NODE_NONE : world_host(sim, target)->identity;
    }
    if (reason_equal(reason, host->observed.reasons[DECISION_BLOCK])) return;
    host->observed.reasons[DECISION_BLOCK] = reason;
    TraceRecord record = {.type = TRACE_REASON_CHANGED};
    reason_write(DECISION_BLOCK, reason, &record);
    world_note(sim, number, &record);
}

static void set_condition(Sim *sim, HostId number, uint16_t condition)
{
    Host *host = world_host(sim, number);
    if (condition == host->observed.condition) return;
    host->observed.condition = condition;
    TraceRecord record = {.type = TRACE_SERVER_CONDITION, .u.SERVER_CONDITION.flags = condition};
    world_note(sim, number, &record);
}

void observe_condition(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    uint16_t condition = condition_of(sim, host);
    if ((condition | host->observed.condition) == 0) return;
    observe_block(sim, number, condition);
    set_condition(sim, number, condition);
}

/* The samples clear the flag, not the turns of the server, because the fast paths skip some turns. */
void observe_replication_link(Sim *sim, HostId number)
{
    const Host *host = world_host(sim, number);
    if (!host_has_process(host)) return;
    LinkId link = repl_stream_link(host->repl);
    uint16_t condition = host->observed.condition & (uint16_t)~CONDITION_LINK_STALLED;
    if (link != LINK_NONE && net_awaits_retransmission(sim->net, link)) {
        condition |= CONDITION_LINK_STALLED;
        observe_want_sample(sim);
    }
    set_condition(sim, number, condition);
}

/* --- clients --- */

static void sample_client(Sim *sim, const WorkloadHost *client)
{
    if (!client->rests) observe_want_sample(sim);
    uint32_t count = workload_count_waiting(client->workload, sim->now);
    if (count == world_host(sim, client->host)->observed.waiting) return;
    world_host(sim, client->host)->observed.waiting = count;
    TraceRecord record = {.type = TRACE_REQUESTS_WAITING, .u.REQUESTS_WAITING.count = count};
    world_note(sim, client->host, &record);
}

void observe_sample(Sim *sim)
{
    sim->observer.sample_due = SIM_TIME_NEVER;
    sim->cause = 0;
    for (uint32_t i = 1; i < sim->workloads.count; i++)
        sample_client(sim, &sim->workloads.items[i]);
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        if (host_has_process(host) && host->held_since != SIM_TIME_NEVER)
            observe_condition(sim, (HostId)i);
        if (host->observed.condition & CONDITION_LINK_STALLED)
            observe_replication_link(sim, (HostId)i);
    }
    keys_at_risk_sample(sim);
    if (!sim->observer.has_risk && !sim->observer.has_late_ack) return;
    if (sim->now < sim->observer.next_count) observe_want_sample(sim);
    else observe_losses(sim);
}
