/* host.h -- This header defines the inside of a Script: its Lua state, its tasks and its limits. The files of lua/host
 * share it. Those in lua/host/bindings fill the table `core`, on which the modules of lua/api are written.
 *
 * A task, which scripts call a process, is a coroutine that waits for a time, for a *notable event* (a trace record of
 * level 0 or 1), or for the reply of a call. At one virtual time all events of the simulator come first, then the tasks
 * in the order in which they began to wait. Work is limited in *steps*; one step is one Lua instruction. */
#ifndef HOST_HOST_H
#define HOST_HOST_H

#include "lua/host/judge.h"
#include "lua/host/poll.h"
#include "lua/host/pool.h"
#include "lua/host/script_ask.h"
#include "lua/host/script_lines.h"
#include "sim/analysis/check/check.h"
#include "sim/analysis/check/ledger.h"
#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/metrics/metrics.h"
#include "sim/base/bitset.h"
#include "sim/base/rng.h"
#include "sim/trace/fault.h"
#include "sim/world/live_replay.h"
#include "sim/world/query/agreement.h"

#include <lauxlib.h>
#include <lua.h>
#include <lualib.h>

#define MEMORY_MAX       ((size_t)64 << 20) /* the limit on the bytes of a scenario's Lua state */
#define STEPS_MAX        20000000  /* the most Lua instructions that may run without a wait */
#define MOMENT_STEPS_MAX 100000000 /* the most Lua instructions at one virtual time */
#define STEPS_EACH       1000 /* Lua instructions between two calls of the hook that counts them */
#define BYTES_A_STEP     32 /* a large allocation counts as a Lua instruction per this many bytes */
#define SOURCE_MAX       (1 << 20)
#define TASKS_MAX        10000
#define TURNS_MAX        100000 /* the most resumptions of coroutines at one virtual time */
#define WAITS_MOST       500000 /* the most waits of one coroutine within a virtual second */
#define ARGUMENTS_MAX    15     /* the most for a spawned function: what a new Lua stack holds */

#define COMMAND_STEPS 200 /* Lua instructions charged for a command, plus one per byte of text */

typedef enum WaitKind {
    WAIT_READY,  /* the coroutine can run now, after those that became ready earlier */
    WAIT_TIME,   /* the coroutine waits until Task.time */
    WAIT_NOTICE, /* until the trace gets a record of level 0 or 1, at most until Task.time */
    WAIT_CALL    /* the coroutine waits for the reply to the Redis request Task.call */
} WaitKind;

/* The role of a task (a coroutine). A script runs until its main task and those that it spawned have ended. */
typedef enum TaskKind { TASK_MAIN, TASK_SPAWNED, TASK_BACKGROUND, TASK_TERMINAL } TaskKind;

typedef struct Task {
    lua_State *thread;
    int reference; /* a Lua registry reference that keeps `thread` from being collected */
    TaskKind kind;
    WaitKind wait;
    SimTime time;
    uint64_t order; /* increases with each wait; tasks due at the same time run in this order */
    uint32_t call;
    /* The virtual second of the task's latest wait. `waits` counts its waits in that second, to enforce WAITS_MOST. */
    uint64_t second;
    uint32_t waits;
    int arguments; /* how many values on the coroutine's stack are passed to its first resume */
    int line;      /* the line that spawned the task, for errors without a position */
    bool by_hand;  /* the user started this coroutine, so it goes on after the script ends */
    /* The terminal's task is running a line that the scenario typed, so its commands are not the user's actions. */
    bool acts_for_script;
    uint32_t exemptions; /* those of the action that started the task */
    /* How many administrative operations, such as redis-cli --cluster reshard, the task has in progress. */
    uint32_t operations;
    bool is_skipped; /* a drill ends the task as soon as it has no operation in progress */
    Poll poll;
} Task;

/* What a drill runs after the scenario has ended: a repair of the cluster (--set repair), a failure (--set fault). */
typedef enum After { AFTER_REPAIR, AFTER_FAULT, AFTER_COUNT } After;

typedef struct Handler { /* a callback registered with on(event, fn) */
    uint32_t type;       /* the TraceType of the records that it handles */
    int function;        /* the callback, as a reference in the Lua registry */
    uint64_t after;      /* the handler gets only trace records with a higher sequence number */
    uint32_t number;     /* identifies the handler, so that it can be stopped */
    int line;
} Handler;

