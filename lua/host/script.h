/* script.h -- the scenario host: a Lua script drives a simulator (docs/reference/lua.md).
 *
 * The script runs as coroutines woken at virtual times; bindings check, convert and submit
 * commands. The host reads no file and prints nothing: sources come in as text, what the script
 * says is in the trace. */
#ifndef HOST_SCRIPT_H
#define HOST_SCRIPT_H

#include "lua/codegen/line.h"
#include "sim/base/run_setting.h"
#include "sim/world/sim.h"

/* Of one run; a sweep has half for all runs, half for a group. */
#define SCRIPT_SETTINGS_MAX RUN_SETTINGS_MAX
typedef RunSetting ScriptSetting; /* --set name=value: what setting("name", default) returns */

/* A fault of a run, which this future of it does not have: the script may cause it, and nothing happens
 * (skip_fault.c). */
typedef struct ScriptSkippedFault {
    bool is_on;
    CommandKind kind; /* KILL, FREEZE, SLOW, DISK_FULL, CLOCK or RULE_ADD */
    HostId host;      /* HOST_NONE: RULE_ADD */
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
    char value[208]; /* as --set takes it; of an exercise, the number of a card */
} ScriptTry;

/* Asked before each turn of a task. A sentence ends the script with that error; NULL lets it
 * go on. It lets a caller limit wall time, which the host does not know. */
typedef const char *ScriptWatchdog(void);

typedef struct ScriptOptions {
    uint64_t seed;
    bool has_level; /* else: 2 up to 24 hosts, 1 above */
    uint8_t level;
    bool tells_lag;                /* at level 1; where the level is not chosen, it is so anyway */
    const ScriptSetting *settings; /* at most 64; borrowed for the life of the Script */
    uint32_t setting_count;
    const char *reproduce; /* command line for asserts */
    /* Nodes that real clients reach (sim/gateway): n1 has this address, n2 the next port. 0: they have
     * addresses of their own. */
    uint32_t real_ip;
    uint16_t real_port;
    const char *real_name; /* which they announce instead of real_ip; NULL: none */
    /* If not NULL, it chooses the port of each node (from 1) instead of real_port; 0 and *err if it cannot. */
    uint16_t (*pick_port)(void *state, uint32_t number, Error *err);
    void *pick_port_state;
    bool is_strict;   /* an error of the script counts even after a change by hand */
    uint64_t unix_ms; /* at virtual time 0; 0: the usual one */
    ScriptSkippedFault spared;
    ScriptPause pause;
    ScriptTry attempt;
    ScriptWatchdog *watchdog; /* NULL: none */
    bool skips_keyframes;     /* this and the next: as in SimConfig */
    const SpillDevice *spill;
} ScriptOptions;

typedef struct Script Script; /* opaque; lua/host/script.c */

typedef enum ScriptStatus {
    SCRIPT_RUNNING,  /* time `until` reached, the script waits */
    SCRIPT_FINISHED, /* every process of the script has ended (those of `every` end with the others)
                      */
    SCRIPT_FAILED    /* a mistake in the script: *err has one sentence with file and line */
} ScriptStatus;

/* Compiles `source` (called `name` in messages). NULL and *err for a syntax error. */
Script *script_create(const char *name, const char *source, size_t size,
                      const ScriptOptions *options, Error *err);
void script_destroy(Script *script);

/* Runs script and simulator up to virtual time `until`. */
ScriptStatus script_run(Script *script, SimTime until, Error *err);

/* For a script that has finished while its setting `fault` was NULL: plays the part of a drill that is the same for all
 * faults, once. The setting must have its value before the next script_run. */
void script_warm_up_drill(Script *script);
/* The nodes that a drill tests, a bit for each host: the script's first cluster, and those that its nodes know. */
void script_drilled_hosts(const Script *script, uint64_t hosts[BITSET_WORDS_HOSTS]);
Sim *script_sim(Script *script); /* exists from the start; for the view: trace, commands by mouse */
/* Network faults made by gestures take ids from here on, those of the script are below. */
#define SCRIPT_INTERACTIVE_FAULTS LINE_INTERACTIVE_FAULTS
/* The Lua line that does the same as this command: "c.n1:kill()". Uses the script's own names for
 * things. Nothing for a command that no gesture makes. Of CMD_CONNECT u.number is the connection's
 * number, as sim_submit gave it. */
