/* repair_open_slots.c -- remedies that finish or cancel the migration of a slot (protocol.md §9).
 *
 * They do not use `--cluster fix`. It makes the node with the most keys the owner, so outdated copies can win, and it
 * refuses to work while a primary is down (§9.14). */
#include "sim/analysis/diagnosis/lists.h"
#include "sim/analysis/diagnosis/repair_remedies.h"

/* The peer of a mark whose other end the input does not name is the node itself. */
static const OpenSlotState *find_mark(const Planner *planner, HostId host, uint16_t slot)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    if (!is_primary(planner, host)) return NULL;
    for (uint32_t i = 0; i < marks->count; i++) {
        if (marks->items[i].slot == slot) return &marks->items[i];
    }
    marks = planner->facts->lists ? &planner->facts->lists->lone_marks : NULL;
    for (uint32_t i = 0; marks && i < marks->count; i++) {
        if (marks->items[i].slot == slot && marks->items[i].peer == host) return &marks->items[i];
    }
    return NULL;
}

static Action *set_slot(Planner *planner, HostId host, uint16_t slot, const char *state,
                        HostId other)
{
    if (other == HOST_NONE) remedy_call(planner, host, "CLUSTER SETSLOT %u %s", slot, state);
    else
        remedy_call(planner, host, "CLUSTER SETSLOT %u %s %.40s", slot, state,
                    id_of(planner, other));
    last_action(planner)->number = slot;
    return last_action(planner);
}

static HostId find_importer(const Planner *planner, uint16_t slot, HostId source)
{
    for (uint32_t i = 0; i < planner->members.count; i++) {
        const OpenSlotState *mark = find_mark(planner, planner->members.items[i], slot);
        if (mark && mark->importing && planner->members.items[i] != source)
            return planner->members.items[i];
    }
    return HOST_NONE;
}

/* No table records who has replaced a primary that is down. The last promotion has the highest epoch; the script
 * checks that this node has the keys. */
static HostId guess_successor(const Planner *planner, HostId source, NodeId node)
{
    const Belief *former = state_belief(planner->state, source, node);
    HostId best = HOST_NONE;
    uint64_t epoch = former->epoch;
    if (former->slots != SLOTS_EMPTY || epoch == 0) return HOST_NONE;
    for (uint32_t i = 0; i < planner->members.count; i++) {
        HostId host = planner->members.items[i];
        if (runs(planner, host) && self_of(planner, host)->primary == node) return HOST_NONE;
        if (host == source || !is_primary(planner, host) || self_of(planner, host)->epoch <= epoch)
            continue;
        best = host;
        epoch = self_of(planner, host)->epoch;
    }
    return best;
}

/* The primary that has the keys which have moved; HOST_NONE. */
static HostId find_target(const Planner *planner, uint16_t slot, HostId source)
{
    const OpenSlotState *mark = find_mark(planner, source, slot);
    HostId importer = find_importer(planner, slot, source);
    if (!mark || mark->importing || mark->peer == host_of(planner, source)->node) return importer;
    HostId named = planner->state->nodes.items[mark->peer].host;
    if (primary_of(planner, named) != HOST_NONE) named = primary_of(planner, named);
    if (is_primary(planner, named)) return named == source ? HOST_NONE : named;
    if (importer != HOST_NONE) return importer;
    HostId successor = guess_successor(planner, source, mark->peer);
    if (!planner->brings_back || host_of(planner, named)->addr == ADDR_NONE) return successor;
    /* Once it is back, a replaced node shows which primary it follows. */
    return successor == HOST_NONE ? named : HOST_NONE;
}

/* An outdated owner is left out: it loses the slot when it hears of the newer claim. */
static void clear_marks(Planner *planner, uint16_t slot, HostId except, HostId other)
{
    for (uint32_t i = 0; i < planner->members.count; i++) {
        HostId host = planner->members.items[i];
        if (host == except || host == other || !find_mark(planner, host, slot)) continue;
        if (host == claimant_of(planner, slot) ||
            !bitset_has(slots_of(planner, self_of(planner, host)), slot))
            set_slot(planner, host, slot, "STABLE", HOST_NONE);
    }
}

