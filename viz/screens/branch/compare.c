/* compare.c -- what each future came to: who served which slots, and the moments at which the two differ. */
#include "viz/screens/branch/screen.h"

#include "sim/analysis/facts/run_facts.h"
#include "sim/base/bitset.h"
#include "sim/base/hash/hash.h"
#include "sim/trace/fault.h"
#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

#define BRIEF_PART  400u    /* of the timeline: a shorter time is not seen */
#define SAME_WITHIN SIM_SEC /* the same thing happens a little earlier or later in the other run */
#define ONE_MOMENT  (100 * SIM_MS)

/* --- slots that nobody serves --- */

/* A short time belongs to the one before it. */
static void add_stretch(BranchStretches *stretches, SimTime from, SimTime to, SimSpan brief,
                        const char *text, bool is_bad)
{
    BranchStretch *last = stretches->count ? &stretches->items[stretches->count - 1] : NULL;
    if (last && (strcmp(last->text, text) == 0 || to - from < brief)) {
        last->to = to;
        return;
    }
    BranchStretch stretch = {.from = from, .to = to, .is_bad = is_bad};
    snprintf(stretch.text, sizeof(stretch.text), "%s", text);
    array_push(NULL, stretches, stretch);
}

static void outage_words(const UnservedPeriod *outage, Text *out)
{
    uint32_t count = bitset_count(outage->slots, UNSERVED_WORDS);
    uint32_t first = bitset_next(outage->slots, SLOT_COUNT, 0);
    bool is_range = bitset_next(outage->slots, SLOT_COUNT, first + count) == SLOT_COUNT;
    if (count == SLOT_COUNT) text_append(out, "no slot is served");
    else if (count == 1) text_append(out, "not served: slot %u", first);
    else if (is_range) text_append(out, "not served: %u–%u", first, first + count - 1);
    else text_append(out, "not served: %u slots", count);
}

static void tell_states(const BranchScreen *futures, Branch *side, const UnservedSlots *outages)
{
    static const char served[] = "all slots are served";
    Text words = {0};
    SimSpan brief = (futures->end - futures->from) / BRIEF_PART;
    SimTime at = futures->fork;
    array_clear(&side->states);
    for (uint32_t i = 0; i < outages->list.count; i++) {
        const UnservedPeriod *outage = &outages->list.items[i];
        if (outage->to <= at) continue;
        if (outage->from > at) add_stretch(&side->states, at, outage->from, brief, served, false);
        text_clear(&words);
        outage_words(outage, &words);
        SimTime to = outage->to < futures->end ? outage->to : futures->end;
        add_stretch(&side->states, outage->from > at ? outage->from : at, to, brief,
                    text_chars(&words), true);
        at = to;
    }
    if (at < futures->end) add_stretch(&side->states, at, futures->end, brief, served, false);
    text_deinit(&words);
}

/* --- the table --- */

static BranchRow *add_row(BranchScreen *futures, const char *name, const char *first,
                          const char *second)
{
    BranchRow row = {.differs = strcmp(first, second) != 0};
    snprintf(row.name, sizeof(row.name), "%s", name);
    snprintf(row.values[0], sizeof(row.values[0]), "%s", first);
    snprintf(row.values[1], sizeof(row.values[1]), "%s", second);
    array_push(NULL, &futures->rows, row);
    return &futures->rows.items[futures->rows.count - 1];
}

static void add_served(BranchScreen *futures, const UnservedSlots *const outages[2])
{
    char values[2][24];
    for (int i = 0; i < 2; i++)
        snprintf(values[i], sizeof(values[i]), "%u%%", outages[i]->served * 100 / SLOT_COUNT);
    BranchRow *row = add_row(futures, "Slots served at the end", values[0], values[1]);
    for (int i = 0; i < 2; i++) row->is_bad[i] = outages[i]->served < SLOT_COUNT;
}

