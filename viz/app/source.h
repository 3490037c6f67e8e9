/* source.h -- A Source is the run that the view shows: a live script or a trace file, behind one interface. It also
 * remembers the user's actions, so that the run can be replayed, rewound and branched. */
#ifndef APP_SOURCE_H
#define APP_SOURCE_H

#include "lua/run/replay.h"
#include "lua/run/runner.h"

#define SOURCE_FIRST_RECORDS 100000U /* records read before a trace file is first shown */

typedef struct SourceOptions {
    uint64_t seed;
    bool is_default_seed; /* the user has not chosen it, so a saved scenario has its own */
    bool has_level;
    uint8_t level;
    ScriptSetting settings[SCRIPT_SETTINGS_MAX];
    uint32_t setting_count;
    /* The run continues saved actions from the first edition of the rules, whose default release it then has too. */
    bool is_first_edition;
    uint32_t real_ip; /* the IPv4 address at which real clients reach the nodes */
    uint16_t real_port;
    uint16_t (*pick_port)(void *state, uint32_t number, Error *err); /* as in ScriptOptions */
    void *pick_port_state;
    uint64_t unix_ms;
    ScriptVariation variation;
    bool is_unseen; /* the run is only measured, so it needs no keyframes and no log of the bus */
    ScriptPause pause;
    ScriptWatchdog *watchdog;
    bool has_learner; /* a learner is present, so a lab waits until the user meets each goal */
    /* Keeps a window responsive in large runs, by spreading loading and long seeks over many frames. */
    bool reads_lazily;
} SourceOptions;

/* An action of the user. Actions are kept so that the run can be replayed; undo replays it without the last one. */
typedef struct HandCommand {
    SimTime time;
    bool is_line;   /* if true, `text` is a line of Lua; otherwise it is the text of `command` */
    bool is_branch; /* `text` is the Lua code that makes a branch differ from its original */
    uint32_t exemptions; /* the number of omissions that are older than this action */
    Command command;     /* command.text points to `text` */
    char *text;
    /* The equivalent line, with the names that the hosts had at that time. It lies in the block of `text`. */
    const char *lua;
} HandCommand;

typedef struct Source {
    Script *script;      /* NULL for a trace file */
    Trace *file;         /* NULL for a live run */
    const Trace *trace;  /* the trace of the script or file; source_again replaces it */
    ReplayGuard *guard;  /* for a trace file: tries replays in a child process, as they may crash */
    bool has_saved_seed; /* the scenario has a replay block with the seed `saved_seed` */
    uint64_t saved_seed;
    ScriptStatus status;
    SimTime script_end; /* the time up to which the script has run */
    bool has_begun;     /* the script has completed its work at time 0 */
    /* A slice has ended within a user's kill, or among the events that follow the end of the script. */
    bool is_interrupted;
    Error failure; /* the script's error if status is SCRIPT_FAILED; the cluster keeps running */
    Error limit;   /* the reason if a limit stopped the run before its end; otherwise "" */
    char name[256];
    char *text; /* the Lua source, kept for the Source tab and to run the script again */
    size_t text_size;
    SourceOptions options;
    /* A heap copy of options.settings. The script points to it, so it must stay in place if the Source is moved. */
    ScriptSetting *settings;
    ARRAY_OF(HandCommand) by_hand; /* the user's actions, oldest first */
} Source;

/* Reads a whole file into a NUL-terminated block on the C heap. Returns NULL and sets *err on failure. */
char *source_read_file(const char *path, size_t *size, Error *err);
[[nodiscard]] bool source_open(Source *source, const char *path, const SourceOptions *options,
                               Error *err);
/* Opens a scenario from its Lua source in memory, which is copied. `name` takes the place of a file name. */
[[nodiscard]] bool source_open_script(Source *source, const char *name, const char *text,
                                      size_t size, const SourceOptions *options, Error *err);
/* Opens a trace in memory. The bytes are not needed after the call. */
[[nodiscard]] bool source_open_trace(Source *source, const char *name, const char *bytes,
                                     size_t size, Error *err);
/* Returns the release that the run has as a setting, although its options name none; or NULL. */
const char *source_implied_profile(const SourceOptions *options);
void source_close(Source *source);
/* Returns whether the user has acted later than `after`, and no later than `until`. */
bool source_has_action(const Source *source, SimTime after, SimTime until);
/* Simulates a live run up to `time`; does nothing for a file. An error in the script ends the script but not the run,
 * and is reported in source->status and source->failure. */
void source_run(Source *source, SimTime time);
/* Simulates a live run up to `time`, or to the end of its script if that comes first. */
void source_run_script(Source *source, SimTime time);
/* Simulates towards `time`, but may stop early for the UI, even within one instant (lua/host/script_slice.h). It also
 * stops where the script ends; later calls continue without the script. */
void source_run_slice(Source *source, SimTime time);
/* Simulates up to a `time` from the command line, and returns it. For SIM_TIME_MAX, simulates until the run ends or
 * hits its limit, and returns that time. */
SimTime source_reach(Source *source, SimTime time);
const struct BusLog *source_bus_log(const Source *source); /* NULL for a trace file */
SimTime source_end(const Source *source); /* the latest time that can be shown now */
/* Returns a label for exports, such as "Incomplete: stopped at the limit of 24 h", or "" if no limit was hit. */
Error source_limit_label(const Source *source);
/* Returns true and sets *warning if the script has not used options.settings[index], such as a value of --set. */
[[nodiscard]] bool source_ignores_setting(const Source *source, uint32_t index, Error *warning);
/* Submits a command to the simulator now, and records it as a user action for replays. The kill of a node with many
 * keys leaves the source suspended. */
[[nodiscard]] bool source_submit(Source *source, const Command *command, Error *err);
/* Runs a line of Lua as a new task of the script (lua/host/user_action.c), and records it as a user action. */
[[nodiscard]] bool source_do(Source *source, const char *line, Error *err);
/* Runs and records the Lua code that makes a branch differ from its original. The code may wait for virtual time. */
[[nodiscard]] bool source_diverge(Source *source, const char *lines, Error *err);
/* Runs a lesson up to the given moment, and pauses its script there. */
void source_pause(Source *source, ScriptPause pause);
/* Replaces the run by one that has not begun, and keeps the first `kept` user actions. */
[[nodiscard]] bool source_reset(Source *source, uint32_t kept, Error *err);
/* Runs the script again from the start up to `time`, with the first `kept` user actions. */
[[nodiscard]] bool source_again(Source *source, SimTime time, uint32_t kept, Error *err);

/* Makes a copy that has not been run yet, with the user actions up to `time`. The copy of a trace is a scenario that is
 * generated from the trace's inputs (lua/codegen). */
[[nodiscard]] bool source_copy(Source *copy, const Source *source, SimTime time, Error *err);
/* Runs a copy of a run up to `time`, and replays each user action at its time; *done counts those replayed. It returns
 * early if the script ends before `time`; the next call continues from there. */
void source_follow(Source *source, SimTime time, uint32_t *done);
/* Runs a copy of a run towards `time` with the user's actions, but does little work per call, for a responsive UI. */
void source_follow_slice(Source *source, SimTime time, uint32_t *done);
/* Is there more to do at the current virtual time? True before the script begins, or if a slice has ended midway. */
bool source_is_suspended(const Source *source);

#endif