/* A node that imports a slot ignores a change of its owner (§9.8). */
static void correct_owner(Planner *planner, HostId host, uint16_t slot, HostId owner)
{
    const Belief *listed = state_belief(planner->state, host, host_of(planner, owner)->node);
    const OpenSlotState *mark = find_mark(planner, host, slot);
    bool is_unsure = planner->facts->lists && mark && mark->peer != host_of(planner, owner)->node;
    if (runs(planner, host) && (is_unsure || !bitset_has(slots_of(planner, listed), slot)))
        set_slot(planner, host, slot, "NODE", owner);
}

/* Sets the marks that are missing or outdated, moves the keys, and hands the slot over. */
static void finish(Planner *planner, uint16_t slot)
{
    HostId source = claimant_of(planner, slot);
    if (source == HOST_NONE) return;
    const OpenSlotState *leaving = find_mark(planner, source, slot);
    HostId target = find_target(planner, slot, source);
    if (target == HOST_NONE) {
        /* The handover is done, and has left a mark at the former owner or at the new one. */
        if (!leaving || leaving->importing) clear_marks(planner, slot, HOST_NONE, HOST_NONE);
        return;
    }
    correct_owner(planner, target, slot, source);
    bool is_unsure = planner->facts->lists != NULL; /* a mark may only be assumed */
    if (is_unsure || !find_mark(planner, target, slot))
        set_slot(planner, target, slot, "IMPORTING", source);
    if (is_unsure || !leaving || leaving->peer != host_of(planner, target)->node)
        set_slot(planner, source, slot, "MIGRATING", target);
    remedy_add(
        planner,
        (Action){.kind = ACTION_MIGRATE_KEYS, .host = source, .other = target, .number = slot});
    clear_marks(planner, slot, source, target);
    for (int is_source = 0; is_source <= 1; is_source++) {
        Action *handover = set_slot(planner, is_source ? source : target, slot, "NODE", target);
        handover->is_handover = true;
        handover->other = source;
    }
}

/* A target that returns has its mark in its nodes.conf. */
static void cancel(Planner *planner, uint16_t slot)
{
    HostId source = claimant_of(planner, slot);
    HostId target = source == HOST_NONE ? HOST_NONE : find_target(planner, slot, source);
    if (source == HOST_NONE && planner->brings_back) return; /* its own mark is not known yet */
    clear_marks(planner, slot, HOST_NONE, HOST_NONE);
    if (target != HOST_NONE && !runs(planner, target))
        set_slot(planner, target, slot, "STABLE", HOST_NONE);
}

void remedies_finish(Planner *planner, const uint64_t *slots)
{
    remedy_begin(planner, HARM_SETTING, "finish migrating %s", words_slots(slots).chars);
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1))
        finish(planner, (uint16_t)slot);
}

void remedies_cancel(Planner *planner, const uint64_t *slots)
{
    remedy_begin(planner, HARM_ABANDON_DATA, "cancel migrating %s", words_slots(slots).chars);
    for (uint32_t slot = bitset_next(slots, SLOT_COUNT, 0); slot < SLOT_COUNT;
         slot = bitset_next(slots, SLOT_COUNT, slot + 1))
        cancel(planner, (uint16_t)slot);
}

/* Either finishes each migration of the node, or cancels it, which strands the keys that have moved. */
void remedies_close_slots(Planner *planner, HostId host)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    uint64_t slots[SLOT_WORDS] = {0};
    if (!is_primary(planner, host) || marks->count == 0) return;
    for (uint32_t i = 0; i < marks->count; i++) bitset_add(slots, marks->items[i].slot);
    remedies_finish(planner, slots);
    remedies_cancel(planner, slots);
}
