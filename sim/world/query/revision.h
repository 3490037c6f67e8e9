/* revision.h -- counters of changes, so that the answer to a query can be kept until its input changes.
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
    /* Whom each node knows, and the slots that it assigns to them; its flags, epochs, primaries and links for the
     * nodes that run. */
    REVISION_AGREEMENT,
    /* The same for nodes that do not run, and each node's current epoch, replication state and handshakes. */
    REVISION_BELIEFS,
    REVISION_SCOPE_COUNT
} RevisionScope;

typedef struct Revisions {
    uint64_t changes[REVISION_SCOPE_COUNT];
    uint8_t states[HOSTS_MAX]; /* ClusterState + 1 of the host's last SELF_STATE; 0: unknown */
    uint64_t running[BITSET_WORDS(NODES_MAX)]; /* by NodeId ... */
    uint64_t running_at;                       /* ... at this revision of REVISION_OWN */
} Revisions;

/* Never 0, which can therefore stand for "no answer yet". */
uint64_t sim_revision(const Sim *sim, RevisionScope scope);
bool sim_is_unchanged(const Sim *sim, RevisionScope scope, uint64_t revision);

/* For sim/world: every record of level 0 or 1. */
void revision_note_record(Sim *sim, const TraceRecord *record);
/* For sim/world: a command, or a step of a process's start or exit. Not all that these change has a record. */
void revision_note_change(Sim *sim);

#endif
