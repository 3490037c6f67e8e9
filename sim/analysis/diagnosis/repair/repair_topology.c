/* repair_topology.c -- remedies that change node tables and the owners of slots (protocol.md §4, §9). */
#include "sim/analysis/diagnosis/causes/defects.h"
#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_remedies.h"
#include "sim/analysis/diagnosis/repair/successor.h"
#include "sim/config/rule.h"
#include "sim/trace/host_address.h"

#include <stdio.h>

#define RANGES_BYTES 80 /* a longer list of slot ranges is split, to fit in Action.line */

/* --- membership --- */

static void meet(Planner *planner, HostId from, HostId to)
{
    AddrState address = *host_address(planner->state, to);
    char bus_port[8] = "";
    if (address.bus_port != address.port + 10000)
        snprintf(bus_port, sizeof(bus_port), " %u", address.bus_port);
    remedy_call(planner, from, "CLUSTER MEET %s %u%s", addr_ip(&address).chars, address.port,
                bus_port);
    last_action(planner)->other = to;
}

/* Picks a running node that reaches the first of `lost`, to send MEET; preferably not one of them. Else HOST_NONE. */
static HostId find_anchor(const Planner *planner, const Hosts *lost)
{
    uint64_t is_lost[BITSET_WORDS_HOSTS] = {0};
    HostId anchor = HOST_NONE;
    for (uint32_t i = 0; i < lost->count; i++) bitset_add(is_lost, lost->items[i]);
    for (EACH_MEMBER(host, planner)) {
        if (!runs(planner, host)) continue;
        bool is_reached = lost->count == 0 || host == lost->items[0] ||
                          state_reachable(planner->state, host, lost->items[0]);
        if (!is_reached) continue;
        if (!bitset_has(is_lost, host)) return host;
        if (anchor == HOST_NONE) anchor = host;
    }
    return anchor;
}

/* Adds a remedy in which one node sends MEET to each host in `lost`, and gets a MEET back to learn its own address. */
void remedies_meet(Planner *planner, const Hosts *lost)
{
    HostId anchor = find_anchor(planner, lost), last = HOST_NONE;
    if (anchor == HOST_NONE) return;
    if (lost->count == 1)
        remedy_begin(planner, HARM_SETTING, "meet *%s*", name_of(planner, lost->items[0]));
    else remedy_begin(planner, HARM_SETTING, "let the nodes meet");
    for (uint32_t i = 0; i < lost->count; i++) {
        if (lost->items[i] == anchor || !runs(planner, lost->items[i])) continue;
        meet(planner, anchor, lost->items[i]);
        if (state_reachable_both_ways(planner->state, anchor, lost->items[i]))
            last = lost->items[i];
    }
    if (last != HOST_NONE) meet(planner, last, anchor);
}

void remedies_announce(Planner *planner, HostId host)
{
    const PublishedHosts *published = &planner->input->published;
    AddrState address = *host_address(planner->state, host);
    for (uint32_t i = 0; i < published->count; i++) {
        if (published->items[i].host == host) address = published->items[i].addr;
    }
    remedy_begin(planner, HARM_SETTING, "correct the address of *%s*", name_of(planner, host));
    remedy_call(planner, host,
                "CONFIG SET cluster-announce-ip %s cluster-announce-port %u "
                "cluster-announce-bus-port %u",
                addr_ip(&address).chars, address.port, address.bus_port);
}

/* Sends CLUSTER FORGET to every node that accepts it, which excludes the node itself and its replicas. */
static void forget(Planner *planner, NodeId node)
{
    for (EACH_MEMBER(host, planner)) {
        if (!runs(planner, host) || host_of(planner, host)->node == node) continue;
        if (state_belief(planner->state, host, node)->known &&
            self_of(planner, host)->primary != node)
            remedy_call(planner, host, "CLUSTER FORGET %.40s",
                        planner->state->nodes.items[node].id);
    }
}

/* Offers to add a forgotten node again, or to remove it. Each node that has forgotten it must send the MEET itself,
 * since only that bypasses its blacklist (§4.6). */
void remedies_forget(Planner *planner, HostId host)
{
    NodeId node = host_of(planner, host)->node;
    remedy_begin(planner, HARM_SETTING, "add *%s* again", name_of(planner, host));
    for (EACH_MEMBER(other, planner)) {
        if (runs(planner, other) && !state_belief(planner->state, other, node)->known)
            meet(planner, other, host);
    }
    remedy_begin(planner, HARM_ABANDON_DATA, "remove *%s*", name_of(planner, host));
    forget(planner, node);
    remedy_call(planner, host, "CLUSTER RESET");
}

