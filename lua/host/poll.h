/* poll.h -- This module implements the pause of wait_until. To save time, it skips the calls of the condition whose
 * result cannot have changed.
 *
 * wait_until calls its condition after every notable event, and at least every 10 ms. A call is skipped only if it
 * must repeat the previous one, instruction for instruction:
 *   1. In the previous call, every function that ran was read-only: a Lua function without an instruction that
 *      assigns to a table or an upvalue, or a C function listed in lua/api/base/readers.lua.
 *   2. Since then, no Lua code has run other than such calls, so all variables and tables are the same.
 *   3. What those C functions read of the simulator has not changed (sim/world/query/revision.h).
 * A skipped call still takes its turn among the tasks, so no time and no order changes. */
#ifndef HOST_POLL_H
#define HOST_POLL_H

#include "lua/host/script.h"
#include "sim/world/query/revision.h"

#include <lua.h>

typedef struct Poll { /* the wait_until state of one task */
    bool is_paused;   /* the task waits in core.poll */
    SimTime deadline;
    int verdicts; /* a reference to a cache: function -> is it read-only; [1] counts the entries */
    /* The number of next calls not to observe, because the last had side effects. */
    uint32_t unobserved;
    bool is_read_only;   /* the last call was observed completely, and had no side effect */
    RevisionScope scope; /* covers all that the last call read from the simulator */
    uint64_t revision, lua_revision; /* the revisions at the end of the last call */
} Poll;

typedef struct Task Task;

/* Call this for a task that is due. If its turn would change nothing, the task waits again and the result is true. */
bool poll_skip_turn(Script *script, Task *task);
/* Call these before and after each turn that is not skipped. */
void poll_begin_turn(Task *task);
void poll_end_turn(Script *script, Task *task);
void poll_forget(Script *script, Poll *poll); /* call it when the wait_until is over */
/* The Lua call hook that is installed while a turn is observed. */
void poll_observe_call(lua_State *L, lua_Debug *call);

#endif
