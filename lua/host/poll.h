/* poll.h -- the pause of wait_until, and the calls of its condition that can be skipped.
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

typedef struct Poll { /* of one task */
    bool is_paused;   /* it waits in core.poll */
    SimTime deadline;
    int verdicts; /* reference to this wait_until's table: function -> is it read-only, [1]: their number */
    uint32_t unobserved; /* so many of the next calls are not observed: the last one had effects */
    bool is_read_only;   /* the last call was observed from pause to pause, and had no effect */
    RevisionScope scope; /* of what it has read */
    uint64_t revision, lua_revision; /* at its end */
} Poll;

typedef struct Task Task;

/* Instead of the turn of a task that is due: true if the turn would change nothing. The task then waits again. */
bool poll_skip_turn(Script *script, Task *task);
/* Before and after every other turn. */
void poll_begin_turn(Task *task);
void poll_end_turn(Script *script, Task *task);
void poll_forget(Script *script, Poll *poll); /* its wait_until is over */
/* The hook for calls, which is installed while a turn is observed. */
void poll_observe_call(lua_State *L, lua_Debug *call);

#endif
