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

/* The most --set values of one run: enough for a sweep's fixed settings (up to half) and the ones that it varies. */
#define SCRIPT_SETTINGS_MAX RUN_SETTINGS_MAX
typedef RunSetting ScriptSetting; /* a --set name=value, which the script reads with setting() */

#define SCRIPT_ANY_FAULT CMD_KIND_COUNT
#define SCRIPT_ANY_TIME  SIM_TIME_NEVER

/* A fault that a branch of a run omits, with what undoes it: when the script or the user causes it, nothing happens. */
typedef struct ScriptSkippedFault {
    bool is_on;
    CommandKind kind; /* the fault's command, or SCRIPT_ANY_FAULT for all faults at `time` */
    HostId host;      /* the command's host; unused with SCRIPT_ANY_FAULT */
    SimTime time;     /* the time of the command, or SCRIPT_ANY_TIME */
    /* The hosts whose processes exit because of the fault. Their next restart is omitted, unless it comes after
     * `expires` (0 for never). The script adds the hosts that an omitted command names. */
    uint64_t stopped[BITSET_WORDS_HOSTS];
    SimTime expires;
} ScriptSkippedFault;

/* How a branch differs from its scenario (skip_fault.c). A branch of a branch has several changes. */
typedef struct ScriptVariation {
    ScriptSkippedFault faults[8];
    uint32_t fault_count;
    char conf[512]; /* lines that are appended to every redis.conf */
    bool
        refreshes_maps; /* every workload reloads its slot map at least every SCRIPT_REFRESH_PERIOD */
} ScriptVariation;

/* The one setting of clients that a variation can change, as a scenario writes it. */
#define SCRIPT_REFRESH_OPTION "refresh_every = \"2s\""
#define SCRIPT_REFRESH_PERIOD (2 * SIM_SEC)

/* Adds the fault if it is on, and the directive or SCRIPT_REFRESH_OPTION unless that is "". Returns false if there is
 * no room. */
bool script_variation_add(ScriptVariation *variation, ScriptSkippedFault fault,
                          const char *directive);
bool script_variation_is_empty(const ScriptVariation *variation);
/* Returns the omission of a fault that an earlier run of the same script had (sim/world/injection.h). */
struct FaultInjection;
ScriptSkippedFault script_omission_of(const struct FaultInjection *injection);

/* The moment at which a lesson is to be paused: at virtual time `time`, once the trace has `seq` records. */
typedef struct ScriptPause {
    bool is_on;
    uint64_t seq;
    SimTime time;
} ScriptPause;

/* The learner's answer that a branch of a lesson simulates when it reaches a knob, challenge or exercise (try.h). */
typedef struct ScriptTry {
    uint32_t turn;   /* which of the learner's turns in the lesson is answered, from 1; 0: none */
    char value[208]; /* the answer in the form of --set; for an exercise, the number of an item */
} ScriptTry;

/* Called before each resumption of a script's coroutine. It returns an error message to end the script, or NULL to let
 * it continue. This lets a caller limit real time, which lua/host never reads. */
typedef const char *ScriptWatchdog(void);

typedef struct ScriptOptions {
    uint64_t seed;
    bool has_level; /* if false, the trace level is 2 for up to 24 hosts, and 1 for more */
    uint8_t level;
    bool tells_lag; /* the trace records replication lag even at an explicit trace level of 1 */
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
    /* For runs that give a verdict: an error of the script ends the run at once, even after an action of the user. */
    bool is_strict;
    uint64_t unix_ms;     /* the Unix time at virtual time 0; 0 selects the default */
    RulesEdition edition; /* 0 selects the present one */
    ScriptVariation variation;
    ScriptPause pause;
    ScriptTry attempt;
    ScriptWatchdog *watchdog; /* may end a script that takes too much real time; or NULL */
    bool skips_keyframes;     /* the trace keeps no keyframes, as in SimConfig */
    const SpillDevice *spill;
    const struct Pager *pager; /* as in SimConfig */
    bool dates_lines;          /* see script_lines.h */
} ScriptOptions;

typedef struct Script Script;

