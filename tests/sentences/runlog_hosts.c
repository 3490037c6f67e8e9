/* runlog_hosts.c -- This file reads the state of one host from the simulator (runlog.h). */
#include "tests/sentences/runlog.h"

#include <stdio.h>
#include <string.h>

#include "sim/cluster/election.h"
#include "sim/server/condition.h"
#include "sim/server/server_internal.h"
#include "sim/world/observe/logs.h"
#include "sim/world/process_internal.h"

SimTime runlog_time_of(const HostSample *host, NodeMs ms)
{
    return clock_since(ms, NODE_CLOCK_BASE_MS + (NodeMs)host->clock_ms) * SIM_MS;
}

void runlog_sample_network(const Sim *sim, HostId number, HostSample *sample)
{
    HostMask self = mask_of(number), cut = 0, bus = 0, port = 0;
    for (uint32_t i = 0; i < sim->rules.count; i++) {
        const NetRule *rule = &sim->rules.items[i];
        HostMask to = rule->from[0] & self ? rule->to[0] : 0;
        if (rule->port == PORT_BUS && !rule->only_new) bus |= to;
        if (rule->port == PORT_CLIENTS && !rule->only_new) port |= to;
        if (rule->port != PORT_ANY || (!rule->cut && rule->loss_ppm < 1000000)) continue;
        cut |= to | (!rule->oneway && rule->to[0] & self ? rule->from[0] : 0);
    }
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        uint8_t own = sim->hosts.items[number].zone_number, other = sim->hosts.items[i].zone_number;
        if (net_zone_profile(sim->net, own, other).loss_ppm >= 1000000) cut |= mask_of((HostId)i);
    }
    sample->passes = ~cut | self;
    sample->open_bus = ~bus | self;
    sample->open_port = ~port | self;
}

static HostId host_of(const Sim *sim, NodeId node)
{
    return node == NODE_NONE ? HOST_NONE : sim->directory.nodes.items[node].host;
}

static void sample_table(const Sim *sim, const Node *node, SampledTable *table)
{
    memset(table, 0, sizeof(*table));
    memset(table->primaries, 0xFF, sizeof(table->primaries));
    for (uint32_t i = 0; i < node->known.count; i++) {
        PeerRef ref = node->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        const Peer *peer = &node->peers[ref];
        HostId number = host_of(sim, ref);
        const Host *host = &sim->hosts.items[number];
        HostMask bit = mask_of(number);
        table->known |= bit;
        if (host->identity != ref) table->old_ids |= bit;
        if (peer->addr != ADDR_NONE && sim->addr_places.items[peer->addr].bus != number)
            table->lost |= bit;
        if (peer->flags & FLAG_FAIL) table->failed |= bit;
        if (peer->flags & FLAG_PRIMARY && peer->slot_count > 0) table->voters |= bit;
        if (peer->slot_count > 0) table->slots[number] = peer->slots;
        if (peer->primary != NODE_NONE) table->primaries[number] = host_of(sim, peer->primary);
        if (!(peer->flags & (FLAG_PFAIL | FLAG_FAIL))) continue;
        table->suspected |= bit;
        table->pinged_ms[number] = peer->ping_sent_ms;
    }
}

static void sample_cluster(const Sim *sim, const Node *node, HostSample *sample)
{
    const Peer *me = &node->peers[node->self];
    sample->config = node->cfg;
    sample->is_ok = node->state == STATE_OK;
    sample->is_primary = me->flags & FLAG_PRIMARY;
    sample->primary = host_of(sim, me->primary);
    sample->epoch = me->epoch;
    sample->slots = me->slots;
    sample->slot_count = me->slot_count;
    sample->assigned = (uint32_t)node->derived.assigned;

    sample->started_ms = node->first_update_ms;
    sample->minority_ms = node->minority_ms;
    sample->election = node->election;
    sample->open_count = node->open_slots.count;
    SIM_ASSERT(sample->open_count <= LOGGED_SLOTS);
    for (uint32_t i = 0; i < sample->open_count; i++) {
        sample->open[i].slot = node->open_slots.items[i].slot;
        sample->open[i].peer = host_of(sim, node->open_slots.items[i].node);
        sample->open[i].is_importing = node->open_slots.items[i].importing;
    }
    sample_table(sim, node, &sample->table);
}

static void sample_saved_role(const Sim *sim, const DiskPeer *me, HostSample *sample)
{
    sample->is_primary = me->flags & FLAG_PRIMARY;
    sample->primary = host_of(sim, me->primary);
    sample->epoch = me->epoch;
    sample->slots = me->slots;
    sample->slot_count = sim_slot_count(sim, me->slots);
}

