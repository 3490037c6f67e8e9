/* drill_traits.c -- see drill_traits.h. */
#include "viz/cli/drill/drill_traits.h"

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/world/query/details.h"

#include <string.h>

typedef struct Reading {
    Sim *sim;
    const TraceState *state;
    DrillCluster *cluster;
    HostId hosts[HOSTS_MAX];   /* the host of each node in cluster->nodes */
    uint32_t nodes[HOSTS_MAX]; /* each host's index in cluster->nodes; DRILL_NONE if it has none */
} Reading;

static uint64_t hash_all(uint64_t hash, const uint64_t *values, size_t count)
{
    for (size_t i = 0; i < count; i++) hash = hash_u64(hash, values[i]);
    return hash;
}

/* Makes the node's hash of traits unique, so that its failure is simulated and not inferred from a similar node's. */
static void set_apart(DrillNode *node)
{
    node->traits = hash_bytes(node->traits, node->name, strlen(node->name));
}

/* --- the node itself --- */

static uint64_t hash_settings(const HostDetails *details)
{
    const NodeConfig *config = &details->config;
    uint64_t hash = hash_bytes(HASH_START, &details->rules, sizeof(details->rules));
    for (uint32_t i = 0; i < config_count(); i++) {
        char value[CONFIG_VALUE_SIZE];
        config_value_text(config, i, value, sizeof(value));
        hash = hash_bytes(hash, value, strlen(value) + 1);
    }
    hash = hash_bytes(hash, config->save.items, config->save.count * sizeof(SavePoint));
    hash = hash_bytes(hash, config->output, sizeof(config->output));
    return hash_u64(hash_u64(hash, details->server.password), details->server.masterauth);
}

static uint64_t hash_condition(uint64_t hash, const HostState *host, const HostDetails *details)
{
    const ServerCondition *server = &details->server;
    const uint64_t values[] = {host->status,
                               host->slow_permille,
                               (uint64_t)host->clock_ms,
                               host->disk_full,
                               host->state,
                               host->repl,
                               details->is_starting,
                               details->has_no_power,
                               details->replication.has_keys,
                               details->replication.repl_link_up,
                               server->is_out_of_memory,
                               server->has_disk_error,
                               server->pause};
    return hash_all(hash, values, ARRAY_LENGTH(values));
}

static uint64_t hash_machine(uint64_t hash, Machine machine)
{
    const uint64_t values[] = {machine.core_permille, machine.cores,     machine.memory,
                               machine.bytes_per_s,   machine.boot_time, machine.fork_time,
                               machine.fsync_time};
    return hash_all(hash, values, ARRAY_LENGTH(values));
}

/* Hashes the network faults that involve the host, and its longest latency to another node. */
static uint64_t hash_network(uint64_t hash, const Reading *reading, HostId host)
{
    SimSpan longest = 0;
    for (uint32_t i = 0; i < reading->state->rules.count; i++) {
        const NetRuleState *rule = &reading->state->rules.items[i];
        hash = hash_u64(hash_u64(hash, bitset_has(rule->from, host)), bitset_has(rule->to, host));
    }
    for (uint32_t i = 0; i < reading->cluster->nodes.count; i++) {
        SimSpan delay =
            reading->hosts[i] == host ? 0 : sim_way(reading->sim, host, reading->hosts[i]);
        if (delay > longest) longest = delay;
    }
    return hash_u64(hash, longest);
}

static void read_own_traits(const Reading *reading)
{
    size_t size = sim_host_count(reading->sim) * sizeof(HostDetails);
    HostDetails *details = mem_alloc(NULL, size);
    sim_host_details(reading->sim, details);
    for (uint32_t i = 0; i < reading->cluster->nodes.count; i++) {
        DrillNode *node = &reading->cluster->nodes.items[i];
        HostId host = reading->hosts[i];
        const HostState *row = &reading->state->hosts.items[host];
        uint64_t hash = hash_condition(hash_settings(&details[host]), row, &details[host]);
        hash = hash_machine(hash, sim_machine(reading->sim, host).machine);
        node->traits = hash_network(hash, reading, host);
        if (row->open_slots.count > 0 || (node->slots > 0 && !node->runs)) set_apart(node);
    }
    mem_free(NULL, details, size);
}

