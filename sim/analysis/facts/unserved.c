/* unserved.c -- see unserved.h. */
#include "sim/analysis/facts/unserved.h"

#include <string.h>

#include "sim/analysis/facts/outages.h"
#include "sim/analysis/facts/sides.h"
#include "sim/trace/record.h"

/* --- one moment --- */

/* Returns the next machine from `first` on from which service is judged, or HOSTS_MAX. HOST_NONE reaches all hosts. */
static uint32_t next_sender(const TraceState *state, uint32_t first)
{
    for (uint32_t i = first; i < state->hosts.count && state->rules.count > 0; i++)
        if (state->hosts.items[i].status == PROCESS_NEVER) return i;
    if (first > 0) return HOSTS_MAX;
    if (state->rules.count == 0) return HOST_NONE;
    uint64_t majority[BITSET_WORDS_HOSTS];
    sides_find_majority(state, majority);
    return sides_find_center(state, majority);
}

SlotResult unserved_find_served(const TraceState *state, Access access,
                                uint64_t slots[UNSERVED_WORDS])
{
    uint32_t sender = next_sender(state, 0);
    HostId affected = (HostId)sender;
    memset(slots, 0, UNSERVED_WORDS * sizeof(*slots));
    service_served_slots(state, affected, access, slots);
    uint32_t first_unserved = bitset_next_clear(slots, SLOT_COUNT, 0);
    while ((sender = next_sender(state, sender + 1)) != HOSTS_MAX) {
        uint64_t served[UNSERVED_WORDS] = {};
        service_served_slots(state, (HostId)sender, access, served);
        for (uint32_t i = 0; i < UNSERVED_WORDS; i++) slots[i] &= served[i];
        uint32_t first = bitset_next_clear(slots, SLOT_COUNT, 0);
        if (first < first_unserved) affected = (HostId)sender;
        first_unserved = first;
    }
    if (first_unserved == SLOT_COUNT) return (SlotResult){RESULT_SERVED, HOST_NONE};
    return service_of_slot(state, (SlotRequest){affected, (uint16_t)first_unserved, access});
}

/* --- the periods --- */

static bool has_process(const TraceState *outline)
{
    for (uint32_t i = 0; i < outline->hosts.count; i++) {
        ProcessStatus status = outline->hosts.items[i].status;
        if (status == PROCESS_RUNNING || status == PROCESS_IS_FROZEN) return true;
    }
    return false;
}

static bool has_loading_node(const TraceState *outline)
{
    for (uint32_t i = 0; i < outline->hosts.count; i++) {
        const HostState *host = &outline->hosts.items[i];
        if (host->status == PROCESS_RUNNING && host->observed.condition & CONDITION_LOADING)
            return true;
    }
    return false;
}

void unserved_take(UnservedSlots *unserved, const TraceState *outline, const TraceRecord *record)
{
    unserved->has_changed = true;
    unserved->changed_at = record->time;
    if (record->type == TRACE_PROCESS_EXITED && !has_process(outline))
        unserved->has_restarted = true;
}

static UnservedPeriod *last_period(const UnservedSlots *unserved)
{
    return unserved->list.count > 0 ? &unserved->list.items[unserved->list.count - 1] : NULL;
}

static bool is_same_period(const UnservedPeriod *a, const UnservedPeriod *b)
{
    return a->is_reload == b->is_reload && memcmp(a->slots, b->slots, sizeof(a->slots)) == 0;
}

/* Returns whether the last period is a short wait that follows no other period. */
static bool is_short_wait(const UnservedSlots *unserved)
{
    const UnservedPeriod *last = last_period(unserved);
    return result_is_wait(last->result) && last->to - last->from < OVERDUE &&
           (unserved->list.count == 1 || last[-1].to < last->from);
}

void unserved_settle(UnservedSlots *unserved, const TraceState *outline)
{
    if (!unserved->has_changed) return;
    uint64_t served[UNSERVED_WORDS];
    RequestResult result = unserved_find_served(outline, ACCESS_WRITE, served).result;
    unserved->has_changed = false;
    unserved->has_restarted &= result != RESULT_SERVED;
    if (result == RESULT_SERVED && unserved->served == SLOT_COUNT) return;

    UnservedPeriod period = {.from = unserved->changed_at, .to = SIM_TIME_NEVER, .result = result};
    for (uint32_t i = 0; i < UNSERVED_WORDS; i++) {
        unserved->was_served[i] |= served[i];
        period.slots[i] = unserved->was_served[i] & ~served[i];
    }
    uint32_t first = bitset_next(period.slots, SLOT_COUNT, 0);
    unserved->served = bitset_count(served, UNSERVED_WORDS);
    unserved->has_restarted &= first < SLOT_COUNT;
    period.is_reload = unserved->has_restarted && has_loading_node(outline);

    UnservedPeriod *last = last_period(unserved);
    if (last && last->to == SIM_TIME_NEVER) {
        if (is_same_period(last, &period)) return;
        last->to = period.from;
        /* A query can settle between two records of one instant. */
        if (last->from == last->to || (first == SLOT_COUNT && is_short_wait(unserved)))
            unserved->list.count--;
    }
    if (first < SLOT_COUNT) array_push(NULL, &unserved->list, period);
}

void unserved_deinit(UnservedSlots *unserved)
{
    array_deinit(NULL, &unserved->list);
}

SimSpan unserved_within(const UnservedSlots *unserved, SimTime from, SimTime to)
{
    SimSpan sum = 0;
    const UnservedPeriod *periods = unserved->list.items;
    uint32_t at;
    array_search(at, 0, unserved->list.count, periods[at].to <= from);
    for (; at < unserved->list.count && periods[at].from < to; at++)
        sum += (periods[at].to < to ? periods[at].to : to) -
               (periods[at].from > from ? periods[at].from : from);
    return sum;
}

bool unserved_is_at(const UnservedSlots *unserved, SimTime time)
{
    return unserved_within(unserved, time, time + 1) > 0;
}
