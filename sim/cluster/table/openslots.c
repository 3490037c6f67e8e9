/* openslots.c -- see openslots.h. */
#include "sim/cluster/table/openslots.h"

#include "sim/cluster/log/logevent.h"
#include "sim/cluster/shard.h"
#include "sim/cluster/slots.h"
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

/* A failover in my shard changes nothing, and after one in the source's shard the import goes on from the new primary.
 * Any other new owner ends the migration. */
void openslots_on_claim(Node *self, const uint64_t *slots, NodeId owner, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED)) return;
    for (uint32_t i = self->open_slots.count; i-- > 0;) {
        OpenSlot *open = &self->open_slots.items[i];
        if (!bitset_has(slots, open->slot)) continue;
        if (!shard_is_same(self, open->importing ? open->node : self->self, owner)) {
            LOG_EVENT(env, open->importing ? LOG_IMPORT_ENDED : LOG_MIGRATION_ENDED,
                      .node = open->node, .numbers = {open->slot});
            array_remove(&self->open_slots, i);
        } else if (open->importing && open->node != owner) {
            LOG_EVENT(env, LOG_NEW_SOURCE, .node = owner, .numbers = {open->slot});
            open->node = owner;
        }
    }
}

static void follow_target(Node *self, OpenSlot *open, NodeId sender, uint64_t epoch,
                          const NodeEnv *env)
{
    const Peer *before = &self->peers[open->node];
    if (open->node == sender || !shard_is_same(self, open->node, sender)) return;
    if (!(before->flags & FLAG_REPLICA) && before->epoch >= epoch) return;
    open->node = sender;
    LOG_EVENT(env, LOG_NEW_TARGET, .node = sender, .numbers = {open->slot});
    self->before_sleep |= SLEEP_SAVE | SLEEP_STATE | SLEEP_FSYNC;
}

void openslots_on_unclaimed(Node *self, const uint64_t *claimed, NodeId sender, uint64_t epoch,
                            NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED)) return;
    bool takes = node_is_primary(self) && rule_on(env->rules, RULE_RELEASED_SLOT_TAKEN);
    for (uint32_t i = self->open_slots.count; i-- > 0;) {
        OpenSlot open = self->open_slots.items[i];
        if (bitset_has(claimed, open.slot)) continue;
        if (!open.importing) follow_target(self, &self->open_slots.items[i], sender, epoch, env);
        if (!open.importing || open.node != sender || !takes) continue;
        LOG_EVENT(env, LOG_IMPORT_RELEASED, .node = sender, .numbers = {open.slot});
        array_remove(&self->open_slots, i);
        if (self->owner[open.slot] == self->self) continue;
        uint64_t one[BITSET_WORDS(SLOT_COUNT)] = {0};
        bitset_add(one, open.slot);
        slots_take_over(self, one, env);
    }
}

void openslots_on_failover(Node *self, NodeId before, NodeId after, NodeEnv *env)
{
    if (!rule_on(env->rules, RULE_SETSLOT_REPLICATED)) return;
    int64_t imports = 0, migrations = 0;
    for (uint32_t i = 0; i < self->open_slots.count; i++) {
        OpenSlot *open = &self->open_slots.items[i];
        if (open->node != before) continue;
        open->node = after;
        imports += open->importing;
        migrations += !open->importing;
        LOG_EVENT(env, open->importing ? LOG_NEW_SOURCE : LOG_NEW_TARGET, .node = after,
                  .numbers = {open->slot});
    }
    if (imports > 0) LOG_EVENT(env, LOG_NEW_SOURCES, .node = after, .numbers = {imports});
    if (migrations > 0) LOG_EVENT(env, LOG_NEW_TARGETS, .node = after, .numbers = {migrations});
}
