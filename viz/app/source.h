/* source.h -- the run behind the view: a live script or a trace file. */
#ifndef APP_SOURCE_H
#define APP_SOURCE_H

#include "lua/run/replay.h"
#include "lua/run/runner.h"

#define SOURCE_FIRST_RECORDS 100000U /* of a lazily read trace, are read when it is opened */

typedef struct SourceOptions {
    uint64_t seed;
    bool has_level;
    uint8_t level;
    ScriptSetting settings[SCRIPT_SETTINGS_MAX];
    uint32_t setting_count;
    uint32_t real_ip; /* this and the next two: as ScriptOptions have them */
    uint16_t real_port;
    uint64_t unix_ms;
    ScriptSkippedFault spared; /* a fault that this future does not have */
    ScriptPause pause;
    ScriptWatchdog *watchdog;
    bool has_learner; /* the goals of a lab wait for the user */
    /* A walkthrough may open before the start of the run is read or simulated, and seeks over several turns. */
    bool reads_lazily;
} SourceOptions;

/* A command given by hand, kept so that the run can be done again without the last one. */
typedef struct HandCommand {
    SimTime time;
    bool is_line;    /* `text` is a line for the script; else it belongs to `command` */
    bool is_branch;  /* the line is the change of a branch */
    Command command; /* its text is `text` */
    char *text;
} HandCommand;

typedef struct Source {
    Script *script;     /* NULL: a trace file */
    Trace *file;        /* NULL: live */
    const Trace *trace; /* of either; another one after source_again */
    ReplayGuard *guard; /* for replays of a trace from a file; else NULL */
    ScriptStatus status;
    bool has_begun; /* the script has done what it does at time 0 */
    Error failure;  /* of the script, once status is SCRIPT_FAILED; the run goes on without it */
    Error limit;    /* why its end was wanted but not reached; else "" */
    char name[256];
    char *text; /* the script's source, kept for the Source tab and for source_again */
    size_t text_size;
    SourceOptions options;
    ScriptSetting *settings;       /* the copy that the script borrows: a Source may be moved */
    ARRAY_OF(HandCommand) by_hand; /* in the order given */
} Source;

/* The whole file with a NUL behind it, from the plain heap; NULL and *err. */
char *source_read_file(const char *path, size_t *size, Error *err);
bool source_open(Source *source, const char *path, const SourceOptions *options, Error *err);
/* The same from memory: a script called `name`. Copies the text. */
bool source_open_script(Source *source, const char *name, const char *text, size_t size,
                        const SourceOptions *options, Error *err);
/* A trace from memory; its bytes are read and not kept. */
bool source_open_trace(Source *source, const char *name, const char *bytes, size_t size,
                       Error *err);
void source_close(Source *source);
/* Carries a live run up to `time` (a file has it already). A mistake in the script ends the
 * script, not the run: source->status and failure tell. */
void source_run(Source *source, SimTime time);
/* The same, but no further than the end of the script. */
void source_run_script(Source *source, SimTime time);
/* The same, but it may stop within an instant (lua/host/script_slice.h). */
void source_run_slice(Source *source, SimTime time);
/* The same for a time from the command line, where SIM_TIME_MAX is the end of the run. Returns the
 * moment meant, or that of the limit. */
SimTime source_reach(Source *source, SimTime time);
SimTime source_end(const Source *source); /* how far it can be shown now */
/* For pictures: "Incomplete: stopped at the limit of 24 h", or "". */
Error source_limit_label(const Source *source);
/* As unused_settings_has, for a live run. */
bool source_ignores_setting(const Source *source, uint32_t index, Error *warning);
/* Submits a command now and remembers it. */
bool source_submit(Source *source, const Command *command, Error *err);
/* Runs a line of Lua as a process of the script (lua/host/user_action.c) and remembers it. */
bool source_do(Source *source, const char *line, Error *err);
/* The same for the change of a branch, which may wait. */
bool source_diverge(Source *source, const char *lines, Error *err);
/* Runs a lesson on to a moment, and pauses it there. */
void source_pause(Source *source, ScriptPause pause);
/* Runs the script again from the start up to `time`, with the first `kept` commands by hand. */
bool source_again(Source *source, SimTime time, uint32_t kept, Error *err);

/* A copy that has not been run yet, with the commands by hand up to `time`; of a trace what came into its run, as a
 * scenario (lua/codegen). */
bool source_copy(Source *copy, const Source *source, SimTime time, Error *err);
/* Runs a copy on, and gives it its commands by hand when their time comes; `done` counts them. Where its script ends it
 * stops; the next call goes on from there. */
void source_follow(Source *source, SimTime time, uint32_t *done);
/* The same, but it may stop earlier, as source_run_slice does. */
void source_follow_slice(Source *source, SimTime time, uint32_t *done);
/* Whether the script has more to do at source_end: it has not begun, or a slice has ended there. */
bool source_is_suspended(const Source *source);

#endif