typedef struct AskedQuestion { /* a question that the run has asked; owns its texts */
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
    uint32_t fault_count; /* the IDs that the user's network faults have used up */
} ScriptChange;

typedef struct SavedSetting { /* a setting of a replay block; Lua owns the strings */
    ScriptSetting setting;
    bool is_used;
} SavedSetting;

typedef struct Replay { /* the state of the scenario's replay blocks (replay_block.h) */
    ARRAY_OF(SavedSetting) settings;
    uint64_t seed; /* of the first block that has one */
    bool has_seed;
    bool is_seed_closed; /* the run has begun, so it is too late for a block to set the seed */
    bool seeks_seed;     /* the script runs only for replay_block_seed */
    bool is_used;        /* an action has been replayed */
    bool is_pending;     /* an action remains, and is due at `due` */
    SimTime due;
    bool is_acting; /* an action of a block or of the window is running */
    /* A cluster outlives its failed script in the window. So the error is reported after the last action. */
    Error error;
    Error stop_warning; /* see script_stop_warning */
} Replay;

typedef struct LineVisit { /* when the scenario's main code reached `line`; 0 is its end */
    uint64_t seq;
    SimTime time;
    int line;
} LineVisit;

/* The inputs from which the cached ledger of acknowledged writes was computed. The struct must have no padding. */
typedef struct LedgerQuery {
    uint64_t now, events, records, revision, margin, is_limited;
    uint64_t hosts[BITSET_WORDS_HOSTS], clients[BITSET_WORDS_HOSTS];
} LedgerQuery;

/* The progress of resuming all of the script's coroutines that are due at the present virtual time. */
typedef struct Round {
    uint64_t before, steps;
    uint32_t turns;
    /* follows_notice: the simulator stopped at a trace record of level 0 or 1. noticed: the coroutines that wait for
     * such a record (WAIT_NOTICE) are still being resumed. */
    bool follows_notice, noticed;
    bool is_suspended;  /* the current coroutine was suspended so that the window can draw */
    bool awaits_events; /* the simulator was suspended between events so that the window can draw */
} Round;

typedef ARRAY_OF(Metrics *) ClusterMetrics; /* one for each cluster that was measured */

typedef struct MeasuredReplay {
    LiveReplay replay; /* its `sim` is NULL until the scenario needs it */
    ClusterMetrics measures;
} MeasuredReplay;