typedef enum ScriptStatus {
    SCRIPT_RUNNING,  /* the time `until` was reached, and the script is waiting */
    SCRIPT_FINISHED, /* all coroutines have ended, not counting periodic ones (`every`) */
    SCRIPT_FAILED    /* the script has an error; *err describes it, with file and line */
} ScriptStatus;

/* Compiles `source`, which messages call `name`. Returns NULL and sets *err for a syntax error. */
Script *script_create(const char *name, const char *source, size_t size,
                      const ScriptOptions *options, Error *err);
void script_destroy(Script *script);

/* Runs script and simulator up to virtual time `until`. */
ScriptStatus script_run(Script *script, SimTime until, Error *err);

/* Starts the client load of a drill and runs it up to just before the fault, so that all faults can fork from this
 * state. The scenario must have finished with its setting `fault` NULL; set it before the next script_run. */
void script_warm_up_drill(Script *script);
/* Moves the pending fault of `drill --during` to the later `time`, which a new value of the setting `fault` names. Its
 * task keeps its order among those of that instant, so the run equals one that had this value from the start. */
void script_postpone_fault(Script *script, SimTime time);
/* What a twin leaves open, so that a drill can give no result for it. */
typedef enum ScriptUnknown { UNKNOWN_FIT, UNKNOWN_PERSISTENCE, UNKNOWN_COUNT } ScriptUnknown;
const char *script_unknown(const Script *script,
                           ScriptUnknown subject); /* why; "" if it is known */
/* Announces the slots in which RDB files have keys, so that a twin's node with one of them gets no placeholders. Call
 * it before the script runs. */
void script_expect_import(Script *script, const uint64_t slots[BITSET_WORDS(SLOT_COUNT)]);
/* Returns what watches and judges the run of a drill, or NULL before that has begun. */
struct DrillRun *script_drill_run(const Script *script);
typedef struct ScriptOperation {
    char name[24]; /* such as "reshard"; "" if there is none */
    SimTime time;
} ScriptOperation;

/* Returns the first administrative operation that the scenario has begun, other than the creation of a cluster. */
const ScriptOperation *script_first_operation(const Script *script);
/* Sets a bit for each node that a drill tests: the script's first cluster, and the nodes that its members know. */
void script_drilled_hosts(const Script *script, uint64_t hosts[BITSET_WORDS_HOSTS]);
Sim *script_sim(Script *script);                   /* the simulator exists from script_create on */
RulesEdition script_edition(const Script *script); /* a saved run can have an older one */
/* Network faults that the user makes get IDs from here on. Those of the script have lower IDs. */
#define SCRIPT_INTERACTIVE_FAULTS LINE_INTERACTIVE_FAULTS
/* Appends the equivalent line of Lua, such as "c.n1:kill()", with the script's own names. Appends nothing for a command
 * that no user action makes. For CMD_CONNECT, u.number must be the connection's number from sim_submit. */
void script_command_lua(const Script *script, const Command *command, Text *out);
/* Returns whether a host can stand for real clients. isolate() leaves such a host out. */
bool script_has_real_machine(const Script *script);
/* Runs a line of Lua that the user has entered, at the present moment. It sees a script's globals, and the first
 * cluster under the script's name for it. Coroutines that it spawns continue with script_run, even after the script has
 * ended or failed. Returns false and sets *err if the line fails. */
[[nodiscard]] bool script_do(Script *script, const char *line, Error *err);
/* Submits a command to the simulator on behalf of the user. *number gets the number that sim_submit assigns. */
[[nodiscard]] bool script_submit(Script *script, const Command *command, uint32_t *number,
                                 Error *err);
/* Starts a coroutine that runs the user's Lua `lines`, which make this branch differ from the original run. */
[[nodiscard]] bool script_diverge(Script *script, const char *lines, Error *err);
/* Makes a lesson pause at the given moment, which the run must not have reached yet. */
void script_pause_at(Script *script, ScriptPause pause);
/* Returns true if a command changes the cluster, so that what a script says may become false. After the user submits
 * such a command, a lesson has no further narration, and a script that fails counts as finished. */
