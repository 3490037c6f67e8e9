/* callstats.c -- counts and durations of commands (callstats.h). */
#include "sim/server/admin/callstats.h"

#include "sim/server/server_internal.h"

#include <inttypes.h>

static CallStat *find(const CallStats *stats, const CommandRow *row)
{
    for (uint32_t i = 0; i < stats->count; i++) {
        if (stats->items[i].row == row) return &stats->items[i];
    }
    return NULL;
}

static CallStat *need(Request *request)
{
    CallStats *stats = &request->server->callstats;
    CallStat *stat = find(stats, request->row);
    if (stat) return stat;
    array_push(request->server->mem, stats, (CallStat){.row = request->row});
    return &stats->items[stats->count - 1];
}

/* hdr_value_at: a duration is kept by its first eight binary digits. */
static SimSpan longest_like(SimSpan duration)
{
    uint32_t shift = 0;
    while (duration >> shift > 255) shift++;
    return (((duration >> shift) + 1) << shift) - 1;
}

static SimSpan shortest_like(SimSpan duration)
{
    uint32_t shift = 0;
    while (duration >> shift > 255) shift++;
    return duration >> shift << shift;
}

static void count_duration(CallStat *stat, SimSpan duration, Mem *mem)
{
    uint32_t at;
    SimSpan whole_us = duration / SIM_US * SIM_US;
    SimSpan longest = longest_like(whole_us ? whole_us : 1);
    array_search(at, 0, stat->buckets.count, stat->buckets.items[at].longest < longest);
    if (at == stat->buckets.count || stat->buckets.items[at].longest != longest) {
        array_push(mem, &stat->buckets, (CallBucket){0});
        for (uint32_t i = stat->buckets.count - 1; i > at; i--)
            stat->buckets.items[i] = stat->buckets.items[i - 1];
        stat->buckets.items[at] = (CallBucket){.longest = longest};
    }
    stat->buckets.items[at].count++;
}

void callstats_called(Request *request, SimSpan duration, bool failed)
{
    CallStat *stat = need(request);
    stat->calls++;
    stat->total += duration;
    stat->failed += failed;
    if (request->server->tracks_latency) count_duration(stat, duration, request->server->mem);
}

void callstats_clear(CallStats *stats, Mem *mem)
{
    for (uint32_t i = 0; i < stats->count; i++) array_deinit(mem, &stats->items[i].buckets);
    array_deinit(mem, stats);
}

void callstats_rejected(Request *request)
{
    if (request->row) need(request)->rejected++;
}

void callstats_append(const CallStats *stats, Text *out)
{
    for (uint32_t i = 0; i < stats->count; i++) {
        const CallStat *stat = &stats->items[i];
        uint64_t us = stat->total / SIM_US;
        uint64_t hundredths = stat->calls ? us * 100 / stat->calls : 0; /* rounded down */
        text_append(out,
                    "cmdstat_%s:calls=%" PRIu64 ",usec=%" PRIu64 ",usec_per_call=%" PRIu64
                    ".%02" PRIu64 ",rejected_calls=%" PRIu64 ",failed_calls=%" PRIu64 "\r\n",
                    stat->row->name, stat->calls, us, hundredths / 100, hundredths % 100,
                    stat->rejected, stat->failed);
    }
}

/* --- INFO latencystats --- */

/* Millionths of all calls: "99.9" is 999000. Digits beyond that are passed over. */
static uint64_t read_millionths(Slice percentile)
{
    uint64_t value = 0, digits = 0;
    bool is_fraction = false;
    for (uint32_t i = 0; i < percentile.size && digits < 4; i++) {
        if (percentile.chars[i] == '.') is_fraction = true;
        else value = value * 10 + (uint64_t)(percentile.chars[i] - '0');
        digits += is_fraction && percentile.chars[i] != '.';
    }
    for (; digits < 4; digits++) value *= 10;
    return value;
}

/* hdr_value_at_percentile */
static SimSpan duration_at(const CallStat *stat, uint64_t millionths)
{
    uint64_t total = 0, seen = 0;
    for (uint32_t i = 0; i < stat->buckets.count; i++) total += stat->buckets.items[i].count;
    uint64_t wanted = (total * millionths + 500000) / 1000000;
    if (wanted == 0) wanted = 1;
    for (uint32_t i = 0; i < stat->buckets.count; i++) {
        seen += stat->buckets.items[i].count;
        if (seen < wanted) continue;
        SimSpan longest = stat->buckets.items[i].longest;
        return millionths > 0 ? longest : shortest_like(longest);
    }
    return 0;
}

static void append_latency(const CallStat *stat, Slice percentiles, Text *out)
{
    text_append(out, "latency_percentiles_usec_%s:", stat->row->name);
    const char *separator = "";
    for (uint32_t at = 0; at < percentiles.size;) {
        uint32_t end = at; /* one blank parts them: settings.c */
        while (end < percentiles.size && percentiles.chars[end] != ' ') end++;
        Slice word = {percentiles.chars + at, end - at};
        SimSpan span = duration_at(stat, read_millionths(word));
        text_append(out, "%sp%.*s=%" PRIu64 ".%03" PRIu64, separator, (int)word.size, word.chars,
                    span / SIM_US, span % SIM_US);
        separator = ",";
        at = end + 1;
    }
    text_append(out, "\r\n");
}

void callstats_append_latencies(const CallStats *stats, Slice percentiles, Text *out)
{
    for (uint32_t i = 0; i < stats->count; i++)
        if (stats->items[i].buckets.count > 0) append_latency(&stats->items[i], percentiles, out);
}

/* --- LATENCY HISTOGRAM [command...] --- */

/* The steps are 1024 ns, twice that, ..., each as wide as two digits can tell. */
static SimSpan step_end(uint32_t step)
{
    SimSpan start = (SimSpan)1024 << step;
    return start + start / 128 - 1;
}

static void reply_histogram(Reply *reply, const CallStat *stat)
{
    uint64_t seen = 0;
    uint32_t pairs = 0, at = 0;
    reply_bulk_text(reply, stat->row->name);
    reply_map(reply, 2);
    reply_bulk_text(reply, "calls");
    reply_integer(reply, (int64_t)stat->calls);
    reply_bulk_text(reply, "histogram_usec");
    uint32_t mark = reply_mark(reply);
    for (uint32_t step = 0; at < stat->buckets.count; step++) {
        uint64_t before = seen;
        while (at < stat->buckets.count && stat->buckets.items[at].longest <= step_end(step))
            seen += stat->buckets.items[at++].count;
        if (seen == before) continue;
        reply_integer(reply, (int64_t)(step_end(step) / SIM_US));
        reply_integer(reply, (int64_t)seen);
        pairs++;
    }
    reply_map_at(reply, mark, pairs);
}

static bool is_wanted(const Request *request, const CommandRow *row)
{
    for (uint32_t i = 2; i < request->argc; i++) {
        if (slice_is(request->argv[i], row->name)) return true;
    }
    return request->argc == 2;
}

void latency_histogram(Request *request)
{
    Reply *reply = &request->client->reply;
    const CallStats *stats = &request->server->callstats;
    uint32_t mark = reply_mark(reply), count = 0;
    for (uint32_t i = 0; i < stats->count; i++) {
        if (stats->items[i].buckets.count == 0 || !is_wanted(request, stats->items[i].row))
            continue;
        reply_histogram(reply, &stats->items[i]);
        count++;
    }
    reply_map_at(reply, mark, count);
}
