/* interpreter.h -- This header defines the interpreter that runs the scripts of EVAL and FCALL. Only the files of
 * lua/eval use it. A script runs in *slices* of a limited number of *steps* (Lua instructions), so that the simulation
 * can go on between them.
 *
 * These files are compiled against Lua 5.1; eval.mk links it beside the Lua 5.4 of scenarios. All memory of an
 * interpreter comes from the Mem of its server, so a snapshot of the simulator contains it, including a suspended
 * script. */
#ifndef EVAL_INTERPRETER_H
#define EVAL_INTERPRETER_H

#include "sim/base/mem.h"
#include "sim/base/text/text.h"
#include "sim/server/scripting/scripting.h"

#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>

#define REDIS_MEMORY_MAX ((size_t)64 << 20) /* the limit on a Lua interpreter's live bytes */
#define REDIS_FRAMES_MAX 200 /* nested pcalls and coroutines; as Lua's limit on C calls */
/* How many Lua instructions a script can run past the point at which it is due to be suspended, before it fails. It
 * cannot be suspended in a library function, or in Lua code that C calls (a metamethod, an iterator, a comparison). */
#define REDIS_STEPS_OVER UINT64_C(50000000)
#define REDIS_SUSPENDED  LUA_YIELD

/* Keys of the Lua registry. */
#define REDIS_CALLABLES "redis.callables" /* compiled scripts by SHA1; functions by library, name */
#define REDIS_GLOBALS   "redis.globals"

/* How a Lua thread was started, which decides what happens to its results. */
typedef enum FrameKind {
    FRAME_SCRIPT,
    FRAME_PCALL,
    FRAME_XPCALL,
    FRAME_HANDLER, /* the error handler of xpcall */
    FRAME_RESUME,
    FRAME_WRAP
} FrameKind;

typedef struct Frame {
    lua_State *thread;
    FrameKind kind;
} Frame;

struct ScriptState {
    lua_State *L;
    Mem *mem;
    Server *server;
    const Rules *rules;
    ScriptKind kind;
    bool has_script;      /* a script or a function is running or suspended */
    uint32_t library;     /* the number of the library that FUNCTION LOAD is running; 0: none */
    uint32_t reply_depth; /* the nesting depth of the value that is being written as a reply */
    uint64_t random;      /* the 48-bit state of math.random (redisLrand48) */
    RespValues values;    /* the parsed reply of redis.call, while it is converted to Lua values */
    Text scratch;
    bool is_encoding; /* cjson.encode is running */
    size_t json_size; /* an estimate of the bytes that cjson.encode has written */

    Frame frames[REDIS_FRAMES_MAX]; /* nested Lua threads; only the last one is running */
    int frame_count;
    int arguments;      /* how many values the innermost Lua thread gets when it is next resumed */
    int c_calls;        /* calls from C into Lua in the running thread; it cannot yield unless 0 */
    int nested_runs;    /* pcalls and coroutines in progress under C code, which forbids yielding */
    bool is_inside;     /* code of a script is running: limits and read-only flags apply */
    bool is_suspending; /* the thread yielded to suspend the script, not by coroutine.yield */
    const char *fatal;  /* an error that pcall cannot survive; NULL: none */
    uint64_t steps;     /* the work since the script last started or resumed, in Lua instructions */
    uint64_t steps_bounded; /* work that is certain to end, and so never counts as an overrun */
    uint64_t steps_end;     /* the script is suspended when `steps` reaches this value; 0: never */
    uint64_t steps_limit;   /* FUNCTION LOAD fails beyond this many Lua instructions; 0: no limit */
    uint64_t bytes;         /* what redis_charge_bytes has counted in the same period as `steps` */
    uint32_t table_reads;   /* elements read by table.sort and the like, which count as work */

    size_t memory;
    bool is_full;       /* live memory exceeds REDIS_MEMORY_MAX, so the next allocation fails */
    uint64_t garbage;   /* an estimate of the bytes allocated since the last collection */
    uint64_t threshold; /* the next garbage collection is due when `garbage` reaches this value */
};

/* --- memory.c --- */

typedef enum TableFlag { TABLE_READONLY = 1, TABLE_HAS_OBJECT_KEYS = 2 } TableFlag;

