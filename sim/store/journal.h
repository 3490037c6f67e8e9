/* journal.h -- A Journal collects the changes of the keys that a figure shows ("watched" keys), for the trace
 * (sim/world/observe/watch.h).
 *
 * The keyspace opens an entry when a watched key changes. The code that knows the cause commits the open entries, which
 * fixes their values. So a command yields one entry for each key, however often it touches the key. */
#ifndef STORE_JOURNAL_H
#define STORE_JOURNAL_H

#include "sim/base/bitset.h"
#include "sim/store/keyspace.h"
#include "sim/trace/enums.h"

#define WATCHED_KEYS_MAX   64 /* the most keys watched by name; as many more may be watched by slot */
#define JOURNAL_VALUE_SIZE 40 /* a longer string is summarised */

typedef struct WatchedKey {
    Blob name;
    uint16_t slot;
    /* The hosts of the key's last import, until the source deletes it; else HOST_NONE. */
    HostId source, target;
} WatchedKey;

/* The watched keys, shared by all keyspaces of a run. Keys are never removed. */
typedef struct WatchedKeys {
    Mem *mem;
    ARRAY_OF(WatchedKey) keys;
    uint32_t named_count;
    /* The keys of these slots become watched when they change. */
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)];
} WatchedKeys;

typedef struct JournalEntry {
    uint32_t key;    /* index in WatchedKeys.keys */
    uint32_t client; /* the connection that sent the command; 0 if none */
    KeyChange change;
    bool is_open, exists;
    uint8_t value_size;
    char value[JOURNAL_VALUE_SIZE];
} JournalEntry;

struct Journal {
    WatchedKeys *watched; /* if NULL, nothing is collected */
    ARRAY_OF(JournalEntry) entries;
    uint32_t committed; /* the entries before this index are closed */
};

int watched_keys_find(const WatchedKeys *watched, Slice name); /* its index, or -1 */
/* Watches a key that is not watched yet; the caller has checked the limit. */
void watched_keys_add(WatchedKeys *watched, Slice name);
/* Returns the index of a watched key, or -1. A new key is added if its slot is watched and there is room. */
int watched_keys_admit(WatchedKeys *watched, const Key *key);

/* Call when a key has changed or is about to be removed. Returns its open entry, or NULL if it is not watched. */
JournalEntry *journal_open(Journal *journal, const Key *key);
/* Closes the open entries with this cause. */
void journal_commit(Keyspace *keyspace, KeyChange change, uint32_t client);

#endif
