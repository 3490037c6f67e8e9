/* launch.h -- A Launch runs the user's command of `slotscope serve -- COMMAND` as a shell runs a job, while this
 * process keeps working.
 *
 * The command has its own process group, and the descriptors and limits with which this program started. It gets the
 * terminal at once if this program is an interactive job, and otherwise when it first needs it. Signals to this process
 * are forwarded to its group. When the command ends, the processes that it started are ended too; if this process dies
 * first, a guard process ends them. There is one Launch at a time. */
#ifndef OS_LAUNCH_H
#define OS_LAUNCH_H

#include "sim/base/text/text.h"

typedef struct Launch Launch; /* opaque; viz/os/launch.c */

/* Creates the process, which waits for launch_start. Call it before opening files or changing limits and signal
 * handlers. The first word is searched in PATH. Returns NULL and sets *err if no process can be created. */
Launch *launch_prepare(const char *const *words, uint32_t count, Error *err);
/* Adds a variable to the command's environment. */
void launch_set(Launch *launch, const char *name, const char *value);
void launch_start(Launch *launch);

/* Returns true if the command has ended; call it regularly. *status is then as in a shell: the exit status, 126 (cannot
 * be executed), 127 (not found), or 128 plus the number of the signal. */
bool launch_poll(Launch *launch, int *status);

/* Ends whatever still runs, takes the terminal and the signals back, and frees the Launch. NULL is allowed. Returns
 * whether a command that had ended left processes running. */
bool launch_finish(Launch *launch);

#endif