/* How often somebody asked for votes; by whom, if it was one node in both. */
static void add_votes(BranchScreen *futures)
{
    uint32_t counts[2] = {0};
    HostId candidate = HOST_NONE;
    bool is_one = true;
    char values[2][24], name[64] = "Elections";
    for (int i = 0; i < 2; i++) {
        const Trace *trace = futures->sides[i].trace;
        for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
            TraceRecord record;
            trace_get(trace, seq, &record);
            if (record.type != TRACE_ELECTION_STARTED) continue;
            is_one = is_one && (candidate == HOST_NONE || candidate == record.host);
            candidate = record.host;
            counts[i]++;
        }
        snprintf(values[i], sizeof(values[i]), "%u", counts[i]);
    }
    if (is_one && candidate < futures->sides[0].last.state.hosts.count)
        snprintf(name, sizeof(name), "Elections started by %s",
                 futures->sides[0].last.state.hosts.items[candidate].name);
    add_row(futures, name, values[0], values[1]);
}

static void write_number(const RunNumber *number, const char *unit, char *out, size_t size)
{
    Text text = {0};
    if (!number) text_append(&text, "none");
    else if (number->text) text_append(&text, "%s", number->text);
    else number_append(number->value, &text);
    snprintf(out, size, "%s%s", text_chars(&text), number ? unit : "");
    text_deinit(&text);
}

static BranchRow *add_number(BranchScreen *futures, const char *title, const char *unit,
                             const BranchDiffRow *row)
{
    char values[2][24];
    write_number(row->first, unit, values[0], sizeof(values[0]));
    write_number(row->second, unit, values[1], sizeof(values[1]));
    return add_row(futures, title, values[0], values[1]);
}

static bool is_report(const BranchDiffRow *row)
{
    return (row->first ? row->first : row->second)->is_report;
}

/* A measure of `slotscope fork` under another title; NULL: neither future has it. */
static BranchRow *add_measure(BranchScreen *futures, const BranchDiff *parting, const char *name,
                              const char *title, const char *unit)
{
    for (uint32_t i = 0; i < parting->rows.count; i++) {
        const BranchDiffRow *row = &parting->rows.items[i];
        if (is_report(row) || strcmp(row->name, name) != 0) continue;
        BranchRow *added = add_number(futures, title, unit, row);
        if (strcmp(name, "discarded") != 0) return added;
        added->is_bad[0] = row->first && row->first->value > 0;
        added->is_bad[1] = row->second && row->second->value > 0;
        return added;
    }
    return NULL;
}

static void add_service(BranchScreen *futures, const BranchDiff *parting,
                        const UnservedSlots *const outages[2])
{
    add_measure(futures, parting, "outage_s", "Outage", " s");
    add_measure(futures, parting, "operations_failed", "Failed requests", "");
    add_measure(futures, parting, "discarded", "Discarded writes", "");
    BranchRow *row = add_measure(futures, parting, "unserved_s", "Time with unserved slots", " s");
    for (int i = 0; row && i < 2; i++) {
        uint32_t count = outages[i]->list.count;
        row->is_bad[i] = count > 0 && outages[i]->list.items[count - 1].to >= futures->end;
    }
    if (row && row->is_bad[1]) snprintf(row->note, sizeof(row->note), "until the end");
}

