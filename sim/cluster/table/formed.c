/* formed.c -- the beliefs of a member of a cluster that has settled (formed.h). */
#include "sim/cluster/table/formed.h"

#include "sim/cluster/clusterstate.h"
#include "sim/cluster/fast/cron_due.h"
#include "sim/cluster/labels.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"
#include "sim/cluster/slots.h"
#include "sim/base/hash/hash.h"
#include "sim/config/rule.h"

#define RUNNING_SINCE_MS 3600000 /* one hour: every delay after a start is long over (§5.7) */

static bool is_replica(const FormedMember *member)
{
    return member->primary != FORMED_PRIMARY;
}

/* A replica's header carries the config epoch of its primary, so others believe the higher of the
 * two (§6.10). Each node keeps its own epoch as it was given. */
static uint64_t believed_epoch(const FormedCluster *cluster, uint32_t index)
{
    const FormedMember *member = &cluster->members[index];
    if (index == cluster->me || !is_replica(member)) return member->epoch;
    uint64_t announced = cluster->members[member->primary].epoch;
    return announced > member->epoch ? announced : member->epoch;
}

static void add_member(Node *self, const FormedCluster *cluster, uint32_t index, NodeEnv *env)
{
    const FormedMember *member = &cluster->members[index];
    uint16_t flags = is_replica(member) ? FLAG_REPLICA : FLAG_PRIMARY;
    bool is_self = index == cluster->me;
    flags |= is_self ? FLAG_MYSELF : member->flags;
    if (flags & FLAG_REPLICA) flags &= (uint16_t)~FLAG_PRIMARY; /* a replica of nobody, long dead */
    peer_add(self, member->node, is_self ? member->addr : member->seen, flags, env);
    if (env->directory->has_labels) labels_hear(self, member->node, env);
    if (flags & FLAG_FAIL) self->peers[member->node].fail_ms = env->now_ms;
    peer_set_epoch(self, member->node, believed_epoch(cluster, index), env);
}

/* Itself first, as in every process that started alone; then the others in any order. */
static void add_members(Node *self, const FormedCluster *cluster, NodeEnv *env)
{
    uint32_t count = cluster->count;
    uint32_t *order = mem_alloc(env->mem, count * sizeof(*order));
    for (uint32_t i = 0; i < count; i++) order[i] = i;
    order[0] = cluster->me;
    order[cluster->me] = 0;
    for (uint32_t i = count - 1; i > 1; i--) {
        uint32_t other = 1 + (uint32_t)rng_below(env->rng, i);
        uint32_t moved = order[i];
        order[i] = order[other];
        order[other] = moved;
    }
    for (uint32_t i = 0; i < count; i++) add_member(self, cluster, order[i], env);
    mem_free(env->mem, order, count * sizeof(*order));
}

/* All slots first: a primary is a target of replica migration only if it has had a replica (§8.2).
 */
static void add_relations(Node *self, const FormedCluster *cluster, NodeEnv *env)
{
    if (cluster->first) slots_take_owners(self, cluster->first);
    for (uint32_t i = 0; i < cluster->count; i++) {
        const FormedMember *member = &cluster->members[i];
        if (member->slots == SLOTS_EMPTY) continue;
        if (cluster->first) peer_set_slots(self, member->node, member->slots, env);
        else slots_assign(self, member->slots, member->node, env);
    }
    for (uint32_t i = 0; i < cluster->count; i++) {
        const FormedMember *member = &cluster->members[i];
        if (!is_replica(member)) continue;
        NodeId primary = cluster->members[member->primary].node;
        peer_set_primary(self, member->node, primary, env);
        shard_set(self, member->node, shard_of(self, primary), env);
        peer_set_flags(self, primary, self->peers[primary].flags | FLAG_MIGRATE_TO, env);
    }
}

/* Links are open, but for those to dead nodes; no ping is out. Everybody is pinged once in half a node
 * timeout (§3.6), so the last pongs are spread evenly over that time. */
static void add_links(Node *self, const FormedCluster *cluster, NodeEnv *env)
{
    uint32_t half_ms = cron_ping_interval_ms(&self->cfg);
    for (uint32_t i = 0; i < cluster->count; i++) {
        if (i == cluster->me || cluster->outbound[i] == LINK_NONE) continue;
        NodeId node = cluster->members[i].node;
        NodeMs age_ms = half_ms > 0 ? (NodeMs)rng_below(env->rng, half_ms) : 0;
        self->peers[node].link_since_ms = env->now_ms - RUNNING_SINCE_MS;
        self->peers[node].data_ms = env->now_ms - age_ms;
        peer_set_link(self, node, cluster->outbound[i], PLINK_CONNECTED, env);
        peer_set_inbound(self, node, cluster->inbound[i]);
        peer_set_pong(self, node, env->now_ms - age_ms, env);
    }
}

/* The smallest of one random number for each member, which every member can compute (§13.3). */
static uint32_t agreed_secret(const FormedCluster *cluster, const NodeEnv *env)
{
    uint32_t least = UINT32_MAX;
    for (uint32_t i = 0; i < cluster->count; i++) {
        const char *id = env->directory->nodes.items[cluster->members[i].node].id;
        uint32_t secret = (uint32_t)hash_bytes(HASH_START, id, NODE_ID_SIZE) | 1;
        if (secret < least) least = secret;
    }
    return least;
}

Node *node_create_formed(HostId host, AddrId addr, const NodeConfig *config,
                         const FormedCluster *cluster, NodeEnv *env)
{
    SIM_ASSERT(cluster->me < cluster->count);
    Node *self = node_new(host, addr, config, env);
    self->self = cluster->members[cluster->me].node;
    self->knows_ip = true;
    if (rule_on(env->rules, RULE_SECRET_SENT)) self->secret = agreed_secret(cluster, env);
    add_members(self, cluster, env);
    add_relations(self, cluster, env);
    add_links(self, cluster, env);

    for (uint32_t i = 0; i < cluster->move_count; i++)
        array_push(env->mem, &self->open_slots, cluster->moves[i]);
    uint64_t epoch = cluster->epoch;
    for (uint32_t i = 0; i < cluster->count; i++) {
        if (cluster->members[i].epoch > epoch) epoch = cluster->members[i].epoch;
    }
    self_set_epochs(self, epoch, 0, env);
    node_set_config(self, config, env); /* the flags of its own that follow from it */
    self->first_update_ms = env->now_ms - RUNNING_SINCE_MS;
    clusterstate_update(self, env);
    self->before_sleep = SLEEP_SAVE;
    node_check(self);
    return self;
}
