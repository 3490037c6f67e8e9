/* run_touches.c -- in the index of a run, for which slots clients asked, and which keys there are. */
#include "viz/scene/run_index.h"

#include "sim/base/hash/hash.h"
#include "sim/trace/record.h"
#include "viz/scene/request.h"

#include <string.h>

static void put_hash(KeySet *set, uint64_t hash)
{
    uint32_t mask = set->places.count - 1, at = (uint32_t)hash & mask;
    while (set->places.items[at] != 0 && set->places.items[at] != hash) at = (at + 1) & mask;
    set->count += set->places.items[at] == 0;
    set->places.items[at] = hash;
}

/* False: it was there already. */
static bool add_key(KeySet *set, TraceText key)
{
    uint32_t size = set->places.count, before = set->count;
    if (2 * set->count >= size) {
        KeySet larger = {0};
        uint32_t room = size > 0 ? 2 * size : 1024;
        array_reserve(NULL, &larger.places, room);
        larger.places.count = room;
        memset(larger.places.items, 0, room * sizeof(*larger.places.items));
        for (uint32_t i = 0; i < size; i++) {
            if (set->places.items[i] != 0) put_hash(&larger, set->places.items[i]);
        }
        array_deinit(NULL, &set->places);
        *set = larger;
    }
    put_hash(set, hash_bytes(HASH_START, key.chars, key.size) | 1);
    return set->count > before;
}

/* Commands after which there usually is a key. */
static bool makes_key(TraceText command)
{
    static const char *const words[] = {
        "set",   "setnx", "setex", "mset", "getset", "incr",  "incrby", "decr",    "append", "hset",
        "lpush", "rpush", "sadd",  "zadd", "geoadd", "pfadd", "xadd",   "restore", "hsetex"};
    TraceText word = request_word(command, 0);
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (request_is_word(word, words[i])) return true;
    }
    return false;
}

/* A workload writes the same keys again and again: only the first time tells that there is one. */
static bool may_name_key(RunIndex *index, const TraceRecord *record, SlotTouch touch)
{
    if (record->type == TRACE_READ_ENDED) return false; /* others may have none */
    if (record->type != TRACE_WRITE_ENDED) {
        TraceText command = record->type == TRACE_CALL_SENT ? record->u.CALL_SENT.command
                                                            : record->u.REQUEST_SENT.command;
        bool is_new = makes_key(command) && add_key(&index->ordered, request_key(command));
        if (is_new) array_push(NULL, &index->keys, touch);
        return true;
    }
    const TraceWRITE_ENDED *write = &record->u.WRITE_ENDED;
    bool is_there = write->end == WRITE_ACKED && write->value != 0; /* 0: it was deleted */
    if (!is_there || !add_key(&index->written, write->key)) return false;
    array_push(NULL, &index->keys, touch);
    return true;
}

/* A server without cluster mode: its keys have no slots. */
static bool is_alone(const RunIndex *index, HostId host)
{
    for (uint32_t i = 0; i < index->alone.count; i++) {
        if (index->alone.items[i] == host) return true;
    }
    return false;
}

/* What a workload asked is recorded when it has ended, with its key. */
void run_index_touch(RunIndex *index, const TraceRecord *record)
{
    int slot = record->type == TRACE_CALL_SENT      ? request_slot(record->u.CALL_SENT.command)
               : record->type == TRACE_REQUEST_SENT ? request_slot(record->u.REQUEST_SENT.command)
               : record->type == TRACE_READ_ENDED   ? request_key_slot(record->u.READ_ENDED.key)
                                                    : request_key_slot(record->u.WRITE_ENDED.key);
    HostId server = record->type == TRACE_CALL_SENT      ? record->host
                    : record->type == TRACE_REQUEST_SENT ? record->u.REQUEST_SENT.to
                                                         : HOST_NONE;
    if (slot < 0 || is_alone(index, server)) return;
    SlotTouch touch = {.seq = record->seq, .time = record->time, .slot = (uint16_t)slot};
    paged_push(index->pager, &index->touches, touch);
    if (may_name_key(index, record, touch)) array_push(NULL, &index->namers, touch);
}
