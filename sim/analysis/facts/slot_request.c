/* slot_request.c -- see slot_request.h. */
#include "sim/analysis/facts/slot_request.h"

#include "sim/base/bitset_compare.h"

#define REDIRECTS_MAX 8

SlotsId service_claim(const TraceState *state, HostId host)
{
    const Belief *self = state_own_entry(state, host);
    return self->flags & FLAG_PRIMARY ? self->slots : SLOTS_EMPTY;
}

bool service_share_slots(const TraceState *state, SlotsId a, SlotsId b)
{
    return a != SLOTS_EMPTY && b != SLOTS_EMPTY &&
           bitset_intersects(bitpool_words(state->slots, a), bitpool_words(state->slots, b),
                             BITSET_WORDS(SLOT_COUNT));
}

/* TCP needs both directions, so a one-way cut is enough to prevent a connection. */
bool service_connects(const TraceState *state, HostId from, HostId to)
{
    const NetRuleState *rules = state->rules.items;
    uint32_t count = state->rules.count;
    return from == HOST_NONE ||
           !(rules_cut_path(rules, count, from, to) || rules_cut_path(rules, count, to, from) ||
             rules_close_port(rules, count, from, to, PORT_CLIENTS));
}

static NodeId listed_owner(const TraceState *state, HostId host, uint16_t slot)
{
    if (bitpool_has(state->slots, state_own_entry(state, host)->slots, slot))
        return state->hosts.items[host].node;
    for (uint32_t node = 0; node < state->nodes.count; node++)
        if (bitpool_has(state->slots, state_belief(state, host, (NodeId)node)->slots, slot))
            return (NodeId)node;
    return NODE_NONE;
}

const OpenSlotState *service_open_slot(const HostState *host, uint16_t slot, bool importing)
{
    const OpenSlotStates *open = &host->open_slots;
    uint32_t at;
    array_search(at, 0, open->count, open->items[at].slot < slot);
    for (; at < open->count && open->items[at].slot == slot; at++)
        if (open->items[at].importing == importing) return &open->items[at];
    return NULL;
}

SlotResult service_at(const TraceState *state, SlotRequest request, HostId at, bool *is_asking)
{
    const HostState *host = &state->hosts.items[at];
    if (!service_connects(state, request.from, at)) return (SlotResult){RESULT_UNREACHABLE, at};
    RequestResult admission = observed_admission(host, request.access);
    if (admission == RESULT_NO_REPLY || admission == RESULT_REFUSED)
        return (SlotResult){admission, at};

    /* A server that is busy or loading rejects ASKING. */
    bool imports = *is_asking &&
                   !(host->observed.condition & (CONDITION_BUSY | CONDITION_LOADING)) &&
                   service_open_slot(host, request.slot, true);
    NodeId next =
        imports || !state_in_cluster(host) ? host->node : listed_owner(state, at, request.slot);
    if (next == NODE_NONE) return (SlotResult){RESULT_NO_OWNER, at};
    if (admission != RESULT_SERVED) return (SlotResult){admission, at};

    const OpenSlotState *leaving = service_open_slot(host, request.slot, false);
    *is_asking = !imports && next == host->node && leaving;
    if (*is_asking) next = leaving->peer;
    if (next == host->node) return (SlotResult){observed_result(host, request.access), at};
    /* A former identity of the host itself leads back to it. */
    HostId to = state->nodes.items[next].host;
    return (SlotResult){to == at ? RESULT_NO_OWNER : RESULT_SERVED, to};
}

SlotResult service_through(const TraceState *state, SlotRequest request, HostId entry)
{
    bool is_asking = false;
    HostId at = entry;
    for (uint32_t i = 0; i <= REDIRECTS_MAX && at < state->hosts.count; i++) {
        SlotResult found = service_at(state, request, at, &is_asking);
        if (found.host == at) return found;
        at = found.host;
    }
    return (SlotResult){RESULT_NO_OWNER, at};
}

SlotResult service_of_slot(const TraceState *state, SlotRequest request)
{
    SlotResult best = {RESULT_NO_OWNER, HOST_NONE};
    uint64_t best_epoch = 0;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        HostId host = (HostId)i;
        if (!bitpool_has(state->slots, service_claim(state, host), request.slot)) continue;
        SlotResult found = service_through(state, request, host);
        if (found.result == RESULT_SERVED) return found;
        if (best.host != HOST_NONE && state_own_entry(state, host)->epoch <= best_epoch) continue;
        best = found;
        best_epoch = state_own_entry(state, host)->epoch;
    }
    return best;
}

void service_served_slots(const TraceState *state, HostId from, Access access, uint64_t *slots)
{
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *host = &state->hosts.items[i];
        SlotsId claim = service_claim(state, (HostId)i);
        if (claim == SLOTS_EMPTY || observed_result(host, access) != RESULT_SERVED ||
            !service_connects(state, from, (HostId)i))
            continue;
        const uint64_t *words = bitpool_words(state->slots, claim);
        WordSpan span = bitpool_difference(state->slots, SLOTS_EMPTY, claim);
        for (uint32_t k = span.first; k < span.end; k++) slots[k] |= words[k];
    }
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const OpenSlotStates *open = &state->hosts.items[i].open_slots;
        for (uint32_t k = 0; k < open->count; k++) {
            SlotRequest request = {from, open->items[k].slot, access};
            if (service_of_slot(state, request).result == RESULT_SERVED)
                bitset_add(slots, request.slot);
            else bitset_remove(slots, request.slot);
        }
    }
}

const char *service_predicate(RequestResult result)
{
    static const char *const predicates[RESULT_COUNT] = {
        [RESULT_SERVED] = "serves requests",
        [RESULT_PAUSED] = "has paused its clients",
        [RESULT_NO_REPLY] = "does not reply",
        [RESULT_UNREACHABLE] = "is unreachable",
        [RESULT_REFUSED] = "is down",
        [RESULT_NO_OWNER] = "finds no owner of the slot",
        [RESULT_CLUSTERDOWN] = "replies CLUSTERDOWN",
        [RESULT_OOM] = "replies OOM to writes",
        [RESULT_MISCONF] = "replies MISCONF to writes",
        [RESULT_NOREPLICAS] = "replies NOREPLICAS to writes",
        [RESULT_LOADING] = "is loading its data",
        [RESULT_BUSY] = "is busy with a script"};
    return predicates[result];
}
