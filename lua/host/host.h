/* host.h -- This header defines the inside of a Script: its Lua state, its tasks and its limits. The files of lua/host
 * share it. Those in lua/host/bindings fill the table `core`, on which the modules of lua/api are written.
 *
 * A task, which scripts call a process, is a coroutine that waits for a time, for a notable event, or for the reply of
 * a call. At one virtual time all events of the simulator come first, then the tasks in the order in which they began
 * to wait. Work is limited in *steps*; one step is one Lua instruction. */
#ifndef HOST_HOST_H
#define HOST_HOST_H

#include "lua/host/judge.h"
#include "lua/host/poll.h"
#include "lua/host/pool.h"
#include "lua/host/script.h"
#include "sim/analysis/check/check.h"
#include "sim/analysis/check/ledger.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/base/bitset.h"
#include "sim/base/rng.h"
#include "sim/world/query/agreement.h"
#include "sim/world/query/service.h"

#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>

#define MEMORY_MAX       ((size_t)64 << 20) /* bytes of one script */
#define STEPS_MAX        20000000           /* Lua instructions between two waits */
#define MOMENT_STEPS_MAX 100000000          /* steps of all tasks at one virtual time */
#define STEPS_EACH       1000 /* the instructions between two calls of the count hook */
#define BYTES_A_STEP     32   /* allocating a large block costs one step for so many bytes */
#define SOURCE_MAX       (1 << 20)
#define TASKS_MAX        10000
#define TURNS_MAX        100000 /* resumptions of tasks at one virtual time */
#define WAITS_MOST       500000 /* waits of one task within a virtual second */
#define ARGUMENTS_MAX    15 /* the most for a spawned function; a new Lua stack holds that many */
#define SERVICES         2
#define COMMAND_STEPS    200 /* a command costs so many steps, plus one for each byte of its text */

typedef enum WaitKind {
    WAIT_READY,  /* runs as soon as its turn comes */
    WAIT_TIME,   /* until `time` */
    WAIT_NOTICE, /* until a record of level 0 or 1 is written, at most until `time` */
    WAIT_CALL    /* until call `call` has its reply */
} WaitKind;

/* The role of a task. The script runs until all its tasks except the background ones have ended. */
typedef enum TaskKind { TASK_MAIN, TASK_SPAWNED, TASK_BACKGROUND, TASK_TERMINAL } TaskKind;

typedef struct Task {
    lua_State *thread;
    int reference; /* keeps the thread alive */
    TaskKind kind;
    WaitKind wait;
    SimTime time;
    uint64_t order; /* a sequence number from when the task began to wait */
    uint32_t call;
    /* The last virtual second in which it waited; `waits` counts the waits in it. */
    uint64_t second;
    uint32_t waits;
    int arguments; /* values on its stack for the first resume */
    int line;      /* the line that spawned the task, for errors without a position */
    bool by_hand;  /* a user action spawned the task, so it outlives the script */
    /* The terminal runs a line of the script, which is not a user action. */
    bool acts_for_script;
    /* The operations, such as redis-cli --cluster, that the task has in progress. */
    uint32_t operations;
    Poll poll;
} Task;

/* The follow-ups that lua/api runs after a script has ended, if the run has the setting `repair` or `fault`. */
typedef enum After { AFTER_REPAIR, AFTER_FAULT, AFTER_COUNT } After;

typedef struct Handler { /* a callback registered with on(event, fn) */
    uint32_t type;       /* TraceType */
    int function;        /* a reference in the Lua registry */
    uint64_t after;      /* only records after this seq are passed to it */
    uint32_t number;     /* identifies the handler, so that it can be stopped */
    int line;
} Handler;

typedef struct AskedQuestion { /* owns the texts of a ScriptQuestion */
    QuestionKind kind;
    Text name, text, choices, cards, label;
    uint32_t most;
    uint64_t seq;
} AskedQuestion;

typedef struct ScriptChange { /* what user actions have done to the script (change.c) */
    bool has_happened, is_branch;
    bool is_silent, is_paused;
    bool has_stopped, has_failed_by_hand;
    SimTime stopped_at;
} ScriptChange;

