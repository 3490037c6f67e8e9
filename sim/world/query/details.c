/* details.c -- This file reads the state of hosts that `explain` needs but the trace does not record (details.h). */
#include "sim/world/query/details.h"

#include "sim/cluster/table/peers.h"
#include "sim/world/world.h"

const BitPool *sim_slot_sets(const Sim *sim)
{
    return sim->slots;
}

static void read_process(const Sim *sim, const Host *host, HostDetails *details)
{
    details->config = host->node->cfg;
    details->announced = sim->addrs.items[host->node->addr];
    details->server = server_condition(host->server, sim->now);
    details->busy_for = clock_since(host->busy_until, sim->now);
    repl_facts(host->repl, &details->replication);
    details->replication.slot_keys = NULL;
    details->primary_addr = repl_primary_addr(host->repl);
    details->keys = host->keys ? keyspace_total_count(host->keys) : 0;
    details->point = repl_point(host->repl);
    details->previous_point = repl_previous_point(host->repl);
    details->minority_ms = host->node->minority_ms;
}

bool sim_host_is_booting(const Sim *sim, HostId host)
{
    return host < sim->hosts.count && sim->hosts.items[host].booting;
}

uint8_t sim_host_unreadable_rdb(const Sim *sim, HostId host)
{
    return sim_host_ended_badly(sim, host) ? sim->hosts.items[host].unreadable_rdb : 0;
}

void sim_host_details(const Sim *sim, HostDetails *details)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        const Host *host = &sim->hosts.items[i];
        details[i] = (HostDetails){
            .config = host->config,
            .rules = host->rules,
            .announced = sim->addrs.items[host->addr],
            .is_starting = host->booting || host->loading,
            .starts_in = host->booting && !host->powered ? host->machine.boot_time : 0,
            .has_no_power = !host->powered && !host->booting,
            .ended_badly = host->ended_badly,
            .unreadable_rdb = sim_host_unreadable_rdb(sim, (HostId)i),
            .unique_keys = host->unique_keys,
        };
        if (host->node) read_process(sim, host, &details[i]);
    }
}

void sim_copied_marks(const Sim *sim, HostId replica, OpenSlotStates *marks)
{
    const Node *node = sim->hosts.items[replica].node;
    for (uint32_t i = 0; node && !node_is_primary(node) && i < node->open_slots.count; i++) {
        const OpenSlot *open = &node->open_slots.items[i];
        array_push(
            NULL, marks,
            (OpenSlotState){.slot = open->slot, .peer = open->node, .importing = open->importing});
    }
}

PeerTimes sim_peer_times(const Sim *sim, HostId observer, NodeId node)
{
    const Node *self = sim->hosts.items[observer].node;
    if (!self || !peer_known(self, node)) return (PeerTimes){0};
    const Peer *peer = &self->peers[node];
    return (PeerTimes){.ping_ms = peer->ping_sent_ms,
                       .pong_ms = peer_pong_ms(self, node),
                       .data_ms = peer->data_ms,
                       .fail_ms = peer->fail_ms};
}
