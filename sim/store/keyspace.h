/* keyspace.h -- the keys of one server, by name and by slot, with their expiry and who
 * watches them.
 *
 * Times are Unix milliseconds of virtual time (NodeEnv.now + the run's base). Keys of a slot stand
 * in the order they were created, and walks go slot by slot; the expiry cycle alone goes by the
 * places of the table, as redis-server does. All memory comes from one Mem. Values belong to their
 * key.
 *
 * A Keyspace is one database. keyspace_create makes database 0, which owns the others. They share
 * settings, work, events, changes, hidden slots and the memory count; the journal, libraries and
 * open slots are those of database 0.
 *
 *   keyspace.c  keys            value.h    the five types of values
 *   events.h    what is told of keys
 *   journal.h   changes of the keys that a figure shows
 *   provenance.h which writes the keys contain
 *   keyscan.h   the keys in the order of a real server's tables */
#ifndef STORE_KEYSPACE_H
#define STORE_KEYSPACE_H

#include "sim/base/ids.h"
#include "sim/base/rng.h"
#include "sim/store/events.h"
#include "sim/store/hash_order.h"
#include "sim/store/provenance/tombstones.h"
#include "sim/store/value.h"
#include "sim/store/work.h"
#include "sim/trace/enums.h"

/* One block with its name. What a search compares lies at the end, next to the name. */
typedef struct Key {
    Value value;
    uint64_t expire_ms;  /* 0: never */
    uint64_t touched_ms; /* last access, for OBJECT IDLETIME */
    uint64_t memory;     /* what it counts in keyspace_memory */
    uint32_t used_min;   /* eviction.h: minute of the last use that was counted; 0 never */
    uint32_t
        expiring_rank; /* 1 + its index among the hashes with fields that expire; 0: it is none */
    struct Key *slot_prev, *slot_next; /* keys of one slot, oldest first */
    struct Key *table_next;            /* keys of one place of the table */
    uint32_t table_hash;               /* the low half of key_hash */
    uint32_t size;                     /* of the name */
    uint16_t slot;
    uint8_t frequency;
    char name[];
} Key;

uint64_t key_hash(const Key *key); /* of its name */

typedef struct Keyspace Keyspace; /* opaque; sim/store/keyspace.c */

Keyspace *keyspace_create(Mem *mem);
void keyspace_destroy(Keyspace *keyspace); /* NULL is allowed */

/* These take any database of the server. */
void keyspace_set_database_count(Keyspace *keyspace, uint32_t count); /* 1 at first */
uint32_t keyspace_database_count(const Keyspace *keyspace);
Keyspace *keyspace_database(Keyspace *keyspace, uint32_t number); /* created at its first use */
Keyspace *keyspace_find_database(const Keyspace *keyspace, uint32_t number); /* NULL: never used */
uint32_t keyspace_total_count(const Keyspace *keyspace);   /* keys in all databases */
uint32_t keyspace_total_expires(const Keyspace *keyspace); /* those with an expiry */
void keyspace_clear_all(Keyspace *keyspace);

/* A hash of the name and the database. */
uint64_t keyspace_key_id(const Keyspace *keyspace, const Key *key);
uint32_t keyspace_number(const Keyspace *keyspace);
/* The used database with the next higher number; NULL after the last. */
Keyspace *keyspace_next_database(const Keyspace *keyspace);

