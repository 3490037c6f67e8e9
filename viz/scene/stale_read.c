/* stale_read.c -- detects reads that a replica answered with an outdated value; see stale_read.h. */
#include "viz/scene/stale_read.h"

#include "viz/scene/request.h"

typedef struct KeyWrite {
    TraceText key;
    KeyState state;
} KeyWrite;

static bool is_pending_write(const Exchange *exchange, const void *context)
{
    const KeyWrite *write = context;
    return exchange->node == write->state.host && exchange->sent < write->state.seq &&
           !exchange->ended &&
           (trace_text_equal(exchange->key, write->key) ||
            request_is_word(request_word(exchange->command, 0), "exec"));
}

static bool depends_on_value(const Exchange *read)
{
    static const char *const others[] = {"exists", "type",       "touch",      "ttl",
                                         "pttl",   "expiretime", "pexpiretime"};
    for (size_t i = 0; i < ARRAY_LENGTH(others); i++) {
        if (request_is_word(request_word(read->command, 0), others[i])) return false;
    }
    return true;
}

bool stale_read_detect(const RunIndex *index, const TraceState *state, const Exchange *read,
                       HostId primary)
{
    if (primary == HOST_NONE || !read->has_reply || read->end != CLIENT_OK) return false;
    const WatchedIndex *watched = &index->watched;
    KeyState own = watched_state(watched, read->key, read->node, read->sent);
    KeyState newest = watched_state(watched, read->key, primary, read->sent);
    if (!newest.exists && newest.change != KEY_STORED) return false;
    if (own.exists && newest.exists && !depends_on_value(read)) return false;
    bool is_old = watched_state(watched, read->key, read->node, read->ended).seq == own.seq ||
                  trace_text_equal(trace_text(read->reply), own.value);
    if (!is_old || trace_text_equal(own.value, newest.value)) return false;

    KeyWrite write = {read->key, newest};
    ExchangeQuery query = {0, read->sent, true, is_pending_write, &write};
    Exchange pending;
    return exchanges_last(index, state, &query, &pending, 1) == 0;
}
