/* flow.c -- what a primary has written to a replica and the replica has not read yet
 * (client-output-buffer-limit, protocol.md §10.6).
 *
 * The kernels of both machines hold REPL_SOCKET_BYTES of it; the rest waits in the output buffer of
 * the primary's process, is limited, and is lost when the process closes the connection or dies.
 * Simplified: the network has it all from the start, so that a closed connection over a slow path
 * ends only when that path has taken the lost part as well. */
#include "sim/server/admin/usage.h"
#include "sim/trace/record.h"
#include "sim/world/process_internal.h"

#include <stdio.h>

static Flow *flow_of(Sim *sim, LinkId link)
{
    uint32_t connection = link >> 1;
    SIM_ASSERT(connection < sim->link_flow.count && sim->link_flow.items[connection] > 0);
    return &sim->flows.items[sim->link_flow.items[connection] - 1];
}

void flow_begin(Sim *sim, LinkId link)
{
    uint32_t connection = link >> 1;
    array_reserve(sim->mem, &sim->link_flow, connection + 1);
    if (connection >= sim->link_flow.count) sim->link_flow.count = connection + 1;
    if (sim->link_flow.items[connection] == 0) {
        array_push(sim->mem, &sim->flows, (Flow){0});
        sim->link_flow.items[connection] = sim->flows.count;
    }
    *flow_of(sim, link) = (Flow){.end = UINT64_MAX};
}

/* The primary is the acceptor of such a connection. */
static bool is_stream(LinkId sender)
{
    return (sender & 1) == 1;
}

void flow_sent(Sim *sim, LinkId link, uint32_t bytes)
{
    if (is_stream(link)) flow_of(sim, link)->sent += bytes;
}

bool flow_take(Sim *sim, LinkId link, uint32_t bytes)
{
    if (!is_stream(link ^ 1)) return true;
    Flow *flow = flow_of(sim, link);
    flow->taken += bytes;
    return flow->taken <= flow->end;
}

void flow_end(Sim *sim, LinkId link)
{
    if (!is_stream(link)) return;
    Flow *flow = flow_of(sim, link);
    if (flow->end == UINT64_MAX) flow->end = flow->taken + REPL_SOCKET_BYTES;
}

/* What has reached the machine at the other end waits in the inbox of a process that does not read. */
uint64_t flow_bus_waits(const void *world, LinkId link)
{
    const Sim *sim = world;
    if (link_is_placeholder(link)) return 0;
    uint64_t unread = net_unsent(sim->net, link);
    HostId reader = net_peer(sim->net, link);
    if (reader == HOST_NONE) return flow_beyond_sockets(unread);
    const Host *host = &sim->hosts.items[reader];
    for (uint32_t i = host->inbox_head; i < host->inbox.count; i++) {
        const NetHappening *happening = &host->inbox.items[i];
        if (happening->kind == NET_ARRIVED && happening->link == (link ^ 1))
            unread += happening->bytes;
    }
    return flow_beyond_sockets(unread);
}

uint64_t flow_beyond_sockets(uint64_t unread)
{
    return unread > REPL_SOCKET_BYTES ? unread - REPL_SOCKET_BYTES : 0;
}

void flow_process_died(Sim *sim, const Host *host)
{
    for (uint32_t i = 0; host->repl && i < repl_replica_count(host->repl); i++)
        flow_end(sim, repl_replica(host->repl, i).link);
}

/* What redis-server logs then, without its list of the client's figures. */
static void note_dropped(Sim *sim, HostId number, AddrId replica)
{
    char line[128 + IP_TEXT_SIZE];
    snprintf(line, sizeof(line),
             "Connection with replica %s closed for overcoming of output buffer limits.",
             addr_socket_text(&sim->addrs.items[replica]).chars);
    TraceRecord record = {.type = TRACE_LOGGED};
    record.u.LOGGED.text = trace_text(line);
    world_note(sim, number, &record);
}

/* A replica whose buffer for a full synchronization is full leaves the rest unread. */
static uint64_t left_unread(const Sim *sim, LinkId link)
{
    HostId reader = net_peer(sim->net, link);
    const Repl *repl = reader == HOST_NONE ? NULL : sim->hosts.items[reader].repl;
    return repl ? repl_unread(repl, link ^ 1) : 0;
}

bool flow_limit(Sim *sim, HostId number)
{
    Host *host = world_host(sim, number);
    bool any = false;
    for (uint32_t i = repl_replica_count(host->repl); i-- > 0;) {
        ReplReplica replica = repl_replica(host->repl, i);
        const Flow *flow = flow_of(sim, replica.link);
        uint64_t waits =
            flow_beyond_sockets(flow->sent - flow->taken + left_unread(sim, replica.link));
        if (!repl_is_over_limit(host->repl, &host->rules, i, waits, process_clock(host, sim->now)))
            continue;
        NodeFacts facts;
        NodeEnv env = process_env(sim, host, &facts);
        note_dropped(sim, number, replica.addr);
        usage_note_over_limit(host->server);
        repl_drop_replica(host->repl, replica.link, &env);
        any = true;
    }
    return any;
}
