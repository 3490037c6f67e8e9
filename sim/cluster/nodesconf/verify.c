/* verify.c -- see verify.h. */
#include "sim/cluster/nodesconf/verify.h"

#include "sim/cluster/table/openslots.h"
#include "sim/cluster/slots.h"
#include "sim/config/rule.h"

void node_verify_data(Node *self, const uint32_t *slot_keys, VerifiedSlots *changed, NodeEnv *env)
{
    uint64_t taken[BITSET_WORDS(SLOT_COUNT)] = {0}, stray[BITSET_WORDS(SLOT_COUNT)] = {0};
    uint32_t before = changed->count;
    if (!node_is_primary(self)) return;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        NodeId owner = self->owner[slot];
        if (slot_keys[slot] == 0 || owner == self->self ||
            openslots_peer(self, slot, true) != NODE_NONE)
            continue;
        VerifiedSlot verified = {(uint16_t)slot, owner == NODE_NONE};
        array_push(env->mem, changed, verified);
        if (verified.is_taken) bitset_add(taken, slot);
        else if (rule_on(env->rules, RULE_STRAY_KEYS_DELETED)) bitset_add(stray, slot);
        else openslots_open(self, slot, owner, true, env);
    }
    if (changed->count == before) return;
    slots_assign_words(self, taken, self->self, env);
    if (bitset_next(stray, SLOT_COUNT, 0) < SLOT_COUNT) {
        SlotsId set = bitpool_intern(env->slots, stray);
        effect_push(env, (Effect){.kind = EFFECT_DROP_KEYS, .u.slots = set});
    }
    self->before_sleep |= SLEEP_STATE | SLEEP_SAVE | SLEEP_FSYNC;
}
