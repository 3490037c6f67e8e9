/* metrics_table.c -- from counts to the answers of metrics.h. */
#include "sim/analysis/metrics/metrics_internal.h"

#include <stdlib.h>

/* --- a row from its counts --- */

static void add_count(MetricsRow *row, uint32_t what, uint64_t count)
{
    switch (what) {
#define COUNT(name)                                                                                \
    case WHAT_##name: row->name += count; break;
        METRIC_COUNTS(COUNT)
#undef COUNT
    default: row->operations += count;
    }
}

/* The time that `percent` of a hundred operations do not exceed. Their bins come in order, before all
 * else that is counted. */
static SimSpan quantile(const TallyCount *bins, uint32_t count, uint64_t operations,
                        uint32_t percent)
{
    uint64_t rank = (operations * percent + 99) / 100, passed = 0;
    for (uint32_t i = 0; i < count && (bins[i].key & WHAT_MASK) < BIN_COUNT; i++) {
        passed += bins[i].count;
        if (passed >= rank) return bin_middle(bins[i].key & WHAT_MASK);
    }
    return 0;
}

typedef struct Part { /* of joined counts: one client, node or slot, or all */
    const TallyCount *items;
    uint32_t count;
} Part;

static MetricsRow row_of(uint32_t number, Part counts, Part times)
{
    MetricsRow row = {.number = number};
    uint64_t timed = 0;
    for (uint32_t i = 0; i < counts.count; i++)
        add_count(&row, counts.items[i].key & WHAT_MASK, counts.items[i].count);
    for (uint32_t i = 0; i < times.count; i++)
        if ((times.items[i].key & WHAT_MASK) < BIN_COUNT) timed += times.items[i].count;
    row.failed = row.denied + row.unknown + row.unanswered;
    if (timed == 0) return row;
    row.p50 = quantile(times.items, times.count, timed, 50);
    row.p99 = quantile(times.items, times.count, timed, 99);
    return row;
}

/* --- which counts --- */

typedef Stretch Window; /* whole ticks */

/* At the end of the trace, and beyond, nothing is left out. */
static Window window_of(const Metrics *measure, SimTime from, SimTime to)
{
    SimSpan tick = metrics_tick(measure);
    if (to >= measure->end) to = SIM_TIME_NEVER;
    return (Window){from / tick * tick, to == SIM_TIME_NEVER ? to : to / tick * tick};
}

/* All ticks of this tally that the window touches. Those of slots may be longer in busy runs, which are
 * then told with what lies around the window. */
static Window touched(const Tally *tally, Window window)
{
    SimSpan tick = tally->tick;
    if (window.to == SIM_TIME_NEVER || window.from >= window.to) return window;
    return (Window){window.from / tick * tick, (window.to + tick - 1) / tick * tick};
}

static void take_whose(const Tally *tally, Window window, uint32_t first, uint32_t end,
                       TallyCounts *out)
{
    window = touched(tally, window);
    tally_take(tally, window.from, window.to, first << WHAT_BITS, end << WHAT_BITS, out);
}

static void take_totals(const Metrics *measure, TallyCounts *out)
{
    for (uint32_t what = 0; what < WHAT_END; what++)
        if (measure->totals[what] > 0)
            array_push(NULL, out, ((TallyCount){what, measure->totals[what]}));
}

/* Those of all clients, as of one; and what the nodes sent. */
static void take_all(const Metrics *measure, Window window, TallyCounts *out)
{
    uint32_t kept = 0;
    take_whose(&measure->by_machine, window, 0, OF_CLIENT, out);
    for (uint32_t i = 0; i < out->count; i++)
        if ((out->items[i].key & WHAT_MASK) == WHAT_bus_bytes) out->items[kept++] = out->items[i];
    out->count = kept;
    take_whose(&measure->by_machine, window, OF_CLIENT, 2 * OF_CLIENT, out);
    for (uint32_t i = 0; i < out->count; i++) out->items[i].key &= WHAT_MASK;
}

