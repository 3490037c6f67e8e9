/* openslots.c -- see openslots.h. */
#include "sim/cluster/openslots.h"

#include "sim/cluster/shard.h"
#include "sim/config/rule.h"

static OpenSlot *find(const Node *self, uint32_t slot, bool importing)
{
    for (uint32_t i = 0; i < self->open_slots.count; i++) {
        OpenSlot *open = &self->open_slots.items[i];
        if (open->slot == slot && open->importing == importing) return open;
    }
    return NULL;
}

NodeId openslots_peer(const Node *self, uint32_t slot, bool importing)
{
    const OpenSlot *open = find(self, slot, importing);
    return open ? open->node : NODE_NONE;
}

void openslots_close(Node *self, uint32_t slot, bool importing)
{
    const OpenSlot *open = find(self, slot, importing);
    if (open) array_remove(&self->open_slots, (uint32_t)(open - self->open_slots.items));
}

void openslots_open(Node *self, uint32_t slot, NodeId peer, bool importing, NodeEnv *env)
{
    openslots_close(self, slot, importing);
    array_push(env->mem, &self->open_slots, (OpenSlot){(uint16_t)slot, peer, importing});
}

/* --- replicated marks --- */

static bool in_one_shard(const Node *self, NodeId a, NodeId b)
{
    ShardId shard = shard_of(self, a);
    return a == b || (shard != SHARD_ID_NONE && shard == shard_of(self, b));
}

/* A failover in my shard changes nothing, one in the source's shard is for openslots_on_primary. Any other
 * new owner ends the move. */
void openslots_on_claim(Node *self, const uint64_t *slots, NodeId owner, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED)) return;
    for (uint32_t i = self->open_slots.count; i-- > 0;) {
        const OpenSlot *open = &self->open_slots.items[i];
        NodeId source = open->importing ? open->node : self->self;
        if (bitset_has(slots, open->slot) && !in_one_shard(self, source, owner))
            array_remove(&self->open_slots, i);
    }
}

void openslots_on_primary(Node *self, NodeId primary, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED)) return;
    for (uint32_t i = 0; i < self->open_slots.count; i++) {
        OpenSlot *open = &self->open_slots.items[i];
        if (open->node == primary || !in_one_shard(self, open->node, primary)) continue;
        const Peer *before = &self->peers[open->node];
        if (!(before->flags & FLAG_REPLICA) && before->epoch >= self->peers[primary].epoch)
            continue;
        open->node = primary;
        self->before_sleep |= SLEEP_SAVE;
    }
}
