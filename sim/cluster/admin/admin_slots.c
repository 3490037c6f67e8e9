/* admin_slots.c -- CLUSTER sub-commands about slots: ADDSLOTS ... FLUSHSLOTS (§9.1). */
#include "sim/base/keyslot.h"
#include "sim/cluster/admin/admin_call.h"
#include "sim/cluster/slots.h"
#include "sim/config/rule.h"

typedef struct ChosenSlots {
    uint64_t words[BITSET_WORDS(SLOT_COUNT)];
} ChosenSlots;

typedef enum SlotsVerb { VERB_ADD, VERB_DELETE } SlotsVerb;

/* --- ADDSLOTS, DELSLOTS and their range forms --- */

/* Adds start..end to the chosen ones, in order; replies at the first that cannot be. */
static bool choose(AdminCall *call, SlotsVerb verb, uint32_t start, uint32_t end,
                   ChosenSlots *chosen)
{
    for (uint32_t slot = start; slot <= end; slot++) {
        bool is_owned = call->self->owner[slot] != NODE_NONE;
        if (verb == VERB_DELETE && !is_owned) {
            admin_error(call, "Slot %u is already unassigned", slot);
            return false;
        }
        if (verb == VERB_ADD && is_owned) {
            admin_error(call, "Slot %u is already busy", slot);
            return false;
        }
        if (bitset_has(chosen->words, slot)) {
            admin_error(call, "Slot %u specified multiple times", slot);
            return false;
        }
        bitset_add(chosen->words, slot);
    }
    return true;
}

/* Whoever owns them: DELSLOTS does not ask (§9.1). Redis: clusterUpdateSlots(). */
static void apply(AdminCall *call, SlotsVerb verb, const ChosenSlots *chosen)
{
    Node *self = call->self;
    for (uint32_t i = self->open_slots.count; i-- > 0;) {
        const OpenSlot *open = &self->open_slots.items[i];
        if (open->importing && bitset_has(chosen->words, open->slot))
            array_remove(&self->open_slots, i);
    }
    slots_assign_words(self, chosen->words, verb == VERB_ADD ? self->self : NODE_NONE, call->env);
    self->before_sleep |= SLEEP_STATE | SLEEP_SAVE;
    admin_ok(call);
}

static bool refuses_as_replica(AdminCall *call, const char *commands)
{
    if (node_is_primary(call->self) || !rule_on(call->env->rules, RULE_REPLICAS_REFUSE_SLOTS))
        return false;
    admin_error(call, "Please use %s only with primaries.", commands);
    return true;
}

static void change_slots(AdminCall *call, SlotsVerb verb)
{
    ChosenSlots chosen = {{0}};
    uint32_t slot;
    if (refuses_as_replica(call, "ADDSLOTS/DELSLOTS")) return;
    for (uint32_t i = 2; i < call->argc; i++) {
        if (!admin_read_slot(call, call->argv[i], &slot)) return;
    }
    for (uint32_t i = 2; i < call->argc; i++) {
        if (!admin_read_slot(call, call->argv[i], &slot)) return;
        if (!choose(call, verb, slot, slot, &chosen)) return;
    }
    apply(call, verb, &chosen);
}

static void change_ranges(AdminCall *call, SlotsVerb verb)
{
    ChosenSlots chosen = {{0}};
    if (call->argc % 2 == 1) {
        admin_arity(call);
        return;
    }
    if (refuses_as_replica(call, "ADDSLOTSRANGE/DELSLOTSRANGE")) return;
    for (uint32_t i = 2; i < call->argc; i += 2) {
        uint32_t start, end;
        if (!admin_read_slot(call, call->argv[i], &start)) return;
        if (!admin_read_slot(call, call->argv[i + 1], &end)) return;
        if (start > end) {
            admin_error(call, "start slot number %u is greater than end slot number %u", start,
                        end);
            return;
        }
        if (!choose(call, verb, start, end, &chosen)) return;
    }
    apply(call, verb, &chosen);
}

void admin_addslots(AdminCall *call)
{
    change_slots(call, VERB_ADD);
}

void admin_delslots(AdminCall *call)
{
    change_slots(call, VERB_DELETE);
}

void admin_addslotsrange(AdminCall *call)
{
    change_ranges(call, VERB_ADD);
}

void admin_delslotsrange(AdminCall *call)
{
    change_ranges(call, VERB_DELETE);
}

void admin_flushslots(AdminCall *call)
{
    Node *self = call->self;
    if (refuses_as_replica(call, "FLUSHSLOTS")) return;
    if (call->env->facts->has_keys) {
        admin_error(call, "DB must be empty to perform CLUSTER FLUSHSLOTS.");
        return;
    }
    slots_drop(self, self->self, call->env);
    self->before_sleep |= SLEEP_STATE | SLEEP_SAVE;
    admin_ok(call);
}

/* --- keys --- */

void admin_keyslot(AdminCall *call)
{
    Slice key = call->argv[2];
    reply_integer(call->reply, keyslot_of(key.size ? key.chars : "", key.size));
}
