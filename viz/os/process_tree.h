/* process_tree.h -- These functions find and end the processes that a command has started, so that none outlives
 * `serve`.
 *
 * On all systems they find the members of the command's process group. On Linux with /proc, they also find descendants
 * that have left the group. */
#ifndef OS_PROCESS_TREE_H
#define OS_PROCESS_TREE_H

#include "sim/base/array.h"

#include <sys/types.h>

typedef ARRAY_OF(pid_t) Pids;

/* Makes orphaned descendants become children of this process from now on, so that they can be found. Also appends its
 * current descendants to *existing: a shell that execs a program leaves its own children to that program. */
void process_tree_adopt(Pids *existing);

/* Sends SIGTERM to the group and to the descendants of `root` except `spared`, and SIGKILL to those that remain after
 * two seconds. Reaps the children of this process. Returns whether there was any process to end. */
bool process_tree_end(pid_t group, pid_t root, const Pids *spared);

#endif
