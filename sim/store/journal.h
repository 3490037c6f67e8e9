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

#define WATCHED_KEYS_MAX   64 /* figures can watch this many keys by name, and as many by slot */
#define JOURNAL_VALUE_SIZE 40 /* of a longer string value, only the size is recorded */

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
    uint32_t committed; /* the entries before this index have their final value and cause */
};

int watched_keys_find(const WatchedKeys *watched, Slice name); /* the key's list index, or -1 */
/* Adds a new key to those whose changes are recorded. The caller has checked WATCHED_KEYS_MAX. */
void watched_keys_add(WatchedKeys *watched, Slice name);
/* Returns the key's index in `watched`, or -1. First adds the key if its whole slot is watched and there is room. */
int watched_keys_admit(WatchedKeys *watched, const Key *key);

/* Call when a key has changed or is about to be removed. Returns its uncommitted entry; NULL if no figure shows it. */
JournalEntry *journal_open(Journal *journal, const Key *key);
/* Completes the uncommitted entries with the current values of their keys, and with `change` and `client` as cause. */
void journal_commit(Keyspace *keyspace, KeyChange change, uint32_t client);

#endif
