/* runner.h -- Every command uses these functions to open a scenario, advance it, and learn why it has stopped, so that
 * all have the same limits (docs/reference/cli.md#limits).
 *
 * Nothing here prints. The sentences are the same for all commands; each decides between a warning and a refusal. */
#ifndef RUN_RUNNER_H
#define RUN_RUNNER_H

#include "lua/host/script.h"

/* How the trace will be used, which decides what it must contain. */
typedef enum RunUse {
    RUN_RECORDED, /* the trace is written to a file or shown, so it needs keyframes */
    RUN_STREAMED, /* the trace is read once from its start, so it needs no keyframes */
    RUN_COMPARED, /* the trace has keyframes, and records the lag of replicas even at trace level 1 */
    RUN_MEASURED /* the trace is for measurements: it has replica lag, no keyframes, and by default level 1 */
} RunUse;

/* The virtual time after which a scenario that does not end is stopped. */
typedef enum RunLimit {
    RUN_LIMIT_NONE,
    RUN_LIMIT_ANALYSIS, /* an hour of virtual time */
    RUN_LIMIT_LESSON,   /* four hours of virtual time */
    RUN_LIMIT_PICTURE /* a day of virtual time; after the first hour, events are limited too, to bound memory */
} RunLimit;

typedef enum RunStatus {
    RUN_FINISHED, /* the scenario has ended */
    RUN_FAILED,   /* the scenario has an error */
    RUN_STOPPED, /* the run has reached RunGoal.until, or the callback RunGoal.observe has stopped it */
    RUN_LIMITED
} RunStatus;

#define RUN_REMEDY_UNTIL "choose the end with --until"

typedef struct RunGoal {
    SimTime until; /* when to stop; SIM_TIME_MAX runs to the end of the scenario */
    RunLimit limit;
    const char *remedy; /* advice for the error "the scenario did not end within ..." */
    /* Optional callback after each `step` of virtual time; returning false stops the run. The trace is unaffected. */
    bool (*observe)(void *state);
    void *state;
    SimSpan step; /* the virtual time between two calls of `observe`; 0 means a second */
} RunGoal;

/* Compiles a scenario without running it. Returns NULL and sets *err on failure. The path "-" is standard input. `path`
 * must outlive the script, unless options.reproduce (the command printed on a failed assertion) is set. */
Script *runner_open(const char *path, Slice source, RunUse use, ScriptOptions options, Error *err);
/* Runs the present moment, then up to goal->until, the end or the limit. Sets *err for RUN_FAILED and RUN_LIMITED. */
RunStatus runner_advance(Script *script, const RunGoal *goal, Error *err);
/* Runs the scenario up to the time `until` or to its end, without any other limit. Sets *err if it fails. */
RunStatus runner_advance_to(Script *script, SimTime until, Error *err);
bool runner_is_ok(RunStatus status); /* true unless the run has failed or reached a limit */

/* For callers that advance a run themselves: the latest time that a limit allows, and the message for reaching it. */
SimTime runner_limit_time(RunLimit limit);
bool runner_is_at_limit(const Sim *sim, RunLimit limit); /* of virtual time or of events */
void runner_describe_limit(SimTime reached, const char *remedy, Error *err);
/* Returns false and sets *err if `time`, the value of the command-line option `option`, is after the run's `end`. */
[[nodiscard]] bool runner_check_time(const char *option, SimTime time, SimTime end, Error *err);

#endif