/* What every run has (docs/howto/sweeps.md), in the words of this screen. */
static void add_measures(BranchScreen *futures, const BranchDiff *parting)
{
    static const struct {
        const char *name, *title;
    } rows[] = {{"lost", "Writes missing at the end"},
                {"operations", "Successful requests"},
                {"p99_ms", "p99 latency (ms)"},
                {"failovers", "Failovers"},
                {"failover", "Fault to first failover (s)"},
                {"down", "Time in cluster_state:fail (s)"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        add_measure(futures, parting, rows[i].name, rows[i].title, "");
}

static void add_reports(BranchScreen *futures, const BranchDiff *parting)
{
    for (uint32_t i = 0; i < parting->rows.count; i++) {
        const BranchDiffRow *row = &parting->rows.items[i];
        if (is_report(row)) add_number(futures, row->name, "", row);
    }
}

static void add_epochs(BranchScreen *futures)
{
    char values[2][24];
    for (int i = 0; i < 2; i++)
        snprintf(values[i], sizeof(values[i]), "%llu",
                 (unsigned long long)futures->sides[i].last.epoch_high);
    add_row(futures, "currentEpoch at the end", values[0], values[1]);
}

/* What differs comes first; the order is the same otherwise. */
static void sort_rows(BranchScreen *futures)
{
    uint32_t front = 0;
    for (uint32_t i = 0; i < futures->rows.count; i++) {
        BranchRow row = futures->rows.items[i];
        if (!row.differs) continue;
        memmove(&futures->rows.items[front + 1], &futures->rows.items[front],
                (i - front) * sizeof(row));
        futures->rows.items[front++] = row;
    }
}

/* --- the moments at which they differ --- */

typedef struct Happening {
    SimTime time;
    uint64_t seq, key;
    bool is_matched;
} Happening;
typedef ARRAY_OF(Happening) Happenings;

/* What people see of it; 0: nothing that counts here. */
static uint64_t key_of(const TraceRecord *record)
{
    uint64_t key = hash_u64(hash_u64(HASH_START, record->type), record->host);
    switch ((int)record->type) {
    case TRACE_ELECTION_STARTED:
    case TRACE_ELECTION_WON: return key;
    case TRACE_FAILED: return hash_u64(key, record->u.FAILED.peer);
    case TRACE_ROLE_CHANGED: return hash_u64(key, record->u.ROLE_CHANGED.primary);
    case TRACE_SELF_STATE: return hash_u64(key, record->u.SELF_STATE.state);
    default: return fault_changes(record) ? key : 0;
    }
}

static void list_happenings(const Branch *side, SimTime from, Happenings *list)
{
    uint64_t seq = from > 0 ? trace_last_at(side->trace, from - 1) + 1 : 1;
    for (; seq <= trace_count(side->trace); seq++) {
        TraceRecord record;
        trace_get(side->trace, seq, &record);
        uint64_t key = key_of(&record);
        if (key) array_push(NULL, list, ((Happening){record.time, seq, key, false}));
    }
}

static void match(Happenings *first, Happenings *second)
{
    uint32_t begin = 0;
    for (uint32_t i = 0; i < first->count; i++) {
        Happening *one = &first->items[i];
        while (begin < second->count && second->items[begin].time + SAME_WITHIN < one->time)
            begin++;
        for (uint32_t k = begin; k < second->count; k++) {
            Happening *other = &second->items[k];
            if (other->time > one->time + SAME_WITHIN) break;
            if (other->is_matched || other->key != one->key) continue;
            one->is_matched = other->is_matched = true;
            break;
        }
    }
}

/* How much people want to know of it. */
static int weight_of(const BranchScreen *futures, const BranchDifference *difference)
{
    TraceRecord record;
    trace_get(futures->sides[difference->side].trace, difference->seq, &record);
    if (trace_type_level((TraceType)record.type) == 0) return 4;
    return record.type == TRACE_ELECTION_WON       ? 3
           : record.type == TRACE_ELECTION_STARTED ? 2
           : record.type == TRACE_ROLE_CHANGED     ? 1
                                                   : 0;
}

/* Several at one moment, on one side, are one: the one that matters most. */
static void add_difference(BranchScreen *futures, BranchDifference difference)
{
    uint32_t count = futures->differences.count;
    BranchDifference *last = count ? &futures->differences.items[count - 1] : NULL;
    bool is_same = last && last->side == difference.side && difference.time >= last->time &&
                   difference.time - last->time < ONE_MOMENT;
    if (!is_same) array_push(NULL, &futures->differences, difference);
    else if (weight_of(futures, &difference) > weight_of(futures, last)) *last = difference;
}

/* A number that the trace gives to an address or to a set of slots is nothing that happens. */
static bool is_definition(const TraceRecord *record)
{
    return record->type == TRACE_ADDR_DEFINED || record->type == TRACE_NODE_DEFINED ||
           record->type == TRACE_ADDR_EXTENDED || record->type == TRACE_SLOTS_DEFINED;
}

static bool find_first(BranchScreen *futures, BranchDifference *first)
{
    TraceDifference found;
    const Trace *traces[2] = {futures->sides[0].trace, futures->sides[1].trace};
    *first = (BranchDifference){.time = SIM_TIME_NEVER};
    if (!trace_difference(traces[0], traces[1], 1, &found)) return false;
    uint64_t seqs[2] = {found.first, found.second};
    for (uint32_t i = 2; i-- > 0;) { /* of two at one moment the second run's: it was changed */
        TraceRecord record;
        if (seqs[i] > trace_count(traces[i])) continue;
        do trace_get(traces[i], seqs[i], &record);
        while (is_definition(&record) && seqs[i]++ < trace_count(traces[i]));
        if (record.time < first->time) *first = (BranchDifference){record.time, i, seqs[i]};
    }
    return first->time != SIM_TIME_NEVER;
}

static void find_differences(BranchScreen *futures)
{
    Happenings lists[2] = {{0}, {0}};
    BranchDifference first;
    array_clear(&futures->differences);
    if (!find_first(futures, &first)) return;
    add_difference(futures, first);
    for (int i = 0; i < 2; i++) list_happenings(&futures->sides[i], first.time, &lists[i]);
    match(&lists[0], &lists[1]);
    uint32_t at[2] = {0};
    for (;;) {
        for (int i = 0; i < 2; i++)
            while (at[i] < lists[i].count && lists[i].items[at[i]].is_matched) at[i]++;
        bool has[2] = {at[0] < lists[0].count, at[1] < lists[1].count};
        if (!has[0] && !has[1]) break;
        uint32_t side =
            !has[0] || (has[1] && lists[1].items[at[1]].time < lists[0].items[at[0]].time);
        const Happening *next = &lists[side].items[at[side]++];
        bool is_first = side == first.side && next->seq == first.seq;
        if (!is_first) add_difference(futures, (BranchDifference){next->time, side, next->seq});
    }
    array_deinit(NULL, &lists[0]);
    array_deinit(NULL, &lists[1]);
}

void branch_screen_difference_words(const BranchScreen *futures, uint32_t index, Text *out)
{
    const BranchDifference *difference = &futures->differences.items[index];
    const Branch *side = &futures->sides[difference->side];
    TraceRecord record;
    Text line = {0};
    trace_get(side->trace, difference->seq, &record);
    trace_record_text(&record, &side->last.state, &line);
    const char *space = strchr(text_chars(&line), ' ');
    text_append(out, "%s", space ? space + 1 : text_chars(&line));
    text_deinit(&line);
}

bool branch_screen_step(BranchScreen *futures, int direction)
{
    uint32_t count = futures->differences.count, at = 0;
    while (at < count && futures->differences.items[at].time <= futures->time) at++;
    if (direction < 0) {
        while (at > 0 && futures->differences.items[at - 1].time >= futures->time) at--;
        if (at == 0) return false;
        at--;
    }
    if (at >= count) return false;
    futures->difference = at;
    branch_screen_seek(futures, futures->differences.items[at].time);
    return true;
}

/* --- all --- */

void branch_screen_read_end(BranchScreen *futures, uint32_t side)
{
    branch_screen_grow(futures);
    model_seek(&futures->sides[side].last, futures->end);
}

void branch_screen_compare(BranchScreen *futures, const BranchDiff *parting)
{
    const UnservedSlots *outages[2];
    array_clear(&futures->rows);
    for (uint32_t i = 0; i < 2; i++) branch_screen_read_end(futures, i);
    for (int i = 0; i < 2; i++) {
        Branch *side = &futures->sides[i];
        outages[i] = &side->index.facts->unserved;
        tell_states(futures, side, outages[i]);
    }
    add_service(futures, parting, outages);
    add_served(futures, outages);
    for (uint32_t i = 0; i < futures->rows.count; i++) futures->rows.items[i].is_impact = true;
    add_votes(futures);
    add_measures(futures, parting);
    add_epochs(futures);
    add_reports(futures, parting);
    sort_rows(futures);
    find_differences(futures);
    branch_screen_find_reason(futures);
    futures->is_whole = true;
}
