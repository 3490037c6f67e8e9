/* discards.c -- see discards.h. */
#include "sim/analysis/facts/discards.h"

#include "sim/trace/record.h"

static void add(Discards *discards, const TraceRecord *record, uint64_t count, uint64_t risk_change)
{
    uint64_t at_risk = discards_at_risk(discards, SIM_TIME_NEVER) + risk_change;
    array_push(NULL, discards,
               ((Discard){record->seq, record->time, count, at_risk, record->host, record->host}));
}

void discards_take(Discards *writes, Discards *keys, const TraceState *outline,
                   const TraceRecord *record)
{
    if (!trace_type_is_observation(record->type) || record->host >= outline->hosts.count) return;
    const Observed *before = &outline->hosts.items[record->host].observed;
    if (record->type == TRACE_WRITES_DISCARDED)
        add(writes, record, record->u.WRITES_DISCARDED.count, 0);
    if (record->type == TRACE_WRITES_AT_RISK)
        add(writes, record, 0, record->u.WRITES_AT_RISK.count - before->at_risk);
    if (record->type == TRACE_KEYS_LOST) add(keys, record, record->u.KEYS_LOST.count, 0);
    if (record->type == TRACE_KEYS_AT_RISK)
        add(keys, record, 0, record->u.KEYS_AT_RISK.count - before->keys_at_risk);
}

uint64_t discards_within(const Discards *discards, HostId host, Stretch window)
{
    uint64_t count = 0;
    uint32_t at;
    array_search(at, 0, discards->count, discards->items[at].time < window.from);
    for (; at < discards->count && discards->items[at].time < window.to; at++)
        if (host == HOST_NONE || discards->items[at].host == host)
            count += discards->items[at].count;
    return count;
}

uint64_t discards_at_risk(const Discards *discards, SimTime time)
{
    uint32_t at;
    array_search(at, 0, discards->count, discards->items[at].time <= time);
    return at > 0 ? discards->items[at - 1].at_risk : 0;
}