void script_command_lua(const Script *script, const Command *command, Text *out);
/* Runs a line that a person has given by hand, at the present moment. It sees what a script sees, and
 * the script's first cluster by the script's own word. What it spawns goes on with script_run, also
 * when the script has ended or failed. False and *err when it is refused. */
bool script_do(Script *script, const char *line, Error *err);
/* The same for one command; *number as in sim_submit. */
bool script_submit(Script *script, const Command *command, uint32_t *number, Error *err);
/* Starts the change that makes this run a branch of another. The lines may wait. */
bool script_diverge(Script *script, const char *lines, Error *err);
/* Sets ScriptOptions.pause, for a moment that the run has not reached yet. */
void script_pause_at(Script *script, ScriptPause pause);
/* Whether a command can make the statements of a script false; a read cannot. After such a command
 * by hand, a lesson has no further narration, and a script that fails counts as finished. */
bool script_is_change(const Command *command);
bool script_is_changed(const Script *script);         /* by hand, or paused */
SimTime script_stopped_at(const Script *script);      /* by such a failure; or SIM_TIME_NEVER */
bool script_has_failed_by_hand(const Script *script); /* the mistake is in the user's own lines */
/* Has a user action stopped the script, or ended its narration? */
bool script_is_interrupted(const Script *script);
/* An expression for the cluster of a node: the script's own name for it, if there is one. */
void script_cluster_lua(const Script *script, HostId host, Text *out);
/* Slots that a person gives to a node. */
typedef struct ScriptMove {
    uint16_t first, last;
    HostId to;
} ScriptMove;
/* The line that moves them there in the background, slowly enough to be watched:
 * "c:reshard { slots = "100-199", to = c.n2, ... }". */
void script_move_lua(const Script *script, const ScriptMove *move, Text *out);
/* The line that tells the last operator something: "c:operation():kill()" for "kill". */
void script_operation_lua(const Script *script, const char *method, Text *out);
/* A fault that a nemesis of the script has drawn. */
typedef struct ScriptFault {
    int line;         /* of the call of nemesis */
    SimTime since;    /* when that was */
    SimTime at;       /* when the fault began */
    SimTime healed;   /* SIM_TIME_NEVER: not yet, or it needs no healing */
    Text begin, heal; /* lines that do the same; `heal` may be empty */
} ScriptFault;
const ScriptFault *script_faults(const Script *script, uint32_t *count);
/* A problem that has not ended the script, such as an operation that failed. */
typedef struct ScriptWarning {
    Error summary; /* "my.lua:7: warning: reshard failed" */
    Error reason;
    bool is_logged; /* the trace has the reason among its events */
    bool is_said;   /* the script has shown the reason itself */
} ScriptWarning;
/* In the order in which they arose, those of the script only once. Valid until the script runs again. */
const ScriptWarning *script_warnings(const Script *script, uint32_t *count);
/* Is it a lesson? Its source calls the built-in `beat`, and its trace begins with BACKSTAGE. */
bool script_has_beats(const Script *script);
/* Does its source mention expect, invariant, assert or error? If not, the rest of it checks nothing. */
bool script_has_checks(const Script *script);
/* The calls of `beat` and `predict` in the source of a lesson; a run may have more or fewer beats. */
uint32_t script_beat_estimate(const Script *script);
/* Line of the script's main process now executing or waiting (1..), 0 when ended. */
int script_line(const Script *script);
/* The line of the wait, beat or question at which the main task was after record `seq`, at `time`.
 * 0 if it had ended, or if the run is too long for its lines to be kept. */
int script_line_at(const Script *script, uint64_t seq, SimTime time);
SimTime script_failed_at(const Script *script); /* SIM_TIME_NEVER: it has not failed */
/* The first setting that the script has not asked for so far: probably misspelt. NULL: none. */
const char *script_unused_setting(const Script *script);
bool script_uses_setting(const Script *script, uint32_t index); /* of ScriptOptions.settings */
const ScriptSetting *script_setting(const Script *script, uint32_t index); /* NULL after the last */
/* The setting of --profile, if the script has given every node another version without reading it; else NULL. */
const ScriptSetting *script_overridden_profile(const Script *script);
/* How many expects held and failed, and what the script reported, are in the trace (EXPECT,
 * REPORT). */

#endif
