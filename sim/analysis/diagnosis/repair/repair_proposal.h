/* repair_proposal.h -- A Proposal is a plan for one problem of a real cluster (repair_lists.c). It cannot be tested on
 * a branch, so this module says what it can lose, and writes its warnings. */
#ifndef DIAGNOSIS_REPAIR_PROPOSAL_H
#define DIAGNOSIS_REPAIR_PROPOSAL_H

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/analysis/diagnosis/repair/repair_remedies.h"

/* The kinds of problem, in the order in which their repairs are listed. */
typedef enum RepairScope {
    SCOPE_LAST_COPY, /* a disconnected replica may have the only copy of some data */
    SCOPE_OUTAGE,    /* some slots have lost their primary */
    SCOPE_OTHER_CAUSE,
    SCOPE_FORMER_TARGET, /* a replaced target must return before its migration is finished */
    SCOPE_OPEN_SLOTS,
    SCOPE_SILENT_NODES,    /* nodes that no slot depends on do not answer */
    SCOPE_STUCK_MIGRATION, /* a migration cannot be finished */
} RepairScope;

typedef enum Approach {
    APPROACH_RESTORE, /* brings back what is missing */
    APPROACH_PROMOTE, /* promotes replicas that have keys, and restarts failed primaries that have no such replica */
    APPROACH_REPLACE, /* does without the nodes that are missing */
    APPROACH_COUNT
} Approach;

typedef struct Proposal {
    const Survey *survey;
    const Lists *lists;
    RepairScope scope;
    uint32_t subject; /* identifies the problem: a node, a slot, or the index of a cause */
    Approach approach;
    Planner planner;
    Plan plan;
    bool sees_all; /* the node lists are complete, so slots may be assigned and nodes removed */
    bool is_incomplete; /* this approach cannot solve the problem */
    bool is_partial;    /* the plan solves a part of the problem; the rest needs new node lists */
    NodeId promoted;    /* the last replica that the plan promotes, or NODE_NONE */
} Proposal;

/* repair_silent.c has the remedies for the nodes that do not answer. */
void proposal_replace_lost_owners(Proposal *proposal);
void proposal_treat_silent_nodes(Proposal *proposal);
void proposal_restore_former_targets(Proposal *proposal);
void proposal_forget_replaced(Proposal *proposal);
/* Adds the promotion of the primary's best replica, if that has the last copy of some data and can be promoted. */
void proposal_rescue_replica(Proposal *proposal, NodeId primary);
bool survey_has_lost_owner(const Survey *survey);
bool survey_has_running_replica(const Survey *survey, NodeId primary);

/* Returns the proposal as a Repair, which the caller owns. Sets *keys_at_risk to an estimate, for ranking repairs. A
 * proposal without remedies says what a person must decide, and has no script. */
Repair proposal_describe(Proposal *proposal, bool is_first_step, uint64_t *keys_at_risk);

#endif
