/* repair_checks.h -- These functions write the checks that the script of a repair runs around its commands
 * (repair_script.h). The files that write the script share them. */
#ifndef DIAGNOSIS_REPAIR_CHECKS_H
#define DIAGNOSIS_REPAIR_CHECKS_H

#include "sim/analysis/diagnosis/repair/repair_script.h"
#include "sim/trace/host_address.h"

/* HOST gives the "IP:PORT" of a host, and AT that of a node, for the commands in a repair's shell script. */
#define HOST(script, host) (addr_text(host_address(&(script)->survey->input->state, (host))).chars)
#define AT(script, node)   HOST((script), (script)->survey->nodes[node].host)

/* --- repair_checks.c --- */

NodeId checks_node_at(const RepairScript *script, HostId host);
/* Returns the node's ID as NODE_ID_SIZE digits without a NUL. */
const char *checks_id_of(const RepairScript *script, NodeId node);
/* Returns whether the node will answer at this step of the repair: it runs, or an earlier step has started it. */
bool checks_answers(const RepairScript *script, NodeId node);
void checks_write_command(RepairScript *script, const Action *action);
/* Writes a wait until the host, which an earlier step has made reachable, answers with its expected node ID. */
void checks_identify(RepairScript *script, HostId host);
/* Writes checks that the shard is really down, since it may only be cut off from the nodes that reported it. */
void checks_confirm_shard_down(RepairScript *script, HostId host, NodeId primary);
/* Writes a command that aborts the script if it fails, unless the node has meanwhile taken `role` by itself. */
void checks_write_command_unless(RepairScript *script, const Action *action, const char *role);
/* Writes, for each node whose data the action would erase, a check that another node has that data too. */
void checks_write_overwrites(RepairScript *script, const Action *action);
/* Appends a sentence of the diagnosis as one word for a shell, without its markup and its full stop. */
void checks_append_sentence(Text *out, const char *sentence);

/* --- repair_slot_checks.c --- */

/* Appends slots as shell words: the ends of each range ("0 99 200 200"), or expanded ("$(seq 0 99) 200"). */
void slot_checks_append_slots(Shell *shell, const uint64_t *slots, bool is_expanded);
/* Writes the safety checks for all slots that the remedy assigns to a node, before its first action at that node. */
void slot_checks_write_assignment(RepairScript *script, const Remedy *remedy, const Action *action);
/* Writes a search for keys in slots that their node does not own, on each answering node that may be a primary. */
void slot_checks_find_strays(RepairScript *script);
/* Makes the script ask before it abandons keys of `slots` on nodes other than `keeper`, which may be HOST_NONE. */
void slot_checks_write_stranded(RepairScript *script, const uint64_t *slots, HostId keeper);
/* Writes `--cluster fix` for uncovered slots. Checks precede it, because the tool would also close open slots, and it
 * ignores the keys on replicas (protocol.md §9.14). */
void slot_checks_write_fix(RepairScript *script, const Action *action);

#endif
