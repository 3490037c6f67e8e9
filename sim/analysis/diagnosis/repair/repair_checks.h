/* repair_checks.h -- what the files with the checks of a script share (repair_script.h). */
#ifndef DIAGNOSIS_REPAIR_CHECKS_H
#define DIAGNOSIS_REPAIR_CHECKS_H

#include "sim/analysis/diagnosis/repair/repair_script.h"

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
/* The command also fails if the node has taken this role by itself, which is as good. */
void checks_write_command_unless(RepairScript *script, const Action *action, const char *role);
/* Compares the copies of data that this step puts at risk. */
void checks_write_overwrites(RepairScript *script, const Action *action);
/* Appends a sentence of the diagnosis as one word for a shell, without its markup and its full stop. */
void checks_append_sentence(Text *out, const char *sentence);

/* --- repair_slot_checks.c --- */

/* All slots that the remedy gives to a node are checked before the first change of its table. */
void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy, const Action *action);
/* Looks for stray keys on every node that answers, and can be a primary at this point of the plan. */
void slot_checks_find_strays(RepairScript *script);
/* Asks before stray keys of these slots are given up, except for those of `keeper`, which may be HOST_NONE. */
void slot_checks_write_stranded(RepairScript *script, const uint64_t *slots, HostId keeper);
/* fix would also close open slots, and it does not look at the keys of replicas (protocol.md §9.14). */
void slot_checks_write_fix(RepairScript *script, const Action *action);

#endif
