/* script.h -- A Script runs a Lua scenario that drives a simulator (docs/reference/lua.md). Every command and the
 * window run scenarios through this interface.
 *
 * The script runs as coroutines that are woken at virtual times; bindings check, convert and submit commands. This code
 * reads no file and prints nothing: sources come in as text, and the script's narration goes into the trace. */
#ifndef HOST_SCRIPT_H
#define HOST_SCRIPT_H

#include "lua/codegen/line.h"
#include "sim/base/run_setting.h"
#include "sim/world/sim.h"

/* The most settings of one run. A sweep may use half for all its runs, and half for one group. */
#define SCRIPT_SETTINGS_MAX RUN_SETTINGS_MAX
typedef RunSetting ScriptSetting; /* --set name=value: what setting("name", default) returns */

/* A fault that this branch of a run omits: when the script causes it, nothing happens (skip_fault.c). */
typedef struct ScriptSkippedFault {
    bool is_on;
    CommandKind kind; /* KILL, FREEZE, SLOW, DISK_FULL, CLOCK or RULE_ADD */
    HostId host;      /* HOST_NONE for RULE_ADD */
    SimTime time;
} ScriptSkippedFault;

/* The moment at which a lesson is paused: after this record, and at this time (change.c). */
typedef struct ScriptPause {
    bool is_on;
    uint64_t seq;
    SimTime time;
} ScriptPause;

/* What a branch plays when it reaches a knob, a challenge or an exercise (try.h). */
typedef struct ScriptTry {
    uint32_t turn;   /* the number of its TURN record among those of the run, from 1; 0: none */
    char value[208]; /* the answer in the form of --set; for an exercise, the number of a card */
} ScriptTry;

/* Called before each turn of a task. It returns an error message to end the script, or NULL to let it continue. This
 * lets a caller limit real time, which lua/host never reads. */
typedef const char *ScriptWatchdog(void);

typedef struct ScriptOptions {
    uint64_t seed;
    bool has_level; /* if false, the trace level is 2 for up to 24 hosts, and 1 for more */
    uint8_t level;
    bool tells_lag; /* records replication lag at level 1, as an automatic level does anyway */
    const ScriptSetting *settings; /* at most 64; borrowed for the life of the Script */
    uint32_t setting_count;
    const char *reproduce; /* the command line that a failed assertion prints */
    /* For nodes that real clients reach (sim/gateway): all have this IP, n1 has this port, and n2 the next. If 0, the
     * nodes have simulated addresses. */
    uint32_t real_ip;
    uint16_t real_port;
    const char *real_name; /* a name that the nodes announce instead of real_ip; or NULL */
    /* If not NULL, chooses the port of each node (from 1) instead of real_port. It returns 0 and sets *err on
     * failure. */
    uint16_t (*pick_port)(void *state, uint32_t number, Error *err);
    void *pick_port_state;
    bool is_strict; /* an error of the script counts even after the user has changed the cluster */
    uint64_t unix_ms; /* the Unix time at virtual time 0; 0 selects the default */
    ScriptSkippedFault spared;
    ScriptPause pause;
    ScriptTry attempt;
    ScriptWatchdog *watchdog; /* NULL: none */
    bool skips_keyframes;     /* this and `spill` are as in SimConfig */
    const SpillDevice *spill;
} ScriptOptions;

typedef struct Script Script; /* opaque; lua/host/script.c */

typedef enum ScriptStatus {
    SCRIPT_RUNNING,  /* the time `until` was reached, and the script is waiting */
    SCRIPT_FINISHED, /* all tasks have ended; those of `every` end with the others */
    SCRIPT_FAILED    /* the script has an error; *err describes it, with file and line */
} ScriptStatus;

/* Compiles `source`, which messages call `name`. Returns NULL and sets *err for a syntax error. */
Script *script_create(const char *name, const char *source, size_t size,
                      const ScriptOptions *options, Error *err);
void script_destroy(Script *script);

/* Runs script and simulator up to virtual time `until`. */
ScriptStatus script_run(Script *script, SimTime until, Error *err);

/* Runs the part of a drill that all faults share, so that it runs only once. The script must have finished with a NULL
 * value for its setting `fault`. Give that setting its value before the next script_run. */
void script_warm_up_drill(Script *script);
/* Sets a bit for each node that a drill tests: the script's first cluster, and the nodes that its members know. */
void script_drilled_hosts(const Script *script, uint64_t hosts[BITSET_WORDS_HOSTS]);
Sim *script_sim(Script *script); /* the simulator exists from script_create on */
/* Network faults that the user makes get IDs from here on. Those of the script have lower IDs. */
#define SCRIPT_INTERACTIVE_FAULTS LINE_INTERACTIVE_FAULTS
/* Appends the equivalent line of Lua, such as "c.n1:kill()", with the script's own names. Appends nothing for a command
 * that no user action makes. For CMD_CONNECT, u.number must be the connection's number from sim_submit. */
