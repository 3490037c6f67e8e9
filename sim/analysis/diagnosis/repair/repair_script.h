/* repair_script.h -- A RepairScript turns a plan into the shell script that an operator pastes (docs/howto/repair.md).
 *
 * The diagnosis may be outdated or based on partial input when the script runs. So each step that cannot be undone
 * checks its precondition on the live cluster. The checks follow from the command, whichever remedy sends it. */
#ifndef DIAGNOSIS_REPAIR_SCRIPT_H
#define DIAGNOSIS_REPAIR_SCRIPT_H

#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/repair_shell.h"

typedef struct RepairScript {
    const Survey *survey; /* the cluster's state before the plan */
    const Plan *plan;
    Overwrites overwrites;
    Shell shell;
    /* The hosts whose node ID the script has checked so far, and the hosts that its steps have started. */
    uint64_t identified[BITSET_WORDS_HOSTS], started[BITSET_WORDS_HOSTS];
    uint64_t found_down[BITSET_WORDS(NODES_MAX)];
    NodeId forgotten; /* the node of the last CLUSTER FORGET, or NODE_NONE */
    bool has_promoted, has_changed_owners, has_assigned;
} RepairScript;

/* Writes the checks that run before the first step. */
void checks_write_start(RepairScript *script);
/* Writes an action and its safety checks to the shell script. It is not used for the actions that close open slots. */
void checks_write_action(RepairScript *script, const Remedy *remedy, const Action *action);
void checks_write_end(RepairScript *script);

/* These two write a remedy for open slots, one loop for slots with equal steps: bare, or in the script with checks. */
void slot_loops_write_commands(const Remedy *remedy, const DiagnosisInput *input, Text *out);
void slot_loops_write_script(RepairScript *script, const Remedy *remedy);

#endif