void redis_memory_open(ScriptState *state); /* creates state->L with a limited allocator */
ScriptState *redis_state(lua_State *L);
/* Returns the TableFlag bits that are stored before a Lua table. `table` comes from lua_topointer. */
uint64_t *redis_table_flags(const void *table);
lua_State *redis_new_thread(lua_State *L);
void redis_memory_begin(ScriptState *state); /* resets the GC threshold before each script */
/* Collects all garbage at the script's request, and counts that as work. */
void redis_collect(lua_State *L);
/* An empty buffer that belongs to the interpreter, so that a Lua error cannot leak it. */
Text *redis_scratch(lua_State *L);
/* Raises an error if a string of this size could never fit into the interpreter. */
void redis_check_size(lua_State *L, size_t size);

/* --- threads.c --- */

/* Counts `steps` Lua instructions and `bytes` bytes, but enforces no limit: the work always ends, like a command. */
void redis_charge_bounded(lua_State *L, uint64_t steps, uint64_t bytes);
/* Counts work as `steps` Lua instructions. Raises an error if the script was killed, or is long overdue to suspend. */
void redis_charge(lua_State *L, uint64_t steps);
/* Counts the work of reading or writing `size` bytes. It raises no error, so it is safe inside Lua's own functions. */
void redis_charge_bytes(ScriptState *state, uint64_t size);
/* Does the same for the script that is running, if there is one. It is for hooks that get no lua_State. */
void redis_charge_running(uint64_t size);
bool redis_is_overdue(const ScriptState *state); /* it has run for two slices without a pause */
/* Replaces the function and its arguments on top of state->L by a thread that will call it. */
void redis_start(ScriptState *state, int arguments);
/* Runs the started script until it ends or has used `end` Lua instructions; beyond `limit` it fails (0 disables each).
 * Returns 0 with the results on its thread's stack, a Lua error code with the error there, or REDIS_SUSPENDED. */
int redis_run(ScriptState *state, uint64_t end, uint64_t limit);
void redis_threads_open(lua_State *L);

/* --- tables.c --- */

void redis_set_readonly(lua_State *L, int index);
/* Iterates over a table like lua_next, but in the same order in every run, and counts the work as Lua instructions. */
int redis_next(lua_State *L, int table);
uint32_t redis_count_pairs(lua_State *L); /* of the table on top of the Lua stack */
/* Counts the work of one pass over all slots of a table, including the empty ones. */
void redis_charge_slots(lua_State *L, int table);

/* --- value.c --- */

/* These convert numbers to integers as x86-64 does. C leaves the result undefined for numbers that are out of range. */
int64_t redis_truncated(lua_Number number);
uint64_t redis_unsigned(lua_Number number);
void redis_push_reply(lua_State *L, Slice resp, uint8_t protocol);
/* Pops the value on top of the Lua stack, and writes it as a RESP reply to the script's caller. */
void redis_reply_value(lua_State *L, Reply *reply, uint8_t script_protocol);
/* Pushes the Lua table {err = "ERR text"}, as Redis's luaPushError does. A text "-CODE ..." keeps its own code. */
void redis_push_error(lua_State *L, Slice text);
int redis_raise(lua_State *L, const char *text);  /* raises the Lua error {err = "ERR text"} */
void redis_reply_error(Reply *reply, Slice text); /* replies "-text" and counts it in errorstats */
/* Marks the error table on top of the Lua stack as already counted in the server's error statistics. */
void redis_mark_counted(lua_State *L);
bool redis_is_counted(lua_State *L);
/* Replies with an error, without counting it a second time in the server's error statistics. */
void redis_repeat_error(Reply *reply, Slice text);

/* --- the libraries --- */

void redis_sandbox_open(ScriptState *state);
/* Selects the globals that the code of a Redis function library sees: the few of FUNCTION LOAD, or all. */
void redis_set_loading(lua_State *L, bool is_loading);

/* Each of these installs its library in the table of globals, which must be on top of the stack. */
void redis_library_open(lua_State *L);
void redis_json_open(lua_State *L);
void redis_msgpack_open(lua_State *L);
void redis_struct_open(lua_State *L);
/* These push the Lua table `redis`: the full one for running scripts, or the restricted one for FUNCTION LOAD. */
void redis_api_push(lua_State *L, ScriptKind kind);
void redis_api_push_loading(lua_State *L);
/* In Valkey, adds `server` as an alias of `redis` to the globals on top of the stack. */
void redis_api_alias(lua_State *L);
void redis_os_open(lua_State *L); /* adds os.clock to the globals, if the server version has it */

#endif
