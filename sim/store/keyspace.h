/* keyspace.h -- A Keyspace is one database of a server. It finds keys by name and by slot, and keeps their expiry times
 * and the watches on them. Every command on data works on a Keyspace.
 *
 * Times are Unix milliseconds of virtual time (NodeEnv.now plus the run's base). Iteration goes slot by slot, and
 * within a slot in order of creation; the expiry cycle goes by hash bucket instead, as in redis-server. All memory
 * comes from one Mem, and each key owns its value.
 *
 * keyspace_create makes database 0, which owns the other databases. They share settings, work counters, events,
 * changes, hidden slots and the memory count. The journal, libraries and open slots are those of database 0. */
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

/* Whether the count of lost keys follows this copy of a key (provenance/key_tracker.h), and where the key came from. */
typedef enum KeyTracking : uint8_t {
    TRACKING_NONE,
    TRACKING_WRITTEN,  /* a client has written the key */
    TRACKING_PRELOADED /* it is an initial or imported key, or one of DEBUG POPULATE */
} KeyTracking;

/* A key and its name share one allocation. The fields that a look-up compares come last, next to the name. */
typedef struct Key {
    Value value;
    uint64_t expire_ms;  /* 0 if the key does not expire */
    uint64_t touched_ms; /* last access, for OBJECT IDLETIME */
    uint64_t memory;     /* the estimated bytes that the key would take in a real server */
    uint32_t used_min;   /* the minute of the last access counted for LFU (eviction.h); 0 if none */
    /* 1 + the key's index in the list of hashes with expiring fields; 0 if it is not in that list. */
    uint32_t expiring_rank;
    struct Key *slot_prev, *slot_next; /* the list of the slot's keys, oldest first */
    struct Key *table_next;            /* the next key in the same hash bucket */
    uint32_t table_hash;               /* the low 32 bits of the hash of the key's name */
    uint32_t size;                     /* the length of `name` */
    uint16_t slot;
    uint8_t frequency;
    KeyTracking tracking;
    uint8_t risk; /* how the key is counted in its host's totals (provenance/key_review.h) */
    char name[];
} Key;

uint64_t key_hash(const Key *key); /* the hash of the key's name */

typedef struct Keyspace Keyspace; /* one database of a server; opaque */

Keyspace *keyspace_create(Mem *mem);
void keyspace_destroy(Keyspace *keyspace); /* NULL is allowed */

/* The functions down to keyspace_clear_part act on the whole server, and accept any of its databases. */
void keyspace_set_database_count(Keyspace *keyspace, uint32_t count); /* the initial count is 1 */
uint32_t keyspace_database_count(const Keyspace *keyspace);
/* Returns the database with this number, and creates it on first use. */
Keyspace *keyspace_database(Keyspace *keyspace, uint32_t number);
/* Returns the database with this number, or NULL if it was never used. */
Keyspace *keyspace_find_database(const Keyspace *keyspace, uint32_t number);
uint32_t keyspace_total_count(const Keyspace *keyspace); /* keys in all databases */
/* Keys with an expiry, in all databases. */
uint32_t keyspace_total_expires(const Keyspace *keyspace);
void keyspace_clear_all(Keyspace *keyspace);
/* Deletes the first `most` keys, as keyspace_clear_all does. Returns how many it has deleted. */
uint32_t keyspace_clear_part(Keyspace *keyspace, uint32_t most);

/* Returns a hash of the key's name and database number, which identifies the key on every server. */
uint64_t keyspace_key_id(const Keyspace *keyspace, const Key *key);
uint32_t keyspace_number(const Keyspace *keyspace);
/* The used database with the next higher number; NULL after the last. */
Keyspace *keyspace_next_database(const Keyspace *keyspace);

/* Returns the key, even if it has expired, or NULL if it does not exist. */
Key *keyspace_find(const Keyspace *keyspace, Slice name);
static inline bool key_is_expired(const Key *key, uint64_t now_ms)
{
    return key->expire_ms != 0 && now_ms >= key->expire_ms;
}
/* Prefetches the memory that keyspace_add will read for this name; best called one key ahead. It changes no result. */
void keyspace_prefetch(Keyspace *keyspace, Slice name);
/* Prefetches what keyspace_find will read for the first few of these names, so that their cache misses overlap. */
void keyspace_prefetch_several(const Keyspace *keyspace, const Slice *names, uint32_t count);
/* Creates a key without a value (VALUE_NONE), which the caller fills in. The name must not exist yet. */
Key *keyspace_add(Keyspace *keyspace, Slice name);
/* If the next keyspace_add would grow the hash table, moves `most` more of its buckets. Until this has returned true,
 * no key of the database may be used. */
