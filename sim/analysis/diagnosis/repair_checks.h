/* repair_checks.h -- what the two files with the checks of a script share (repair_script.h). */
#ifndef DIAGNOSIS_REPAIR_CHECKS_H
#define DIAGNOSIS_REPAIR_CHECKS_H

#include "sim/analysis/diagnosis/repair_script.h"

/* "IP:PORT" of a host, and of a node. */
#define HOST(script, host) (action_endpoint(&(script)->survey->facts->state, (host)).chars)
#define AT(script, node)   HOST((script), (script)->survey->nodes[node].host)

/* --- repair_checks.c --- */

NodeId checks_node_at(const RepairScript *script, HostId host);
/* NODE_ID_SIZE digits without a NUL. */
const char *checks_id_of(const RepairScript *script, NodeId node);
/* At this point of the plan. */
bool checks_answers(const RepairScript *script, NodeId node);
void checks_write_command(RepairScript *script, const Action *action);
/* For a node that an earlier step has made reachable. */
void checks_identify(RepairScript *script, HostId host);
/* A node that is taken to be down may only be cut off from the nodes that reported it. */
void checks_confirm_down(RepairScript *script, NodeId node, HostId observer);
/* Asks the operator if the function prints 0 for the node. The caller appends the sentence. */
Text *checks_ask_if_none(RepairScript *script, ShellFunction function, HostId host,
                         const char *arguments);

/* --- repair_slot_checks.c --- */

/* All slots that the remedy gives to a node are checked before the first change of its table. */
void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy, const Action *action);
/* The actions for one open slot follow each other. */
void slot_checks_write_open(RepairScript *script, const Remedy *remedy, const Action *action);
/* While the source has its mark, new keys go to the target, so the source stays empty (protocol.md §9.2). */
void slot_checks_write_move(RepairScript *script, const Action *action);
/* fix would also close open slots, and it does not look at the keys of replicas (protocol.md §9.14). */
void slot_checks_write_fix(RepairScript *script, const Action *action);

#endif