/* Takes the counts of the numbers in [first, end), and for slots also their latencies, which are kept apart. */
static void take_kind(const Metrics *measure, MetricKind kind, uint32_t first, uint32_t end,
                      Window window, TallyCounts *counts, TallyCounts *times)
{
    TallyCounts spare = {0};
    uint32_t offset = kind == METRIC_CLIENT ? OF_CLIENT : 0;
    if (measure->totals) take_totals(measure, counts);
    else if (kind == METRIC_ALL) take_all(measure, window, counts);
    else
        take_whose(kind == METRIC_SLOT ? &measure->by_slot : &measure->by_machine, window,
                   offset + first, offset + end, counts);
    for (uint32_t i = 0; i < counts->count; i++) counts->items[i].key -= offset << WHAT_BITS;
    pending_take(measure, kind, first, end, window, counts);
    if (kind == METRIC_SLOT) take_whose(&measure->slot_times, window, first, end, times);
    tally_join(counts, TALLY_SUM, &spare);
    tally_join(times, TALLY_SUM, &spare);
    array_deinit(NULL, &spare);
}

/* --- what is no count --- */

/* How much of the window the stretches cover, with one that lasts since `since`; SIM_TIME_NEVER: none does. */
static SimSpan lasting_within(const Stretches *stretches, SimTime since, Window window, SimTime end)
{
    SimTime to = window.to < end ? window.to : end,
            from = since > window.from ? since : window.from;
    if (from >= to) return window.from < to ? stretches_within(stretches, window.from, to) : 0;
    return (window.from < from ? stretches_within(stretches, window.from, from) : 0) + (to - from);
}

SimSpan metrics_down(const Metrics *measure, SimTime from, SimTime to)
{
    Window window = window_of(measure, from, to);
    return lasting_within(&measure->down, measure->down_since, window, measure->end);
}

/* The times without service that are over; *since: the one that lasts. */
static const Stretches *outages_of(const Metrics *measure, MetricKind kind, uint32_t number,
                                   SimTime *since)
{
    static const Stretches none = {0};
    *since = kind == METRIC_ALL                           ? measure->since
             : kind == METRIC_SLOT && measure->slot_since ? measure->slot_since[number]
                                                          : SIM_TIME_NEVER;
    if (kind == METRIC_ALL) return &measure->vain;
    if (kind == METRIC_SLOT) return measure->slots ? &measure->slots[number] : &none;
    const Stretches *of_program = programs_outages(measure, number);
    if (number >= measure->machines.count) return of_program ? of_program : &none;
    *since = measure->machines.items[number].since;
    return &measure->machines.items[number].vain;
}

const Stretches *metrics_outages(const Metrics *measure, MetricKind kind, uint32_t number,
                                 SimTime *since)
{
    SimTime open_since;
    const Stretches *over = outages_of(measure, kind, number, since);
    bool is_machine = kind == METRIC_CLIENT && number < measure->machines.count;
    if (kind != METRIC_ALL && !is_machine) return over;
    over = outages_of_client(&measure->facts.outages, is_machine ? (HostId)number : HOST_NONE,
                             measure->end, &open_since);
    if (kind == METRIC_ALL || *since < measure->workload_since)
        *since = measure->workload_since; /* without single commands */
    if (open_since < *since) *since = open_since;
    return over;
}

static void add_facts(const Metrics *measure, MetricKind kind, Window window, MetricsRow *row)
{
    SimTime since;
    const Stretches *over = outages_of(measure, kind, row->number, &since);
    row->without_service = lasting_within(over, since, window, measure->end);
    over = metrics_outages(measure, kind, row->number, &since);
    row->outage = lasting_within(over, since, window, measure->end);
    if (kind == METRIC_ALL || kind == METRIC_NODE)
        row->discarded = discards_within(
            &measure->facts.discards, kind == METRIC_ALL ? HOST_NONE : (HostId)row->number, window);
}

/* The longest of each node, by number. */
static void take_lags(const Metrics *measure, Window window, uint32_t first, uint32_t end,
                      TallyCounts *lags)
{
    TallyCounts spare = {0};
    window = touched(&measure->lag, window);
    tally_take(&measure->lag, window.from, window.to, first, end, lags);
    tally_join(lags, TALLY_PEAK, &spare);
    array_deinit(NULL, &spare);
}

static SimSpan longest(const TallyCounts *lags)
{
    SimSpan lag = 0;
    for (uint32_t i = 0; i < lags->count; i++)
        if (lags->items[i].count > lag) lag = lags->items[i].count;
    return lag;
}

/* --- answers --- */

