/* revision.h -- A revision counts the changes to a part of the simulator's state, so that the answer to a query can be
 * cached until its input changes.
 *
 * Only for speed: with Sim.long_way, and at trace level 0, nothing counts as unchanged. A counter may also advance
 * without a change. */
#ifndef WORLD_REVISION_H
#define WORLD_REVISION_H

#include "sim/base/bitset.h"
#include "sim/base/ids.h"
#include "sim/trace/record.h"

#include <stdint.h>

typedef struct Sim Sim;

/* The parts of the state that a cached query can depend on. Each includes those before it. None covers offsets, times,
 * counters or keys. */
typedef enum RevisionScope {
    REVISION_NOTHING,
    /* Which hosts exist, run, boot or load; the identity, role, slots, config epoch, primary and cluster state of
     * each node. */
    REVISION_OWN,
    /* Covers REVISION_OWN, the peers that each node knows, the slots that it assigns to them, and its view of the
     * running peers: their flags, epochs, primaries and links. */
    REVISION_AGREEMENT,
    /* Covers REVISION_AGREEMENT, and each node's current epoch, replication, handshakes and view of stopped peers. */
    REVISION_BELIEFS,
    REVISION_SCOPE_COUNT
} RevisionScope;

typedef struct Revisions {
    uint64_t changes[REVISION_SCOPE_COUNT];
    uint8_t states[HOSTS_MAX]; /* each host's last recorded ClusterState + 1; 0 if unknown */
    uint64_t running[BITSET_WORDS(NODES_MAX)]; /* a cached set of the running NodeIds */
    uint64_t running_at; /* the change counter when the set of running nodes was cached */
} Revisions;

/* Returns a counter that grows whenever this part of the state changes. It is never 0, so 0 can mean "not cached". */
uint64_t sim_revision(const Sim *sim, RevisionScope scope);
bool sim_is_unchanged(const Sim *sim, RevisionScope scope, uint64_t revision);

/* Advances the change counters that this record affects. Call it for every record of trace level 0 or 1. */
void revision_note_record(Sim *sim, const TraceRecord *record);
/* Invalidates all cached queries, for changes that may write no record: a Command, or a process's start or exit. */
void revision_note_change(Sim *sim);

#endif
