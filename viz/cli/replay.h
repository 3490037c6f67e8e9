/* replay.h -- `slotscope run TRACE`: a recorded run as text or as a scenario. Both come from the
 * stored records and commands, so they work whichever version has written the trace. */
#ifndef CLI_REPLAY_H
#define CLI_REPLAY_H

#include "sim/base/error.h"
#include "sim/trace/trace.h"

/* `slotscope run TRACE --lua`: prints the scenario that does the same. Returns the exit status. */
int replay_print_lua(const char *path);

/* Simulates the commands of the trace again in a child process. Is it the same run? */
bool replay_is_same(const Trace *recorded);

#endif
