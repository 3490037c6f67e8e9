/* scripting_internal.h -- This header defines the scripting state of a server: cached scripts, function libraries and
 * the running script. Only sim/server needs it; a script engine uses scripting.h. */
#ifndef SERVER_SCRIPTING_INTERNAL_H
#define SERVER_SCRIPTING_INTERNAL_H

#include "sim/base/bytes.h"
#include "sim/server/scripting/scripting.h"
#include "sim/server/server_internal.h"

typedef struct CachedScript {
    char sha[SHA1_HEX_SIZE + 1];
    uint32_t flags;
    Blob source;
} CachedScript;

typedef struct Function {
    Blob name, description;
    bool has_description;
    uint32_t flags;
} Function;

typedef struct Library { /* a FUNCTION library; the Keyspace has its source at the same index */
    Blob name;
    uint32_t number; /* identifies the library in the engine; never reused */
    ARRAY_OF(Function) functions;
} Library;

/* The script that is running, from its start until its reply. It may be suspended and resumed in between. */
typedef struct Run {
    bool active, suspended;
    ScriptKind kind;
    Client *caller;
    Pending command; /* a copy of the EVAL or FCALL request, which outlasts the input buffer */
    Blob name;
    uint32_t flags; /* the script's flags, such as SCRIPT_NO_WRITES */
    SimTime started;
    uint64_t now_ms; /* fixed at the start, so that keys do not expire while the script runs */
    bool read_only, written, timed_out;
    bool asking, readonly; /* the caller's ASKING and READONLY flags at the script's start */
    int32_t slot;          /* the slot of the script's keys; -1 before the first key */
    uint32_t targets;      /* where writes are propagated to, as set by redis.set_repl */
    Text stream;           /* the commands to propagate when the script ends */
    uint32_t streamed;
} Run;

/* The progress of an EXEC that is suspended because one of its scripts has not ended yet. */
typedef struct PausedExec {
    bool active;
    uint32_t next; /* the index of the next queued command */
    Text stream;
    uint32_t streamed;
} PausedExec;

typedef struct Scripting {
    ScriptState *states[SCRIPT_KIND_COUNT]; /* the Lua interpreters; NULL until first used */
    ARRAY_OF(CachedScript) cache;
    ARRAY_OF(Library) libraries;
    /* The version of the keyspace's function libraries that the interpreter has loaded, to detect when to reload. */
    uint64_t libraries_version;
    uint32_t libraries_made;
    Library *loading; /* the library that FUNCTION LOAD is filling with functions */
    Client *client;   /* the internal client that executes the commands of scripts */
    NodeEnv *env;     /* the node's environment; set only while the interpreter is executing */
    Run run;
    PausedExec exec;
    Text answer; /* the buffer for the reply or error that redis.call returns to the script */
    Rules rules;
    /* The first error of redis.register_function, which Valkey reports only after the library's code has run. */
    const char *invalid_function;
} Scripting;

/* Returns the interpreter of this kind, and creates it on first use. */
ScriptState *scripting_state(Server *server, ScriptKind kind);
void scripting_drop_state(Server *server, ScriptKind kind);
/* Is this a replica that must not serve its stale data? */
bool scripting_is_stale(const Server *server);
/* Replies with an error and returns true if the program was linked without a script engine. */
bool scripting_refuse_engine(Request *request);

typedef struct RunPlan {
    ScriptKind kind;
    Slice name;
    uint32_t library, flags;
    bool read_only;
} RunPlan;
/* Checks that the script may run, passes it its keys and arguments, and runs it until it ends or is suspended. */
void scripting_run(Request *request, const RunPlan *plan);
SimSpan scripting_slice(Server *server, NodeEnv *env);
void scripting_kill(Request *request, ScriptKind kind);
/* Returns the name of the script flag at `index` and sets *flag, or returns NULL past the last flag. */
const char *scripting_flag_name(uint32_t index, uint32_t *flag);
/* Checks numkeys (argv[2]) against the number of arguments. Returns false after an error reply. */
bool scripting_read_numkeys(Request *request, const char *not_a_number);

/* Sets *flags to the flags of the script that an EVAL or EVALSHA request would run, from the cache or from the shebang.
 * Returns false if the script is unknown or its shebang is invalid. */
bool eval_flags(const Request *request, uint32_t *flags);
void eval_flush(Server *server);
/* Returns the error of redis.call for this command, or NULL if the command may run. The text is valid until the next
 * call. It has an error code only if it begins with '-'. */
const char *script_refusal(Request *request);

/* Sets *flags to the flags of the function that an FCALL request names. Returns false if there is no such function. */
bool function_flags(const Request *request, uint32_t *flags);
void function_clear(Server *server);
/* Reloads the engine's libraries if those in the keyspace have changed. */
void function_refresh(Server *server);
/* Updates the libraries unless a script is suspended. Returns false after an error reply if there is no engine. */
bool function_ready(Request *request);

void function_list(Request *request);
void function_stats(Request *request);
void function_kill(Request *request);
void function_payload_write(const Keyspace *keys, uint8_t version, ByteWriter *out);
/* Reads the next library source from a FUNCTION DUMP payload, which must not be at its end. Returns false with Redis's
 * error message in *error. */
bool function_payload_next(ByteReader *in, Blob *source, Text *error, Mem *mem);

#endif