struct Script {
    lua_State *L;
    Sim *sim;
    Rng rng;
    uint64_t seed; /* the seed of `rng`; the scenario's reseed() changes it */
    char name[256];
    char chunk[LUA_IDSIZE]; /* the script's name in Lua's error messages */
    char cluster_name[32];  /* the script's variable for its first cluster; "" if unknown */
    int cluster;            /* a registry reference to the first cluster; 0 if there is none yet */
    uint64_t cluster_hosts[BITSET_WORDS(HOSTS_MAX)]; /* the nodes of the first cluster */
    bool has_real_machine;                           /* a client machine stands for real clients */
    ScriptOptions options, given_options; /* the options now, and as given to script_create */
    RulesEdition edition;
    bool has_saved_edition;
    char profile[RELEASE_TEXT_SIZE]; /* the server version that new nodes get by default */
    uint64_t fault_order;            /* Task.order of the wait in core.await_fault, or 0 */
    uint64_t settings_used;          /* bit i is set once the script has read options.settings[i] */
    /* The server version from --profile or a replay block, which the scenario must not override; NULL once the script
     * has read it. has_given_profile is set when a node runs that version. */
    const char *given_profile;
    bool has_given_profile;
    size_t memory;
    bool has_refused_memory; /* an allocation has failed at MEMORY_MAX */
    Pool pool;
    struct ScriptImage *image; /* a saved state from which the script can restart; or NULL */
    bool is_inside;            /* the script's Lua code is running, so its limits apply */
    uint64_t steps;
    uint64_t orders;
    uint64_t lua_revision; /* advances whenever Lua code may have had a side effect (poll.h) */
    int readers; /* a Lua registry reference to the table of C functions without side effects */
    Agreement agreement;
    ARRAY_OF(Task) tasks;
    ARRAY_OF(LineVisit) visits;
    ARRAY_OF(LineDate) dates; /* indexed by line number */
    SimTime failed_at;
    ARRAY_OF(Handler) handlers;
    uint32_t handlers_made;
    uint64_t records_seen;
    Round round;
    uint32_t slice_left; /* the work left until the script yields to the window; 0: no limit */
    uint64_t slice_last_work;
    uint32_t current; /* index of the task that runs */
    bool by_hand;     /* the user, not the scenario, started the running Lua code */
    bool failed, has_hosts;
    /* For each FaultKind of a host: the hosts on which such a fault was omitted, or has happened, and is not undone.
     * Omitted exits are in ScriptSkippedFault.stopped instead. */
    uint64_t omitted_faults[FAULT_NETWORK][BITSET_WORDS_HOSTS];
    uint64_t real_faults[FAULT_NETWORK][BITSET_WORDS_HOSTS];
    uint32_t exemptions; /* see script_exempt_action */
    ScriptChange change;
    Replay replay;
    /* The script runs a student's code (guest_script.h), so error messages must not show the contents of tables. */
    bool has_given_text;
    int table_text; /* a Lua registry reference to the function that formats a table in errors */
    bool reveals; /* the scenario calls reveal() itself, so answers are not shown before the end */
    ProgramExchange exchange;
    bool asks;              /* the script is served, and its source calls `ask` */
    uint32_t beat_estimate; /* the beats counted in the source; 0: the script is not a lesson */
    /* The trace level is 1 unless an option sets it. What a scenario observes depends only on this. */
    bool defaults_to_level_1;
    bool is_lab, has_learner; /* the scenario is a lab; its goals wait for a learner */
    uint64_t settings_hash; /* a hash of the server settings that were last written to the trace */
    int at_end; /* a registry reference to the function to call when all tasks have ended, or 0 */
    /* Lua registry references to the functions that run a drill's repair and failure after the scenario has ended. */
    int after[AFTER_COUNT];
    uint64_t verdict; /* in a branch for a learner's try, the trace record of its verdict; or 0 */
    ARRAY_OF(AskedQuestion) questions;
    int grader;   /* a registry reference to the function that judges an answer */
    Check *check; /* checks the protocol's invariants; NULL if the script watches none */
    ARRAY_OF(ScriptFault) faults; /* the random faults that nemesis() has injected */
    ARRAY_OF(ScriptWarning) warnings;
    struct DrillRun *drill; /* NULL unless the run is one of a drill */
    char unknowns[UNKNOWN_COUNT][400];
    uint64_t imported_slots[BITSET_WORDS(SLOT_COUNT)];
    bool is_warming_up; /* a drill's client load was started before its fault was chosen */
    bool has_skipped_tasks;
    ScriptOperation first_operation;
    LedgerQuery ledger_query;
    Error error;
    Text source; /* the scenario's text as it was compiled, after decoding */
    ClusterMetrics measures;
    MeasuredReplay replays[2]; /* with trace levels 1 and 2, for measures that the trace omits */
    MetricsRows measured;      /* the rows that were last computed from `measures` */
    Ledger *ledger; /* the latest check for lost writes; kept here so a Lua error cannot leak it */
    Diagnosis diagnosis; /* the last diagnosis; kept here so that a Lua error cannot leak it */
    Text scratch; /* a buffer for strings that are passed to Lua; a Lua error cannot leak it */
};

Script *host_of(lua_State *L);
/* If L is the scenario's main coroutine, stores that it is at its present source line from trace record `seq` on. */
void host_visit_line(lua_State *L, uint64_t seq);
/* Dates the lines of the scenario that are running on L, as they submit `command`, or wait if it is NULL. */
void host_date_lines(lua_State *L, const Command *command);
/* script.c: compiles a text in any supported encoding. Pushes the function, and stores the
 * compiled text in *source. On an error it calls host_fail and returns false. */
