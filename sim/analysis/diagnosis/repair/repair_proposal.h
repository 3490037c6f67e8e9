/* repair_proposal.h -- A Proposal is a plan for a real cluster (repair_lists.c). It cannot be tested on a branch, so
 * this module estimates the data that it risks and writes its warnings. */
#ifndef DIAGNOSIS_REPAIR_PROPOSAL_H
#define DIAGNOSIS_REPAIR_PROPOSAL_H

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_remedies.h"

typedef enum Approach {
    APPROACH_RESTORE, /* brings back the nodes that do not answer */
    APPROACH_PROMOTE, /* promotes replicas that have keys, and restarts failed primaries that have no such replica */
    APPROACH_REPLACE, /* replaces or forgets the nodes that do not answer */
    APPROACH_DISCARD, /* chooses the remedies that give up data, such as cancelling a migration */
    APPROACH_COUNT
} Approach;

typedef struct Proposal {
    const Survey *survey;
    const Lists *lists;
    Approach approach;
    Planner planner;
    Plan plan;
    bool sees_all; /* the node lists are complete, so it is safe to assign slots or remove nodes */
    bool is_incomplete; /* this approach cannot end the outage */
    bool is_partial;    /* the plan is only a first step; the rest needs new node lists */
    NodeId promoted;    /* the last replica that the plan promotes, or NODE_NONE */
    uint64_t abandoned[BITSET_WORDS(NODES_MAX)]; /* the owners whose slots the plan gives away */
} Proposal;

/* Adds the remedies for the nodes that do not answer. */
void proposal_treat_silent_nodes(Proposal *proposal);
/* Adds the promotion of a disconnected replica that has the only copy of some data. That discards its primary's keys,
 * so it is added only if the primary is empty, or the proposal's approach is to promote replicas. */
void proposal_rescue_replica(Proposal *proposal, NodeId replica);
bool survey_has_lost_owner(const Survey *survey);
bool survey_has_running_replica(const Survey *survey, NodeId primary);

/* Returns the proposal as a Repair, which the caller owns. Sets *keys_at_risk to an estimate, for ranking repairs. */
Repair proposal_describe(Proposal *proposal, uint64_t *keys_at_risk);

#endif
