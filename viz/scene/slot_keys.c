/* slot_keys.c -- see slot_keys.h. */
#include "viz/scene/slot_keys.h"

#include "sim/trace/record.h"
#include "viz/scene/request.h"

#include <stdio.h>
#include <string.h>

#define REPLY_WITHIN 200u /* entries between a request and its reply */
#define WORDS_MAX    400u /* of a MIGRATE or a reply, that are looked at */

/* --- one key --- */

static SlotKey *need_key(SlotKeys *keys, TraceText name, bool is_at_target)
{
    if (name.size == 0 || name.size >= SLOT_KEY_CHARS) return NULL;
    for (uint32_t i = 0; i < keys->count; i++) {
        const char *known = keys->items[i].name;
        if (strlen(known) == name.size && memcmp(known, name.chars, name.size) == 0)
            return &keys->items[i];
    }
    if (keys->count == SLOT_KEYS_MAX) return NULL;
    SlotKey *key = &keys->items[keys->count++];
    *key = (SlotKey){.is_at_target = is_at_target};
    memcpy(key->name, name.chars, name.size);
    return key;
}

/* --- what names them --- */

/* Was the request answered well, as far as the run has come? */
static bool has_worked(const RunIndex *index, uint64_t sent, uint64_t now)
{
    uint32_t at = array_until(&index->calls, sent);
    if (at == 0) return false;
    uint32_t call = index->calls.items[at - 1].call;
    for (uint32_t n = 0; at < index->calls.count && n < REPLY_WITHIN; at++, n++) {
        const IndexEntry *entry = &index->calls.items[at];
        if (entry->seq > now) return false;
        if (entry->call == call && entry->is_end) return entry->end == CLIENT_OK;
    }
    return false;
}

/* A write that worked: the key is there. Reads may ask for keys that nobody has. */
static void name_by_request(const Model *model, const RunIndex *index, const MovingSlot *moving,
                            uint64_t seq, SlotKeys *keys)
{
    TraceRecord record;
    trace_get(model->trace, seq, &record);
    if (record.type == TRACE_WRITE_ENDED) {
        bool is_there = record.u.WRITE_ENDED.end == WRITE_ACKED;
        if (is_there)
            need_key(keys, record.u.WRITE_ENDED.key, record.u.WRITE_ENDED.to == moving->target);
        return;
    }
    bool is_call = record.type == TRACE_CALL_SENT;
    TraceText command = is_call ? record.u.CALL_SENT.command : record.u.REQUEST_SENT.command;
    HostId to = is_call ? record.host : record.u.REQUEST_SENT.to;
    bool is_set = request_is_word(request_word(command, 0), "set") &&
                  has_worked(index, seq, model->state.seq);
    if (is_set) need_key(keys, request_key(command), to == moving->target);
}

/* The reply to GETKEYSINSLOT: "*2\n  $one\n  $two". */
static void name_by_list(TraceText reply, bool is_at_target, SlotKeys *keys)
{
    for (uint32_t at = 0; at < reply.size;) {
        const char *line = reply.chars + at;
        const char *end = memchr(line, '\n', reply.size - at);
        uint32_t size = end ? (uint32_t)(end - line) : reply.size - at;
        at += size + 1;
        while (size > 0 && *line == ' ') line++, size--;
        if (size > 1 && *line == '$') need_key(keys, (TraceText){line + 1, size - 1}, is_at_target);
    }
}

/* "MIGRATE host port "" 0 5000 [REPLACE] KEYS a b", or one key in place of the "". */
static void carry(TraceText command, int slot, SimTime time, SlotKeys *keys)
{
    TraceText only = request_word(command, 3);
    bool are_listed = only.size == 0;
    for (uint32_t i = are_listed ? 6 : 3; i < WORDS_MAX; i++) {
        TraceText word = request_word(command, i);
        if (word.size == 0) break;
        if (request_key_slot(word) == slot) {
            SlotKey *key = need_key(keys, word, false);
            if (key) key->is_at_target = true;
            if (key) key->gone = time;
        }
        if (!are_listed) break;
    }
}