/* The key as it stands, an expired one included; NULL when there is none. */
Key *keyspace_find(const Keyspace *keyspace, Slice name);
static inline bool key_is_expired(const Key *key, uint64_t now_ms)
{
    return key->expire_ms != 0 && now_ms >= key->expire_ms;
}
/* Starts to load what keyspace_add will read for this name; best called one key ahead. It changes no result. */
void keyspace_prefetch(Keyspace *keyspace, Slice name);
/* The same for keyspace_find with the first of these names, whose cache misses then overlap. */
void keyspace_prefetch_several(const Keyspace *keyspace, const Slice *names, uint32_t count);
/* A new key without a value (VALUE_NONE), which the caller fills in; it must not exist. */
Key *keyspace_add(Keyspace *keyspace, Slice name);
void keyspace_remove(Keyspace *keyspace, Key *key); /* with its value */
/* The same for a cause other than the command that is being executed. */
void keyspace_remove_as(Keyspace *keyspace, Key *key, KeyChange change);
typedef struct Journal Journal; /* journal.h */
Journal *keyspace_journal(Keyspace *keyspace);
/* Which writes a copy of the data contains (provenance.h); 0: none. */
typedef uint64_t Lineage;
typedef ARRAY_OF(Lineage) Lineages;
typedef struct Provenance Provenance;
typedef struct DataOrigin { /* of all databases */
    Lineage lineage;
    Provenance *provenance; /* NULL: writes are not recorded */
    uint64_t request;       /* the number of the present one */
    HostId host;
    bool is_alone;     /* without cluster mode: its keys are not those of the same name elsewhere */
    bool is_recording; /* a command of a client is running */
    bool skips_new_keys;    /* it is recorded only for keys with earlier recorded writes */
    bool drops_on_request;  /* keys that it drops count as deleted by that client */
    Tombstones *tombstones; /* of the run; may be NULL */
    bool is_client_write;   /* such a command runs, whether or not writes are recorded */
    bool is_restore;        /* it moves a key here, and so does not create one */
} DataOrigin;
DataOrigin *keyspace_origin(Keyspace *keyspace);
/* Tells watchers and statistics that the key's value or expiry has changed. */
void keyspace_touch(Keyspace *keyspace, Key *key);
/* Of all values that change from now on. */
void keyspace_set_limits(Keyspace *keyspace, const ValueLimits *limits);
const ValueLimits *keyspace_limits(const Keyspace *keyspace);
void keyspace_set_expiry(Keyspace *keyspace, Key *key, uint64_t expire_ms); /* 0: never */
void keyspace_clear(Keyspace *keyspace);
/* From now on a thread frees what is removed (lazyfree.c), or the server does it in its own time.
 * Small values are always freed at once. Returns what was so before. */
bool keyspace_free_aside(Keyspace *keyspace, bool on);
uint64_t keyspace_freed_aside(const Keyspace *keyspace); /* how many values so far */
void keyspace_reset_freed_aside(Keyspace *keyspace);
void keyspace_free_value(Keyspace *keyspace, Value *value); /* one that a key had */
Work *keyspace_work(Keyspace *keyspace);                    /* for commands to add to; work.h */
/* What has changed since somebody looked, if somebody wants to know: CLIENT TRACKING. */
typedef struct KeyChanges {
    bool flushed; /* all keys were deleted; the names come later */
    ARRAY_OF(Blob) names;
} KeyChanges;
void keyspace_want_changes(Keyspace *keyspace, bool wanted);
KeyChanges *keyspace_changes(Keyspace *keyspace); /* for the caller to empty */
/* Something has happened to the key of this name. */
void keyspace_tell(Keyspace *keyspace, EventClass class, const char *event, Slice name);
KeyEvents *keyspace_events(Keyspace *keyspace); /* what nobody has published yet */
/* A child process gets the pages of all keys, and of `data` bytes without contents. */
/* fork() stops the process for a time that grows with its memory. */
typedef struct Forks {
    SimSpan mib;      /* what it takes for each MiB of data ... */
    SimSpan mib_work; /* ... and on a core of the usual speed */
    SimSpan latest;
    uint64_t count;
} Forks;
#define FORK_MIB ((SimSpan)10000) /* usual: 10 ms for a GB (docs/reference/fidelity.md) */
Forks *keyspace_forks(Keyspace *keyspace);
void keyspace_work_fork(Keyspace *keyspace, uint64_t data);
void keyspace_drop_slot(Keyspace *keyspace, uint16_t slot); /* in all databases */

/* Slots whose keys clients do not see, because another node owns them still: DBSIZE, KEYS, SCAN and
 * RANDOMKEY pass them over. All others are seen. */
void keyspace_hide(Keyspace *keyspace, const uint64_t *slots);
bool keyspace_is_hidden(const Keyspace *keyspace, uint32_t slot);
/* Slots whose keys await deletion: snapshots omit them. The set is borrowed; NULL: none. */
void keyspace_set_trimmed(Keyspace *keyspace, const uint64_t *slots);
const uint64_t *keyspace_trimmed(const Keyspace *keyspace);
uint32_t keyspace_trimmed_count(const Keyspace *keyspace); /* their keys, in all databases */
/* Keys that clients see, and how many of them have an expiry. */
uint32_t keyspace_seen_count(const Keyspace *keyspace, uint32_t *expires);

