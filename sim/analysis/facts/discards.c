/* discards.c -- see discards.h. */
#include "sim/analysis/facts/discards.h"

#include "sim/trace/record.h"

void discards_take(Discards *discards, const TraceState *outline, const TraceRecord *record)
{
    if (record->type != TRACE_WRITES_DISCARDED && record->type != TRACE_WRITES_AT_RISK) return;
    Discard discard = {.seq = record->seq,
                       .time = record->time,
                       .host = record->host,
                       .holder = record->host,
                       .at_risk = discards_at_risk(discards, SIM_TIME_NEVER)};
    if (record->type == TRACE_WRITES_DISCARDED) discard.count = record->u.WRITES_DISCARDED.count;
    else
        discard.at_risk +=
            record->u.WRITES_AT_RISK.count - outline->hosts.items[record->host].observed.at_risk;
    array_push(NULL, discards, discard);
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

void discards_find_survivors(const Discards *discards, Stretch window, uint64_t *hosts)
{
    uint64_t lost[BITSET_WORDS_HOSTS] = {0};
    int64_t change[HOSTS_MAX] = {0};
    uint32_t at;
    array_search(at, 0, discards->count, discards->items[at].time < window.from);
    for (; at < discards->count && discards->items[at].time < window.to; at++) {
        const Discard *entry = &discards->items[at];
        change[entry->host] += (int64_t)entry->at_risk - (at > 0 ? (int64_t)entry[-1].at_risk : 0);
        if (entry->count > 0) bitset_add(lost, entry->host);
    }
    for (uint32_t i = 0; i < HOSTS_MAX; i++)
        if (change[i] < 0 && !bitset_has(lost, i)) bitset_add(hosts, i);
}
