/* launch.h -- A Launch runs the user's command of `slotscope serve -- COMMAND` as a shell runs a job, while this
 * process keeps working.
 *
 * The command has its own process group, and the descriptors and limits with which this program started. It gets the
 * terminal at once if this program is an interactive job, and otherwise when it first needs it. Signals to this process
 * are forwarded to its group. When the command ends, the processes that it started are ended too; if this process dies
 * first, a guard process ends them. There is one Launch at a time. */
#ifndef OS_LAUNCH_H
#define OS_LAUNCH_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef struct Launch Launch;

typedef enum LaunchStreams {
    LAUNCH_INHERITED,
    /* This process holds the command's standard input and output, and keeps the terminal and its signals. */
    LAUNCH_PIPED
} LaunchStreams;

enum { LAUNCH_NOT_EXECUTABLE = 126, LAUNCH_NOT_FOUND = 127, LAUNCH_SIGNAL = 128 };

/* Forks the process for the command `words`, which waits until launch_start. Call it before opening files or changing
 * limits and signal handlers. words[0] is searched in PATH. Returns NULL and sets *err if the fork fails. */
Launch *launch_prepare(const char *const *words, uint32_t count, LaunchStreams streams, Error *err);
/* Adds a variable to the command's environment. */
void launch_set(Launch *launch, const char *name, const char *value);
void launch_start(Launch *launch);

/* These three are for LAUNCH_PIPED, and never block. A line is dropped if the command's input is closed or full. */
void launch_write(Launch *launch, Slice line);
void launch_close_input(Launch *launch);
void launch_read(Launch *launch, Text *output,
                 uint32_t most); /* appends, until it has `most` bytes */

/* For LAUNCH_PIPED: returns true if the command could not be executed. The status does not show that, because a command
 * can also exit with 126 or 127 itself. */
bool launch_has_failed(Launch *launch);

/* Prints why `program` could not be started, without any password, and returns the status. `reason` is an errno. */
int launch_report_failure(const char *program, int reason);

/* Returns true if the command has ended; call it regularly. *status is then as in a shell: the exit status, 126 (cannot
 * be executed), 127 (not found), or 128 plus the number of the signal. */
bool launch_poll(Launch *launch, int *status);

/* Kills the command's remaining processes, takes back the terminal and the signal handlers, and frees the Launch (NULL
 * is allowed). Returns true if the command had already ended but had left processes running. */
bool launch_finish(Launch *launch);

#endif