bool host_compile(Script *script, const char *chunk, Slice bytes, Text *source);
/* Raises a Lua error that names the line of the user's script. */
int host_error(lua_State *L, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Returns the innermost line of the user's script that is running on L, or 0 if there is none. */
int host_line(lua_State *L);
bool host_frame(lua_State *L, lua_Debug *where); /* finds the function that is running that line */
/* Returns the running line of the user's script or, if there is none, the line that spawned the running coroutine. */
int host_caller_line(lua_State *L);
/* Ends the run with an error message. For use outside Lua, where no error can be raised. */
void host_fail(Script *script, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Counts work as `steps` Lua instructions, and raises an error if the script exceeds its limit. */
void host_charge(lua_State *L, uint64_t steps);
/* Counts the work of a query that grows with the cluster or the run as `steps` Lua instructions, but at most `most`, so
 * that a script can still use the query in a large run without exceeding its limit. */
void host_charge_query(lua_State *L, uint64_t steps, uint64_t most);
/* Installs the hook that counts the Lua instructions of L towards the script's limits. */
void host_count_steps(lua_State *L);
/* Installs a hook that counts the Lua instructions of L, and passes each function call to poll_observe_call. */
void host_observe_calls(lua_State *L);
/* Sets what the running coroutine waits for, but does not suspend it: the caller must yield afterwards. */
void host_begin_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* Suspends the running coroutine until `wait` is satisfied. A Lua C function must return the result of this call. */
int host_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* A Lua C function must return this call's result if its command touched every host (as adding one does) or is still
 * incomplete. The coroutine might first be suspended, so that the window can draw a frame (script_slice.h). */
int host_return_costly(lua_State *L, int results);
bool host_can_suspend(lua_State *L);
/* Call this when a node gets a server version; it remembers whether any node runs the one that --profile names. */
void host_note_profile(Script *script, const char *profile);
/* Warns if `profile` names another patch release than the one that is simulated. */
void host_note_patch(Script *script, const char *profile, int line);
/* Returns an empty buffer that belongs to the script, so that a Lua error cannot leak it. */
Text *host_scratch(lua_State *L);
/* Returns a Lua string argument, which may contain NULs, or an empty slice for nil. It points into the argument. */
Slice host_text(lua_State *L, int arg);
/* Submits a command to the simulator, and counts it as Lua instructions. Returns false and sets *err if refused. */
[[nodiscard]] bool host_try(lua_State *L, const Command *command, uint32_t *number, Error *err);
/* Submits a command, and returns the number that sim_submit assigns. A refusal becomes a Lua error. */
uint32_t host_submit(lua_State *L, const Command *command);

/* Returns true if this branch of the run omits the command: it is the fault to leave out, or it undoes that fault. */
bool host_skips_fault(Script *script, const Command *command);
bool host_skips_restart(Script *script, HostId host); /* the same for all of node:restart() */
/* Call this for an omitted command. The caller of SHUTDOWN awaits a reply, so that request is replaced by PING. */
[[nodiscard]] bool host_submit_instead(Script *script, const Command *skipped, uint32_t *number,
                                       Error *err);
/* Appends the directives of this branch to the redis.conf in Lua argument `arg`, and returns that argument. */
Slice host_varied_conf(lua_State *L, int arg);
/* Returns a workload's `refresh_every` as the variation changes it. */
SimSpan host_varied_refresh(Script *script, SimSpan every);

/* Calls `function` on behalf of the user rather than the scenario, with `argument` as a light userdata. Returns false
 * and sets *err if it raises an error. */
[[nodiscard]] bool host_call_by_hand(Script *script, lua_CFunction function, void *argument,
                                     Error *err);

/* Call this once no later block can set the seed. If the script runs only to find its seed, this raises an error. */
void host_close_seed(lua_State *L);
void host_replay_action(Script *script); /* performs the next action of the replay blocks */
SavedSetting *host_saved_setting(const Script *script,
                                 const char *name); /* NULL if there is none */

/* Call this when the user has changed the cluster. It ends a lesson's narration, which may no longer be true. */
void host_note_change(Script *script);
void host_check_pause(Script *script); /* pauses a lesson once it reaches options.pause */
bool host_is_paused(const Script *script, const Task *task);
/* Returns true for narration to drop because the user has changed the cluster. Ends the coroutine if it is paused. */
bool host_omits_command(lua_State *L, const Command *command);
/* Returns true if a user action may have caused this task's failure, which then does not count as an error. */
bool host_excuses_failure(Script *script, const Task *task);

/* Creates a task (coroutine), popping its function and arguments from `from`. Returns false if there are too many. */
bool host_spawn(Script *script, lua_State *from, int arguments, TaskKind kind, int line);

void host_warn(Script *script, int line, const char *summary, const char *reason);
/* Call this with text that the script shows. If it has the reason of the latest warning, that is marked as shown. */
void host_note_said(Script *script, const char *text);

/* Finds out whether the compiled source is a lesson or a lab. A lesson starts unseen (backstage). */
void host_begin_lesson(Script *script);
/* Call this before writing a record. If that ends a lesson's animation, changed server settings are recorded first. */
void host_note_settings(lua_State *L, TraceType next);
/* Writes the servers' versions and non-default settings to the trace, if they have changed since the last time. */
void host_record_settings(lua_State *L);

void host_forget_questions(Script *script);
/* Calls a function of lua/api/questions/grader.lua. Its result, or its error, replaces the `arguments` on the stack. */
[[nodiscard]] bool host_call_grader(Script *script, const char *name, int arguments, Error *err);
/* These read a field of the table on top of the stack. */
void host_result_text(lua_State *L, const char *field, Text *out);
bool host_result_flag(lua_State *L, const char *field);

/* Returns the value of the setting `repair` or `fault`, which asks for a drill after the scenario has ended. Returns
 * NULL if the run has no such setting, or if the scenario has read it for its own use. */
const char *host_after(const Script *script, After after);
/* Ends the script's event handlers and coroutines, except for the coroutines that the user started. */
void host_end_script(Script *script);
/* Skips the rest of the scenario. The running task and the user's go on; the others only finish their operations. */
void host_skip_scenario(Script *script);
/* Returns the text after a leading position such as "x.lua:3: " in an error message, and sets *line from it. */
const char *host_after_place(const Script *script, const char *text, int *line);

/* Returns true if the script's on(event, fn) handlers get this record. They get no routine messages, such as pings. */
bool event_concerns(const Script *script, const TraceRecord *record);
/* Releases the metrics that the scenario has asked for, and their replays. */
void host_end_measures(Script *script);

/* Restricts the globals of the scenario, and pushes a separate table of globals for lua/api. */
void sandbox_open(lua_State *L);
void sandbox_meter_core(lua_State *L); /* makes the functions of table `core` count their work */
/* The C functions that lua/api calls through the Lua table `core`, one array for each source file. */
extern const luaL_Reg core_functions[], core_node_functions[], core_event_functions[],
    core_audit_functions[], core_call_functions[], core_client_functions[],
    core_measure_functions[], core_twin_functions[], core_drill_functions[], core_grade_functions[],
    core_judge_functions[], core_invariant_functions[], core_nemesis_functions[],
    core_warnings_functions[], core_operands_functions[], core_lesson_functions[],
    core_try_functions[], core_explain_functions[], core_poll_functions[], core_text_functions[],
    core_control_functions[], core_chaos_functions[], core_terminal_functions[], reply_functions[];
/* These C functions of `core` skip sandbox_meter_core: they read no string and take a fixed number of arguments. */
extern const luaL_Reg core_scalar_functions[], core_state_functions[];
extern const luaL_Reg core_lab_functions[], core_replay_functions[], core_ask_functions[],
    core_operation_functions[];
/* Loads the scenario language (lua/api/init.lua). Pops the table that its modules use as their globals. */
[[nodiscard]] bool api_open(lua_State *L, Error *err);
void api_push_require(lua_State *L); /* pushes the private require() of the lua/api modules */
/* Pushes a module of lua/api, and then one of its functions. */
void api_push_function(lua_State *L, const char *module, const char *name);

int sandbox_count_places(const char *format, size_t size); /* counts %s, %d, ... in a format */
SimTime host_wake_time(lua_State *L); /* returns now plus the duration in Lua argument 1 */
SimTime host_time_after(lua_State *L, SimSpan span);
/* These set a field of the table on top of the stack. */
void host_set_integer(lua_State *L, const char *name, uint64_t value);
void host_set_text(lua_State *L, const char *name, const char *text);
SimSpan host_check_span(lua_State *L, int arg); /* reads a Lua argument as a duration in ns */
HostId host_check_host(lua_State *L, int arg);  /* reads a Lua argument as a host number */
/* Reads Lua argument `arg`, a list of host numbers, into the bit set `words`. */
void host_check_group(lua_State *L, int arg, uint64_t *words);
/* Reads a Lua list of hosts into a bit set, and adds the nodes that they know, to select their whole cluster. Returns
 * false for nil, which means all hosts. */
bool host_check_cluster(lua_State *L, int arg, uint64_t *words);

#endif
