/* query.c -- reading the truth and the beliefs of one process; nothing here changes the run. */
#include "sim/base/keyslot.h"
#include "sim/cluster/admin/nodestext.h"
#include "sim/cluster/table/peers.h"
#include "sim/world/query/stored.h"
#include "sim/world/query/details.h"
#include "sim/world/world.h"

#include <string.h>

static const Host *host_at(const Sim *sim, HostId host)
{
    SIM_ASSERT(host < sim->hosts.count);
    return &sim->hosts.items[host];
}

/* The node of a host whose process exists (frozen ones believe, too), else NULL. */
static Node *node_of(const Sim *sim, HostId host)
{
    return host_at(sim, host)->node;
}

uint32_t sim_host_count(const Sim *sim)
{
    return sim->hosts.count;
}

const char *sim_host_name(const Sim *sim, HostId host)
{
    return host_at(sim, host)->name;
}

HostId sim_find_host(const Sim *sim, const char *name)
{
    for (uint32_t i = 0; i < sim->hosts.count; i++) {
        if (strcmp(sim->hosts.items[i].name, name) == 0) return (HostId)i;
    }
    return HOST_NONE;
}

bool sim_host_ended_badly(const Sim *sim, HostId host)
{
    return host_at(sim, host)->ended_badly;
}

ProcessStatus sim_host_status(const Sim *sim, HostId host)
{
    return host_at(sim, host)->status;
}

bool sim_host_is_client(const Sim *sim, HostId host)
{
    return host_at(sim, host)->is_client;
}

NodeId sim_host_node(const Sim *sim, HostId host)
{
    return host_at(sim, host)->identity;
}

const char *sim_node_id(Sim *sim, NodeId node)
{
    SIM_ASSERT(node < sim->directory.nodes.count);
    memcpy(sim->id_scratch, sim->directory.nodes.items[node].id, NODE_ID_SIZE);
    sim->id_scratch[NODE_ID_SIZE] = '\0';
    return sim->id_scratch;
}

HostId sim_node_host(const Sim *sim, NodeId node)
{
    SIM_ASSERT(node < sim->directory.nodes.count);
    return sim->directory.nodes.items[node].host;
}

uint32_t sim_host_ip(const Sim *sim, HostId host, uint16_t *port)
{
    if (port) *port = host_at(sim, host)->port;
    return host_at(sim, host)->ip;
}

AddrState sim_host_addr(const Sim *sim, HostId host)
{
    return sim->addrs.items[host_at(sim, host)->addr];
}

uint16_t sim_host_bus_port(const Sim *sim, HostId host)
{
    return host_at(sim, host)->bus_port;
}

const NodeConfig *sim_host_config(const Sim *sim, HostId host)
{
    return &host_at(sim, host)->config;
}

/* --- slots --- */

NodeId sim_owner_seen(const Sim *sim, HostId host, uint16_t slot)
{
    const Node *node = node_of(sim, host);
    SIM_ASSERT(slot < SLOT_COUNT);
    return node ? node->owner[slot] : NODE_NONE;
}

bool sim_is_unclaimed(const Sim *sim, HostId host, uint16_t slot)
{
    const Node *node = node_of(sim, host);
    SIM_ASSERT(slot < SLOT_COUNT);
    return node && bitset_has(node->not_claiming, slot);
}

uint32_t sim_slot_count(const Sim *sim, SlotsId slots)
{
    return bitpool_members(sim->slots, slots);
}

bool sim_has_slot(const Sim *sim, SlotsId slots, uint16_t slot)
{
    return bitset_has(bitpool_words(sim->slots, slots), slot);
}

bool sim_stored_string(const Sim *sim, HostId host, Slice key, Slice *value)
{
    const Host *node = host_at(sim, host);
    const Key *found = node->server ? keyspace_find(node->keys, key) : NULL;
    if (!found || found->value.type != VALUE_STRING) return false;
    *value = (Slice){found->value.u.string.chars, found->value.u.string.size};
    return true;
}

bool sim_value(const Sim *sim, const char *key, const uint64_t *hosts, uint16_t *slot, Text *value)
{
    uint32_t size = (uint32_t)strlen(key);
    *slot = keyslot_of(key, size);
    HostId owner = sim_owner_among(sim, *slot, hosts);
    Slice stored;
    if (owner == HOST_NONE || !sim_stored_string(sim, owner, (Slice){key, size}, &stored))
        return false;
    text_append_bytes(value, stored.chars, stored.size);
    return true;
}

/* --- beliefs --- */

bool sim_belief(const Sim *sim, HostId host, NodeId other, Belief *belief)
{
    const Node *node = node_of(sim, host);
    memset(belief, 0, sizeof(*belief));
    belief->primary = NODE_NONE;
    if (!node || other == NODE_NONE || !peer_known(node, other)) return false;
    *belief = keyframe_belief(node, other);
    return true;
}

uint32_t sim_known(const Sim *sim, HostId host)
{
    const Node *node = node_of(sim, host);
    for (uint32_t i = 0; node && i < node->known.count; i++) {
        if (node->known.items[i] & PEER_HANDSHAKE) return 0;
    }
    return node ? node->known.count : 0;
}

const HostState *sim_self(Sim *sim, HostId number)
{
    const Host *host = host_at(sim, number);
    if (!host->node) return NULL;
    HostState *self = &sim->self_scratch;
    memset(self, 0, sizeof(*self));
    keyframe_tell_host(host, self);
    return self;
}

SimTime sim_host_replied_before_bus(const Sim *sim, HostId host)
{
    return sim->hosts.items[host].replied_before_bus;
}

bool sim_find_clash(const Sim *sim, Error *why)
{
    if (!sim->has_clash) return false;
    const Host *redis = &sim->hosts.items[sim->clash[0]],
               *valkey = &sim->hosts.items[sim->clash[1]];
    error_set(why,
              "%s (%s) and %s (%s) cannot be in one cluster, because Valkey takes the internal "
              "secret of Redis 8 for an address, and redirects clients to it; copy the keys to a "
              "separate cluster instead",
              redis->name, release_label(redis->rules.release).chars, valkey->name,
              release_label(valkey->rules.release).chars);
    return true;
}

const Rules *sim_host_rules(const Sim *sim, HostId host)
{
    return &host_at(sim, host)->rules;
}

/* --- texts --- */

void sim_nodes_text(Sim *sim, HostId number, Text *out)
{
    Host *host = world_host(sim, number);
    NodeFacts facts;
    if (!host->node) return;
    NodeEnv env = process_env(sim, host, &facts);
    nodestext_nodes(host->node, &env, sim->addrs.items, trace_header(sim->trace)->unix_base_ms,
                    out);
}

void sim_info_text(Sim *sim, HostId number, Text *out)
{
    Host *host = world_host(sim, number);
    NodeFacts facts;
    if (!host->node) return;
    NodeEnv env = process_env(sim, host, &facts);
    nodestext_info(host->node, &env, out);
}

void sim_conf_text(Sim *sim, HostId number, Text *out)
{
    const Host *host = host_at(sim, number);
    if (host->nodes_is_new) {
        text_append_bytes(out, text_chars(&host->written_nodes), host->written_nodes.size);
        return;
    }
    if (host->disk.self == NODE_NONE) return;
    NodeDisk disk = host->disk;
    if (host->node) node_leave_disk(host->node, &disk, NULL);
    nodestext_conf(&disk, &sim->directory, sim->addrs.items, sim->slots, out);
    if (host->node) array_deinit(NULL, &disk.peers);
}