static void name_by_order(const Model *model, const MovingSlot *moving, const IndexEntry *reply,
                          SlotKeys *keys)
{
    TraceRecord sent, replied;
    char command[4096];
    trace_get(model->trace, reply->seq, &replied);
    if (reply->end != CLIENT_OK || replied.cause == 0) return;
    trace_get(model->trace, replied.cause, &sent);
    if (sent.type != TRACE_CALL_SENT) return;
    snprintf(command, sizeof(command), "%.*s", (int)sent.u.CALL_SENT.command.size,
             sent.u.CALL_SENT.command.chars);
    TraceText line = {command, (uint32_t)strlen(command)};
    if (request_is_word(request_word(line, 0), "migrate")) {
        if (sent.host == moving->source) carry(line, moving->slot, reply->time, keys);
        return;
    }
    char slot[16];
    snprintf(slot, sizeof(slot), "%u", moving->slot);
    bool is_list = request_is_word(request_word(line, 1), "getkeysinslot") &&
                   request_is_word(request_word(line, 2), slot);
    if (!is_list) return;
    trace_get(model->trace, reply->seq, &replied); /* its text is gone with the next record */
    name_by_list(replied.u.CALL_REPLIED.reply, sent.host == moving->target, keys);
}

/* --- all --- */

/* The first one since slots began to move: before that nobody asked for keys of this one. */
static uint32_t first_order(const RunIndex *index, SimTime since)
{
    uint32_t at;
    array_search(at, 0, index->orders.count, index->orders.items[at].time < since);
    return at;
}

static void name_all(const Model *model, const RunIndex *index, const MovingSlot *moving,
                     SlotKeys *keys)
{
    uint64_t now = model->state.seq;
    uint32_t touch = 0, order = first_order(index, model->migration.nodes.items[0].since);
    for (;;) { /* both lists in the order of the trace, so that numbers never change */
        while (touch < index->namers.count && index->namers.items[touch].slot != moving->slot)
            touch++;
        while (order < index->orders.count && !index->orders.items[order].is_end) order++;
        uint64_t a = touch < index->namers.count ? index->namers.items[touch].seq : UINT64_MAX;
        uint64_t b = order < index->orders.count ? index->orders.items[order].seq : UINT64_MAX;
        if (a > now && b > now) return;
        if (a < b) name_by_request(model, index, moving, a, keys), touch++;
        else name_by_order(model, moving, &index->orders.items[order++], keys);
    }
}

/* Do the names make up what the nodes count? */
static bool are_all_right(const SlotKeys *keys, const MovingSlot *moving)
{
    uint32_t gone = 0;
    for (uint32_t i = 0; i < keys->count; i++) gone += keys->items[i].is_at_target;
    return gone <= moving->target_keys && keys->count - gone <= moving->source_keys;
}

static void find_prefix(SlotKeys *keys)
{
    const char *first = keys->items[0].name;
    uint32_t prefix = (uint32_t)strlen(first);
    for (uint32_t i = 1; i < keys->count; i++) {
        const char *name = keys->items[i].name;
        uint32_t same = 0;
        while (same < prefix && name[same] && name[same] == first[same]) same++;
        if (name[0]) prefix = same;
    }
    /* Not into a word or number: "user:1" and "user:12" differ behind the colon. */
    while (prefix > 0 && !strchr(":}.-/_", first[prefix - 1])) prefix--;
    keys->prefix = prefix;
}

void slot_keys_find(const Model *model, const RunIndex *index, const MovingSlot *moving,
                    SlotKeys *keys)
{
    memset(keys, 0, sizeof(*keys));
    if (index) name_all(model, index, moving, keys);
    keys->total = moving->source_keys + moving->target_keys;
    if (!are_all_right(keys, moving)) memset(keys->items, 0, sizeof(keys->items)), keys->count = 0;
    uint32_t gone = 0;
    for (uint32_t i = 0; i < keys->count; i++) gone += keys->items[i].is_at_target;
    while (keys->count < keys->total && keys->count < SLOT_KEYS_MAX) { /* nameless ones */
        bool is_at_target = gone < moving->target_keys;
        keys->items[keys->count++].is_at_target = is_at_target;
        gone += is_at_target;
    }
    if (keys->count > 0) find_prefix(keys);
}
