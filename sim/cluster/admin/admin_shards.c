/* admin_shards.c -- CLUSTER SHARDS and MYSHARDID (§11.6, §13.1).
 *
 * In 7.0 a shard is a primary with its replicas. Since 7.2 it is all nodes with the same shard ID: a
 * primary that has failed stays in the list beside its successor. */
#include "sim/cluster/admin/admin_call.h"
#include "sim/cluster/labels.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"
#include "sim/config/rule.h"

typedef ARRAY_OF(NodeId) Members;

/* --- one shard --- */

static void list_slots(AdminCall *call, SlotsId slots)
{
    const uint64_t *words = bitpool_words(call->env->slots, slots);
    uint32_t count = 0;
    for (uint32_t s = bitset_next(words, SLOT_COUNT, 0); s < SLOT_COUNT;) {
        count += 2;
        s = bitset_next(words, SLOT_COUNT, bitset_next_clear(words, SLOT_COUNT, s));
    }
    reply_array(call->reply, count);
    for (uint32_t s = bitset_next(words, SLOT_COUNT, 0); s < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(words, SLOT_COUNT, s);
        reply_integer(call->reply, s);
        reply_integer(call->reply, end - 1);
        s = bitset_next(words, SLOT_COUNT, end);
    }
}

static void list_node(AdminCall *call, NodeId node)
{
    const Peer *peer = &call->self->peers[node];
    bool is_replica = (peer->flags & FLAG_REPLICA) != 0;
    IpText ip = admin_ip(call, node);
    uint16_t port = admin_port_of_kind(call, node, false);
    uint16_t tls_port = admin_port_of_kind(call, node, true);
    const char *health = "online";
    if (peer->flags & FLAG_FAIL) health = "fail";
    else if (is_replica && admin_offset(call, node) == 0) health = "loading";
    const char *host_name = labels_get(&call->self->labels, node, LABEL_HOSTNAME);
    const char *zone = labels_get(&call->self->labels, node, LABEL_ZONE);
    reply_map(call->reply, 6 + (uint32_t)(zone != NULL) + (uint32_t)(port != 0) +
                               (uint32_t)(tls_port != 0) + (uint32_t)(host_name != NULL));
    reply_bulk_text(call->reply, "id");
    reply_bulk_format(call->reply, "%.40s", call->env->directory->nodes.items[node].id);
    if (port != 0) {
        reply_bulk_text(call->reply, "port");
        reply_integer(call->reply, port);
    }
    if (tls_port != 0) {
        reply_bulk_text(call->reply, "tls-port");
        reply_integer(call->reply, tls_port);
    }
    reply_bulk_text(call->reply, "ip");
    reply_bulk_text(call->reply, ip.chars);
    reply_bulk_text(call->reply, "endpoint");
    reply_bulk_text(call->reply, labels_endpoint(call->self, node, ip.chars));
    if (host_name) {
        reply_bulk_text(call->reply, "hostname");
        reply_bulk_text(call->reply, host_name);
    }
    reply_bulk_text(call->reply, "role");
    reply_bulk_text(call->reply, is_replica ? "replica" : "master");
    reply_bulk_text(call->reply, "replication-offset");
    reply_integer(call->reply, (int64_t)admin_offset(call, node));
    reply_bulk_text(call->reply, "health");
    reply_bulk_text(call->reply, health);
    if (!zone) return;
    reply_bulk_text(call->reply, "availability-zone");
    reply_bulk_text(call->reply, zone);
}

static void list_shard(AdminCall *call, SlotsId slots, const Members *members)
{
    ShardId shard = shard_of(call->self, members->items[0]);
    bool has_id = shard != SHARD_ID_NONE && rule_on(call->env->rules, RULE_REPLIES_OF_VALKEY);
    reply_map(call->reply, has_id ? 3 : 2);
    reply_bulk_text(call->reply, "slots");
    list_slots(call, slots);
    reply_bulk_text(call->reply, "nodes");
    reply_array(call->reply, members->count);
    for (uint32_t i = 0; i < members->count; i++) list_node(call, members->items[i]);
    if (!has_id) return;
    char id[NODE_ID_SIZE];
    shard_text(shard, call->env->directory, id);
    reply_bulk_text(call->reply, "id");
    reply_bulk(call->reply, (Slice){id, NODE_ID_SIZE});
}

/* --- 7.0: a primary with its replicas --- */

static void list_with_replicas(AdminCall *call, NodeId primary)
{
    const Node *self = call->self;
    Members members = {0};
    array_push(call->env->mem, &members, primary);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (!(ref & PEER_HANDSHAKE) && self->peers[ref].primary == primary)
            array_push(call->env->mem, &members, ref);
    }
    list_shard(call, self->peers[primary].slots, &members);
    array_deinit(call->env->mem, &members);
}

static void list_by_primary(AdminCall *call)
{
    const Node *self = call->self;
    uint32_t count = 0, mark = reply_mark(call->reply);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE || !(self->peers[ref].flags & FLAG_PRIMARY)) continue;
        list_with_replicas(call, ref);
        count++;
    }
    reply_array_at(call->reply, mark, count);
}

/* --- since 7.2: by shard ID --- */

/* In the order in which they joined the shard. */
static void find_members(const AdminCall *call, ShardId shard, Members *members)
{
    const Node *self = call->self;
    array_clear(members);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE || shard_of(self, ref) != shard) continue;
        array_push(call->env->mem, members, ref);
        uint32_t at = members->count - 1;
        for (; at > 0; at--) {
            NodeId before = members->items[at - 1];
            if (self->shards[before].order < self->shards[ref].order) break;
            members->items[at] = before;
        }
        members->items[at] = ref;
    }
}

/* The slots are those of the first member that has not failed, or of its primary. So a shard with two
 * primaries may show none. */
static SlotsId slots_of(const Node *self, const Members *members)
{
    uint32_t i = 0;
    while (i + 1 < members->count && self->peers[members->items[i]].flags & FLAG_FAIL) i++;
    const Peer *peer = &self->peers[members->items[i]];
    return peer->primary == NODE_NONE ? peer->slots : self->peers[peer->primary].slots;
}

static void list_by_shard(AdminCall *call)
{
    const Node *self = call->self;
    Members members = {0};
    uint32_t count = 0, mark = reply_mark(call->reply);
    for (uint32_t i = 0; i < self->known.count; i++) {
        PeerRef ref = self->known.items[i];
        if (ref & PEER_HANDSHAKE) continue;
        find_members(call, shard_of(self, ref), &members);
        if (members.items[0] != ref) continue; /* another member has brought it, or will */
        list_shard(call, slots_of(self, &members), &members);
        count++;
    }
    reply_array_at(call->reply, mark, count);
    array_deinit(call->env->mem, &members);
}

void admin_shards(AdminCall *call)
{
    if (shard_own(call->self, call->env) == SHARD_ID_NONE) list_by_primary(call);
    else list_by_shard(call);
}

void admin_myshardid(AdminCall *call)
{
    char text[NODE_ID_SIZE];
    shard_text(shard_own(call->self, call->env), call->env->directory, text);
    reply_bulk(call->reply, (Slice){text, NODE_ID_SIZE});
}