typedef struct LineVisit { /* the main task has reached `line`, or has ended if that is 0 */
    uint64_t seq;
    SimTime time;
    int line;
} LineVisit;

typedef struct Outage {    /* the cached result of core.missing (core_drill.c) */
    uint64_t own, beliefs; /* the revisions at which it was computed; 0 if never */
    uint32_t missing, vacant;
    bool has_settled;
} Outage;

/* The inputs of the cached ledger (core_call.c); must have no padding. */
typedef struct LedgerQuery {
    uint64_t now, events, records, revision, margin, is_limited;
    uint64_t hosts[BITSET_WORDS_HOSTS], clients[BITSET_WORDS_HOSTS];
} LedgerQuery;

/* How far the tasks that are due at this moment have run. */
typedef struct Round {
    uint64_t before, steps;
    uint32_t turns;
    /* `noticed` is true while some tasks that waited for a notable event have yet to run. */
    bool follows_notice, noticed;
    bool is_suspended;  /* within the turn of the current task (script_slice.h) */
    bool awaits_events; /* a slice has ended among the events before the next round */
} Round;

struct Script {
    lua_State *L;
    Sim *sim;
    Rng rng;
    uint64_t seed; /* the seed of `rng`; reseed changes it */
    char name[256];
    char chunk[LUA_IDSIZE]; /* the script's name in Lua's error messages */
    char cluster_name[32];  /* the script's variable for its first cluster; "" if unknown */
    int cluster;            /* a registry reference to the first cluster; 0 if there is none yet */
    uint64_t cluster_hosts[BITSET_WORDS(HOSTS_MAX)]; /* the nodes of the first cluster */
    ScriptOptions options, given_options; /* a run may change `options`, but not `given_options` */
    char profile[PROFILE_NAME_SIZE]; /* the profile chosen last, which `profile {}` refers to */
    uint64_t settings_used;          /* bit i: options.settings[i] was asked for */
    /* The setting of --profile until the script reads it, or else NULL. has_given_profile: some node runs that
     * version. */
    const ScriptSetting *given_profile;
    bool has_given_profile;
    size_t memory;
    Pool pool;
    struct ScriptImage *image; /* script_restart.h; NULL: none was saved */
    bool is_inside;            /* the script's Lua code is running, so its limits apply */
    uint64_t steps;
    uint64_t orders;
    uint64_t lua_revision; /* advances whenever Lua code may have changed something (poll.h) */
    int readers; /* a registry reference to the read-only functions (lua/api/base/readers.lua) */
    Agreement agreement;
    ARRAY_OF(Task) tasks;
    ARRAY_OF(LineVisit) visits;
    SimTime failed_at;
    ARRAY_OF(Handler) handlers;
    uint32_t handlers_made;
    uint64_t records_seen;
    Round round;
    uint32_t slice_left; /* the work that is left until a task is suspended; 0: no limit */
    uint64_t slice_last_work;
    uint32_t current; /* index of the task that runs */
    bool by_hand;     /* the running code, and any task that it spawns, is a user action */
    bool failed, has_hosts;
    /* skip_fault.c: the fault was skipped; the script has repaired it. */
    bool is_spared, is_mended;
    uint32_t spared_rule;
    ScriptChange change;
    /* guest_script.c: error messages must not show tables to the guest. */
    bool has_given_text;
    int table_text; /* a registry reference to the function that formats a table */
    bool reveals; /* the source calls reveal, so no answer is shown automatically before the end */
    uint32_t beat_estimate;   /* lua/syntax/beats.h; 0: the script is not a lesson */
    bool is_lab, has_learner; /* lab.h */
    uint64_t settings_hash;   /* of the last SETTINGS record */
    int at_end; /* a registry reference to the function to call when all tasks have ended, or 0 */
    /* References to the follow-up functions, in order (docs/howto/drill.md). */
    int after[AFTER_COUNT];
    uint64_t verdict; /* try.h: the record with which this branch has ended */
    ARRAY_OF(AskedQuestion) questions;
    int grader;   /* a registry reference to the function that judges an answer */
    Check *check; /* checks the protocol's invariants; NULL if the script watches none */
    ARRAY_OF(ScriptFault) faults; /* the faults that a nemesis has chosen */
    ARRAY_OF(ScriptWarning) warnings;
    Service *served; /* which nodes served the slots before a drill's fault, and now; or NULL */
    Outage outage;
    bool is_warming_up; /* script_warm_up_drill was called */
    LedgerQuery ledger_query;
    Error error;
    Text source;                  /* as it was compiled */
    ARRAY_OF(Metrics *) measures; /* one for each cluster that was measured */
    MetricsRows measured;         /* the rows that were last computed from `measures` */
    Ledger *ledger;      /* the last ledger; kept here so that a Lua error cannot leak it */
    Diagnosis diagnosis; /* the last diagnosis; kept here so that a Lua error cannot leak it */
    Text scratch; /* a buffer for strings that are passed to Lua; a Lua error cannot leak it */
};

