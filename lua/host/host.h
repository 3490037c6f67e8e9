/* host.h -- the inside of a Script, shared by the files of lua/host only.
 *
 *   script.c          the life of a Script, and its errors
 *   tasks.c           its tasks, and the loop that alternates with the simulator
 *   poll.c            the pause of wait_until; bytecode.c finds functions that assign nothing
 *   pool.c            small blocks of Lua's memory
 *   sandbox.c         the part of Lua that a script can use
 *   api.c             loads the modules of lua/api, which are written on the table `core`
 *   command_to_lua.c  the Lua line of a command
 *   user_action.c     a Lua line that the user enters during a run
 *   script_control.c  the command SLOTSCOPE
 *   script_chaos.c    serve --chaos
 *   change.c          the script after a change by hand
 *   guest_script.c    a second script with a restricted API, for the exam
 *   skip_fault.c      a fault that this branch omits
 *   judge.c           its questions, and the judge of their answers
 *   grade.c           their keys, for a whole class
 *   lab.c             whether it is a lab, and has a learner
 *   try.c             a learner's try, on a branch
 *   warnings.c        problems that do not end the script
 *
 * The table `core`:
 *   core.c            time and narration       core_node.c     hosts, faults, beliefs
 *   core_event.c      records for on(...)      core_call.c     connections and requests
 *   core_client.c     workloads                core_measure.c  metrics
 *   core_twin.c       CLUSTER NODES texts      core_drill.c    the cost of a failure
 *   core_invariant.c  invariants               core_nemesis.c  random faults
 *   core_lesson.c     beats and figures        reply.c         replies as redis-cli prints them
 *   core_explain.c    the diagnosis            core_state.c    single values of the nodes' state
 *   core_text.c       texts with many parts    core_audit.c    the writes of real clients
 *   core_terminal.c   the task, command lines and patterns of the terminal
 *
 * A task, which scripts call a process, is a coroutine that waits for a time, for something to
 * happen, or for the reply of a call. At one virtual time all events of the simulator come first,
 * then the tasks in the order in which they began to wait. */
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
#define MOMENT_STEPS_MAX 100000000          /* of all tasks at one virtual time */
#define STEPS_EACH       1000               /* how often they are counted */
#define BYTES_A_STEP     32 /* of a large block: allocating it is worth so many steps */
#define SOURCE_MAX       (1 << 20)
#define TASKS_MAX        10000
#define TURNS_MAX        100000 /* of tasks at one virtual time */
#define WAITS_MOST       500000 /* of one task within a virtual second */
#define ARGUMENTS_MAX    15     /* of a spawned function: a fresh stack has room for them */
#define SERVICES         2
#define COMMAND_STEPS    200 /* a command is worth so many steps, and one for each of its letters */

typedef enum WaitKind {
    WAIT_READY,  /* runs as soon as its turn comes */
    WAIT_TIME,   /* until `time` */
    WAIT_NOTICE, /* until something happens, at most until `time` */
    WAIT_CALL    /* until call `call` has its reply */
} WaitKind;

/* Who a task runs for: the script goes on until all but the background ones have ended. */
typedef enum TaskKind { TASK_MAIN, TASK_SPAWNED, TASK_BACKGROUND, TASK_TERMINAL } TaskKind;

typedef struct Task {
    lua_State *thread;
    int reference; /* keeps the thread alive */
    TaskKind kind;
    WaitKind wait;
    SimTime time;
    uint64_t order; /* when it began to wait */
    uint32_t call;
    uint64_t second; /* the last one in which it waited, and how often in it */
    uint32_t waits;
    int arguments; /* values on its stack for the first resume */
    int line;      /* of the script, where it was made: the place of errors that have none */
    bool by_hand;  /* a line given by hand made it: it outlives the script */
    bool
        acts_for_script; /* the terminal runs a line of the script, which is no change by the user */
    uint32_t operations; /* of redis-cli or another operator, that it is in the middle of */
    Poll poll;
} Task;

/* What lua/api does when a script is over, by the setting that asks for it. */
typedef enum After { AFTER_REPAIR, AFTER_FAULT, AFTER_COUNT } After;