MetricsRow metrics_row(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                       SimTime to)
{
    TallyCounts counts = {0}, times = {0};
    Window window = window_of(measure, from, to);
    SIM_ASSERT(number < (kind == METRIC_SLOT ? SLOT_COUNT : HOSTS_MAX));
    if (measure->totals) SIM_ASSERT(kind == METRIC_ALL && from == 0 && to == SIM_TIME_NEVER);
    take_kind(measure, kind, number, number + 1, window, &counts, &times);
    const TallyCounts *bins = kind == METRIC_SLOT ? &times : &counts;
    MetricsRow row =
        row_of(number, (Part){counts.items, counts.count}, (Part){bins->items, bins->count});
    row.from = window.from;
    add_facts(measure, kind, window, &row);
    array_clear(&counts);
    if (kind == METRIC_NODE) take_lags(measure, window, number, number + 1, &counts);
    if (kind == METRIC_ALL) take_lags(measure, window, 0, HOSTS_MAX, &counts);
    row.lag = longest(&counts);
    array_deinit(NULL, &counts);
    array_deinit(NULL, &times);
    return row;
}

/* Whose row comes next: of slots those that were counted, of machines all; UINT32_MAX: nobody's. */
static uint32_t next_number(const Metrics *measure, MetricKind kind, uint32_t from,
                            uint32_t counted)
{
    if (kind == METRIC_SLOT) return counted;
    for (uint32_t i = from; i < measure->machines.count; i++)
        if (measure->machines.items[i].is_client == (kind == METRIC_CLIENT)) return i;
    return UINT32_MAX;
}

/* Those of the next number in joined counts; *at is where they begin, and then where they end. */
static Part part_of(const TallyCounts *counts, uint32_t number, uint32_t *at)
{
    while (*at < counts->count && counts->items[*at].key >> WHAT_BITS < number) (*at)++;
    uint32_t first = *at;
    while (*at < counts->count && counts->items[*at].key >> WHAT_BITS == number) (*at)++;
    return (Part){counts->items + first, *at - first};
}

void metrics_table(const Metrics *measure, MetricKind kind, SimTime from, SimTime to,
                   MetricsRows *rows)
{
    TallyCounts counts = {0}, times = {0}, lags = {0};
    Window window = window_of(measure, from, to);
    uint32_t at = 0, at_times = 0, lag = 0;
    SIM_ASSERT(kind != METRIC_ALL);
    SIM_ASSERT(!measure->totals);
    array_clear(rows);
    take_kind(measure, kind, 0, kind == METRIC_SLOT ? SLOT_COUNT : OF_CLIENT, window, &counts,
              &times);
    if (kind == METRIC_NODE) take_lags(measure, window, 0, HOSTS_MAX, &lags);
    for (uint32_t number = 0;; number++) {
        uint32_t counted = at < counts.count ? counts.items[at].key >> WHAT_BITS : UINT32_MAX;
        number = next_number(measure, kind, number, counted);
        if (number == UINT32_MAX) break;
        Part part = part_of(&counts, number, &at);
        Part bins = kind == METRIC_SLOT ? part_of(&times, number, &at_times) : part;
        MetricsRow row = row_of(number, part, bins);
        row.from = window.from;
        add_facts(measure, kind, window, &row);
        while (lag < lags.count && lags.items[lag].key < number) lag++;
        if (lag < lags.count && lags.items[lag].key == number) row.lag = lags.items[lag].count;
        array_push(NULL, rows, row);
    }
    array_deinit(NULL, &counts);
    array_deinit(NULL, &times);
    array_deinit(NULL, &lags);
}

void metrics_series(const Metrics *measure, MetricKind kind, uint32_t number, SimTime from,
                    SimTime to, SimSpan span, MetricsRows *rows)
{
    SimSpan tick = metrics_tick(measure);
    if (span < tick) span = tick;
    if (to > measure->end) to = measure->end;
    array_clear(rows);
    for (SimTime at = from; at < to; at += span)
        array_push(NULL, rows, metrics_row(measure, kind, number, at, at + span));
}

void metrics_gaps(const Metrics *measure, MetricKind kind, uint32_t number, Stretches *gaps)
{
    SimTime since;
    const Stretches *over = metrics_outages(measure, kind, number, &since);
    array_clear(gaps);
    for (uint32_t i = 0; i < over->count; i++) array_push(NULL, gaps, over->items[i]);
    if (since < measure->end) stretches_add(gaps, since, measure->end);
}

static int compare_operations(const void *first, const void *second)
{
    const MetricsRow *a = first, *b = second;
    if (a->operations != b->operations) return a->operations < b->operations ? 1 : -1;
    return (a->number > b->number) - (a->number < b->number);
}

void metrics_sort_busiest(MetricsRows *rows)
{
    if (rows->count > 0) qsort(rows->items, rows->count, sizeof(*rows->items), compare_operations);
}
