/* runner.h -- how every command opens a scenario, advances it, and learns why it has stopped
 * (docs/reference/cli.md#limits). unused_settings.h checks its settings, and replay.h runs a trace again.
 *
 * Nothing here prints. The sentences are the same for all commands; each decides between a warning and a refusal. */
#ifndef RUN_RUNNER_H
#define RUN_RUNNER_H

#include "lua/host/script.h"

/* What becomes of the trace. */
typedef enum RunUse {
    RUN_RECORDED, /* written or shown, so it has keyframes */
    RUN_STREAMED, /* read once from its start */
    RUN_COMPARED, /* recorded, and with the lag of replicas at level 1 too */
    RUN_MEASURED  /* streamed, with that lag; by default at level 1 */
} RunUse;

/* Where a scenario that does not end is stopped. */
typedef enum RunLimit {
    RUN_LIMIT_NONE,
    RUN_LIMIT_ANALYSIS, /* an hour */
    RUN_LIMIT_LESSON,   /* four hours */
    RUN_LIMIT_PICTURE   /* a day; after the first hour also a number of events, to bound memory */
} RunLimit;

typedef enum RunStatus {
    RUN_FINISHED, /* the scenario has ended */
    RUN_FAILED,   /* it has an error */
    RUN_STOPPED,  /* at the requested time, or by the observer */
    RUN_LIMITED
} RunStatus;

#define RUN_REMEDY_UNTIL "choose the end with --until"

typedef struct RunGoal {
    SimTime until; /* SIM_TIME_MAX: the end of the scenario */
    RunLimit limit;
    const char *remedy; /* ends the sentence about the limit */
    /* Called after each step, which is invisible in the trace. False stops the run. May be NULL. */
    bool (*observe)(void *state);
    void *state;
    SimSpan step; /* 0: a second */
} RunGoal;

/* The scenario before its first line; NULL and *err if it does not compile. The path "-" is standard input. It is
 * borrowed for the life of the script, unless the options have `reproduce`. */
Script *runner_open(const char *path, Slice source, RunUse use, ScriptOptions options, Error *err);
/* Runs at least the present moment. *err has a sentence after RUN_FAILED and RUN_LIMITED. */
RunStatus runner_advance(Script *script, const RunGoal *goal, Error *err);
/* The same up to a time, without a limit. */
RunStatus runner_advance_to(Script *script, SimTime until, Error *err);
bool runner_is_ok(RunStatus status); /* it has neither failed nor reached a limit */

/* For callers that take their own steps: the latest time that a limit allows, and the sentence about reaching it. */
SimTime runner_limit_time(RunLimit limit);
void runner_describe_limit(SimTime reached, const char *remedy, Error *err);
/* False and *err if the time of this option lies after the end of a run. */
bool runner_check_time(const char *option, SimTime time, SimTime end, Error *err);

#endif
