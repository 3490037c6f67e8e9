/* availability.c -- see availability.h. One request is evaluated for a whole range of slots that have the same owner,
 * and that the client sends to the same node. Open slots and redirected slots are evaluated separately. */
#include "sim/analysis/facts/availability.h"

#include "sim/analysis/facts/sides.h"

#define SLOW_LINK (100 * SIM_MS)

typedef struct Survey {
    const TraceState *state;
    HostId entry[SLOT_COUNT];
    uint64_t starts[BITSET_WORDS(SLOT_COUNT + 1)]; /* slots at which a new range may begin */
    uint64_t voters[BITSET_WORDS_HOSTS];           /* running primaries with slots */
    uint64_t replaceable[BITSET_WORDS_HOSTS];
    uint64_t scanned[BITSET_WORDS_HOSTS]; /* hosts whose node tables have been read into `starts` */
    uint64_t claimed[BITSET_WORDS(SLOT_COUNT)], contested[BITSET_WORDS(SLOT_COUNT)]; /* by voters */
} Survey;

/* Finds the next range [*first, *end) of the slot set, starting at *end. Returns false if there is none. */
static bool next_range(const TraceState *state, SlotsId slots, uint32_t *first, uint32_t *end)
{
    if (slots == SLOTS_EMPTY || *end >= SLOT_COUNT) return false;
    const uint64_t *words = bitpool_words(state->slots, slots);
    WordSpan span = bitpool_difference(state->slots, SLOTS_EMPTY, slots);
    *first = bitset_next(words, span.end * 64, *end > span.first * 64 ? *end : span.first * 64);
    if (*first >= span.end * 64) return false;
    *end = bitset_next_clear(words, SLOT_COUNT, *first);
    return true;
}

static void mark_range(Survey *self, uint32_t first, uint32_t end)
{
    bitset_add(self->starts, first);
    bitset_add(self->starts, end);
}

static void read_entries(Survey *self, HostId from, HostId observer)
{
    const TraceState *state = self->state;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) self->entry[slot] = HOST_NONE;
    for (uint32_t node = 0; observer != HOST_NONE && node < state->nodes.count; node++) {
        SlotsId slots = state_belief(state, observer, (NodeId)node)->slots;
        for (uint32_t slot, end = 0; next_range(state, slots, &slot, &end);)
            while (slot < end) self->entry[slot++] = state->nodes.items[node].host;
    }
    if (from >= state->hosts.count) return;
    const ClientMap *map = &state->hosts.items[from].client_map;
    for (uint32_t i = 0; i < map->count; i++) {
        if (map->items[i].host == HOST_NONE) continue;
        uint32_t end = i + 1 < map->count ? map->items[i + 1].first : SLOT_COUNT;
        for (uint32_t slot = map->items[i].first; slot < end; slot++)
            self->entry[slot] = map->items[i].host;
    }
}

static void read_claims(Survey *self, HostId host)
{
    const TraceState *state = self->state;
    const HostState *process = &state->hosts.items[host];
    SlotsId claim = service_claim(state, host);
    for (uint32_t i = 0; i < process->open_slots.count; i++)
        mark_range(self, process->open_slots.items[i].slot, process->open_slots.items[i].slot + 1U);
    if (claim == SLOTS_EMPTY) return;
    for (uint32_t first, end = 0; next_range(state, claim, &first, &end);)
        mark_range(self, first, end);
    if (!state_runs_node(process)) return;
    bitset_add(self->voters, host);
    bitset_add_set(self->claimed, self->contested, bitpool_words(state->slots, claim),
                   bitpool_difference(state->slots, SLOTS_EMPTY, claim));
}

/* Splits the slot ranges to be evaluated at each point where the owner changes in the node table of `host`. */
static void read_table(Survey *self, HostId host)
{
    const TraceState *state = self->state;
    bitset_add(self->scanned, host);
    for (uint32_t node = 0; node < state->nodes.count; node++) {
        const Belief *belief = state_belief(state, host, (NodeId)node);
        if (belief->slots == SLOTS_EMPTY ||
            belief->slots == service_claim(state, state->nodes.items[node].host))
            continue;
        for (uint32_t first, end = 0; next_range(state, belief->slots, &first, &end);)
            mark_range(self, first, end);
    }
}

/* Finds the primaries that can be replaced: a quorum of voters cannot reach them, and one of their replicas is cut off
 * from them but reaches a quorum (protocol.md §5.3, §6.6). */
static void find_replaceable(Survey *self)
{
    const TraceState *state = self->state;
    for (uint32_t i = 0; i < state->hosts.count && state->rules.count > 0; i++) {
        const HostState *replica = &state->hosts.items[i];
        if (!state_runs_node(replica)) continue;
        const Belief *own = state_own_entry(state, (HostId)i);
        if (own->primary == NODE_NONE || own->flags & FLAG_NOFAILOVER) continue;
        HostId primary = state->nodes.items[own->primary].host;
        /* A replica that is connected to its primary gets every write, so its promotion would lose none. */
        if (service_connects(state, (HostId)i, primary)) continue;
        uint32_t quorum = sides_quorum(replica->size);
        /* Test that the primary is cut off and the replica can win. It counts itself but has no vote, hence the + 1. */
        if (!sides_reaches_quorum(state, primary, self->voters, replica->size - quorum + 1U) &&
            sides_reaches_quorum(state, (HostId)i, self->voters, quorum + 1))
            bitset_add(self->replaceable, primary);
    }
}