uint32_t keyspace_count(const Keyspace *keyspace);
uint32_t keyspace_expires_count(const Keyspace *keyspace); /* keys with an expiry */
/* Keys by slot in all databases together: SLOT_COUNT numbers, for NodeFacts. */
const uint32_t *keyspace_slot_counts(const Keyspace *keyspace);
uint32_t keyspace_count_of_slot(const Keyspace *keyspace, uint16_t slot); /* in this database */
Key *keyspace_first_of_slot(const Keyspace *keyspace, uint16_t slot); /* then slot_next; or NULL */
Key *keyspace_last_of_slot(const Keyspace *keyspace, uint16_t slot);  /* then slot_prev */
/* The table that finds keys by name: how many places it has (a power of two, or 0), and the first
 * key of one, then table_next. */
uint32_t keyspace_places(const Keyspace *keyspace);
Key *keyspace_at_place(const Keyspace *keyspace, uint32_t place);
uint32_t *keyspace_expiry_place(Keyspace *keyspace); /* where the expiry cycle continues */
/* The keys of one slot, or of all, in the order of a real server's hash table. Valid until the next call. */
#define ALL_SLOTS SLOT_COUNT
const HashOrder *keyspace_order(Keyspace *keyspace, uint32_t slot);
/* All keys, slot by slot: the first after NULL; NULL at the end. */
Key *keyspace_next(const Keyspace *keyspace, const Key *key);
/* A walk with keyspace_next that changes no key may call this for each, to load later ones. All zero at first. */
#define KEYS_AHEAD 8
typedef struct KeysAhead {
    const Key *cursors[KEYS_AHEAD];
    uint32_t turn;
} KeysAhead;
void keyspace_prefetch_walk(const Keyspace *keyspace, const Key *key, KeysAhead *ahead);
/* Hashes with fields that expire, as of their last keyspace_touch. The last takes the place of one that leaves. */
uint32_t keyspace_expiring_hash_count(const Keyspace *keyspace);
Key *keyspace_expiring_hash(const Keyspace *keyspace, uint32_t index);
typedef struct FieldExpiry { /* of all databases */
    uint32_t hash_count;
    uint64_t due_ms;                    /* no field expires earlier */
    uint64_t expired, expired_by_cycle; /* fields, for INFO */
} FieldExpiry;
FieldExpiry *keyspace_field_expiry(Keyspace *keyspace);
/* WATCH: a watch is touched by every creation, change, expiry or deletion of its name, whether the
 * key exists or not (touchWatchedKey). Numbers are reused after keyspace_unwatch. */
uint32_t keyspace_watch(Keyspace *keyspace, Slice name);
bool keyspace_watch_touched(const Keyspace *keyspace, uint32_t watch);
void keyspace_unwatch(Keyspace *keyspace, uint32_t watch);

/* Libraries of functions (FUNCTION LOAD) live and travel with the keys, as in an RDB: here only
 * their sources, in the order they were loaded; commands on keys and keyspace_clear pass them over.
 * The version is another one after every change. */
uint32_t keyspace_library_count(const Keyspace *keyspace);
Slice keyspace_library(const Keyspace *keyspace, uint32_t index);
void keyspace_add_library(Keyspace *keyspace, Slice source);
void keyspace_remove_library(Keyspace *keyspace, uint32_t index);
void keyspace_clear_libraries(Keyspace *keyspace);
uint64_t keyspace_libraries_version(const Keyspace *keyspace);

/* Slots that the server migrates or imports travel with the keys, too (sim/server/migration/setslot.c). */
Slice keyspace_open_slots(const Keyspace *keyspace);
void keyspace_set_open_slots(Keyspace *keyspace, Slice open_slots);

/* About what the keys take in a redis-server's memory (docs/reference/fidelity.md); kept up to date by
 * keyspace_touch. */
uint64_t keyspace_memory(const Keyspace *keyspace);
/* Some neighbours in the table of keys, from a random place on; with an expiry only if is_volatile.
 * As many as asked for, or fewer when there are few; at least one if there is any. */
uint32_t keyspace_sample(const Keyspace *keyspace, bool is_volatile, Rng *rng, Key **keys,
                         uint32_t count);

#endif