typedef struct Handler { /* on(event, fn) */
    uint32_t type;       /* TraceType */
    int function;        /* reference */
    uint64_t after;      /* records up to this one are none of its business */
    uint32_t number;     /* for stopping it */
    int line;
} Handler;

typedef struct AskedQuestion { /* owns the texts of a ScriptQuestion */
    QuestionKind kind;
    Text name, text, choices, cards, label;
    uint32_t most;
    uint64_t seq;
} AskedQuestion;

typedef struct ScriptChange { /* change.c */
    bool has_happened, is_branch;
    bool is_silent, is_paused;
    bool has_stopped, has_failed_by_hand;
    SimTime stopped_at;
} ScriptChange;

typedef struct LineVisit { /* the main task has reached a line; 0: its end */
    uint64_t seq;
    SimTime time;
    int line;
} LineVisit;

typedef struct Outage {    /* core_drill.c: what core.missing found last */
    uint64_t own, beliefs; /* the revisions at which it held; 0: none */
    uint32_t missing, vacant;
    bool has_settled;
} Outage;

typedef struct LedgerQuery { /* core_call.c: what a ledger was made for; it has no padding */
    uint64_t now, events, records, revision, margin, is_limited;
    uint64_t hosts[BITSET_WORDS_HOSTS], clients[BITSET_WORDS_HOSTS];
} LedgerQuery;

/* How far the tasks that are due at this moment have run. */
typedef struct Round {
    uint64_t before, steps;
    uint32_t turns;
    bool follows_notice, noticed; /* the second: not all tasks that waited for it have run */
    bool is_suspended;            /* within the turn of the current task (script_slice.h) */
    bool awaits_events;           /* a slice has ended among the events before the next round */
} Round;

struct Script {
    lua_State *L;
    Sim *sim;
    Rng rng;
    uint64_t seed; /* what it is drawn from: another number after reseed */
    char name[256];
    char chunk[LUA_IDSIZE]; /* what Lua calls it in messages */
    char cluster_name[32];  /* the script's own word for its first cluster; "" unknown */
    int cluster;            /* reference to its handle; 0: there is none yet */
    uint64_t cluster_hosts[BITSET_WORDS(HOSTS_MAX)]; /* its nodes: c.n1 */
    ScriptOptions options, given_options;            /* a run may change the former */
    char profile[PROFILE_NAME_SIZE]; /* that `profile {}` means: the one chosen last */
    uint64_t settings_used;          /* bit i: options.settings[i] was asked for */
    /* The setting of --profile until the script reads it, or NULL; and whether a node has got that version. */
    const ScriptSetting *given_profile;
    bool has_given_profile;
    size_t memory;
    Pool pool;
    struct ScriptImage *image; /* script_restart.h; NULL: none was saved */
    bool is_inside;            /* Lua runs the script: its limits hold */
    uint64_t steps;
    uint64_t orders;
    uint64_t lua_revision; /* advances whenever Lua code may have changed something (poll.h) */
    int readers;           /* reference: the table of lua/api/base/readers.lua */
    Agreement agreement;
    ARRAY_OF(Task) tasks;
    ARRAY_OF(LineVisit) visits;
    SimTime failed_at;
    ARRAY_OF(Handler) handlers;
    uint32_t handlers_made;
    uint64_t records_seen;
    Round round;
    uint32_t slice_left; /* work until a task is suspended; 0: no limit */
    uint64_t slice_last_work;
    uint32_t current; /* index of the task that runs */
    bool by_hand;     /* what runs was given by hand, and so is what it spawns */
    bool failed, has_hosts;
    bool is_spared,
        is_mended; /* skip_fault.c: the fault has not happened; the script has mended it */
    uint32_t spared_rule;
    ScriptChange change;
    bool
        has_given_text; /* guest_script.c: its author must not see the contents of tables in messages */
    int table_text;     /* reference: the API's function that shows a table */
    bool reveals;       /* the source calls reveal: no answer is told by itself before the end */
    uint32_t beat_estimate;   /* lua/syntax/beats.h; 0: the script is not a lesson */
    bool is_lab, has_learner; /* lab.h */
    uint64_t settings_hash;   /* of the last SETTINGS record */
    int at_end;               /* reference: a function to call when every task has ended; 0 none */
    int after
        [AFTER_COUNT]; /* the same, for a run with that setting, in this order (docs/howto/drill.md) */
    uint64_t verdict; /* try.h: the record with which this branch has ended */
    ARRAY_OF(AskedQuestion) questions;
    int grader;   /* reference: the API's function that judges an answer */
    Check *check; /* of the invariants that are rules of the protocol; NULL: none is watched */
    ARRAY_OF(ScriptFault) faults; /* that a nemesis has drawn */
    ARRAY_OF(ScriptWarning) warnings;
    Service *served; /* SERVICES: before the fault, and now; NULL: none was played */
    Outage outage;
    bool is_warming_up; /* script_warm_up_drill was called */
    LedgerQuery ledger_query;
    Error error;
    Text source;                  /* as it was compiled */
    ARRAY_OF(Metrics *) measures; /* of each cluster that was measured */
    MetricsRows measured;         /* the last table of them */
    Ledger *ledger;      /* the last one made: an error may jump, and this is freed all the same */
    Diagnosis diagnosis; /* the last one, for the same reason */
    Text scratch; /* for texts on their way to Lua: an error may jump, and this is freed all the
                       same */
};

