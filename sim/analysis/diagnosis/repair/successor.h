/* successor.h -- This module finds the promoted replica that has the keys of a primary which is down.
 *
 * No node table records which node has replaced another. That matters if the promotion was incomplete: the replica has
 * the keys of a migration, but neither its IMPORTING mark nor the slots that arrived last (protocol.md §9.8). The
 * result is a guess, which a trial or the repair's script confirms. */
#ifndef DIAGNOSIS_SUCCESSOR_H
#define DIAGNOSIS_SUCCESSOR_H

#include "sim/analysis/diagnosis/forecast/survey.h"

/* Returns the running primary other than `except` that has most likely replaced `former`, or HOST_NONE. `slots` are
 * those in which it should have keys of `former`. */
HostId successor_find(const DiagnosisInput *input, NodeId former, const uint64_t *slots,
                      HostId except);
/* Returns the successor of a primary that is down, if that has not taken over all its slots, and adds the remaining
 * ones to the bit set `slots`. Otherwise returns HOST_NONE. */
HostId successor_find_partial(const DiagnosisInput *input, NodeId former, uint64_t *slots);
/* Returns whether `former` is down, and may have been replaced by `target` while it imported a slot. In Valkey, it then
 * takes that slot with the highest epoch if it returns after the migration, and its shard copies it (§13.8). */
bool successor_may_be_deposed(const Survey *survey, NodeId target, NodeId former);
/* Returns whether the input shows that this primary has been a replica. */
bool successor_has_been_replica(const DiagnosisInput *input, HostId host);
/* Returns whether the host has keys in these slots, in memory or else on disk. Only a simulator shows that. */
bool successor_has_keys(const DiagnosisInput *input, HostId host, const uint64_t *slots);

#endif