bool keyspace_grow_ahead(Keyspace *keyspace, uint32_t most);
void keyspace_remove(Keyspace *keyspace, Key *key); /* also frees the value */
/* Removes a key for a reason other than the running command, such as expiry. `change` is the reason to record. */
void keyspace_remove_as(Keyspace *keyspace, Key *key, KeyChange change);
typedef struct Journal Journal; /* the recorded changes of the keys that figures show */
Journal *keyspace_journal(Keyspace *keyspace);
/* Identifies the set of writes that a copy of the data contains (provenance.h); 0 is the empty set. */
typedef uint64_t Lineage;
typedef ARRAY_OF(Lineage) Lineages;
typedef struct Provenance Provenance;
typedef struct KeyTracker KeyTracker;
typedef struct ImageProgress ImageProgress;
/* Which writes the server's data contains, and which command is changing it now; for tracing lost writes. */
typedef struct DataOrigin {
    Lineage lineage;
    Provenance *provenance; /* NULL if writes are not recorded */
    uint64_t request;       /* the sequence number of the current request */
    HostId host;
    /* Cluster mode is off, so keys of the same name on other servers are unrelated. */
    bool is_alone;
    bool is_recording; /* the running client command's changes are recorded to trace lost writes */
    bool skips_new_keys; /* this command's changes are tracked only for keys with tracked writes */
    /* If this command (such as CLUSTER FLUSHSLOT) empties a slot, the keys count as deleted, not as migrated. */
    bool drops_on_request;
    Tombstones *tombstones; /* the keys that were deleted anywhere in the run; may be NULL */
    /* A client's write command is running, whether or not writes are recorded. */
    bool is_client_write;
    /* The running command is a RESTORE, so the key that it adds counts as moved here, not as newly created. */
    bool is_restore;
    bool is_preloading;  /* the running commands import the keys of a file */
    KeyTracker *tracker; /* NULL if lost keys are not counted */
    /* Counts each key that is looked up, added, changed, removed, rehashed or iterated over; never NULL. */
    uint64_t *visits;
    ImageProgress
        *progress; /* a save or load that was begun ahead (sim/rdb/image.h); may be NULL */
} DataOrigin;
DataOrigin *keyspace_origin(const Keyspace *keyspace);
/* Makes this copy of the key a tracked one, if lost keys are counted. keyspace_touch does so for a client's write. */
void keyspace_track(Keyspace *keyspace, Key *key, KeyTracking tracking);
/* Call after changing a key's value or expiry: makes a WATCH on the key fail, and updates the memory count. */
void keyspace_touch(Keyspace *keyspace, Key *key);
/* Sets the encoding limits for all values that change from now on. */
void keyspace_set_limits(Keyspace *keyspace, const ValueLimits *limits);
const ValueLimits *keyspace_limits(const Keyspace *keyspace);
/* Sets the Unix time at which the key expires; 0 removes the expiry. */
void keyspace_set_expiry(Keyspace *keyspace, Key *key, uint64_t expire_ms);
void keyspace_clear(Keyspace *keyspace);
/* Turns lazy freeing on or off, and returns the previous setting. While it is on, a large value is freed as if by a
 * background thread (Redis: lazyfree.c), and costs the server no time. Small values are always freed at once. */
bool keyspace_free_aside(Keyspace *keyspace, bool on);
uint64_t keyspace_freed_aside(const Keyspace *keyspace); /* the number of values freed lazily */
void keyspace_reset_freed_aside(Keyspace *keyspace);
/* Frees a value that was taken from a key, and charges the CPU time unless the value is freed lazily. */
void keyspace_free_value(Keyspace *keyspace, Value *value);
Work *keyspace_work(Keyspace *keyspace); /* the counters that decide a command's CPU time */
/* The keys that have changed since the list was last emptied. It is kept only on request, for CLIENT TRACKING. */
typedef struct KeyChanges {
    bool flushed; /* all keys were deleted; `names` has the changes after that */
    ARRAY_OF(Blob) names;
} KeyChanges;
void keyspace_want_changes(Keyspace *keyspace, bool wanted);
/* Returns the keys that have changed, for CLIENT TRACKING. The caller empties the list. */
KeyChanges *keyspace_changes(Keyspace *keyspace);
/* Queues a keyspace notification for the key `name`. */
void keyspace_tell(Keyspace *keyspace, EventClass class, const char *event, Slice name);
KeyEvents *keyspace_events(Keyspace *keyspace); /* the notifications that are not published yet */
/* The cost and the count of fork() calls. A fork stops the process for a time that grows with its memory. */
typedef struct Forks {
    SimSpan mib;      /* the time that a fork takes per MiB of data */
    SimSpan mib_work; /* the fork time per MiB, scaled to a CPU core of normal speed */
    SimSpan latest;
    uint64_t count;
} Forks;
/* The default time that fork() takes per MiB of data, in ns; about 10 ms per GB (docs/reference/fidelity.md). */
#define FORK_MIB ((SimSpan)10000)
Forks *keyspace_forks(Keyspace *keyspace);
void keyspace_work_fork(Keyspace *keyspace, uint64_t data);
void keyspace_drop_slot(Keyspace *keyspace, uint16_t slot); /* deletes its keys in all databases */

/* Sets the slots whose keys are hidden from clients, such as slots that another node still owns. DBSIZE, KEYS, SCAN and
 * RANDOMKEY skip them. All other slots become visible. */
