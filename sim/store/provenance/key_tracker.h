/* key_tracker.h -- A KeyTracker notes which keys a host may have taken from the cluster, so that lost keys can be
 * counted without a census (sim/world/observe/lost_keys.h). It does not affect the simulation.
 *
 * A key is *tracked* on the server on which a client has written it, or on the primary that was given it at the start.
 * Its copies on replicas and in files are not. If a client deletes a tracked key, or it expires or is evicted, nothing
 * is noted. If it is removed for any other reason, the tracker lists it, and the observer then tracks another copy. */
#ifndef STORE_KEY_TRACKER_H
#define STORE_KEY_TRACKER_H

#include "sim/base/bitset.h"
#include "sim/store/provenance/key_review.h"

#define SLOT_WORDS_ALL BITSET_WORDS(SLOT_COUNT)

/* A tracked key that is no longer in the memory of its host. */
typedef struct RemovedKey {
    Blob name;
    uint64_t id; /* from keyspace_key_id */
    uint64_t expire_ms;
    uint64_t last_write; /* the number of writes in the run (provenance.h) when it was removed */
    uint32_t more_keys;  /* that it represents as a placeholder */
    uint32_t database;
    uint16_t slot;
    HostId peer; /* for REASON_FULL_SYNC: the primary; otherwise HOST_NONE */
    KeyTracking tracking;
    ReasonId reason; /* the reason to record if no copy is found */
    bool was_migrated;
} RemovedKey;
typedef ARRAY_OF(RemovedKey) RemovedKeys;

/* A host keeps its tracker from one process to the next. */
struct KeyTracker {
    RemovedKeys removed; /* the keys for which the observer has yet to find another copy */
    RemovedKeys saved;   /* the keys that no memory has, but a file of this host */
    /* The keys that no memory has, and that are in transit, or whose creation is not acknowledged yet. */
    RemovedKeys pending;
    uint32_t disk_changes; /* DataDisk.changes when the files were last searched for `saved` */
    /* Once so many bytes of the AOF's commands are written, or fsynced, some of `saved` may be deleted; or 0. */
    uint32_t awaited_write, awaited_fsync;
    bool was_cleared; /* all keys were removed at once, since the observer last looked */
    bool has_tracked; /* the host has had a tracked key */
    bool has_transit; /* some of `pending` are in transit */
    uint64_t used_slots[SLOT_WORDS_ALL];    /* every slot in which the host has ever had a key */
    uint64_t tracked_slots[SLOT_WORDS_ALL]; /* at least the slots with tracked keys in memory */
    SettledKeys settled;
};

#endif