Script *host_of(lua_State *L);
/* tasks.c: if L runs the main task, notes that it is at its present line from record `seq` on. */
void host_visit_line(lua_State *L, uint64_t seq);
/* script.c: compiles a text in any supported encoding, with autocorrection. Pushes the function, and stores the
 * compiled text in *source. On an error it calls host_fail and returns false. */
bool host_compile(Script *script, const char *chunk, Slice bytes, Text *source);
/* Raises a Lua error that names the line of the user's script. */
int host_error(lua_State *L, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Returns the innermost line of the user's script that is running on L, or 0 if there is none. */
int host_line(lua_State *L);
/* As host_line, but falls back on the line that spawned the running task. */
int host_caller_line(lua_State *L);
/* Ends the run with an error message. For use outside Lua, where no error can be raised. */
void host_fail(Script *script, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Counts work as `steps` Lua instructions, and raises an error if the script exceeds its limit. */
void host_charge(lua_State *L, uint64_t steps);
/* As host_charge, for a query whose work grows with the cluster or the run. It counts at most `most` steps, so that a
 * script can still use the query in a large run. */
void host_charge_query(lua_State *L, uint64_t steps, uint64_t most);
/* From now on the instructions of L count as steps. */
void host_count_steps(lua_State *L);
/* As host_count_steps, and also passes each function call of L to poll_observe_call. */
void host_observe_calls(lua_State *L);
/* As host_wait, but the caller must yield afterwards. */
void host_begin_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* Suspends the running task. A C function must return the result of this call. */
int host_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* A C function returns the result of this call if its command has touched every host, or is incomplete. The task may be
 * suspended until the next slice (script_slice.h). */
int host_return_costly(lua_State *L, int results);
bool host_can_suspend(lua_State *L);
/* Notes that a node is given this server version. */
void host_note_profile(Script *script, const char *profile);
/* Returns an empty buffer that belongs to the script, so that a Lua error cannot leak it. */
Text *host_scratch(lua_State *L);
/* Returns a string argument, which may contain NULs, or an empty slice for nil. It lives as long as the argument. */
Slice host_text(lua_State *L, int arg);
/* Submits a command and counts its steps. Returns false and sets *err if the simulator refuses it. */
bool host_try(lua_State *L, const Command *command, uint32_t *number, Error *err);
/* Submits a command, and returns the number that sim_submit assigns. A refusal becomes a Lua error. */
uint32_t host_submit(lua_State *L, const Command *command);

/* skip_fault.c: returns true if the command is the fault that this branch omits, or a repair of that fault. */
bool host_skips_fault(Script *script, const Command *command);

/* user_action.c: calls `function` as a user action, with `argument` as a light userdata. Returns false and sets *err if
 * it raises an error. */
bool host_call_by_hand(Script *script, lua_CFunction function, void *argument, Error *err);

/* change.c */
void host_note_change(Script *script);
void host_check_pause(Script *script); /* pauses a lesson that has reached options.pause */
bool host_is_paused(const Script *script, const Task *task);
/* Returns true if the command is narration that a user action may have made false. Raises an error in a paused task. */
bool host_omits_command(lua_State *L, const Command *command);
/* Returns true if a user action may have caused this task's failure, which then does not count as an error. */
bool host_excuses_failure(Script *script, const Task *task);

/* tasks.c: creates a task, popping its function and arguments from `from`. Returns false if there are too many
 * tasks. */
bool host_spawn(Script *script, lua_State *from, int arguments, TaskKind kind, int line);

/* warnings.c: marks the last warning as shown if this text, which the script displays, contains its reason. */
void host_note_said(Script *script, const char *text);

/* core_lesson.c: finds out whether the compiled source is a lesson or a lab. A lesson begins backstage. */
void host_begin_lesson(Script *script);
/* In a lesson, records the changed settings if `next` is a note that ends the present animation, such as a beat. */
void host_note_settings(lua_State *L, TraceType next);
/* In any script, records the settings if they have changed. */
void host_record_settings(lua_State *L);

/* judge.c */
void host_forget_questions(Script *script);
/* Calls a function of lua/api/questions/grader.lua. Its result, or its error, replaces the `arguments` on the stack. */
bool host_call_grader(Script *script, const char *name, int arguments, Error *err);
/* These read a field of the table on top of the stack. */
void host_result_text(lua_State *L, const char *field, Text *out);
bool host_result_flag(lua_State *L, const char *field);

/* core_drill.c: returns the value of the setting that requests this follow-up. Returns NULL if the run has no such
 * setting, or if the script has read it itself. */
const char *host_after(const Script *script, After after);
/* tasks.c: ends the tasks and handlers of the script itself. */
void host_end_script(Script *script);
/* Returns the text after a leading position such as "x.lua:3: " in an error message, and sets *line from it. */
const char *host_after_place(const Script *script, const char *text, int *line);

/* core_event.c: returns true if the record is passed to the handlers of its type. Routine messages are not. */
bool event_concerns(const TraceRecord *record);

/* Restricts the globals of the scenario, and pushes a separate table of globals for lua/api. */
void sandbox_open(lua_State *L);
void sandbox_meter_core(lua_State *L); /* meters the finished table `core` on top of the stack */
/* The functions of the table `core`, one array for each file. */
extern const luaL_Reg core_functions[], core_node_functions[], core_event_functions[],
    core_audit_functions[], core_call_functions[], core_client_functions[],
    core_measure_functions[], core_twin_functions[], core_drill_functions[], core_grade_functions[],
    core_judge_functions[], core_invariant_functions[], core_nemesis_functions[],
    core_warnings_functions[], core_lesson_functions[], core_try_functions[],
    core_explain_functions[], core_poll_functions[], core_text_functions[],
    core_control_functions[], core_chaos_functions[], core_terminal_functions[], reply_functions[];
/* The functions in these arrays need no meter: they read no string and take a fixed number of arguments. */
extern const luaL_Reg core_scalar_functions[], core_state_functions[];
extern const luaL_Reg core_lab_functions[];
/* Runs lua/api/init.lua. Pops the globals of the modules. */
bool api_open(lua_State *L, Error *err);
void api_push_require(lua_State *L); /* the private require() of the modules */
/* Pushes a module of lua/api, and then one of its functions. */
void api_push_function(lua_State *L, const char *module, const char *name);

int sandbox_count_places(const char *format, size_t size); /* counts %s, %d, ... in a format */
SimTime host_wake_time(lua_State *L); /* returns now plus the duration in argument 1 */
SimTime host_time_after(lua_State *L, SimSpan span);
/* These set a field of the table on top of the stack. */
void host_set_integer(lua_State *L, const char *name, uint64_t value);
void host_set_text(lua_State *L, const char *name, const char *text);
SimSpan host_check_span(lua_State *L, int arg); /* a number of ns */
HostId host_check_host(lua_State *L, int arg);  /* a host number */
/* Reads a list of hosts into a bit set. */
void host_check_group(lua_State *L, int arg, uint64_t *words);
/* As host_check_group, and adds the nodes that these hosts know, to select one cluster. Returns false for nil, which
 * means all hosts. */
bool host_check_cluster(lua_State *L, int arg, uint64_t *words);

#endif
