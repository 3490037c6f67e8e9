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

#include <stdbool.h>
#include <stdint.h>

typedef struct Sim Sim;

/* What a query reads. Each scope includes those before it. Offsets, times, counters and keys are in none. */
typedef enum RevisionScope {
    REVISION_NOTHING,
    /* Which hosts exist, run, boot or load; the identity, role, slots, config epoch, primary and cluster state of
     * each node. */
    REVISION_OWN,
    /* Also which peers each node knows, the slots that it assigns to them, and its view of the running peers: their
     * flags, epochs, primaries and links. */
    REVISION_AGREEMENT,
    /* Also each node's current epoch, replication state and handshakes, and its view of the peers that do not run. */
    REVISION_BELIEFS,
    REVISION_SCOPE_COUNT
} RevisionScope;

typedef struct Revisions {
    uint64_t changes[REVISION_SCOPE_COUNT];
    uint8_t states[HOSTS_MAX]; /* ClusterState + 1 of the host's last SELF_STATE; 0: unknown */
    uint64_t running[BITSET_WORDS(NODES_MAX)]; /* a cached set of the running NodeIds */
    uint64_t running_at; /* the revision of REVISION_OWN at which `running` was computed */
} Revisions;

/* Returns the present revision of a scope. It is never 0, so callers can use 0 for "no answer yet". */
uint64_t sim_revision(const Sim *sim, RevisionScope scope);
bool sim_is_unchanged(const Sim *sim, RevisionScope scope, uint64_t revision);

/* sim/world calls this for every record of level 0 or 1. */
void revision_note_record(Sim *sim, const TraceRecord *record);
/* sim/world calls this for each command, and each step of a process's start or exit: not all their changes are
 * recorded. */
void revision_note_change(Sim *sim);

#endif
