/* future.h -- A Future is what a cluster has done on a branch of the run without any further action. */
#ifndef DIAGNOSIS_FUTURE_H
#define DIAGNOSIS_FUTURE_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/base/bitset.h"

typedef struct Takeover {
    NodeId replica, primary;
    SimTime time;
} Takeover;

typedef struct Future {
    uint64_t key; /* a hash of the state at `start`, for which it holds until `valid_until` */
    SimTime start, valid_until, end;
    bool is_known;        /* the branch has given a result within its budget */
    bool has_settled;     /* it has ended early, because nothing could change any more */
    bool is_served;       /* every slot is served at its end (diagnosis.h) */
    bool majority_serves; /* that holds for a client on the majority side */
    SimTime since;        /* when `is_served` last changed; else `start` */
    bool fails_operation; /* the migration of an unfinished operation cannot go on */
    bool
        was_foreseen; /* the model has expected a lasting outage too, so the present causes explain it */
    ARRAY_OF(Takeover) takeovers;
    uint64_t ended_kinds[BITSET_WORDS(CAUSE_KIND_COUNT)]; /* CauseKinds absent at some time */
    Diagnosis last[2]; /* the last diagnoses of the branch, indexed by `is_served` */
} Future;

/* Returns the simulator's future, and restores the simulator. It reuses or frees `earlier`, which may be NULL. */
Future *future_find(Future *earlier, Sim *sim, const uint64_t *hosts, uint64_t budget);
void future_destroy(Future *future); /* accepts NULL */

#endif
