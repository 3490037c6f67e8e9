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

#define WATCHED_KEYS_MAX   64 /* the most keys traced for figures by name; as many more by slot */
#define JOURNAL_VALUE_SIZE 40 /* the longest string value that is traced; else only its size is */

typedef struct WatchedKey {
    Blob name;
    uint16_t slot;
    /* The hosts between which the key last migrated, until the source deletes its copy; otherwise HOST_NONE. */
    HostId source, target;
} WatchedKey;

/* The keys whose changes the trace records for figures. All keyspaces of a run share the list; it never shrinks. */
typedef struct WatchedKeys {
    Mem *mem;
    ARRAY_OF(WatchedKey) keys;
    uint32_t named_count;
    /* A bit set of slots. When a key in one of them changes, it joins the keys whose changes are recorded. */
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
    WatchedKeys *watched; /* the keys whose changes are collected; if NULL, none are */
    ARRAY_OF(JournalEntry) entries;
    uint32_t committed; /* how many of the recorded key changes have their final value and cause */
};

int watched_keys_find(const WatchedKeys *watched, Slice name); /* the key's list index, or -1 */
/* Adds a new key to those whose changes are traced for figures. The caller has checked that the list has room. */
void watched_keys_add(WatchedKeys *watched, Slice name);
/* Returns the key's index among the keys traced for figures, or -1. Adds it first if its slot is traced and it fits. */
int watched_keys_admit(WatchedKeys *watched, const Key *key);

/* Starts to record a change or removal of a key, for figures. Returns the entry, or NULL if no figure shows the key. */
JournalEntry *journal_open(Journal *journal, const Key *key);
/* Finishes the key changes that are being recorded for figures: stores the keys' current values, and the cause. */
void journal_commit(Keyspace *keyspace, KeyChange change, uint32_t client);

#endif
