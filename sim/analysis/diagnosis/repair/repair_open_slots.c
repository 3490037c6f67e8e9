/* repair_open_slots.c -- remedies that finish or cancel the migration of a slot (protocol.md §9).
 *
 * They do not use `--cluster fix`. It makes the node with the most keys the owner, so outdated copies can win, and it
 * refuses to work while a primary is down (§9.14). */
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_remedies.h"
#include "sim/analysis/diagnosis/repair/successor.h"
#include "sim/rdb/rdb_version.h"

/* Returns the primary's IMPORTING or MIGRATING mark for the slot, or NULL. If the input does not name the other node of
 * the migration, the mark's `peer` is the primary itself. */
static const OpenSlotState *find_mark(const Planner *planner, HostId host, uint16_t slot)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    if (!is_primary(planner, host)) return NULL;
    for (uint32_t i = 0; i < marks->count; i++) {
        if (marks->items[i].slot == slot) return &marks->items[i];
    }
    marks = planner->input->lists ? &planner->input->lists->lone_marks : NULL;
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
    last_action(planner)->slot_step = SLOT_STEP_PLAIN;
    return last_action(planner);
}

/* Returns the first primary that imports the slot, other than `source` and `skipped`, or HOST_NONE. */
static HostId find_importer(const Planner *planner, uint16_t slot, HostId source, HostId skipped)
{
    for (EACH_MEMBER(host, planner)) {
        const OpenSlotState *mark = find_mark(planner, host, slot);
        if (mark && mark->importing && host != source && host != skipped) return host;
    }
    return HOST_NONE;
}

/* The primary that has the keys which have already moved. */
typedef struct Target {
    HostId host;     /* HOST_NONE if there is none */
    bool is_unknown; /* the marks do not show which it is, so `host` is a guess */
    NodeId former;   /* the target that `host` has replaced, or NODE_NONE */
} Target;

static Target find_target(const Planner *planner, uint16_t slot, HostId source)
{
    const OpenSlotState *mark = find_mark(planner, source, slot);
    HostId importer = find_importer(planner, slot, source, HOST_NONE);
    if (!mark || mark->importing || mark->peer == host_of(planner, source)->node)
        return (Target){importer, find_importer(planner, slot, source, importer) != HOST_NONE,
                        NODE_NONE};
    uint64_t slots[SLOT_WORDS] = {0};
    bitset_add(slots, slot);
    HostId successor = successor_find(planner->input, mark->peer, slots, source);
    if (successor != HOST_NONE) return (Target){successor, false, mark->peer};
    HostId named = planner->state->nodes.items[mark->peer].host;
    bool is_replaced = host_of(planner, named)->node != mark->peer;
    if (primary_of(planner, named) != HOST_NONE) named = primary_of(planner, named);
    if (is_primary(planner, named))
        return (Target){named == source ? HOST_NONE : named, is_replaced, NODE_NONE};
    return (Target){importer, true, NODE_NONE};
}

static bool has_version(const DiagnosisInput *input, HostId host)
{
    Slice version;
    return lists_field(input->lists, host, "redis_version", &version);
}

static bool can_restore(const DiagnosisInput *input, HostId from, HostId to)
{
    return (input->lists && (!has_version(input, from) || !has_version(input, to))) ||
           rdb_version_reads(rdb_version_of(&input->details[to].rules),
                             rdb_version_of(&input->details[from].rules));
}

/* Returns whether the host is a primary, not the owner, that imports the slot or is the target of its migration. */
static bool may_have_keys(const Planner *planner, HostId host, uint16_t slot, HostId owner,
                          HostId target)
{
    const OpenSlotState *mark = find_mark(planner, host, slot);
    return host != owner && is_primary(planner, host) &&
           (host == target || (mark && mark->importing));
}

static bool lists_owner(const Planner *planner, HostId host, uint16_t slot, HostId owner)
{
    const Belief *listed = state_belief(planner->state, host, host_of(planner, owner)->node);
    return bitset_has(slots_of(planner, listed), slot);
}

/* Sends SETSLOT NODE to each importing node that may list a wrong owner for the slot. An importing node ignores a
 * change of the owner (§9.8), and may refuse all requests until it is corrected. */
