/* interpreter.h -- This header defines the interpreter that runs the scripts of EVAL and FCALL. Only the files of
 * lua/eval use it. A script runs in *slices* of a limited number of steps, so that the simulation can go on between
 * them.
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

#define REDIS_MEMORY_MAX    ((size_t)64 << 20) /* live bytes of one interpreter */
#define REDIS_STEPS_COLLECT 10000              /* the cost of a full garbage collection */
#define REDIS_FRAMES_MAX    200                /* as Lua's limit on nested C calls */
/* A library function cannot be suspended, nor can Lua code that C code calls (a metamethod, an
 * iterator, a comparison of sort). They may overrun their slice by this many steps. */
#define REDIS_STEPS_OVER UINT64_C(50000000)
#define REDIS_SUSPENDED  LUA_YIELD

/* Keys of the Lua registry. */
#define REDIS_CALLABLES "redis.callables" /* EVAL: by hash. FCALL: by library, then by name */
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
    uint32_t library;     /* the library that FUNCTION LOAD is running; 0: none */
    uint32_t reply_depth; /* the nesting depth of the value that is being written as a reply */
    uint64_t random;      /* the 48-bit state of math.random (redisLrand48) */
    RespValues values;    /* of the reply that is being pushed */
    Text scratch;
    bool is_encoding; /* cjson.encode is running */
    size_t json_size; /* an estimate of the bytes that cjson.encode has written */

    /* threads.c */
    Frame frames[REDIS_FRAMES_MAX]; /* the last frame runs; each of the others waits for the next */
    int frame_count;
    int arguments;          /* values on the last frame's stack for its next resume */
    int c_calls;            /* calls from C that are active in the running thread */
    int nested_runs;        /* active calls of `run` from C code that cannot yield */
    bool is_inside;         /* code of a script is running: limits and read-only flags apply */
    bool is_suspending;     /* the count hook yielded, not the script */
    const char *fatal;      /* an error that pcall cannot survive; NULL: none */
    uint64_t steps;         /* the steps used in this slice */
    uint64_t steps_bounded; /* the part of `steps` that redis_charge_bounded has added */
    uint64_t steps_end;     /* the end of the slice; 0: none */
    uint64_t steps_limit;   /* FUNCTION LOAD fails beyond this many steps; 0: no limit */
    uint32_t table_reads;   /* elements that the table library has read */

    /* memory.c */
    size_t memory;
    bool is_full;       /* the limit is exceeded: the next allocation fails */
    uint64_t garbage;   /* an estimate of the bytes allocated since the last collection */
    uint64_t threshold; /* the estimate at which the next collection is due */
};

/* --- memory.c --- */

typedef enum TableFlag { TABLE_READONLY = 1, TABLE_HAS_OBJECT_KEYS = 2 } TableFlag;

void redis_memory_open(ScriptState *state); /* creates state->L */
ScriptState *redis_state(lua_State *L);
uint64_t *redis_table_flags(const void *table); /* `table` comes from lua_topointer */
lua_State *redis_new_thread(lua_State *L);
void redis_memory_begin(ScriptState *state); /* before each script */
/* An empty buffer that belongs to the interpreter, so that a Lua error cannot leak it. */
Text *redis_scratch(lua_State *L);
/* Raises an error if a string of this size could never fit into the interpreter. */
void redis_check_size(lua_State *L, size_t size);

/* --- threads.c --- */

/* Counts work that the size of its data bounds, such as a command. Unlike redis_charge, it never raises an error. */
void redis_charge_bounded(lua_State *L, uint64_t steps);
/* Counts work, and raises an error when the slice is overrun by REDIS_STEPS_OVER. */
void redis_charge(lua_State *L, uint64_t steps);
/* Replaces the function and its arguments on top of state->L by a thread that will call it. */
void redis_start(ScriptState *state, int arguments);
/* Runs the thread of redis_start for one slice. Returns 0 with the results on the thread's stack, a Lua error code with
 * the error there, or REDIS_SUSPENDED. For `end` and `limit` see ScriptState. */
int redis_run(ScriptState *state, uint64_t end, uint64_t limit);
void redis_threads_open(lua_State *L);

/* --- tables.c --- */

void redis_set_readonly(lua_State *L, int index);
/* As lua_next, but counted as steps, and in the same order in every run. */
int redis_next(lua_State *L, int table);
uint32_t redis_count_pairs(lua_State *L); /* of the table on top */

/* --- value.c --- */

/* These convert numbers to integers as x86-64 does. C leaves the result undefined for numbers that are out of range. */
int64_t redis_truncated(lua_Number number);
uint64_t redis_unsigned(lua_Number number);
void redis_push_reply(lua_State *L, Slice resp, uint8_t protocol);
/* Pops the value on top and writes it as a reply to the script's caller. */
void redis_reply_value(lua_State *L, Reply *reply, uint8_t script_protocol);
/* Pushes {err = "ERR text"}; "-CODE text" keeps its code (luaPushError). */
void redis_push_error(lua_State *L, Slice text);
int redis_raise(lua_State *L, const char *text);  /* as redis_push_error, then raises the error */
void redis_reply_error(Reply *reply, Slice text); /* "CODE text", on one line */
/* Marks the error on top as one that a command has already counted in the statistics. */
void redis_mark_counted(lua_State *L);
bool redis_is_counted(lua_State *L);
/* Replies with an error that is already counted. */
void redis_repeat_error(Reply *reply, Slice text);

/* --- the libraries --- */

void redis_sandbox_open(ScriptState *state);
/* Selects the globals that functions see: the restricted set of FUNCTION LOAD, or all. */
void redis_set_loading(lua_State *L, bool is_loading);

/* Each of these installs its library in the table of globals, which must be on top of the stack. */
void redis_library_open(lua_State *L);
void redis_json_open(lua_State *L);
void redis_msgpack_open(lua_State *L);
void redis_struct_open(lua_State *L);
/* Pushes the table `redis` for running scripts, or for FUNCTION LOAD. */
void redis_api_push(lua_State *L, ScriptKind kind);
void redis_api_push_loading(lua_State *L);
/* In Valkey, adds `server` as an alias of `redis` to the globals on top of the stack. */
void redis_api_alias(lua_State *L);
void redis_os_open(lua_State *L); /* adds os.clock to the globals on top, if the version has it */

#endif