static void sample_blocker(Sim *sim, HostId number, HostSample *sample)
{
    const Host *host = world_host(sim, number);
    const Server *server = host->server;
    bool is_new = host->blocked_until > sample->busy_until;
    sample->busy_until = host->blocked_until;
    sample->held_since = host->held_since;
    if (migrate_is_running(server)) {
        sample->blocker = BY_MIGRATE;
        sample->migrate_target = conns_target(sim, number, server->migrate.socket);
    } else if (server_is_in_script(server)) {
        sample->blocker = BY_SCRIPT;
    } else if (is_new) {
        SimSpan disk = (server->persist.waited + host->conf_fsync) * host->slow_permille / 1000;
        sample->blocker = 2 * disk > host->busy_until - sim->now ? BY_DISK : BY_COMMAND;
    } else if (sim->now >= sample->busy_until) {
        sample->blocker = BY_NOTHING;
    }
}

static void sample_replication(const Sim *sim, const Host *host, HostSample *sample)
{
    NodeFacts facts = {0};
    repl_facts(host->repl, &facts);
    sample->link = repl_state(host->repl);
    sample->has_synced = facts.repl_link_up || facts.repl_down_since_s > 0;
    sample->is_data_too_old =
        !sample->is_primary &&
        election_is_data_too_old(&sample->config, &facts, process_clock(host, sim->now));
    const Server *primary =
        sample->primary == HOST_NONE ? NULL : sim->hosts.items[sample->primary].server;
    if (sample->link == REPL_CONNECTED || sample->link == REPL_NONE)
        sample->has_wrong_password = false;
    else if (primary)
        sample->has_wrong_password = server_condition(host->server, sim->now).masterauth !=
                                     server_condition(primary, sim->now).password;
}

static void read_log_line(const Sim *sim, const char *line, HostSample *sample)
{
    static const char denied[] = "Failover auth denied to ";
    sample->elections_won += strstr(line, "Failover election won") != NULL;
    sample->full_syncs += strstr(line, "sync: Loading DB in memory") != NULL;
    sample->conf_errors += strstr(line, "update cluster config file") != NULL;
    if (strncmp(line, denied, strlen(denied)) != 0) return;
    for (uint32_t i = 0; i < sim->directory.nodes.count; i++)
        if (memcmp(sim->directory.nodes.items[i].id, line + strlen(denied), NODE_ID_SIZE) == 0)
            sample->refused = sim->directory.nodes.items[i].host;
    sample->refusals++;
    snprintf(sample->refusal, sizeof(sample->refusal), "%s", strstr(line, ": "));
}

static void read_log(const Sim *sim, const ServerLog *log, uint64_t *lines, HostSample *sample)
{
    for (; log && *lines < serverlog_count(log); ++*lines) {
        char line[256];
        const LogEntry *entry = &log->entries.items[*lines - log->dropped];
        snprintf(line, sizeof(line), "%.*s", (int)(entry->size - entry->message),
                 log->text.chars + entry->start + entry->message);
        read_log_line(sim, line, sample);
    }
}

void runlog_sample_node(Sim *sim, HostId number, uint64_t *log_lines, HostSample *sample)
{
    const Host *host = world_host(sim, number);
    sample->status = host->status;
    sample->process = host->process;
    sample->identity = host->identity;
    sample->has_power = host->powered;
    sample->has_failed = host->ended_badly;
    sample->is_loading = host->loading;
    sample->has_file = host->data && (host->data->aof.exists || host->data->rdb.exists);
    sample->is_disk_full = host->data && host->data->is_full;
    sample->disk_factor = host->data && host->data->slow_factor > 1 ? host->data->slow_factor : 1;
    sample->slow_permille = host->slow_permille;
    sample->clock_ms = host->clock_ms;
    sample->rules = host->rules;
    sample->has_wrong_address = sim->addr_places.items[host->told].bus != number;
    sample->discarded = host->observed.discarded;
    sample->at_risk = host->observed.at_risk;
    sample->lost_keys = host->observed.lost_keys;
    sample->keys_at_risk = host->observed.keys_at_risk;
    read_log(sim, host->log, log_lines, sample);
    if (!host_has_process(host)) {
        sample->condition = 0;
        sample->busy_until = 0;
        sample->held_since = SIM_TIME_NEVER;
        sample->link = REPL_NONE;
        sample->is_ok = false;
        if (host->disk.self < host->disk.peers.count)
            sample_saved_role(sim, &host->disk.peers.items[host->disk.self], sample);
        return;
    }
    sample->key_count = keyspace_total_count(host->keys);
    sample->condition = server_condition_flags(host->server, sim->now);

    sample_cluster(sim, host->node, sample);
    sample_blocker(sim, number, sample);
    sample_replication(sim, host, sample);
}