static void correct_owners(Planner *planner, uint16_t slot)
{
    HostId owner = claimant_of(planner, slot);
    if (owner == HOST_NONE) return;
    HostId target = find_target(planner, slot, owner).host;
    for (EACH_MEMBER(host, planner)) {
        if (!may_have_keys(planner, host, slot, owner, target)) continue;
        const OpenSlotState *mark = find_mark(planner, host, slot);
        bool is_unsure =
            planner->input->lists && mark && mark->peer != host_of(planner, owner)->node;
        if (is_unsure || !lists_owner(planner, host, slot, owner))
            set_slot(planner, host, slot, "NODE", owner)->slot_step = SLOT_STEP_CORRECTION;
    }
}

/* The plan for closing one open slot: the nodes of its migration, and the node that ends up with all its keys. */
typedef struct Closing {
    uint16_t slot;
    HostId owner, target; /* each may be HOST_NONE */
    HostId keeper; /* the node that ends up with all the slot's keys; HOST_NONE if none move */
    bool is_target_unknown;
    NodeId former_target; /* the node that the target has replaced, or NODE_NONE */
} Closing;

/* Closes the slot at each node that neither keeps it nor claims it; the newer claim ends the latter. In a real cluster,
 * the script has collected the keys of those nodes by then. */
static void close_at_others(Planner *planner, Closing closing)
{
    for (EACH_MEMBER(host, planner)) {
        if (host == closing.keeper || !find_mark(planner, host, closing.slot) ||
            bitset_has(slots_of(planner, self_of(planner, host)), closing.slot))
            continue;
        Action *stable = set_slot(planner, host, closing.slot, "STABLE", HOST_NONE);
        stable->other = host;
        if (planner->input->lists) stable->slot_step = SLOT_STEP_RELEASE;
    }
}

static bool can_gather(const Planner *planner, Closing closing)
{
    for (EACH_MEMBER(host, planner)) {
        if (may_have_keys(planner, host, closing.slot, closing.owner, closing.target) &&
            !can_restore(planner->input, host, closing.keeper))
            return false;
    }
    return true;
}

/* Closes the slot everywhere. */
static void close_at_all(Planner *planner, Closing closing)
{
    if (find_mark(planner, closing.owner, closing.slot))
        set_slot(planner, closing.owner, closing.slot, "STABLE", HOST_NONE)->slot_step =
            closing.keeper == HOST_NONE ? SLOT_STEP_ABANDON : SLOT_STEP_PLAIN;
    close_at_others(planner, closing);
}

static Closing find_closing(const Planner *planner, uint16_t slot)
{
    HostId owner = claimant_of(planner, slot);
    Target target = {.host = HOST_NONE, .former = NODE_NONE};
    if (owner != HOST_NONE) target = find_target(planner, slot, owner);
    return (Closing){.slot = slot,
                     .owner = owner,
                     .target = target.host,
                     .keeper = target.host,
                     .is_target_unknown = target.is_unknown,
                     .former_target = target.former};
}

bool remedies_lack_target(const Planner *planner, uint16_t slot)
{
    return find_closing(planner, slot).is_target_unknown;
}

HostId remedies_find_incompatible_target(const Planner *planner, uint16_t slot)
{
    Closing closing = find_closing(planner, slot);
    bool is_compatible =
        closing.target == HOST_NONE || can_restore(planner->input, closing.owner, closing.target);
    return is_compatible ? HOST_NONE : closing.target;
}

static bool can_finish(const Planner *planner, uint16_t slot)
{
    Closing closing = find_closing(planner, slot);
    if (closing.owner == HOST_NONE || (closing.is_target_unknown && planner->input->lists))
        return false;
    if (closing.target != HOST_NONE)
        return remedies_find_incompatible_target(planner, slot) == HOST_NONE &&
               can_gather(planner, closing);
    /* A migration without a target can be finished only if the owner is not MIGRATING: then only IMPORTING remains. */
    const OpenSlotState *leaving = find_mark(planner, closing.owner, slot);
    closing.keeper = closing.owner;
    return (!leaving || leaving->importing) && can_gather(planner, closing);
}