/* Returns the running primary other than `except` for which `measure` is least, unless that is UINT32_MAX for all. */
static HostId find_least(const Planner *planner, HostId except,
                         uint32_t (*measure)(const Planner *, HostId))
{
    HostId best = HOST_NONE;
    uint32_t fewest = UINT32_MAX;
    for (EACH_MEMBER(host, planner)) {
        uint32_t count =
            host != except && is_primary(planner, host) ? measure(planner, host) : UINT32_MAX;
        if (count >= fewest) continue;
        best = host;
        fewest = count;
    }
    return best;
}

static uint32_t replica_count(const Planner *planner, HostId primary)
{
    uint32_t count = 0;
    if (self_of(planner, primary)->slots == SLOTS_EMPTY) return UINT32_MAX; /* it needs none */
    for (uint32_t i = 0; i < planner->members.count; i++)
        count += primary_of(planner, planner->members.items[i]) == primary;
    return count;
}

static uint32_t slot_count(const Planner *planner, HostId primary)
{
    uint32_t count = bitpool_members(planner->input->slots, self_of(planner, primary)->slots);
    return count > 0 ? count : SLOT_COUNT; /* rank an empty node last: it might not be a member */
}

/* Adds a remedy for a host that came back with a new node ID: forget the old ID, if slotless, and join as a replica. */
void remedies_replace_identity(Planner *planner, HostId host)
{
    const TraceState *state = planner->state;
    HostId orphan = find_least(planner, HOST_NONE, replica_count);
    if (orphan == HOST_NONE || !runs(planner, host)) return;
    remedy_begin(planner, HARM_SETTING, "add *%s* again", name_of(planner, host));
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (state->nodes.items[node].host != host || node == host_of(planner, host)->node) continue;
        if (state_belief(state, orphan, (NodeId)node)->slots != SLOTS_EMPTY) return;
        forget(planner, (NodeId)node);
    }
    meet(planner, host, orphan);
    remedy_add(planner, (Action){.kind = ACTION_WAIT, .host = HOST_NONE, .number = 2000});
    remedy_call(planner, host, "CLUSTER REPLICATE %.40s", id_of(planner, orphan));
}

/* --- owners of slots --- */

/* Adds `CLUSTER <command>` with these slots as ranges; a long list is split over several commands. */
static void add_ranges(Planner *planner, HostId host, const char *command, const uint64_t *slots)
{
    Text ranges = {0};
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        text_append(&ranges, " %u %u", first, end - 1);
        first = bitset_next(slots, SLOT_COUNT, end);
        if (first < SLOT_COUNT && ranges.size < RANGES_BYTES) continue;
        remedy_call(planner, host, "CLUSTER %s%s", command, text_chars(&ranges));
        text_clear(&ranges);
    }
    text_deinit(&ranges);
}

/* Assigns the slots to the host. If its table has an owner for any of them, the claim also needs a higher epoch
 * (§6.13). */
static void assign(Planner *planner, HostId host, const uint64_t *slots)
{
    uint64_t bound[SLOT_WORDS] = {0};
    for (uint32_t node = 0; node < planner->state->nodes.count; node++) {
        const uint64_t *owned = slots_of(planner, state_belief(planner->state, host, (NodeId)node));
        for (uint32_t i = 0; i < SLOT_WORDS; i++) bound[i] |= owned[i] & slots[i];
    }
    add_ranges(planner, host, "DELSLOTSRANGE", bound);
    add_ranges(planner, host, "ADDSLOTSRANGE", slots);
    if (bitset_count(bound, SLOT_WORDS) > 0) remedy_call(planner, host, "CLUSTER BUMPEPOCH");
}

/* Finds the slots that no running primary claims, and that no table attributes to a node that does not run. */
static void find_uncovered(const Planner *planner, uint64_t *uncovered)
{
    const TraceState *state = planner->state;
    bitset_add_range(uncovered, 0, SLOT_COUNT);
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        HostId owner = state->nodes.items[node].host;
        bool speaks = runs(planner, owner) && host_of(planner, owner)->node == node;
        SlotsId last = SLOTS_EMPTY;
        for (EACH_MEMBER(host, planner)) {
            const Belief *belief = state_belief(state, host, (NodeId)node);
            if ((speaks && host != owner) || belief->slots == last) continue;
            last = belief->slots;
            for (uint32_t k = 0; k < SLOT_WORDS; k++) uncovered[k] &= ~slots_of(planner, belief)[k];
        }
    }
}