bool script_is_change(const Command *command);
bool script_is_changed(const Script *script); /* the user has changed or paused the run */
/* Returns when a change by the user made the script fail and stop, or SIM_TIME_NEVER. */
SimTime script_stopped_at(const Script *script);
/* Returns the warning, with place and error, if the script has stopped after a replayed action; otherwise NULL. */
const char *script_stop_warning(const Script *script);
/* Returns true if the script failed in Lua lines that the user entered, not in the scenario. */
bool script_has_failed_by_hand(const Script *script);
/* Exempts the user's next action from the first `count` omissions of the variation. Pass 0 after the action. */
void script_exempt_action(Script *script, uint32_t count);
/* Returns true if a user action has stopped the script, or ended its narration. */
bool script_is_interrupted(const Script *script);
void script_host_lua(const Script *script, HostId host, Text *out); /* appends, for example, c.n1 */
/* Appends a Lua expression for the cluster of a node: the script's variable for that cluster, if it has one. */
void script_cluster_lua(const Script *script, HostId host, Text *out);
/* A range of slots that the user moves to a node. */
typedef struct ScriptMove {
    uint16_t first, last;
    HostId to;
} ScriptMove;
/* Appends a line such as `c:reshard { slots = "100-199", to = c.n2, ... }`, which performs the move in the background,
 * slowly enough to be watched. */
void script_move_lua(const Script *script, const ScriptMove *move, Text *out);
/* Appends Lua that controls the latest operation, such as a reshard: "c:operation():kill()" for the method "kill". */
void script_operation_lua(const Script *script, const char *method, Text *out);
/* A random fault that the script's nemesis() has injected. */
typedef struct ScriptFault {
    int line;         /* the source line that called nemesis(), the injector of random faults */
    SimTime since;    /* when the scenario called the nemesis() that injected this fault */
    SimTime at;       /* when the fault began */
    SimTime healed;   /* SIM_TIME_NEVER if it is not healed yet, or needs no healing */
    Text begin, heal; /* Lua lines that cause and heal the fault; `heal` may be empty */
} ScriptFault;
const ScriptFault *script_faults(const Script *script, uint32_t *count);
/* A problem that has not ended the script, such as an operation that failed. */
typedef struct ScriptWarning {
    Error summary; /* one line, such as "my.lua:7: warning: reshard failed" */
    Error problem; /* its last part, such as "reshard failed" */
    uint32_t line; /* 0 if it is not about one line */
    Error reason;
    SimTime time;   /* when it arose */
    bool is_logged; /* the warning's reason already appears as an event in the trace */
    bool is_said;   /* the script's own narration has already shown the warning's reason */
} ScriptWarning;
/* Returns the warnings in the order in which they arose; a warning that the script repeats is listed once. They are
 * valid until the script runs again. */
const ScriptWarning *script_warnings(const Script *script, uint32_t *count);
Slice script_source(const Script *script); /* as it was compiled */
/* Returns true if the script is a lesson, that is, if its source calls the built-in `beat`. */
bool script_has_beats(const Script *script);
/* Returns true if the code, without its comments and strings, names expect, invariant, assert or error, or can reach
 * them through _ENV. Otherwise the script checks nothing. */
bool script_has_checks(const Script *script);
/* Returns the number of calls of `beat` and `predict` in the source of a lesson. A run may have more or fewer beats. */
uint32_t script_beat_estimate(const Script *script);
/* Returns the line, from 1, at which the main task is executing or waiting; 0 if it has ended. */
int script_line(const Script *script);
/* Returns the source line at which the scenario's main coroutine was waiting after trace record `seq`, at `time`.
 * Returns 0 if it had ended, or if the run is too long for its lines to be kept. */
int script_line_at(const Script *script, uint64_t seq, SimTime time);
SimTime script_failed_at(const Script *script); /* virtual time, or SIM_TIME_NEVER */
/* Returns the name of the first setting that the script has not read so far, which is probably misspelt; or NULL. */
const char *script_unused_setting(const Script *script);
/* Returns a setting by its index, or NULL after the last. Those of ScriptOptions come before those of replay blocks. */
const ScriptSetting *script_setting(const Script *script, uint32_t index);
bool script_is_saved_setting(const Script *script, uint32_t index); /* it is from a replay block */
bool script_uses_setting(const Script *script, uint32_t index);     /* the script has read it */
/* Returns the value of the setting `profile` if the script never read it and no node runs that version; else NULL. */
const char *script_overridden_profile(const Script *script);

#endif