void script_command_lua(const Script *script, const Command *command, Text *out);
/* Runs a line that the user has entered, at the present moment. The line sees a script's globals, and the first cluster
 * under the script's name for it. Tasks that it spawns continue with script_run, even after the script has ended or
 * failed. Returns false and sets *err if the line fails. */
bool script_do(Script *script, const char *line, Error *err);
/* Submits one command as a user action. *number is as in sim_submit. */
bool script_submit(Script *script, const Command *command, uint32_t *number, Error *err);
/* Starts the lines of Lua that make this run a branch of another. They run as a task, so they may wait. */
bool script_diverge(Script *script, const char *lines, Error *err);
/* Sets ScriptOptions.pause, for a moment that the run has not reached yet. */
void script_pause_at(Script *script, ScriptPause pause);
/* Returns true if a command can make the statements of a script false; a read cannot. After the user submits such a
 * command, a lesson has no further narration, and a script that fails counts as finished. */
bool script_is_change(const Command *command);
bool script_is_changed(const Script *script);    /* the user has changed or paused the run */
SimTime script_stopped_at(const Script *script); /* when a change made it fail; or SIM_TIME_NEVER */
bool script_has_failed_by_hand(const Script *script); /* the error is in the user's own lines */
/* Returns true if a user action has stopped the script, or ended its narration. */
bool script_is_interrupted(const Script *script);
/* Appends an expression for the cluster of a node, which is the script's own name for it if there is one. */
void script_cluster_lua(const Script *script, HostId host, Text *out);
/* A range of slots that the user moves to a node. */
typedef struct ScriptMove {
    uint16_t first, last;
    HostId to;
} ScriptMove;
/* Appends a line such as `c:reshard { slots = "100-199", to = c.n2, ... }`, which performs the move in the background,
 * slowly enough to be watched. */
void script_move_lua(const Script *script, const ScriptMove *move, Text *out);
/* Appends the line that calls a method of the latest operation: "c:operation():kill()" for "kill". */
void script_operation_lua(const Script *script, const char *method, Text *out);
/* A fault that a nemesis of the script has chosen at random. */
typedef struct ScriptFault {
    int line;         /* of the call of nemesis */
    SimTime since;    /* when nemesis was called */
    SimTime at;       /* when the fault began */
    SimTime healed;   /* SIM_TIME_NEVER if it is not healed yet, or needs no healing */
    Text begin, heal; /* equivalent lines of Lua; `heal` may be empty */
} ScriptFault;
const ScriptFault *script_faults(const Script *script, uint32_t *count);
/* A problem that has not ended the script, such as an operation that failed. */
typedef struct ScriptWarning {
    Error summary; /* "my.lua:7: warning: reshard failed" */
    Error reason;
    bool is_logged; /* the trace has the reason among its events */
    bool is_said;   /* the script has shown the reason itself */
} ScriptWarning;
/* Returns the warnings in the order in which they arose; a warning that the script repeats is listed once. They are
 * valid until the script runs again. */
const ScriptWarning *script_warnings(const Script *script, uint32_t *count);
/* Returns true for a lesson: its source calls the built-in `beat`, and its trace begins with BACKSTAGE. */
bool script_has_beats(const Script *script);
/* Returns true if the source mentions expect, invariant, assert or error. Otherwise the script checks nothing. */
bool script_has_checks(const Script *script);
/* Returns the number of calls of `beat` and `predict` in the source of a lesson. A run may have more or fewer beats. */
uint32_t script_beat_estimate(const Script *script);
/* Returns the line, from 1, at which the main task is executing or waiting; 0 if it has ended. */
int script_line(const Script *script);
/* The line of the wait, beat or question at which the main task was after record `seq`, at `time`.
 * 0 if it had ended, or if the run is too long for its lines to be kept. */
int script_line_at(const Script *script, uint64_t seq, SimTime time);
SimTime script_failed_at(const Script *script); /* SIM_TIME_NEVER: it has not failed */
/* Returns the name of the first setting that the script has not read so far, which is probably misspelt; or NULL. */
const char *script_unused_setting(const Script *script);
/* Returns true if the script has read the setting with this index in ScriptOptions.settings. */
bool script_uses_setting(const Script *script, uint32_t index);
const ScriptSetting *script_setting(const Script *script, uint32_t index); /* NULL after the last */
/* Returns the --profile setting if the script never read it and gave every node another version; otherwise NULL. */
const ScriptSetting *script_overridden_profile(const Script *script);
/* The trace has the results of expects (EXPECT) and the script's reports (REPORT). */

#endif
