/* repair_script.h -- A RepairScript turns a plan into the shell script that an operator pastes (docs/howto/explain.md).
 *
 * The diagnosis may be outdated or based on partial input when the script runs. So the script first checks the live
 * cluster, then asks one question about all that is at stake (repair_stakes.h), and checks its result at the end. */
#ifndef DIAGNOSIS_REPAIR_SCRIPT_H
#define DIAGNOSIS_REPAIR_SCRIPT_H

#include "sim/analysis/diagnosis/repair/repair_overwrites.h"
#include "sim/analysis/diagnosis/repair/repair_shell.h"
#include "sim/analysis/diagnosis/repair/repair_stakes.h"
#include "sim/trace/host_address.h"

typedef struct RepairScript {
    const Survey *survey; /* the cluster's state before the plan */
    const Plan *plan;
    Shell shell;
    /* The hosts whose node ID the script has checked so far, and the hosts that its steps have started. */
    uint64_t identified[BITSET_WORDS_HOSTS], started[BITSET_WORDS_HOSTS];
    uint64_t found_down[BITSET_WORDS(NODES_MAX)], found_empty[BITSET_WORDS(NODES_MAX)];
    bool has_promoted, has_changed_owners, has_assigned;
    bool is_impossible; /* some step rests on a guess, or has a result that no script can check */
} RepairScript;

/* HOST gives the "IP:PORT" of a host, and AT that of a node, for the commands in a repair's shell script. */
#define HOST(script, host) (addr_text(host_address(&(script)->survey->input->state, (host))).chars)
#define AT(script, node)   HOST((script), (script)->survey->nodes[node].host)

static inline NodeId script_node_at(const RepairScript *script, HostId host)
{
    return input_host(script->survey->input, host)->node;
}

/* Returns the node's ID as NODE_ID_SIZE digits without a NUL. */
static inline const char *script_id_of(const RepairScript *script, NodeId node)
{
    return script->survey->input->state.nodes.items[node].id;
}

/* Returns whether the node will answer at this step of the repair: it runs, or an earlier step has started it. */
static inline bool script_reaches(const RepairScript *script, NodeId node)
{
    const Member *member = &script->survey->nodes[node];
    return member->runs || (!member->is_replaced && bitset_has(script->started, member->host));
}

/* Writes the steps of a plan and its shell script into *repair. The script prints repair->warning. */
void plan_write_steps(const Plan *plan, const Survey *survey, const Stakes *stakes, Repair *repair);

/* --- repair_checks.c --- */

/* Writes the checks that the nodes are still as diagnosed, including that those which did not answer still do not. */
void checks_write_nodes(RepairScript *script);
/* Writes the checks that let the remedy's steps run without a question. Returns false if it needs none. */
bool checks_write_proofs(RepairScript *script, const Remedy *remedy);
/* Writes an action, and waits for its effect. It is not used for the actions that close open slots. */
void checks_write_action(RepairScript *script, const Action *action);
void checks_write_result(RepairScript *script);
void checks_write_command(RepairScript *script, const Action *action);
/* Writes a wait until the host, which an earlier step has made reachable, answers with its expected node ID. */
void checks_identify(RepairScript *script, HostId host);
/* Appends a sentence of the diagnosis as one word for a shell, without its markup and its full stop. */
void checks_append_sentence(Text *out, const char *sentence);

/* --- repair_slot_checks.c --- */

/* Appends slots as shell words: the ends of each range ("0 99 200 200"), or expanded ("$(seq 0 99) 200"). */
void slot_checks_append_slots(Shell *shell, const uint64_t *slots, bool is_expanded);
/* Writes a call of the helper function with each answering node that may be a primary. */
void slot_checks_call_for_primaries(RepairScript *script, const char *helper);
/* Writes the checks of the slots that the remedy assigns. */
void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy);
/* Writes the checks that confirm each promoted replica to which the remedy gives slots or keys. */
void slot_checks_write_successors(RepairScript *script, const Remedy *remedy);
/* Writes a search for keys that other primaries have in the slots of those that the remedy starts. */
void slot_checks_write_returns(RepairScript *script, const Remedy *remedy);
void slot_checks_write_fix(RepairScript *script, const Action *action);

/* --- repair_slot_loops.c; these write a remedy for open slots, with one loop for slots whose steps are equal --- */

void slot_loops_write_checks(RepairScript *script, const Remedy *remedy);
void slot_loops_write_steps(RepairScript *script, const Remedy *remedy);

#endif
