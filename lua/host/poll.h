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

typedef struct Poll { /* what one coroutine knows about the condition of its wait_until */
    bool is_paused;   /* the coroutine is waiting between two calls of its wait_until condition */
    SimTime deadline;
    int verdicts; /* registry reference to a cache: function -> is it read-only; [1] is its size */
    /* How many of the condition's next calls are not checked for side effects, because a recent call had some. */
    uint32_t unobserved;
    bool is_read_only;   /* the condition's last call was fully checked, and had no side effect */
    RevisionScope scope; /* the part of the simulator that the condition's last call read */
    /* The change counters of the simulator and of Lua's variables, as of the condition's last call. */
    uint64_t revision, lua_revision;
} Poll;

typedef struct Task Task;

/* Call this before resuming a coroutine. Returns true, and makes it wait again, if it is in a wait_until whose
 * condition cannot have changed. */
bool poll_skip_turn(Script *script, Task *task);
/* Call these before and after each resumption of a coroutine that poll_skip_turn has not skipped. */
void poll_begin_turn(Task *task);
void poll_end_turn(Script *script, Task *task);
void poll_forget(Script *script, Poll *poll); /* resets *poll when its wait_until is over */
/* The Lua call hook that checks whether each function that a wait_until condition calls is free of side effects. */
void poll_observe_call(lua_State *L, lua_Debug *call);

#endif