/* Assigns all slots as in a new cluster: each primary gets an equal share. */
static void share_all(Planner *planner)
{
    uint32_t count = 0, done = 0;
    for (uint32_t i = 0; i < planner->members.count; i++)
        count += is_primary(planner, planner->members.items[i]);
    remedy_begin(planner, HARM_SETTING, "assign the slots");
    for (uint32_t i = 0; i < planner->members.count && done < count; i++) {
        if (!is_primary(planner, planner->members.items[i])) continue;
        remedy_call(planner, planner->members.items[i], "CLUSTER ADDSLOTSRANGE %u %u",
                    SLOT_COUNT * done / count, SLOT_COUNT * (done + 1) / count - 1);
        done++;
    }
}

/* Returns a primary that still has keys in these slots. Returns HOST_NONE if there is none, or without a simulator. */
static HostId find_holder(const Planner *planner, const uint64_t *slots)
{
    for (EACH_MEMBER(host, planner)) {
        if (is_primary(planner, host) && successor_has_keys(planner->input, host, slots))
            return host;
    }
    return HOST_NONE;
}

/* Sends DELSLOTSRANGE to the primary's replicas, to avoid a defect of Redis 7.0: a replica would keep its note that the
 * primary no longer claims these slots, and would lose the slots after the next failover (protocol.md §6.10). */
static void unassign_on_replicas(Planner *planner, HostId primary, const uint64_t *slots)
{
    for (EACH_MEMBER(host, planner)) {
        if (!runs(planner, host) || primary_of(planner, host) != primary ||
            rule_on(&planner->input->details[host].rules, RULE_ASSIGNING_CLEARS_BIT))
            continue;
        uint64_t marked[SLOT_WORDS];
        const uint64_t *listed =
            slots_of(planner, state_belief(planner->state, host, host_of(planner, primary)->node));
        for (uint32_t k = 0; k < SLOT_WORDS; k++) marked[k] = listed[k] & slots[k];
        Remedy *remedy = &planner->out->items[planner->out->count - 1];
        uint32_t first = remedy->actions.count;
        add_ranges(planner, host, "DELSLOTSRANGE", marked);
        for (uint32_t i = first; i < remedy->actions.count; i++)
            remedy->actions.items[i].clears_claiming_bit = true;
    }
}

/* Adds a remedy that gives the owners of these slots an epoch with which their claims win in every table (§6.10). */
static void raise_epochs(Planner *planner, const uint64_t *slots)
{
    for (EACH_MEMBER(host, planner)) {
        if (is_primary(planner, host) &&
            bitset_intersects(slots_of(planner, self_of(planner, host)), slots, SLOT_WORDS))
            remedy_call(planner, host, "CLUSTER BUMPEPOCH");
    }
}

/* Adds a remedy that unassigns the slots that the host wrongly lists for replicas; then any claim wins them. The
 * latest patches of every Valkey release refuse that command on a replica (valkey#4020). */
void remedies_unassign_replicas(Planner *planner, HostId host)
{
    bool refuses = !is_primary(planner, host) && input_is_valkey(planner->input, host);
    remedy_begin(planner, HARM_SETTING, "correct the slot map of *%s*", name_of(planner, host));
    for (uint32_t node = 0; node < planner->state->nodes.count; node++) {
        uint64_t slots[SLOT_WORDS];
        if (!defect_list_replica_slots(planner->input, host, (NodeId)node, slots)) continue;
        if (refuses) raise_epochs(planner, slots);
        else add_ranges(planner, host, "DELSLOTSRANGE", slots);
    }
}

/* Gives all uncovered slots to one primary: the one with their keys, or else their former owner, the owner of the
 * preceding slot, or the one with the fewest slots. If no slot is covered, all primaries share them. */
void remedies_cover(Planner *planner, const Hosts *former_owners)
{
    uint64_t uncovered[SLOT_WORDS] = {0};
    find_uncovered(planner, uncovered);
    uint32_t count = bitset_count(uncovered, SLOT_WORDS);
    if (count == SLOT_COUNT) share_all(planner);
    if (count == 0 || count == SLOT_COUNT) return;
    uint32_t first = bitset_next(uncovered, SLOT_COUNT, 0);
    HostId receiver = find_holder(planner, uncovered);
    if (receiver == HOST_NONE && former_owners->count > 0 &&
        is_primary(planner, former_owners->items[0]))
        receiver = former_owners->items[0];
    if (receiver == HOST_NONE && first > 0) receiver = claimant_of(planner, first - 1);
    if (receiver == HOST_NONE) receiver = find_least(planner, HOST_NONE, slot_count);
    if (receiver == HOST_NONE) return;
    remedy_begin(planner, HARM_SETTING, "assign the uncovered slot%s to *%s*", count > 1 ? "s" : "",
                 name_of(planner, receiver));
    assign(planner, receiver, uncovered);
    unassign_on_replicas(planner, receiver, uncovered);
}

