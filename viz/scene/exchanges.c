/* exchanges.c -- pairs the requests of a script with their redirects and replies; see exchanges.h. */
#include "viz/scene/exchanges.h"

#include "sim/trace/record.h"
#include "viz/scene/exchange_labels.h"
#include "viz/scene/request.h"

#include <string.h>

#define REQUESTS_MAX 2000u
#define HOPS_MAX     16u /* most redirects that are followed for one command */
#define NEIGHBOURS   64  /* most index entries searched between an ASKING and its request */

typedef struct Search {
    const RunIndex *index;
    const TraceState *state;
    const ExchangeQuery *query;
    Exchange *found; /* the request-reply pairs found so far, oldest first */
    uint32_t count, most;
} Search;

/* A command of the script, with its redirects and its reply, even if those come after the moment shown. */
typedef struct Call {
    uint32_t position;              /* the index of the request in RunIndex.calls */
    const IndexEntry *sent, *ended; /* request and reply; `ended` is NULL if none is recorded */
    TraceText command, key;
    const Redirect *redirects[HOPS_MAX];
    uint32_t redirect_count;
} Call;

/* --- the records of a call --- */

static bool is_request(const IndexEntry *entry)
{
    return entry->call != 0 && !entry->is_end;
}

/* Returns the text of the record that `entry` indexes: the command of a request, or the contents of a reply. */
static TraceText text_of(const RunIndex *index, const IndexEntry *entry, bool *is_operator)
{
    TraceRecord record;
    trace_get(index->records.trace, entry->seq, &record);
    if (is_operator) *is_operator = record.type == TRACE_CALL_SENT;
    if (record.type == TRACE_CALL_SENT) return record.u.CALL_SENT.command;
    if (record.type == TRACE_CALL_REPLIED) return record.u.CALL_REPLIED.reply;
    if (record.type == TRACE_REQUEST_SENT) return record.u.REQUEST_SENT.command;
    return record.u.REQUEST_ENDED.reply;
}

static const IndexEntry *end_of(const IndexEntries *calls, uint32_t position)
{
    for (uint32_t i = position + 1; i < calls->count; i++) {
        if (calls->items[i].is_end && calls->items[i].call == calls->items[position].call)
            return &calls->items[i];
    }
    return NULL;
}

/* Returns the next (`step` 1) or previous (-1) request of the same client to the same node as the request at index
 * `position`; NULL if there is none nearby. */
static const IndexEntry *neighbour_of(const IndexEntries *calls, uint32_t position, int step)
{
    const IndexEntry *own = &calls->items[position];
    for (int distance = 1; distance <= NEIGHBOURS; distance++) {
        int64_t at = (int64_t)position + (int64_t)distance * step;
        if (at < 0 || at >= calls->count) break;
        const IndexEntry *other = &calls->items[at];
        if (is_request(other) && other->host == own->host && other->to == own->to) return other;
    }
    return NULL;
}

static bool is_asking(TraceText command)
{
    return request_is_word(request_word(command, 0), "asking");
}

/* Collects the redirects that a script's command has followed. A REDIRECTED record does not name its command, so this
 * takes the client's redirects for the command's slot that lead from the node first asked to the node that replied. */
static void find_redirects(const RunIndex *index, Call *call)
{
    int slot = request_key_slot(call->key);
    HostId node = call->sent->to;
    uint64_t end = call->ended ? call->ended->seq : UINT64_MAX;
    uint32_t i = array_until(&index->redirects, call->sent->seq);
    for (; i < index->redirects.count && index->redirects.items[i].seq < end; i++) {
        const Redirect *redirect = &index->redirects.items[i];
        if (redirect->client != call->sent->host || redirect->slot != slot) continue;
        if ((redirect->by != node && node != HOST_NONE) || call->redirect_count == HOPS_MAX)
            continue;
        call->redirects[call->redirect_count++] = redirect;
        node = redirect->to;
    }
    while (call->ended && call->redirect_count > 0 &&
           call->redirects[call->redirect_count - 1]->to != call->ended->to)
        call->redirect_count--;
}

/* --- exchanges --- */

/* Inserts a request-reply pair into the search results, sorted by sending. If they are full, this drops the oldest, so
 * the caller must have checked that the new pair is more recent than that. */
static void insert(Search *search, const Exchange *exchange)
{
    Exchange *found = search->found;
    if (search->count == search->most) memmove(found, found + 1, --search->count * sizeof(*found));
    uint32_t at = search->count++;
    for (; at > 0 && found[at - 1].sent > exchange->sent; at--) found[at] = found[at - 1];
    found[at] = *exchange;
}

static bool is_too_old(const Search *search, uint64_t sent)
{
    return search->count == search->most && sent < search->found[0].sent;
}

