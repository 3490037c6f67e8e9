/* repair_proposal.h -- a plan for a real cluster (repair_lists.c), and its commands and warnings. */
#ifndef DIAGNOSIS_REPAIR_PROPOSAL_H
#define DIAGNOSIS_REPAIR_PROPOSAL_H

#include "sim/analysis/diagnosis/lists.h"
#include "sim/analysis/diagnosis/repair_remedies.h"

typedef enum Approach {
    APPROACH_RESTORE,
    APPROACH_REPLACE,
    APPROACH_DISCARD,
    APPROACH_COUNT
} Approach;

typedef struct Proposal {
    const Survey *survey;
    const Lists *lists;
    Approach approach;
    Planner planner;
    Plan plan;
    bool is_incomplete; /* this approach cannot end the outage */
    bool restarts_owner;
    NodeId promoted; /* the last replica that it promotes; NODE_NONE */
} Proposal;

/* The caller owns the result. */
Repair proposal_describe(const Proposal *proposal);

#endif
