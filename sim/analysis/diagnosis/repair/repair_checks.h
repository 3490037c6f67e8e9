/* repair_checks.h -- These functions write the checks that the script of a repair runs around its commands
 * (repair_script.h). The files that write the script share them. */
#ifndef DIAGNOSIS_REPAIR_CHECKS_H
#define DIAGNOSIS_REPAIR_CHECKS_H

#include "sim/analysis/diagnosis/repair/repair_script.h"

/* These give the "IP:PORT" of a host and of a node. */
#define HOST(script, host) (action_endpoint(&(script)->survey->input->state, (host)).chars)
#define AT(script, node)   HOST((script), (script)->survey->nodes[node].host)

/* --- repair_checks.c --- */

NodeId checks_node_at(const RepairScript *script, HostId host);
/* Returns the node's ID as NODE_ID_SIZE digits without a NUL. */
const char *checks_id_of(const RepairScript *script, NodeId node);
/* Returns whether the node answers at this point of the plan. */
bool checks_answers(const RepairScript *script, NodeId node);
void checks_write_command(RepairScript *script, const Action *action);
/* Writes a wait until the host answers with its expected node ID, for a node that an earlier step has made
 * reachable. */
void checks_identify(RepairScript *script, HostId host);
/* Writes a check that the node is really down, since it may only be cut off from the nodes that reported it. */
void checks_confirm_down(RepairScript *script, NodeId node, HostId observer);
/* Writes a command whose failure is accepted if the node has taken this role by itself. */
void checks_write_command_unless(RepairScript *script, const Action *action, const char *role);
/* Writes the comparisons of the copies of data that this step puts at risk. */
void checks_write_overwrites(RepairScript *script, const Action *action);
/* Appends a sentence of the diagnosis as one word for a shell, without its markup and its full stop. */
void checks_append_sentence(Text *out, const char *sentence);

/* --- repair_slot_checks.c --- */

/* Before the remedy's first change of a node's table, writes the checks for all slots that it gives to that node. */
void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy, const Action *action);
/* Writes a search for stray keys on every node that answers and can be a primary at this point of the plan. */
void slot_checks_find_strays(RepairScript *script);
/* Writes a confirmation for giving up the stray keys of these slots, except those on `keeper`, which may be
 * HOST_NONE. */
void slot_checks_write_stranded(RepairScript *script, const uint64_t *slots, HostId keeper);
/* Writes `--cluster fix` with checks: it would also close open slots, and it ignores the keys of replicas (protocol.md
 * §9.14). */
void slot_checks_write_fix(RepairScript *script, const Action *action);

#endif