Script *host_of(lua_State *L);
/* tasks.c: if L runs the main task, it is at its present line from record `seq` on. */
void host_visit_line(lua_State *L, uint64_t seq);
/* script.c: compiles a text as people write it, in any encoding. The function lies on the stack then, and *source
 * has the text as it was compiled. False after host_fail. */
bool host_compile(Script *script, const char *chunk, Slice bytes, Text *source);
/* Raises a Lua error with the place in the user's script. */
int host_error(lua_State *L, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* The line of the user's script that now runs on L, innermost first; 0 when there is none. */
int host_line(lua_State *L);
/* The same, or else the line that has started the running task. */
int host_caller_line(lua_State *L);
/* Ends the run with a sentence, from outside Lua. */
void host_fail(Script *script, int line, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
/* Work worth so many Lua instructions was done; raises an error past the limit. */
void host_charge(lua_State *L, uint64_t steps);
/* The same for a question to the simulator, whose work grows with the cluster or the run. It counts at
 * most `most`, so that a script can still ask it in a large run. */
void host_charge_query(lua_State *L, uint64_t steps, uint64_t most);
/* From now on the instructions of L count as steps. */
void host_count_steps(lua_State *L);
/* The same, and poll_observe_call sees its calls. */
void host_observe_calls(lua_State *L);
/* host_wait without the yield, which must follow. */
void host_begin_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* Lets the running task wait; to be returned from a C function. */
int host_wait(lua_State *L, WaitKind wait, SimTime time, uint32_t call);
/* Returns from a C function whose command has touched every host, or is incomplete. It may suspend the task. */
int host_return_costly(lua_State *L, int results);
bool host_can_suspend(lua_State *L);
void host_note_profile(Script *script, const char *profile); /* a node gets this version */
/* An empty text that may be left behind by a Lua error. */
Text *host_scratch(lua_State *L);
/* A text argument, byte by byte; empty when it is nil. It lives as long as the argument. */
Slice host_text(lua_State *L, int arg);
/* Submits a command: true, or false and *err when the simulator refuses. Counts as steps. */
bool host_try(lua_State *L, const Command *command, uint32_t *number, Error *err);
/* Submits a command; a refusal becomes a Lua error. Returns the number given. */
uint32_t host_submit(lua_State *L, const Command *command);

/* skip_fault.c: is this the fault that shall not happen, or what mends it? */
bool host_skips_fault(Script *script, const Command *command);

/* user_action.c: calls `function` as if by hand, with `argument` as a light userdata. False and *err if it raises an
 * error. */
bool host_call_by_hand(Script *script, lua_CFunction function, void *argument, Error *err);

/* change.c */
void host_note_change(Script *script);
void host_check_pause(Script *script); /* pauses the lesson if its moment has come */
bool host_is_paused(const Script *script, const Task *task);
/* True for narration that may be false. Raises an error in a task that is paused. */
bool host_omits_command(lua_State *L, const Command *command);
/* Whether the failure of this task is the result of a change, and so no error. */
bool host_excuses_failure(Script *script, const Task *task);

/* tasks.c: a new task; the function and its arguments lie on top of `from` and go away. False
 * when there are too many. */
bool host_spawn(Script *script, lua_State *from, int arguments, TaskKind kind, int line);

/* warnings.c: the script shows this text, which may be the reason of the last warning. */
void host_note_said(Script *script, const char *text);

/* core_lesson.c: after the source is compiled. A lesson begins backstage. */
void host_begin_lesson(Script *script);
/* Records the settings of a lesson if they have changed, and a note of this type ends a motion. */
void host_note_settings(lua_State *L, TraceType next);
void host_record_settings(lua_State *L); /* of any script, if they have changed */

/* judge.c */
void host_forget_questions(Script *script);
/* Calls a function of lua/api/questions/grader.lua. Its result, or its error, replaces the `arguments` on the stack. */
bool host_call_grader(Script *script, const char *name, int arguments, Error *err);
/* Fields of the table on top of the stack. */
void host_result_text(lua_State *L, const char *field, Text *out);
bool host_result_flag(lua_State *L, const char *field);

/* core_drill.c: the value of the setting that a module of lua/api waits for at the end of the script; NULL: there
 * is none, or the script has asked for it itself. */
const char *host_after(const Script *script, After after);
/* tasks.c: ends the tasks and handlers of the script itself. */
void host_end_script(Script *script);
/* What follows "x.lua:3: " at the start of a message; *line is 3 then. */
const char *host_after_place(const Script *script, const char *text, int *line);

/* core_event.c: is the record one that handlers of its type are told of? */
bool event_concerns(const TraceRecord *record);

/* Restricts the globals of the scenario, and pushes a separate table of globals for lua/api. */
void sandbox_open(lua_State *L);
void sandbox_meter_core(lua_State *L); /* of the complete table `core` on top of the stack */
/* The functions of the table `core`, by file. */
extern const luaL_Reg core_functions[], core_node_functions[], core_event_functions[],
    core_audit_functions[], core_call_functions[], core_client_functions[],
    core_measure_functions[], core_twin_functions[], core_drill_functions[], core_grade_functions[],
    core_judge_functions[], core_invariant_functions[], core_nemesis_functions[],
    core_warnings_functions[], core_lesson_functions[], core_try_functions[],
    core_explain_functions[], core_poll_functions[], core_text_functions[],
    core_control_functions[], core_chaos_functions[], core_terminal_functions[], reply_functions[];
/* These read no string of the scenario and take a fixed number of arguments, so there is nothing to meter. */
extern const luaL_Reg core_scalar_functions[], core_state_functions[];
extern const luaL_Reg core_lab_functions[];
/* Runs lua/api/init.lua. Pops the globals of the modules. */
bool api_open(lua_State *L, Error *err);
void api_push_require(lua_State *L); /* the private require() of the modules */
void api_push_function(lua_State *L, const char *module, const char *name); /* above its module */

int sandbox_count_places(const char *format, size_t size); /* %s, %d, ... in a format */
SimTime host_wake_time(lua_State *L);                      /* now and argument 1, a span */
SimTime host_time_after(lua_State *L, SimSpan span);
/* Set a field of the table on top of the stack. */
void host_set_integer(lua_State *L, const char *name, uint64_t value);
void host_set_text(lua_State *L, const char *name, const char *text);
SimSpan host_check_span(lua_State *L, int arg);                /* a number of ns */
HostId host_check_host(lua_State *L, int arg);                 /* a host number */
void host_check_group(lua_State *L, int arg, uint64_t *words); /* a list of them, into bits */
/* The same, and whom these know: one cluster of several. False for nil: all are meant. */
bool host_check_cluster(lua_State *L, int arg, uint64_t *words);

#endif
