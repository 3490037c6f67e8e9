/* journal.h -- changes of watched keys, collected for the trace (sim/world/observe/watch.h).
 *
 * The keyspace opens an entry when a watched key changes. The code that knows the cause commits the open
 * entries, which fixes their values. So a command yields one entry for each key, however often it
 * touches it. */
#ifndef STORE_JOURNAL_H
#define STORE_JOURNAL_H

#include "sim/base/bitset.h"
#include "sim/store/keyspace.h"
#include "sim/trace/enums.h"

#define WATCHED_KEYS_MAX   64 /* watched by name; as many again may be watched for their slot */
#define JOURNAL_VALUE_SIZE 40 /* a longer string is summarised */

typedef struct WatchedKey {
    Blob name;
    uint16_t slot;
    HostId source, target; /* of its last import, until the source deletes it; else HOST_NONE */
} WatchedKey;

/* Shared by all keyspaces of a run. Keys are only added. */
typedef struct WatchedKeys {
    Mem *mem;
    ARRAY_OF(WatchedKey) keys;
    uint32_t named_count;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* their keys become watched when they change */
} WatchedKeys;

typedef struct JournalEntry {
    uint32_t key;    /* index in WatchedKeys.keys */
    uint32_t client; /* the connection of the command; 0: none */
    KeyChange change;
    bool is_open, exists;
    uint8_t value_size;
    char value[JOURNAL_VALUE_SIZE];
} JournalEntry;

struct Journal {
    WatchedKeys *watched; /* NULL: nothing is collected */
    ARRAY_OF(JournalEntry) entries;
    uint32_t committed; /* the entries before this one are not open */
};

int watched_keys_find(const WatchedKeys *watched, Slice name); /* its index, or -1 */
/* Watches a key that is not watched yet; the caller has checked the limit. */
void watched_keys_add(WatchedKeys *watched, Slice name);
/* The index of the key, which is added if its slot is watched and there is room; else -1. */
int watched_keys_admit(WatchedKeys *watched, const Key *key);

/* The key is about to be removed, or has changed. Returns its open entry; NULL if it is not watched. */
JournalEntry *journal_open(Journal *journal, const Key *key);
/* Closes the open entries with this cause. */
void journal_commit(Keyspace *keyspace, KeyChange change, uint32_t client);

#endif
