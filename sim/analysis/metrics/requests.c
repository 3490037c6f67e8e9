/* requests.c -- This file logs when each request was sent and ended, and answers queries on that log (requests.h). */
#include "sim/analysis/metrics/requests.h"

#include "sim/analysis/metrics/metrics_internal.h"
#include "sim/trace/record.h"

#define GROUP_REQUESTS 64U

/* A request that ended without delay, as most do. It holds running totals, so a query need not visit each request. */
typedef struct PromptRequest {
    SimTime sent, ended;
    uint64_t served, failed; /* sums over the prompt requests up to and including this one */
} PromptRequest;

typedef struct SlowRequest {
    SimTime sent, ended;
    uint32_t weight;
    RequestClass result;
} SlowRequest;

typedef struct ClientLog {
    uint32_t number;
    PAGED_ARRAY_OF(PromptRequest) prompt; /* sorted by sending time */
    ARRAY_OF(SimTime) groups;             /* the sending time of every GROUP_REQUESTS-th of those */
    ARRAY_OF(SlowRequest) slow;           /* sorted by end time; unfinished requests are last */
    uint64_t affected;
} ClientLog;

struct RequestLog {
    const Pager *pager;
    ARRAY_OF(ClientLog) clients;
    SimTime pause_end; /* when a server last stopped pausing its clients */
    SimSpan longest_pause;
    SimTime paused_at[HOSTS_MAX];
};

/* --- reading --- */

void requests_enable(Metrics *metrics)
{
    if (!metrics->requests) metrics->requests = mem_alloc(NULL, sizeof(RequestLog));
}

void request_log_set_pager(RequestLog *log, const Pager *pager)
{
    if (log) log->pager = pager;
}

void request_log_destroy(RequestLog *log)
{
    if (!log) return;
    for (uint32_t i = 0; i < log->clients.count; i++) {
        paged_deinit(&log->clients.items[i].prompt);
        array_deinit(NULL, &log->clients.items[i].groups);
        array_deinit(NULL, &log->clients.items[i].slow);
    }
    array_deinit(NULL, &log->clients);
    mem_free(NULL, log, sizeof(*log));
}

static ClientLog *client_log(RequestLog *log, uint32_t number)
{
    uint32_t at = 0;
    while (at < log->clients.count && log->clients.items[at].number != number) at++;
    if (at == log->clients.count) array_push(NULL, &log->clients, (ClientLog){.number = number});
    return &log->clients.items[at];
}

static PromptRequest sums_before(const ClientLog *client, uint32_t index)
{
    return index > 0 ? client->prompt.items[index - 1] : (PromptRequest){0};
}

static void insert_prompt(ClientLog *client, const Pager *pager, PromptRequest request)
{
    uint32_t at = client->prompt.count;
    paged_push(pager, &client->prompt, request);
    PromptRequest *items = client->prompt.items;
    for (; at > 0 && items[at - 1].sent > request.sent; at--) {
        items[at] = items[at - 1];
        items[at].served += request.served;
        items[at].failed += request.failed;
    }
    request.served += sums_before(client, at).served;
    request.failed += sums_before(client, at).failed;
    items[at] = request;
    paged_note_change(&client->prompt, at);
    client->groups.count = at / GROUP_REQUESTS;
    for (uint32_t i = at - at % GROUP_REQUESTS; i < client->prompt.count; i += GROUP_REQUESTS)
        array_push(NULL, &client->groups, items[i].sent);
}

static void drop_pending(ClientLog *client)
{
    while (client->slow.count > 0 &&
           client->slow.items[client->slow.count - 1].ended == SIM_TIME_NEVER)
        client->slow.count--;
}

void request_log_add(RequestLog *log, uint32_t number, Stretch span, uint32_t what, uint32_t weight,
                     SimTime recovered)
{
    bool is_served = what < BIN_COUNT;
    bool has_failed = what == WHAT_denied || what == WHAT_unknown || what == WHAT_unanswered;
    if (!log || (!is_served && !has_failed)) return;
    ClientLog *client = client_log(log, number);
    bool is_delayed = span.to - span.from >= WAITING_MIN || span.from < recovered;
    bool has_ended = span.to != SIM_TIME_NEVER;
    RequestClass result = has_failed && has_ended      ? REQUESTS_FAILED
                          : is_delayed                 ? REQUESTS_DELAYED
                          : span.from < log->pause_end ? REQUESTS_PAUSED
                                                       : REQUESTS_SERVED;
    if (has_ended) drop_pending(client);
    if (has_ended && result <= REQUESTS_DELAYED) client->affected += weight;
    if (is_delayed || result == REQUESTS_PAUSED)
        array_push(NULL, &client->slow, (SlowRequest){span.from, span.to, weight, result});
    else
        insert_prompt(
            client, log->pager,
            (PromptRequest){span.from, span.to, is_served ? weight : 0, is_served ? 0 : weight});
}

void request_log_drop_pending(RequestLog *log)
{
    for (uint32_t i = 0; log && i < log->clients.count; i++) drop_pending(&log->clients.items[i]);
}

void request_log_take_condition(RequestLog *log, const TraceState *outline,
                                const TraceRecord *record)
{
    uint32_t paused = CONDITION_WRITES_PAUSED | CONDITION_ALL_PAUSED;
    if (!log || record->host >= outline->hosts.count) return;
    if (!(outline->hosts.items[record->host].observed.condition & paused)) {
        log->paused_at[record->host] = record->time;
    } else if (!(record->u.SERVER_CONDITION.flags & paused)) {
        SimSpan pause = record->time - log->paused_at[record->host];
        if (pause > log->longest_pause) log->longest_pause = pause;
        log->pause_end = record->time;
    }
}

