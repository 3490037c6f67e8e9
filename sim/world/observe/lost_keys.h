/* lost_keys.h -- This module counts the keys that no memory or disk has any more, and those that only copies have which
 * clients do not see (protocol.md §10.5).
 *
 * It follows one tracked copy of each key (sim/store/provenance/key_tracker.h). When that copy is destroyed, it
 * searches the other memories, the data in transit and the files. So it visits only keys that have lost a copy, or
 * whose slot has passed to another host. */
#ifndef WORLD_LOST_KEYS_H
#define WORLD_LOST_KEYS_H

#include "sim/store/provenance/key_tracker.h"
#include "sim/world/sim.h"

/* --- lost_keys.c --- */

/* Starts tracking the keys of the host's new process. */
void lost_keys_attach(Sim *sim, HostId host);
/* Finds other copies of the keys that have left the host's memory or files, and records those without one as lost. Call
 * it after a turn, after the process has exited, and after its files were deleted. */
void lost_keys_check(Sim *sim, HostId host);
/* The same, for a process that has just loaded its data. */
void lost_keys_check_loaded(Sim *sim, HostId host);
/* The same, for the keys that were in transit or not acknowledged. Returns the number of keys that it has read. */
uint64_t lost_keys_check_pending(Sim *sim, HostId host);

/* Does the search in memories of the next lost_keys_check ahead, for the entries of KeyTracker.removed from `first` on.
 * The host's process must have exited. */
void lost_keys_search_ahead(Sim *sim, HostId host, uint32_t first);

/* Returns the host's copy of the key, or NULL. If there is one, it is tracked from now on. */
Key *lost_keys_track_on(Sim *sim, HostId host, const RemovedKey *key);
/* Would clients miss this key of the host? They would not if it was deleted or has expired, or if they were never told
 * that it exists. */
bool lost_keys_is_expected(const Sim *sim, HostId host, const RemovedKey *key);
/* Does an expected key in memory stay expected until it changes or expires, whatever replies arrive? */
bool lost_keys_stays_expected(const Sim *sim, const RemovedKey *key);
uint64_t lost_keys_now_ms(const Sim *sim, HostId host); /* the host's Unix time */

/* A set of key IDs on the C heap, by which a key with several tracked copies counts once. */
typedef struct KeyIds {
    uint64_t *table;
    uint32_t places, count;
} KeyIds;
bool key_ids_add(KeyIds *ids, uint64_t id); /* returns false if the set had the ID already */
void key_ids_deinit(KeyIds *ids);

/* --- keys_at_risk.c --- */

/* Sets KeyObserver.has_changed if the record can change which copy of a slot's keys clients see. */
void keys_at_risk_note_record(Sim *sim, const TraceRecord *record);
/* Records changes in the number of keys at risk. Call it after an event that has set KeyObserver.has_changed. */
void keys_at_risk_update(Sim *sim);
/* The same, for the changes that clients, expiry and the network make without such an event. Call it at each sample. */
void keys_at_risk_sample(Sim *sim);

/* --- stored_keys.c --- */

/* These add to `names` the keys of `slots`, without their values, and return the number of keys and commands read. */

/* Reads the files that the host would load at a restart, and may set what its KeyTracker awaits. */
uint64_t stored_keys_read_files(Sim *sim, HostId host, const uint64_t *slots, Keyspace *names);
/* Reads what the hosts in the bit set `senders` have sent, and the writes that clients have abandoned, if they can
 * still be applied. */
uint64_t stored_keys_read_transit(Sim *sim, const uint64_t *senders, const uint64_t *slots,
                                  Keyspace *names);

#endif