/* --- its relations to other shards --- */

/* Can a node with this diagnosed problem share a drill's result with similar nodes? It can if the problem is transient,
 * or is already part of the hash by which nodes are compared. */
static bool is_covered(CauseKind kind)
{
    return kind == CAUSE_CRASHED || kind == CAUSE_LOST_REPLICA || kind == CAUSE_REPLICA_SYNCING ||
           kind == CAUSE_SLOW_NODE || kind == CAUSE_CONVERGING;
}

static void set_diagnosed_apart(const Reading *reading, const uint64_t *members)
{
    Diagnosis diagnosis = {0};
    diagnose_sim_in_full(&diagnosis, reading->sim, members);
    for (uint32_t i = 0; i < diagnosis.causes.count; i++) {
        const Cause *cause = &diagnosis.causes.items[i];
        for (uint32_t k = 0; k < cause->hosts.count && !is_covered(cause->kind); k++) {
            HostId host = cause->hosts.items[k];
            if (host != HOST_NONE && reading->nodes[host] != DRILL_NONE)
                set_apart(&reading->cluster->nodes.items[reading->nodes[host]]);
        }
    }
    diagnosis_deinit(&diagnosis);
}

/* Counts the running replicas with a smaller ID than `node`, in shards with as many replicas as that of `node`. */
static uint32_t donor_rank(const Reading *reading, const uint32_t *replicas, uint32_t node)
{
    const TraceState *state = reading->state;
    const DrillNode *nodes = reading->cluster->nodes.items;
    const char *id = state->nodes.items[state->hosts.items[reading->hosts[node]].node].id;
    uint32_t rank = 0;
    for (uint32_t i = 0; i < reading->cluster->nodes.count; i++) {
        if (replicas[i] != replicas[node] || nodes[i].is_primary || !nodes[i].runs) continue;
        NodeId other = state->hosts.items[reading->hosts[i]].node;
        rank += memcmp(state->nodes.items[other].id, id, NODE_ID_SIZE) < 0;
    }
    return rank;
}

/* Ensures that the failure of a node is simulated, not inferred, if replica migration (protocol.md §8) may soon
 * involve it: a primary without a replica, or one of the spare replicas with the smallest IDs. Two more spare replicas
 * than needed are included, because a drill can make two nodes fail. */
static void set_migration_apart(const Reading *reading)
{
    DrillCluster *cluster = reading->cluster;
    uint32_t replicas[HOSTS_MAX], orphans = 0; /* by node: running replicas in its shard */
    bool has_spare = false;
    for (uint32_t i = 0; i < cluster->nodes.count; i++) {
        const DrillNode *node = &cluster->nodes.items[i];
        replicas[i] = cluster_count_replicas(cluster, node->shard);
        orphans += node->slots > 0 && replicas[i] == 0;
        has_spare = has_spare || replicas[i] > 1;
    }
    for (uint32_t i = 0; i < cluster->nodes.count && orphans > 0 && has_spare; i++) {
        DrillNode *node = &cluster->nodes.items[i];
        bool is_spare = node->runs && !node->is_primary && replicas[i] > 1;
        if ((node->slots > 0 && replicas[i] == 0) ||
            (is_spare && donor_rank(reading, replicas, i) < orphans + 2))
            set_apart(node);
    }
}

void drill_read_traits(Sim *sim, const TraceState *state, const uint64_t *members,
                       DrillCluster *cluster)
{
    Reading reading = {.sim = sim, .state = state, .cluster = cluster};
    uint32_t count = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        reading.nodes[i] = bitset_has(members, i) ? count : DRILL_NONE;
        if (bitset_has(members, i)) reading.hosts[count++] = (HostId)i;
    }
    read_own_traits(&reading);
    set_diagnosed_apart(&reading, members);
    set_migration_apart(&reading);
}
