/* unserved.c -- see unserved.h. */
#include "sim/analysis/facts/unserved.h"

#include <string.h>

#include "sim/analysis/facts/outline.h"
#include "sim/analysis/facts/slot_request.h"
#include "sim/base/runs.h"
#include "sim/trace/record.h"

typedef struct Reader {
    TraceState outline;
    SimTime end;
    SlotsId counted[HOSTS_MAX]; /* by host: the slots that it is counted as serving */
    uint16_t primaries[SLOT_COUNT];
    uint64_t claimed[UNSERVED_WORDS];    /* slots claimed by a working primary */
    uint64_t was_served[UNSERVED_WORDS]; /* slots that were served at any time so far */
    bool has_changed;
} Reader;

static bool works(const TraceState *outline, HostId host)
{
    return observed_result(&outline->hosts.items[host], ACCESS_WRITE) == RESULT_SERVED;
}

/* A fast path: adds 1 to, or subtracts 1 from, the number of primaries that claim each of 64 consecutive slots. Does
 * nothing and returns false unless that number is the same for all 64. */
static bool count_word(Reader *reader, uint32_t word, bool is_claimed)
{
    uint32_t first = word * 64, end = first + 64;
    if (runs_end(reader->primaries, end, first) < end) return false;
    uint16_t count = (uint16_t)(reader->primaries[first] + (is_claimed ? 1 : -1));
    runs_fill(reader->primaries, first, end, count);
    reader->claimed[word] = count > 0 ? UINT64_MAX : 0;
    return true;
}

static void count_claims(Reader *reader, HostId host)
{
    const TraceState *outline = &reader->outline;
    SlotsId now = works(outline, host) ? service_claim(outline, host) : SLOTS_EMPTY;
    reader->has_changed = true;
    if (now == reader->counted[host]) return;
    const uint64_t *before = bitpool_words(outline->slots, reader->counted[host]);
    const uint64_t *after = bitpool_words(outline->slots, now);
    reader->counted[host] = now;
    for (uint32_t i = 0; i < UNSERVED_WORDS; i++) {
        bool is_whole = (before[i] ^ after[i]) == UINT64_MAX && (before[i] == 0 || after[i] == 0);
        if (is_whole && count_word(reader, i, after[i] != 0)) continue;
        for (uint64_t word = before[i] ^ after[i]; word; word &= word - 1) {
            uint32_t slot = i * 64 + (uint32_t)__builtin_ctzll(word);
            if (bitset_has(after, slot)) reader->primaries[slot]++;
            else reader->primaries[slot]--;
            if (reader->primaries[slot] > 0) bitset_add(reader->claimed, slot);
            else bitset_remove(reader->claimed, slot);
        }
    }
    bitpool_release(outline->slots);
}

static bool is_working_primary(const TraceState *outline, NodeId node)
{
    HostId host = state_host_of(outline, node);
    return host != HOST_NONE && outline->hosts.items[host].node == node && works(outline, host) &&
           state_belief(outline, host, node)->flags & FLAG_PRIMARY;
}

/* Removes from `served` the slots that `source` migrates to a target that does not serve: ASK sends clients there. */
static void remove_stuck_slots(const Reader *reader, HostId source, uint64_t *served)
{
    const TraceState *outline = &reader->outline;
    const OpenSlotStates *open = &outline->hosts.items[source].open_slots;
    for (uint32_t i = 0; i < open->count; i++) {
        const OpenSlotState *mark = &open->items[i];
        if (!mark->importing && !is_working_primary(outline, mark->peer) &&
            bitpool_has(outline->slots, reader->counted[source], mark->slot))
            bitset_remove(served, mark->slot);
    }
}

/* Updates the periods of unserved slots. It runs after all records of `time`, so that they count as one change. */
static void settle(Reader *reader, SimTime time, UnservedSlots *unserved)
{
    uint64_t served[UNSERVED_WORDS];
    UnservedPeriod period = {.from = time, .to = reader->end};
    reader->has_changed = false;
    memcpy(served, reader->claimed, sizeof(served));
    for (uint32_t i = 0; i < reader->outline.hosts.count; i++)
        remove_stuck_slots(reader, (HostId)i, served);
    for (uint32_t i = 0; i < UNSERVED_WORDS; i++) {
        reader->was_served[i] |= served[i];
        period.slots[i] = reader->was_served[i] & ~served[i];
    }
    unserved->served = bitset_count(served, UNSERVED_WORDS);
    UnservedPeriod *last =
        unserved->list.count ? &unserved->list.items[unserved->list.count - 1] : NULL;
    if (last && last->to == period.to) { /* the last period is still open */
        if (memcmp(last->slots, period.slots, sizeof(period.slots)) == 0) return;
        last->to = time;
    }
    if (bitset_count(period.slots, UNSERVED_WORDS) > 0) array_push(NULL, &unserved->list, period);
}

void unserved_read(UnservedSlots *unserved, const Trace *trace)
{
    SimTime time = 0;
    Reader *reader = mem_alloc(NULL, sizeof(*reader));
    state_init(&reader->outline, NULL);
    reader->end = trace_end(trace);
    array_clear(&unserved->list);
    unserved->served = 0;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_SERVER_CONDITION) continue;
        if (record.time > time && reader->has_changed) settle(reader, time, unserved);
        time = record.time;
        if (state_apply_outline(&reader->outline, &record) && record.host != HOST_NONE)
            count_claims(reader, record.host);
    }
    if (reader->has_changed) settle(reader, time, unserved);
    state_deinit(&reader->outline);
    mem_free(NULL, reader, sizeof(*reader));
}

void unserved_deinit(UnservedSlots *unserved)
{
    array_deinit(NULL, &unserved->list);
}

SimSpan unserved_total(const UnservedSlots *unserved, SimTime until)
{
    SimSpan sum = 0;
    const UnservedPeriod *periods = unserved->list.items;
    for (uint32_t i = 0; i < unserved->list.count && periods[i].from < until; i++)
        sum += (periods[i].to < until ? periods[i].to : until) - periods[i].from;
    return sum;
}
