/* watched.c -- indexes the history of the keys whose changes the trace records; see watched.h. */
#include "viz/scene/watched.h"

#include "sim/base/keyslot.h"
#include "sim/trace/record.h"

#include <string.h>

#define KEYS_MAX 256 /* most keys indexed; only a damaged trace can exceed this limit */

typedef struct KeyMark {
    uint64_t seq;
    KeyChange change;
    bool exists;
} KeyMark;

typedef ARRAY_OF(KeyMark) KeyMarks;

typedef struct KeyCopy {
    HostId host;
    KeyMarks marks;
} KeyCopy;

struct KeyHistory {
    Text name;
    uint16_t slot;
    uint64_t first; /* the key's first KEY_CHANGED record */
    ARRAY_OF(KeyCopy) copies;
    KeyMarks writes; /* the key's changes by client writes and by expiry, on any host */
};

static KeyHistory *find_key(const WatchedIndex *index, TraceText name)
{
    for (uint32_t i = 0; i < index->keys.count; i++) {
        KeyHistory *key = &index->keys.items[i];
        if (key->name.size != name.size) continue;
        if (name.size == 0 || memcmp(key->name.chars, name.chars, name.size) == 0) return key;
    }
    return NULL;
}

static KeyCopy *find_copy(const KeyHistory *key, HostId host)
{
    for (uint32_t i = 0; key && i < key->copies.count; i++) {
        if (key->copies.items[i].host == host) return &key->copies.items[i];
    }
    return NULL;
}

/* --- building --- */

static KeyHistory *add_key(WatchedIndex *index, TraceText name, uint64_t seq)
{
    if (index->keys.count == KEYS_MAX) return NULL;
    KeyHistory key = {.first = seq};
    text_append_bytes(&key.name, name.chars, name.size);
    key.slot = keyslot_of(text_chars(&key.name), name.size);
    array_push(NULL, &index->keys, key);
    return &index->keys.items[index->keys.count - 1];
}

void watched_add(WatchedIndex *index, const Trace *trace, const TraceRecord *record)
{
    if (record->type != TRACE_KEY_CHANGED) return;
    const TraceKEY_CHANGED *changed = &record->u.KEY_CHANGED;
    index->trace = trace;
    KeyHistory *key = find_key(index, changed->key);
    if (!key) key = add_key(index, changed->key, record->seq);
    if (!key) return;
    KeyCopy *copy = find_copy(key, record->host);
    if (!copy) {
        array_push(NULL, &key->copies, (KeyCopy){.host = record->host});
        copy = &key->copies.items[key->copies.count - 1];
    }
    KeyMark mark = {record->seq, changed->change, changed->exists};
    array_push(NULL, &copy->marks, mark);
    if (mark.change == KEY_STORED || mark.change == KEY_EXPIRED)
        array_push(NULL, &key->writes, mark);
}

void watched_deinit(WatchedIndex *index)
{
    for (uint32_t i = 0; i < index->keys.count; i++) {
        KeyHistory *key = &index->keys.items[i];
        for (uint32_t k = 0; k < key->copies.count; k++)
            array_deinit(NULL, &key->copies.items[k].marks);
        array_deinit(NULL, &key->copies);
        array_deinit(NULL, &key->writes);
        text_deinit(&key->name);
    }
    array_deinit(NULL, &index->keys);
}

/* --- queries --- */

static const KeyMark *last_mark(const KeyMarks *marks, uint64_t seq)
{
    uint32_t count = array_until(marks, seq);
    return count > 0 ? &marks->items[count - 1] : NULL;
}

static KeyState state_of(const WatchedIndex *index, const KeyCopy *copy, uint64_t seq)
{
    const KeyMark *mark = copy ? last_mark(&copy->marks, seq) : NULL;
    if (!mark) return (KeyState){.value = {"", 0}, .host = HOST_NONE, .from = HOST_NONE};
    TraceRecord record;
    trace_get(index->trace, mark->seq, &record);
    return (KeyState){.seq = mark->seq,
                      .time = record.time,
                      .value = record.u.KEY_CHANGED.value,
                      .change = mark->change,
                      .host = copy->host,
                      .from = record.u.KEY_CHANGED.from,
                      .exists = mark->exists};
}

KeyState watched_state(const WatchedIndex *index, TraceText key, HostId host, uint64_t seq)
{
    return state_of(index, find_copy(find_key(index, key), host), seq);
}

uint32_t watched_in_slot(const WatchedIndex *index, uint16_t slot, uint64_t seq, TraceText *keys,
                         uint32_t most)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < index->keys.count && count < most; i++) {
        const KeyHistory *key = &index->keys.items[i];
        if (key->slot == slot && key->first <= seq)
            keys[count++] = (TraceText){text_chars(&key->name), key->name.size};
    }
    return count;
}

/* Returns true if the removal `mark` explains a key's loss better than the removal `other`. A removal that a replica
 * only copied from its primary ranks lowest; otherwise the later removal wins. */
static bool explains_better(const KeyMark *mark, const KeyMark *other)
{
    bool is_copy = mark->change == KEY_REPLICATED, other_is_copy = other->change == KEY_REPLICATED;
    return is_copy != other_is_copy ? other_is_copy : mark->seq > other->seq;
}

bool watched_is_lost(const WatchedIndex *index, TraceText key, uint64_t seq, KeyState *last)
{
    const KeyHistory *history = find_key(index, key);
    const KeyMark *write = history ? last_mark(&history->writes, seq) : NULL;
    if (!history || (write && !write->exists)) return false;
    const KeyCopy *place = NULL;
    const KeyMark *removal = NULL;
    for (uint32_t i = 0; i < history->copies.count; i++) {
        const KeyMark *mark = last_mark(&history->copies.items[i].marks, seq);
        if (!mark) continue;
        if (mark->exists) return false;
        if (removal && !explains_better(mark, removal)) continue;
        removal = mark;
        place = &history->copies.items[i];
    }
    if (!removal) return false;
    *last = state_of(index, place, removal->seq);
    last->value = state_of(index, place, removal->seq - 1).value;
    return true;
}