/* Returns whether the host would give these slots up again, and delete their keys, as soon as their former owner
 * restarts. With the defect lost-slot, it keeps its note that the node which it lists for them does not claim them. */
static bool yields_to_old_claim(const Planner *planner, HostId host, const uint64_t *slots)
{
    const DiagnosisInput *input = planner->input;
    Release release = input->lists ? lists_release(input->lists, host) : (Release){0};
    bool has_defect = release.major > 0
                          ? defect_affects(DEFECT_LOST_SLOT, release)
                          : !rule_on(&input->details[host].rules, RULE_ASSIGNING_CLEARS_BIT);
    for (uint32_t node = 0; has_defect && node < planner->state->nodes.count; node++) {
        const Belief *listed = state_belief(planner->state, host, (NodeId)node);
        if (bitset_intersects(slots_of(planner, listed), slots, SLOT_WORDS)) return true;
    }
    return false;
}

/* The migrations to the former primary are redirected before it is forgotten, because FORGET would end them (§4.6). */
static void complete_failover(Planner *planner, NodeId former, HostId successor,
                              const uint64_t *slots)
{
    const char *name = name_of(planner, planner->state->nodes.items[former].host);
    bool forgets = yields_to_old_claim(planner, successor, slots);
    Words ending = forgets ? words_format(", and forget *%s*", name) : (Words){0};
    remedy_begin(planner, HARM_SETTING, "give the remaining slots of *%s* to *%s*%s", name,
                 name_of(planner, successor), ending.chars);
    assign(planner, successor, slots);
    Remedy *remedy = &planner->out->items[planner->out->count - 1];
    remedies_redirect(planner, former, successor);
    for (uint32_t i = 0; i < remedy->actions.count; i++) {
        remedy->actions.items[i].is_for_successor = true;
        remedy->actions.items[i].former = former;
    }
    if (forgets) forget(planner, former);
}

bool remedies_complete_failover(Planner *planner, HostId primary)
{
    for (uint32_t node = 0; node < planner->state->nodes.count; node++) {
        uint64_t slots[SLOT_WORDS] = {0};
        if (planner->state->nodes.items[node].host != primary) continue;
        HostId successor = successor_find_partial(planner->input, (NodeId)node, slots);
        if (successor == HOST_NONE) continue;
        complete_failover(planner, (NodeId)node, successor, slots);
        return true;
    }
    return false;
}

void remedies_abandon(Planner *planner, HostId primary)
{
    uint64_t slots[SLOT_WORDS] = {0};
    HostId receiver = find_least(planner, primary, slot_count);
    for (uint32_t node = 0; receiver != HOST_NONE && node < planner->state->nodes.count; node++) {
        if (planner->state->nodes.items[node].host != primary) continue;
        slots_add(slots, slots_of(planner, state_belief(planner->state, receiver, (NodeId)node)));
    }
    if (bitset_count(slots, SLOT_WORDS) == 0) return;
    HostId holder = find_holder(planner, slots);
    if (holder != HOST_NONE && holder != primary) receiver = holder;
    remedy_begin(planner, HARM_ABANDON_DATA, "give the slots of *%s* to *%s*",
                 name_of(planner, primary), name_of(planner, receiver));
    assign(planner, receiver, slots);
}

/* Adds a remedy that forgets the nodes that exist only in node tables. The host takes their slots, without the data. */
void remedies_forget_absent(Planner *planner, HostId host)
{
    uint64_t slots[SLOT_WORDS] = {0};
    const TraceState *state = planner->state;
    if (!runs(planner, host)) return;
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (state->nodes.items[node].origin == NODE_ABSENT)
            slots_add(slots, slots_of(planner, state_belief(state, host, (NodeId)node)));
    }
    bool has_slots = bitset_count(slots, SLOT_WORDS) > 0;
    remedy_begin(planner, has_slots ? HARM_ABANDON_DATA : HARM_SETTING,
                 "forget the absent nodes that *%s* lists", name_of(planner, host));
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        if (state->nodes.items[node].origin == NODE_ABSENT) forget(planner, (NodeId)node);
    }
    if (has_slots) add_ranges(planner, host, "ADDSLOTSRANGE", slots);
}
