/* programs.c -- This file adds the replies, errors and outages of real clients to the metrics (metrics.h). */
#include "sim/analysis/metrics/metrics_internal.h"
#include "sim/trace/real_end.h"
#include "sim/trace/record.h"

static uint32_t number_of(uint32_t index)
{
    return HOSTS_MAX - 1 - index;
}

/* Returns a real client's index in measure->programs, adding it if new. Clients past the limit share one entry. */
static uint32_t index_of(Metrics *measure, TraceText name)
{
    ProgramMetrics added = {0};
    for (uint32_t i = 0; i < measure->programs.count; i++) {
        const Text *known = &measure->programs.items[i].name;
        if (trace_text_equal((TraceText){text_chars(known), known->size}, name) ||
            i == REAL_PROGRAMS_MAX)
            return i;
    }
    text_append_bytes(&added.name, name.chars, name.size);
    array_push(NULL, &measure->programs, added);
    return measure->programs.count - 1;
}

static void count(Metrics *measure, const TraceRecord *record, TraceText program, uint32_t what,
                  uint32_t amount)
{
    uint32_t client = number_of(index_of(measure, program)) | OF_CLIENT;
    SimSpan took = record->type == TRACE_REAL_REPLIES ? record->u.REAL_REPLIES.took : 0;
    Stretch span = {took < record->time ? record->time - took : 0, record->time};
    request_log_add(measure->requests, client & ~OF_CLIENT, span, what, amount, 0);
    if (measure->totals) {
        measure->totals[what] += amount;
        return;
    }
    tally_add(&measure->by_machine, record->time, client << WHAT_BITS | what, amount);
    if (record->host != HOST_NONE)
        tally_add(&measure->by_machine, record->time, (uint32_t)record->host << WHAT_BITS | what,
                  amount);
}

static void take_errors(Metrics *measure, const TraceRecord *record)
{
    static const What whats[REAL_END_COUNT] = {
        [REAL_DENIED] = WHAT_denied,   [REAL_REJECTED] = WHAT_denied,
        [REAL_UNKNOWN] = WHAT_unknown, [REAL_UNANSWERED] = WHAT_unanswered,
        [REAL_MOVED] = WHAT_moved,     [REAL_ASKED] = WHAT_asked,
        [REAL_CLOSED] = WHAT_closed,   [REAL_REFUSED] = WHAT_refused};
    const TraceREAL_ERRORS *errors = &record->u.REAL_ERRORS;
    if (errors->end < REAL_END_COUNT)
        count(measure, record, errors->program, whats[errors->end], errors->count);
}

static void take_outage(Metrics *measure, const TraceRecord *record)
{
    const TraceREAL_OUTAGE *outage = &record->u.REAL_OUTAGE;
    SimTime from = outage->span < record->time ? record->time - outage->span : 0;
    uint32_t index = index_of(measure, outage->program);
    stretches_add(&measure->programs.items[index].vain, from, record->time);
    stretches_add(&measure->vain, from, record->time);
    if (!outage->recovered) measure->real_outage_at = record->time;
}

void programs_take(Metrics *measure, const TraceRecord *record)
{
    const TraceREAL_REPLIES *replies = &record->u.REAL_REPLIES;
    if (record->type == TRACE_REAL_ERRORS) take_errors(measure, record);
    else if (record->type == TRACE_REAL_OUTAGE) take_outage(measure, record);
    else count(measure, record, replies->program, bin_of(replies->took), replies->count);
    measure->has_clients = true;
    if (measure->first == SIM_TIME_NEVER) measure->first = record->time;
    measure->last = record->time;
}

const Stretches *programs_outages(const Metrics *measure, uint32_t number)
{
    uint32_t index = number_of(number);
    return index < measure->programs.count ? &measure->programs.items[index].vain : NULL;
}

void programs_deinit(Metrics *measure)
{
    for (uint32_t i = 0; i < measure->programs.count; i++) {
        text_deinit(&measure->programs.items[i].name);
        array_deinit(NULL, &measure->programs.items[i].vain);
    }
    array_deinit(NULL, &measure->programs);
}

uint32_t metrics_program_count(const Metrics *measure)
{
    return measure->programs.count;
}

const char *metrics_program(const Metrics *measure, uint32_t index, uint32_t *number)
{
    SIM_ASSERT(index < measure->programs.count);
    *number = number_of(index);
    return text_chars(&measure->programs.items[index].name);
}