/* Finishes a migration: sets any missing IMPORTING and MIGRATING marks, moves the keys, and assigns the slot. */
static void finish(Planner *planner, uint16_t slot)
{
    Closing closing = find_closing(planner, slot);
    HostId source = closing.owner, target = closing.target;
    const OpenSlotState *leaving = find_mark(planner, source, slot);
    if (target == HOST_NONE) {
        closing.keeper = source;
        close_at_all(planner, closing);
        return;
    }
    const Lists *lists = planner->input->lists;
    bool is_unsure = lists != NULL; /* open slots in node lists may be guesses */
    if (is_unsure || !find_mark(planner, target, slot))
        set_slot(planner, target, slot, "IMPORTING", source);
    if (is_unsure || !leaving || leaving->peer != host_of(planner, target)->node)
        set_slot(planner, source, slot, "MIGRATING", target);
    bool has_table = !lists || lists->nodes[host_of(planner, target)->node].own;
    bool may_miss_owner = !has_table || !lists_owner(planner, target, slot, source);
    remedy_add(planner, (Action){.kind = ACTION_MIGRATE_KEYS,
                                 .host = source,
                                 .other = target,
                                 .number = slot,
                                 .slot_step = SLOT_STEP_PLAIN,
                                 .is_guess = closing.is_target_unknown,
                                 .is_for_successor = closing.former_target != NODE_NONE,
                                 .former = closing.former_target,
                                 .may_miss_owner = may_miss_owner});
    close_at_others(planner, closing);
    for (int is_source = 0; is_source <= 1; is_source++) {
        Action *handover = set_slot(planner, is_source ? source : target, slot, "NODE", target);
        handover->slot_step = SLOT_STEP_HANDOVER;
        handover->other = source;
    }
}

/* Cancelling hides the keys that have moved, and clients then write to a source that lacks them. So no target may have
 * keys, which only a simulator can know, and not for the real cluster behind a twin. If the owner has none either,
 * finishing must be impossible. */
static bool may_cancel(const Planner *planner, uint16_t slot)
{
    Closing closing = find_closing(planner, slot);
    uint64_t slots[SLOT_WORDS] = {0};
    if (!planner->input->sim || planner->input->has_twin || closing.owner == HOST_NONE)
        return false;
    bitset_add(slots, slot);
    const OpenSlotState *mark = find_mark(planner, closing.owner, slot);
    for (EACH_MEMBER(host, planner)) {
        bool is_target = (mark && mark->peer == host_of(planner, host)->node) ||
                         may_have_keys(planner, host, slot, closing.owner, closing.target);
        if (is_target && successor_has_keys(planner->input, host, slots)) return false;
    }
    return !can_finish(planner, slot) || successor_has_keys(planner->input, closing.owner, slots);
}

static void cancel(Planner *planner, const uint64_t *slots)
{
    uint64_t possible[SLOT_WORDS] = {0};
    for (EACH_SLOT(slot, slots)) {
        if (may_cancel(planner, slot)) bitset_add(possible, slot);
    }
    remedy_begin(planner, HARM_ABANDON_DATA, "cancel migrating %s", words_slots(possible).chars);
    for (EACH_SLOT(slot, possible)) {
        Closing closing = find_closing(planner, slot);
        closing.keeper = HOST_NONE;
        close_at_all(planner, closing);
    }
}

void remedies_finish(Planner *planner, const uint64_t *slots)
{
    uint64_t possible[SLOT_WORDS] = {0};
    for (EACH_SLOT(slot, slots)) {
        if (can_finish(planner, slot)) bitset_add(possible, slot);
    }
    remedy_begin(planner, HARM_SETTING, "finish migrating %s", words_slots(possible).chars);
    for (EACH_SLOT(slot, possible)) correct_owners(planner, slot);
    for (EACH_SLOT(slot, possible)) finish(planner, slot);
}

void remedies_redirect(Planner *planner, NodeId former, HostId successor)
{
    for (EACH_MEMBER(host, planner)) {
        for (EACH_ITEM(OpenSlotState, mark, &host_of(planner, host)->open_slots)) {
            if (mark->peer != former || mark->importing || host == successor ||
                claimant_of(planner, mark->slot) != host)
                continue;
            set_slot(planner, successor, mark->slot, "IMPORTING", host);
            Action *action = set_slot(planner, host, mark->slot, "MIGRATING", successor);
            action->slot_step = SLOT_STEP_REDIRECTION;
            action->other = successor;
        }
    }
}

void remedies_close_slots(Planner *planner, HostId host)
{
    const OpenSlotStates *marks = &host_of(planner, host)->open_slots;
    uint64_t slots[SLOT_WORDS] = {0};
    if (!is_primary(planner, host) || marks->count == 0) return;
    for (uint32_t i = 0; i < marks->count; i++) bitset_add(slots, marks->items[i].slot);
    remedies_finish(planner, slots);
    cancel(planner, slots);
}
