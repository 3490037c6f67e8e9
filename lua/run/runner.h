/* runner.h -- Every command uses these functions to open a scenario, advance it, and learn why it has stopped, so that
 * all have the same limits (docs/reference/cli.md#limits).
 *
 * Nothing here prints. The sentences are the same for all commands; each decides between a warning and a refusal. */
#ifndef RUN_RUNNER_H
#define RUN_RUNNER_H

#include "lua/host/script.h"

/* How the trace will be used, which decides what it must contain. */
typedef enum RunUse {
    RUN_RECORDED, /* written or shown, so it has keyframes */
    RUN_STREAMED, /* read once from its start */
    RUN_COMPARED, /* as RUN_RECORDED, with the lag of replicas at level 1 too */
    RUN_MEASURED  /* as RUN_STREAMED, with the lag of replicas; by default at level 1 */
} RunUse;

/* The virtual time after which a scenario that does not end is stopped. */
typedef enum RunLimit {
    RUN_LIMIT_NONE,
    RUN_LIMIT_ANALYSIS, /* an hour */
    RUN_LIMIT_LESSON,   /* four hours */
    RUN_LIMIT_PICTURE   /* a day; after the first hour also a number of events, to bound memory */
} RunLimit;

typedef enum RunStatus {
    RUN_FINISHED, /* the scenario has ended */
    RUN_FAILED,   /* the scenario has an error */
    RUN_STOPPED,  /* at the requested time, or by the observer */
    RUN_LIMITED
} RunStatus;

#define RUN_REMEDY_UNTIL "choose the end with --until"

typedef struct RunGoal {
    SimTime until; /* SIM_TIME_MAX: the end of the scenario */
    RunLimit limit;
    const char *remedy; /* the advice that ends the message about the limit */
    /* Called after each `step` of virtual time, which does not affect the trace. False stops the run. May be NULL. */
    bool (*observe)(void *state);
    void *state;
    SimSpan step; /* 0: a second */
} RunGoal;

/* Compiles a scenario without running it. Returns NULL and sets *err if it does not compile. The path "-" is standard
 * input. `path` is borrowed for the life of the script, unless the options have `reproduce`. */
Script *runner_open(const char *path, Slice source, RunUse use, ScriptOptions options, Error *err);
/* Runs the scenario towards the goal, and at least the present moment. Sets *err for RUN_FAILED and RUN_LIMITED. */
RunStatus runner_advance(Script *script, const RunGoal *goal, Error *err);
/* As runner_advance, up to the time `until` and without a limit. */
RunStatus runner_advance_to(Script *script, SimTime until, Error *err);
bool runner_is_ok(RunStatus status); /* true unless the run has failed or reached a limit */

/* For callers that advance a run themselves: the latest time that a limit allows, and the message for reaching it. */
SimTime runner_limit_time(RunLimit limit);
void runner_describe_limit(SimTime reached, const char *remedy, Error *err);
/* Returns false and sets *err if the time given with this option lies after the end of the run. */
bool runner_check_time(const char *option, SimTime time, SimTime end, Error *err);

#endif
