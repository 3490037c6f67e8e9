/* odds.c -- see odds.h. */
#include "sim/analysis/branch/odds.h"

#include "sim/trace/record.h"
#include "sim/trace/narration/told.h"
#include "sim/world/injection.h"

#include <math.h>
#include <stdlib.h>
#include <string.h>

#define SURE              1.96 /* standard deviations: 95 of 100 */
#define VERY_SURE         3.0  /* many pairs are compared, so a jump must be clearer */
#define LEAST             0.05 /* a smaller jump decides nothing */
#define RANK_OF_INJECTION 5    /* above that of any record */

/* --- the moments --- */

/* How good an answer a record is to "what happened?". Messages come last: each decides something, but mostly nothing
 * that anybody asks about. 0: nothing happens. */
static int rank(const TraceRecord *record)
{
    int level = trace_type_level((TraceType)record->type);
    if (trace_is_told(record) || record->time == 0) return 0;
    if (level < 2) return 4 - level;
    return record->type == TRACE_MSG_SENT ? 2 : record->type == TRACE_MSG_RECEIVED;
}

/* A fault decides at the time of its command, even if its record comes later. */
static void add_injection(Odds *odds, const FaultInjection *injection)
{
    OddsMoment moment = {
        .time = injection->time, .seq = injection->fault->seq, .rank = RANK_OF_INJECTION};
    if (moment.time == 0) return;
    uint32_t at = 1;
    for (uint32_t end = odds->moments.count; at < end;) {
        uint32_t middle = at + (end - at) / 2;
        if (odds->moments.items[middle].time < moment.time) at = middle + 1;
        else end = middle;
    }
    if (at == odds->moments.count || odds->moments.items[at].time > moment.time) {
        array_push(NULL, &odds->moments, moment);
        memmove(&odds->moments.items[at + 1], &odds->moments.items[at],
                (odds->moments.count - 1 - at) * sizeof(moment));
    } else if (odds->moments.items[at].rank == RANK_OF_INJECTION) {
        return; /* the first fault of a moment stands for all */
    }
    odds->moments.items[at] = moment;
}

void odds_begin(Odds *odds, const Trace *trace, uint32_t runs)
{
    FaultList faults = {0};
    *odds = (Odds){.runs = runs};
    array_push(NULL, &odds->moments, (OddsMoment){0});
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        faults_read(&faults, &record);
        const OddsMoment *last = &odds->moments.items[odds->moments.count - 1];
        if (rank(&record) == 0) continue;
        if (record.time == last->time && rank(&record) <= last->rank) continue;
        if (record.time == last->time) odds->moments.count--;
        array_push(NULL, &odds->moments,
                   (OddsMoment){.time = record.time, .seq = seq, .rank = rank(&record)});
    }
    FaultInjections injections = injections_find(&faults, trace);
    for (uint32_t i = 0; i < injections.count; i++) add_injection(odds, &injections.items[i]);
    array_deinit(NULL, &injections);
    faults_deinit(&faults);
}

void odds_deinit(Odds *odds)
{
    array_deinit(NULL, &odds->moments);
    array_deinit(NULL, &odds->steps);
}

/* --- what chance explains --- */

void odds_band(uint32_t hits, uint32_t runs, double *low, double *high)
{
    double n = runs, share = hits / n, square = SURE * SURE;
    double middle = (share + square / (2 * n)) / (1 + square / n);
    double reach = SURE / (1 + square / n) * sqrt(share * (1 - share) / n + square / (4 * n * n));
    *low = fmax(0, middle - reach);
    *high = fmin(1, middle + reach);
}

/* Two shares of so many runs each differ by more than chance. */
static bool is_jump(const Odds *odds, uint32_t a, uint32_t b)
{
    double n = odds->runs, first = odds->moments.items[a].hits / n,
           second = odds->moments.items[b].hits / n, both = (first + second) / 2;
    double size = fabs(second - first);
    return size >= LEAST && size > VERY_SURE * sqrt(2 * both * (1 - both) / n);
}

/* --- where to look --- */

static uint32_t next_known(const Odds *odds, uint32_t from)
{
    while (from < odds->moments.count && !odds->moments.items[from].is_known) from++;
    return from;
}

/* Evenly over time: where much happens at once, the second look goes there if it matters. */
static void look_coarsely(const Odds *odds, OddsNumbers *wanted)
{
    uint32_t count = odds->moments.count, at = 0;
    SimTime end = odds->moments.items[count - 1].time;
    for (uint32_t i = 0; i < ODDS_FIRST; i++) {
        SimTime time = end / (ODDS_FIRST - 1) * i;
        while (at + 1 < count && odds->moments.items[at + 1].time <= time) at++;
        if (i + 1 == ODDS_FIRST) at = count - 1;
        if (wanted->count == 0 || wanted->items[wanted->count - 1] != at)
            array_push(NULL, wanted, at);
    }
}

uint32_t odds_wanted(const Odds *odds, OddsNumbers *wanted)
{
    array_clear(wanted);
    if (!odds->moments.items[0].is_known) look_coarsely(odds, wanted);
    else
        for (uint32_t a = 0, b; (b = next_known(odds, a + 1)) < odds->moments.count; a = b)
            if (b - a > 1 && is_jump(odds, a, b)) array_push(NULL, wanted, a + (b - a) / 2);
    return wanted->count;
}

/* --- the steps --- */

static int height(const Odds *odds, const OddsStep *step)
{
    return abs((int)odds->moments.items[step->at].hits -
               (int)odds->moments.items[step->before].hits);
}

void odds_find_steps(Odds *odds)
{
    array_clear(&odds->steps);
    for (uint32_t a = 0, b; (b = next_known(odds, a + 1)) < odds->moments.count; a = b) {
        OddsStep step = {a, b};
        if (!is_jump(odds, a, b)) continue;
        array_push(NULL, &odds->steps, step);
        for (uint32_t i = odds->steps.count - 1; i > 0; i--) {
            OddsStep *pair = &odds->steps.items[i - 1];
            if (height(odds, &pair[0]) >= height(odds, &pair[1])) break;
            step = pair[0];
            pair[0] = pair[1];
            pair[1] = step;
        }
    }
}