/* --- queries --- */

uint32_t requests_client_count(const Metrics *metrics)
{
    return metrics->requests->clients.count;
}

static bool hangs_at_end(const Metrics *metrics, const SlowRequest *request)
{
    return request->sent + WAITING_MIN <= metrics->end;
}

RequestClient requests_client(const Metrics *metrics, uint32_t client)
{
    const ClientLog *log = &metrics->requests->clients.items[client];
    RequestClient found = {log->number, "", log->affected};
    if (log->number < metrics->machines.count)
        found.name = metrics_name(metrics, (HostId)log->number);
    for (uint32_t i = 0, number; i < metrics_program_count(metrics); i++) {
        const char *name = metrics_program(metrics, i, &number);
        if (number == log->number) found.name = name;
    }
    for (uint32_t i = log->slow.count; i-- > 0 && log->slow.items[i].ended == SIM_TIME_NEVER;)
        found.affected += hangs_at_end(metrics, &log->slow.items[i]);
    return found;
}

static uint32_t count_sent_before(const ClientLog *client, SimTime time)
{
    uint32_t at;
    array_search(at, 0, client->prompt.count, client->prompt.items[at].sent < time);
    return at;
}

/* Reads only one group of requests, so that a chart of the whole run does not bring them all back into memory. */
static PromptRequest sums_sent_before(const ClientLog *client, SimTime time)
{
    uint32_t group, at;
    array_search(group, 0, client->groups.count, client->groups.items[group] < time);
    if (group == 0) return (PromptRequest){0};
    uint32_t first = (group - 1) * GROUP_REQUESTS;
    uint32_t count = group < client->groups.count ? GROUP_REQUESTS : client->prompt.count - first;
    PromptRequest buffer[GROUP_REQUESTS];
    const PromptRequest *items = client->prompt.items + first;
    const PagedBlock *block = client->prompt.block;
    if (block)
        items = block->pager->peek(block, first * sizeof(*items), count * sizeof(*items), buffer);
    array_search(at, 1, count, items[at].sent < time);
    return items[at - 1];
}

static void add_totals(const ClientLog *client, SimTime now, RequestTotals *totals)
{
    uint32_t settled = count_sent_before(client, now > WAITING_MIN ? now - WAITING_MIN : 0);
    totals->served += sums_before(client, settled).served;
    totals->failed += sums_before(client, settled).failed;
    for (uint32_t i = settled; i < client->prompt.count && client->prompt.items[i].sent <= now;
         i++) {
        PromptRequest request = client->prompt.items[i], before = sums_before(client, i);
        *(request.ended > now ? &totals->waiting : &totals->served) +=
            request.served - before.served;
        *(request.ended > now ? &totals->waiting : &totals->failed) +=
            request.failed - before.failed;
    }
    for (uint32_t i = 0; i < client->slow.count; i++) {
        const SlowRequest *request = &client->slow.items[i];
        if (request->sent > now) continue;
        if (request->ended > now) totals->waiting += request->weight;
        else if (request->result == REQUESTS_FAILED) totals->failed += request->weight;
        else totals->served += request->weight;
        if (request->ended > now && request->sent + WAITING_MIN <= now)
            totals->hanging += request->weight;
    }
}

RequestTotals requests_totals(const Metrics *metrics, uint32_t client, SimTime now)
{
    RequestTotals totals = {0};
    for (uint32_t i = 0; i < requests_client_count(metrics); i++) {
        if (client == i || client == ALL_CLIENTS)
            add_totals(&metrics->requests->clients.items[i], now, &totals);
    }
    return totals;
}

static void add_bins(const Metrics *metrics, const ClientLog *client, Stretch window, SimTime now,
                     RequestBin *bins, uint32_t count)
{
    SimSpan span = window.to - window.from;
    PromptRequest before = sums_sent_before(client, window.from);
    for (uint32_t i = 0; i < count; i++) {
        SimTime end = window.from + span * (i + 1) / count;
        PromptRequest sums = sums_sent_before(client, end);
        bins[i].counts[REQUESTS_SERVED] += sums.served - before.served;
        bins[i].counts[REQUESTS_FAILED] += sums.failed - before.failed;
        before = sums;
    }
    for (uint32_t i = 0; i < client->slow.count; i++) {
        const SlowRequest *request = &client->slow.items[i];
        if (request->sent < window.from || request->sent >= window.to) continue;
        if (request->ended == SIM_TIME_NEVER && !hangs_at_end(metrics, request)) continue;
        bool hangs =
            request->result == REQUESTS_FAILED && request->sent <= now && now < request->ended;
        RequestBin *bin = &bins[(request->sent - window.from) * count / span];
        bin->counts[hangs ? REQUESTS_DELAYED : request->result] += request->weight;
    }
}

void requests_add_bins(const Metrics *metrics, uint32_t client, Stretch window, SimTime now,
                       RequestBin *bins, uint32_t count)
{
    for (uint32_t i = 0; window.from < window.to && i < requests_client_count(metrics); i++) {
        if (client == i || client == ALL_CLIENTS)
            add_bins(metrics, &metrics->requests->clients.items[i], window, now, bins, count);
    }
}

SimSpan requests_longest_pause(const Metrics *metrics)
{
    return metrics->requests->longest_pause;
}
