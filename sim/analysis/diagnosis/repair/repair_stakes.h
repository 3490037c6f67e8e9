/* repair_stakes.h -- This module decides which steps of a repair may run on a real cluster without a question, and says
 * what is at stake in all others (docs/howto/explain.md).
 *
 * The description of a repair and the question of its script are both written from the same stakes. */
#ifndef DIAGNOSIS_REPAIR_STAKES_H
#define DIAGNOSIS_REPAIR_STAKES_H

#include "sim/analysis/diagnosis/repair/repair.h"

/* The check on the live cluster after which a step runs without a question. If it fails, the script asks or stops. */
typedef enum Proof {
    PROOF_NONE,      /* nothing can prove that, so the script always asks */
    PROOF_OF_SERVER, /* the command writes no key, or the server refuses it if it would lose one */
    PROOF_HIGHER_LIMIT,
    PROOF_EMPTY_NODE,  /* the node that joins has no keys, no slots and no peers */
    PROOF_EMPTY_SLOTS, /* no primary has keys in the slots that get an owner */
    PROOF_VISIBLE_KEYS /* each key of the open slot exists once, where clients find it, and is small */
} Proof;

Proof action_proof(const Action *action, const Survey *survey);
/* Returns the node that PROOF_EMPTY_NODE is about. */
NodeId action_newcomer(const Action *action, const Survey *survey);
/* Adds the slots of an ADDSLOTSRANGE command to the bit set. */
void action_add_assigned(const Action *action, uint64_t *slots);

typedef struct Stake {
    Text sentence; /* names the loss, and the nodes that it concerns */
    uint64_t keys; /* an estimate of the loss, for ordering; 0 if the input shows none */
} Stake;
typedef ARRAY_OF(Stake) Stakes;

/* Lists what the steps without a proof can lose, the largest loss first. Each such step has at least one stake. */
Stakes stakes_of_plan(const Plan *plan, const Survey *survey);
#define STAKES_SHOWN 3
/* Appends a warning with at most `shown` of the stakes, or nothing if there is none. */
void stakes_append(const Stakes *stakes, uint32_t shown, Text *out);
void stakes_deinit(Stakes *stakes);

#endif