static void set_redirect(const Search *search, const Redirect *redirect, Exchange *exchange)
{
    exchange->node = redirect->by;
    if (redirect->seq > search->query->until) return;
    exchange->ended = redirect->seq;
    exchange->ended_at = redirect->time;
    exchange->has_reply = true;
    exchange->end = CLIENT_REDIRECT;
    exchange->is_ask = redirect->ask;
}

/* Fills in the time and outcome of the request's end, and returns the reply's text. Also updates exchange->node,
 * because a client library may have retried the request at another node. */
static TraceText set_end(const Search *search, const IndexEntry *ended, Exchange *exchange)
{
    if (!ended || ended->seq > search->query->until) return trace_text("");
    TraceText reply = text_of(search->index, ended, NULL);
    exchange->ended = ended->seq;
    exchange->ended_at = ended->time;
    exchange->has_reply = ended->end != CLIENT_LOST;
    exchange->is_refused = trace_text_equal(reply, trace_text("connection refused"));
    exchange->end = ended->end;
    exchange->is_ask = request_is_word(request_word(reply, 0), "-ask");
    if (exchange->has_reply && ended->to != HOST_NONE) exchange->node = ended->to;
    return reply;
}

static bool follows_asking(const Search *search, const Call *call)
{
    const IndexEntry *before = neighbour_of(&search->index->calls, call->position, -1);
    return before && is_asking(text_of(search->index, before, NULL));
}

/* Marks a request as unanswered. This is needed when a client library could not reach the target of a redirect: it then
 * reports that redirect as its error, although the target never replied. */
static void drop_reply(Exchange *exchange)
{
    exchange->has_reply = exchange->is_ask = false;
    exchange->end = CLIENT_LOST;
    exchange->redirect_to = HOST_NONE;
    exchange->reply[0] = exchange->reply_type = '\0';
}

static void add_hop(Search *search, const Call *call, uint32_t hop, Exchange exchange)
{
    const ExchangeQuery *query = search->query;
    const Redirect *cause = hop > 0 ? call->redirects[hop - 1] : NULL;
    const Redirect *redirect = hop < call->redirect_count ? call->redirects[hop] : NULL;
    if (cause) {
        exchange.sent = cause->seq;
        exchange.sent_at = cause->time;
        exchange.node = cause->to;
    }
    if (exchange.sent > query->until || is_too_old(search, exchange.sent)) return;
    TraceText reply = trace_text("");
    if (redirect) set_redirect(search, redirect, &exchange);
    else reply = set_end(search, call->ended, &exchange);
    if (query->filter && !query->filter(&exchange, query->context)) return;

    exchange.is_asking = cause ? cause->ask : follows_asking(search, call);
    exchange_label_request(search->state, &exchange);
    if (exchange.has_reply && redirect) exchange_label_redirect(search->state, redirect, &exchange);
    else if (exchange.has_reply) exchange_label_reply(search->state, reply, &exchange);
    if (cause && !redirect && exchange.redirect_to == exchange.node) drop_reply(&exchange);
    insert(search, &exchange);
}

static void add_call(Search *search, uint32_t position)
{
    const IndexEntries *calls = &search->index->calls;
    bool is_operator;
    Call call = {.position = position, .sent = &calls->items[position]};
    call.command = text_of(search->index, call.sent, &is_operator);
    if (is_asking(call.command) && neighbour_of(calls, position, 1)) return;
    call.key = exchange_key(call.command);
    call.ended = end_of(calls, position);
    if (!is_operator) find_redirects(search->index, &call);
    Exchange first = {.client = is_operator ? HOST_NONE : call.sent->host,
                      .node = is_operator ? call.sent->host : call.sent->to,
                      .sent = call.sent->seq,
                      .sent_at = call.sent->time,
                      .end = CLIENT_LOST,
                      .redirect_to = HOST_NONE,
                      .command = call.command,
                      .key = call.key};
    for (uint32_t hop = call.redirect_count + 1; hop-- > 0;) add_hop(search, &call, hop, first);
}

/* Returns true if the operator, not a client, sent this command. The record's host is then the receiving server. */
static bool is_of_operator(const TraceState *state, const IndexEntry *entry)
{
    return entry->host < state->hosts.count &&
           state->hosts.items[entry->host].status != PROCESS_NEVER;
}

uint32_t exchanges_last(const RunIndex *index, const TraceState *state, const ExchangeQuery *query,
                        Exchange *exchanges, uint32_t most)
{
    Search search = {index, state, query, exchanges, 0, most};
    uint32_t first = array_until(&index->calls, query->after), examined = 0;
    for (uint32_t i = array_until(&index->calls, query->until);
         i-- > first && search.count < most;) {
        const IndexEntry *entry = &index->calls.items[i];
        if (!is_request(entry) || (query->skips_operator && is_of_operator(state, entry))) continue;
        if (examined++ == REQUESTS_MAX) break;
        add_call(&search, i);
    }
    return search.count;
}