/* Does a node that `host` knows claim the slot with a higher epoch? Nodes of other clusters do not count. */
static bool is_replaced(const Survey *self, HostId host, uint16_t slot)
{
    const TraceState *state = self->state;
    uint64_t epoch = state_own_entry(state, host)->epoch;
    if (!bitset_has(self->contested, slot) ||
        !bitpool_has(state->slots, service_claim(state, host), slot))
        return false;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        if (bitset_has(self->voters, i) && state_own_entry(state, (HostId)i)->epoch > epoch &&
            bitpool_has(state->slots, service_claim(state, (HostId)i), slot) &&
            state_belief(state, host, state->hosts.items[i].node)->flags != 0)
            return true;
    }
    return false;
}

static bool is_degraded(const TraceState *state, HostId from, HostId to)
{
    if (from >= state->hosts.count || state->hosts.items[from].status != PROCESS_NEVER)
        return false;
    for (uint32_t i = 0; i < state->rules.count; i++) {
        const NetRuleState *rule = &state->rules.items[i];
        bool applies = (bitset_has(rule->from, from) && bitset_has(rule->to, to)) ||
                       (bitset_has(rule->from, to) && bitset_has(rule->to, from));
        if (applies && (rule->loss_ppm > 0 || rule->latency + rule->jitter >= SLOW_LINK))
            return true;
    }
    return false;
}

static ServiceState state_of(const Survey *self, HostId from, SlotResult found, uint16_t slot)
{
    if (found.result == RESULT_PAUSED) return SERVICE_PAUSED;
    if (result_is_wait(found.result)) return SERVICE_WAITING;
    if (found.result != RESULT_SERVED) return SERVICE_REFUSED;
    if (!bitset_has(self->voters, found.host)) return SERVICE_SERVED;
    if (bitset_has(self->replaceable, found.host) || is_replaced(self, found.host, slot))
        return SERVICE_AT_RISK;
    bool is_slow = self->state->hosts.items[found.host].slow_permille > 1000;
    return is_slow || is_degraded(self->state, from, found.host) ? SERVICE_DEGRADED
                                                                 : SERVICE_SERVED;
}

/* Returns whether the source of an open slot still has keys in it, and serves those to `from`. */
static bool serves_remaining_keys(const TraceState *state, HostId from, HostId source,
                                  uint16_t slot)
{
    const HostState *process = &state->hosts.items[source];
    const OpenSlotState *open = service_open_slot(process, slot, false);
    return open && open->keys > 0 && observed_result(process, ACCESS_WRITE) == RESULT_SERVED &&
           bitpool_has(state->slots, service_claim(state, source), slot) &&
           service_connects(state, from, source);
}

static ServiceRange range_at(Survey *self, HostId from, uint16_t slot)
{
    const TraceState *state = self->state;
    HostId entry = self->entry[slot];
    if (entry != HOST_NONE && !bitset_has(self->scanned, entry) &&
        state_runs_node(&state->hosts.items[entry]) &&
        !bitpool_has(state->slots, service_claim(state, entry), slot))
        read_table(self, entry);
    SlotResult found = service_through(state, (SlotRequest){from, slot, ACCESS_WRITE}, entry);
    uint32_t end = slot + 1U;
    while (end < SLOT_COUNT && self->entry[end] == entry && !bitset_has(self->starts, end)) end++;
    ServiceRange range = {slot,
                          (uint16_t)(end - 1),
                          entry,
                          found.host,
                          found.result,
                          state_of(self, from, found, slot),
                          .is_partial = false};
    range.is_partial = range.state >= SERVICE_WAITING && end == slot + 1U && entry != HOST_NONE &&
                       serves_remaining_keys(state, from, entry, slot);
    return range;
}

static void add_range(Availability *out, ServiceRange range)
{
    ServiceRange *last = out->ranges.count ? &out->ranges.items[out->ranges.count - 1] : NULL;
    out->slots[range.state] += range.last + 1U - range.first;
    out->partial[range.state] += range.is_partial;
    if (last && last->is_partial == range.is_partial && last->entry == range.entry &&
        last->host == range.host && last->result == range.result && last->state == range.state)
        last->last = range.last;
    else array_push(NULL, &out->ranges, range);
}

void availability_from(Availability *out, const TraceState *state, HostId from, HostId observer)
{
    Survey *self = mem_alloc(NULL, sizeof(*self));
    self->state = state;
    array_clear(&out->ranges);
    *out = (Availability){.ranges = out->ranges};
    read_entries(self, from, observer);
    for (uint32_t host = 0; host < state->hosts.count; host++) read_claims(self, (HostId)host);
    find_replaceable(self);
    for (uint32_t slot = 0; slot < SLOT_COUNT;) {
        ServiceRange range = range_at(self, from, (uint16_t)slot);
        SlotRequest read = {from, range.first, ACCESS_READ};
        if (range.state >= SERVICE_PAUSED && range.entry != HOST_NONE &&
            (range.is_partial || service_through(state, read, range.entry).result == RESULT_SERVED))
            out->readable += range.last + 1U - range.first;
        add_range(out, range);
        slot = range.last + 1U;
    }
    mem_free(NULL, self, sizeof(*self));
}

void availability_deinit(Availability *availability)
{
    array_deinit(NULL, &availability->ranges);
}

static uint32_t rounded_percent(uint32_t slots)
{
    uint32_t percent = (slots * 100 + SLOT_COUNT / 2) / SLOT_COUNT;
    return slots > 0 && percent == 0 ? 1 : percent;
}

uint32_t availability_percent(const Availability *availability, ServiceState state)
{
    const uint32_t *slots = availability->slots;
    uint32_t largest = 0, sum = 0;
    for (uint32_t i = 0; i < SERVICE_STATE_COUNT; i++) {
        sum += rounded_percent(slots[i]);
        if (slots[i] > slots[largest]) largest = i;
    }
    uint32_t percent = rounded_percent(slots[state]);
    return (uint32_t)state == largest ? percent + 100 - sum : percent;
}