void keyspace_hide(Keyspace *keyspace, const uint64_t *slots);
bool keyspace_is_hidden(const Keyspace *keyspace, uint32_t slot);
/* Sets the slots whose keys await deletion, which snapshots omit. The set is borrowed, and may be NULL. */
void keyspace_set_trimmed(Keyspace *keyspace, const uint64_t *slots);
const uint64_t *keyspace_trimmed(const Keyspace *keyspace);
/* Returns the number of keys, in all databases, that await deletion after an atomic slot migration. */
uint32_t keyspace_trimmed_count(const Keyspace *keyspace);
/* Returns the number of keys that clients can see, and sets *expires to how many of them have an expiry. */
uint32_t keyspace_seen_count(const Keyspace *keyspace, uint32_t *expires);

uint32_t keyspace_count(const Keyspace *keyspace);
uint32_t keyspace_expires_count(const Keyspace *keyspace); /* keys with an expiry */
/* Returns an array with the number of keys in each slot, summed over all databases. */
const uint32_t *keyspace_slot_counts(const Keyspace *keyspace);
uint32_t keyspace_count_of_slot(const Keyspace *keyspace, uint16_t slot); /* in this database */
/* Returns the oldest key of the slot, or NULL. Follow slot_next for the others. */
Key *keyspace_first_of_slot(const Keyspace *keyspace, uint16_t slot);
Key *keyspace_last_of_slot(const Keyspace *keyspace, uint16_t slot); /* its newest key, or NULL */
/* These expose the hash table of keys: the number of buckets ("places"; a power of two, or 0), and the first key of a
 * bucket. Follow table_next for the other keys. */
uint32_t keyspace_places(const Keyspace *keyspace);
Key *keyspace_at_place(const Keyspace *keyspace, uint32_t place);
/* The bucket at which the expiry cycle continues. */
uint32_t *keyspace_expiry_place(Keyspace *keyspace);
/* keyspace_order returns the keys of a slot, or ALL_SLOTS, in a real server's hash order; valid until the next call. */
#define ALL_SLOTS SLOT_COUNT
const HashOrder *keyspace_order(Keyspace *keyspace, uint32_t slot);
/* Iterates over all keys, slot by slot. Pass NULL to get the first key; returns NULL after the last. */
Key *keyspace_next(const Keyspace *keyspace, const Key *key);
/* How many slots a read-only loop over all keys prefetches ahead (keyspace_prefetch_walk). Zero its KeysAhead first. */
#define KEYS_AHEAD 8
typedef struct KeysAhead {
    const Key *cursors[KEYS_AHEAD];
    uint32_t turn;
} KeysAhead;
void keyspace_prefetch_walk(const Keyspace *keyspace, const Key *key, KeysAhead *ahead);
/* These index the hashes with expiring fields, as keyspace_touch lists them. Removal moves the last into the gap. */
uint32_t keyspace_expiring_hash_count(const Keyspace *keyspace);
Key *keyspace_expiring_hash(const Keyspace *keyspace, uint32_t index);
typedef struct FieldExpiry { /* the state of the expiry of hash fields, shared by all databases */
    uint32_t hash_count;
    uint64_t due_ms;                    /* no field expires before this time */
    uint64_t expired, expired_by_cycle; /* counts of expired fields, for INFO */
} FieldExpiry;
FieldExpiry *keyspace_field_expiry(Keyspace *keyspace);
/* Implements WATCH, and returns a handle. Any creation, change, expiry or deletion of a key with this name marks the
 * watch as modified, even if no such key exists now (Redis: touchWatchedKey). Released handles are reused. */
uint32_t keyspace_watch(Keyspace *keyspace, Slice name);
bool keyspace_watch_touched(const Keyspace *keyspace, uint32_t watch);
void keyspace_unwatch(Keyspace *keyspace, uint32_t watch);

/* The keyspace stores the sources of function libraries (FUNCTION LOAD) in load order, because they are saved and
 * replicated with the keys, as in an RDB file. Commands on keys and keyspace_clear leave them alone.
 * keyspace_libraries_version changes whenever the libraries do. */
uint32_t keyspace_library_count(const Keyspace *keyspace);
Slice keyspace_library(const Keyspace *keyspace, uint32_t index);
void keyspace_add_library(Keyspace *keyspace, Slice source);
void keyspace_remove_library(Keyspace *keyspace, uint32_t index);
void keyspace_clear_libraries(Keyspace *keyspace);
uint64_t keyspace_libraries_version(const Keyspace *keyspace);

/* The encoded state of slot migrations, which is saved and replicated with the keys
 * (sim/server/migration/slotstates.h). */
Slice keyspace_open_slots(const Keyspace *keyspace);
void keyspace_set_open_slots(Keyspace *keyspace, Slice open_slots);

/* Returns the estimated memory of the keys in a real server (docs/reference/fidelity.md). keyspace_touch updates it. */
uint64_t keyspace_memory(const Keyspace *keyspace);
/* Fills `keys` with up to `count` visible keys from adjacent buckets, starting at a random bucket, and returns how
 * many. With `is_volatile`, takes only keys with an expiry. Finds at least one key if any qualifies. */
uint32_t keyspace_sample(const Keyspace *keyspace, bool is_volatile, Rng *rng, Key **keys,
                         uint32_t count);

#endif
