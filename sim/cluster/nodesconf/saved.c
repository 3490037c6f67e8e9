/* saved.c -- what nodes.conf says while its node runs (saved.h). */
#include "sim/cluster/nodesconf/saved.h"

#include "sim/cluster/labels.h"
#include "sim/cluster/table/peers.h"
#include "sim/cluster/shard.h"

/* Flags that nodes.conf keeps (§2.2). */
#define FLAGS_ON_DISK                                                                              \
    (FLAG_PRIMARY | FLAG_REPLICA | FLAG_PFAIL | FLAG_FAIL | FLAG_MYSELF | FLAG_NOADDR |            \
     FLAG_NOFAILOVER)

/* A record as a save would write it now, but for the two times. */
static DiskPeer written(const Node *self, NodeId node)
{
    const Peer *peer = &self->peers[node];
    if (!peer->used) return (DiskPeer){.primary = NODE_NONE};
    return (DiskPeer){
        .epoch = peer->epoch,
        .slots = peer->slots,
        .addr = peer->addr,
        .flags = peer->flags & FLAGS_ON_DISK,
        .primary = peer->primary,
        .shard = shard_of(self, node),
        .known = true,
        .pinged = peer->saved_pinged,
        .ponged = peer->saved_ponged,
    };
}

/* --- before a change --- */

void saved_keep_times(Node *self, PeerRef ref, NodeEnv *env)
{
    if (ref & PEER_HANDSHAKE || self->peers[ref].dirty) return;
    self->peers[ref].dirty = true;
    array_push(env->mem, &self->derived.dirty, ref);
}

void saved_keep(Node *self, PeerRef ref, NodeEnv *env)
{
    if (ref & PEER_HANDSHAKE || self->peers[ref].changed) return;
    DiskPeer saved = written(self, ref);
    saved_keep_times(self, ref, env);
    self->peers[ref].changed = true;
    array_push(env->mem, &self->derived.changed, ref);
    array_push(env->mem, &self->derived.saved, saved);
}

/* Loading a record has changed it, from one that did not exist. */
void saved_load(Node *self, const NodeDisk *disk)
{
    for (uint32_t i = 0; i < self->derived.changed.count; i++) {
        NodeId node = self->derived.changed.items[i];
        if (node < disk->peers.count) self->derived.saved.items[i] = disk->peers.items[node];
    }
}

/* --- the file --- */

void node_leave_disk(const Node *self, NodeDisk *disk, Mem *mem)
{
    array_clear(&disk->peers);
    if (disk->self == NODE_NONE) return; /* never saved, or wiped since */
    array_reserve(mem, &disk->peers, self->capacity);
    for (uint32_t i = 0; i < self->capacity; i++) disk->peers.items[i] = written(self, (NodeId)i);
    disk->peers.count = self->capacity;
    for (uint32_t i = 0; i < self->derived.changed.count; i++)
        disk->peers.items[self->derived.changed.items[i]] = self->derived.saved.items[i];
}

#define SAVED_KEPT 64 /* longer lists give their memory back: hardly any save needs them */

void node_save(Node *self, NodeDisk *disk, Mem *mem)
{
    for (uint32_t i = 0; i < self->derived.dirty.count; i++) {
        NodeId node = self->derived.dirty.items[i];
        Peer *peer = &self->peers[node];
        peer->dirty = peer->changed = false;
        peer->saved_pinged = peer->ping_sent_ms != 0;
        peer->saved_ponged = peer_pong_ms(self, node) != 0;
    }
    if (self->derived.saved.capacity > SAVED_KEPT) {
        array_deinit(mem, &self->derived.changed);
        array_deinit(mem, &self->derived.saved);
    }
    array_clear(&self->derived.dirty);
    array_clear(&self->derived.changed);
    array_clear(&self->derived.saved);
    disk->self = self->self;
    disk->knows_ip = self->knows_ip;
    disk->is_tls = self->is_tls;
    if (self->labels.size > 0) labels_copy(&disk->labels, &self->labels, mem);
    array_clear(&disk->lines);
    disk->current_epoch = self->current_epoch;
    disk->last_vote_epoch = self->last_vote_epoch;
    array_clear(&disk->open_slots);
    for (uint32_t i = 0; i < self->open_slots.count; i++) {
        array_push(mem, &disk->open_slots, self->open_slots.items[i]);
    }
}

void node_disk_deinit(NodeDisk *disk, Mem *mem)
{
    labels_deinit(&disk->labels, mem);
    array_deinit(mem, &disk->lines);
    array_deinit(mem, &disk->peers);
    array_deinit(mem, &disk->open_slots);
}
