/* scripting.h -- This header is the interface between a server and the engine that runs its scripts, so that the
 * simulator does not depend on Lua (protocol.md §1.7). A ScriptEngine (lua/eval/redis_script.c) compiles and runs
 * scripts. The server decides what may run, answers redis.call, and propagates the script's writes.
 *
 * A script runs in slices of SCRIPT_SLICE steps (Lua instructions), so that virtual time advances even if the script
 * never ends. Between two slices, the process behaves like redis-server: it does nothing before busy-reply-threshold,
 * and serves only its sockets after that (§2.9).
 *
 * An engine keeps a ScriptState entirely in the Mem that it was created with. So a snapshot of the Sim also saves and
 * restores a suspended script. */
#ifndef SERVER_SCRIPTING_H
#define SERVER_SCRIPTING_H

#include "sim/base/resp/resp.h"
#include "sim/base/hash/sha1.h"
#include "sim/base/time.h"
#include "sim/config/rules.h"

typedef struct Server Server;
typedef struct ScriptState ScriptState; /* an interpreter; its contents are private to the engine */

/* redis-server has one interpreter for EVAL and one for functions. */
typedef enum ScriptKind { SCRIPT_EVAL, SCRIPT_FUNCTION, SCRIPT_KIND_COUNT } ScriptKind;

/* The CPU time of one step: one instruction of the interpreter, or an equal amount of work in a library function.
 * Simplified: a real instruction takes about 10 ns. At 100 ns, simulating an endless script takes a tenth of the
 * virtual time, but a script that only computes runs ten times slower than on a real server. */
#define SCRIPT_STEP  ((SimSpan)100)
#define SCRIPT_START (3 * SIM_US) /* the time to find the script and to set up KEYS and ARGV */
/* Lua instructions between two checks for a timeout, as in Redis's luaMaskCountHook. */
#define SCRIPT_SLICE UINT64_C(100000)
/* The most Lua instructions that FUNCTION LOAD may run; they take 500 ms. */
#define SCRIPT_LOAD_STEPS UINT64_C(5000000)

/* Flags of "#!lua flags=..." and of redis.register_function. */
#define SCRIPT_NO_WRITES   0x01
#define SCRIPT_ALLOW_OOM   0x02
#define SCRIPT_ALLOW_STALE 0x04
#define SCRIPT_NO_CLUSTER  0x08
#define SCRIPT_CROSS_SLOT  0x10
/* An EVAL script without "#!", which follows the rules from before Redis 7.0. */
#define SCRIPT_COMPAT 0x20
/* Returns the SCRIPT_* flag with this name, or 0 if there is none. `any_case` makes the comparison ignore case. */
uint32_t script_flag(Slice name, bool any_case);

/* The script or function to run, and its arguments. */
typedef struct ScriptStart {
    Slice name;       /* the script's SHA1 for EVAL, or the function's name for FCALL */
    uint32_t library; /* for FCALL: the number of the function's library */
    const Slice *keys, *args;
    uint32_t key_count, arg_count;
} ScriptStart;

typedef struct ScriptEngine {
    ScriptState *(*create)(Mem *mem, ScriptKind kind, Server *server);
    void (*destroy)(ScriptState *state);
    /* For EVAL: compiles `source` and stores it under `sha`. Returns false with the compiler's message in *error. */
    bool (*compile)(ScriptState *state, Slice sha, Slice source, Text *error);
    /* For FUNCTION LOAD: compiles the source and runs it for at most `steps` Lua instructions (0 means no limit). Each
     * redis.register_function calls script_register. Sets *used to the instructions executed. Returns false with
     * Redis's error message in *error. */
    bool (*load)(ScriptState *state, uint32_t library, Slice source, uint64_t steps, uint64_t *used,
                 Text *error);
    void (*unload)(ScriptState *state, uint32_t library);
    /* Prepares to run a script that `compile` or `load` has stored. Only one script runs at a time. */
    void (*start)(ScriptState *state, const ScriptStart *start);
    /* Runs the script for about `steps` Lua instructions, and sets *used to the actual number. Returns true with the
     * reply in *reply if the script has ended. Error messages call the script `name`, unless that is empty. */
    bool (*go_on)(ScriptState *state, Slice name, uint64_t steps, uint64_t *used, Reply *reply);
    /* Makes the running script end with an error, without executing anything more (SCRIPT KILL). */
    void (*kill)(ScriptState *state);
} ScriptEngine;

/* --- what an engine may ask of the server --- */

typedef struct ScriptCost {
    uint64_t steps; /* the command's service time, in Lua instructions */
    uint64_t bytes; /* the bytes of long elements, which that time does not include */
} ScriptCost;

/* Executes a command for redis.call or redis.pcall, and sets *cost. Returns true with the RESP reply in *reply, valid
 * until the next call, or false with an error text there if the command is refused. */
bool script_call(Server *server, const Slice *words, uint32_t count, Slice *reply,
                 ScriptCost *cost);
/* Sets the RESP version, 2 or 3, in which redis.call replies (redis.setresp). */
void script_set_protocol(Server *server, uint8_t protocol);
uint8_t script_protocol(const Server *server);
/* Implements redis.set_repl. Simplified: the flag REPL_REPLICA switches propagation to both replicas and the AOF. */
void script_set_replication(Server *server, uint32_t targets);
/* The result of redis.acl_check_cmd. */
typedef enum ScriptPermission {
    SCRIPT_ALLOWED,
    SCRIPT_DENIED,
    SCRIPT_UNKNOWN_COMMAND,
    SCRIPT_WRONG_ARITY
} ScriptPermission;
ScriptPermission script_permission(Server *server, const Slice *words, uint32_t count);
const Rules *script_rules(const Server *server);
/* Implements os.clock: returns how long the script had run when the interpreter was last started or resumed. */
SimSpan script_elapsed(const Server *server);
/* The arguments of redis.register_function. script_register returns NULL, or Redis's error message if it refuses
 * them. */
typedef struct ScriptFunction {
    Slice name, description;
    bool has_description;
    uint32_t flags;
} ScriptFunction;
const char *script_register(Server *server, const ScriptFunction *function);

#endif
