/* repair_proposal.h -- A Proposal is a plan for a real cluster (repair_lists.c). It cannot be tested on a branch, so
 * this module estimates the data that it risks and writes its warnings. */
#ifndef DIAGNOSIS_REPAIR_PROPOSAL_H
#define DIAGNOSIS_REPAIR_PROPOSAL_H

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_remedies.h"

typedef enum Approach {
    APPROACH_RESTORE, /* brings back the nodes that do not answer */
    APPROACH_PROMOTE, /* promotes the replicas that have keys, and brings back the other owners */
    APPROACH_REPLACE, /* does without the nodes that do not answer */
    APPROACH_DISCARD, /* takes the destructive remedy of the causes that have one */
    APPROACH_COUNT
} Approach;

typedef struct Proposal {
    const Survey *survey;
    const Lists *lists;
    Approach approach;
    Planner planner;
    Plan plan;
    bool sees_all;      /* lists_are_complete; otherwise no slot is assigned and no node removed */
    bool is_incomplete; /* this approach cannot end the outage */
    bool is_partial;    /* the rest of the repair needs new lists */
    NodeId promoted;    /* the last replica that the plan promotes, or NODE_NONE */
    uint64_t abandoned[BITSET_WORDS(NODES_MAX)]; /* the owners whose slots the plan gives away */
} Proposal;

/* Adds the remedies for the nodes that do not answer. */
void proposal_treat_silent_nodes(Proposal *proposal);
/* Promotes a disconnected replica that has the only copy of some data. That discards the keys of its primary, so unless
 * the primary is empty, only one of the alternatives does it. */
void proposal_rescue_replica(Proposal *proposal, NodeId replica);
bool survey_has_lost_owner(const Survey *survey);
bool survey_has_running_replica(const Survey *survey, NodeId primary);

/* Returns the repair, which the caller owns. Sets *keys_at_risk, for ranking; it uses estimates for missing key
 * counts. */
Repair proposal_describe(Proposal *proposal, uint64_t *keys_at_risk);

#endif
