/* runner.c -- This file opens a scenario and advances it within the limits that all commands share (runner.h). */
#include "lua/run/runner.h"

#include "sim/analysis/sweep/plan.h"
#include "sim/base/text/duration.h"

#include <string.h>

/* One hour of virtual time. It is defined as the time limit of a sweep without --until, so that the two agree. */
#define HOUR            PLAN_LONGEST
#define LATE_EVENTS_MAX 10000000u /* events allowed after the first hour: 400 MB of trace */

Script *runner_open(const char *path, Slice source, RunUse use, ScriptOptions options, Error *err)
{
    options.skips_keyframes = use == RUN_STREAMED || use == RUN_MEASURED;
    options.tells_lag = use == RUN_COMPARED || use == RUN_MEASURED;
    if (use == RUN_MEASURED && !options.has_level) {
        options.has_level = true;
        options.level = 1;
    }
    if (!options.reproduce) options.reproduce = path;
    return script_create(strcmp(path, "-") == 0 ? "stdin" : path, source.chars, source.size,
                         &options, err);
}

SimTime runner_limit_time(RunLimit limit)
{
    static const SimTime times[] = {[RUN_LIMIT_NONE] = SIM_TIME_MAX,
                                    [RUN_LIMIT_ANALYSIS] = HOUR,
                                    [RUN_LIMIT_LESSON] = 4 * HOUR,
                                    [RUN_LIMIT_PICTURE] = 24 * HOUR};
    return times[limit];
}

/* The number of events after the first hour is estimated from the mean rate of the whole run, so that the result does
 * not depend on earlier calls. */
bool runner_is_at_limit(const Sim *sim, RunLimit limit)
{
    SimTime now = sim_now(sim);
    if (now >= runner_limit_time(limit)) return true;
    return limit == RUN_LIMIT_PICTURE && now > HOUR &&
           sim_event_count(sim) * ((now - HOUR) / SIM_SEC) / (now / SIM_SEC) >= LATE_EVENTS_MAX;
}

/* Advances in steps of virtual time even without an `observe` callback, in order to notice the end of the scenario: a
 * task that a user action has started may continue after that end. */
RunStatus runner_advance(Script *script, const RunGoal *goal, Error *err)
{
    const Sim *sim = script_sim(script);
    SimTime last = runner_limit_time(goal->limit);
    SimSpan step = goal->step > 0 ? goal->step : SIM_SEC;
    if (goal->until < last) last = goal->until;
    if (runner_is_at_limit(sim, goal->limit)) step = 0;
    do {
        SimTime next = sim_now(sim) + step;
        ScriptStatus status = script_run(script, next < last ? next : last, err);
        bool goes_on = !goal->observe || goal->observe(goal->state);
        if (status == SCRIPT_FAILED) return RUN_FAILED;
        if (status == SCRIPT_FINISHED) return RUN_FINISHED;
        if (!goes_on || sim_now(sim) >= goal->until) return RUN_STOPPED;
    } while (!runner_is_at_limit(sim, goal->limit));
    runner_describe_limit(sim_now(sim), goal->remedy, err);
    return RUN_LIMITED;
}

RunStatus runner_advance_to(Script *script, SimTime until, Error *err)
{
    return runner_advance(script, &(RunGoal){.until = until}, err);
}

bool runner_is_ok(RunStatus status)
{
    return status == RUN_FINISHED || status == RUN_STOPPED;
}

void runner_describe_limit(SimTime reached, const char *remedy, Error *err)
{
    error_set(err, "the scenario did not end within %s of virtual time; %s",
              duration_text(reached, DURATION_ELAPSED).chars, remedy);
}

bool runner_check_time(const char *option, SimTime time, SimTime end, Error *err)
{
    if (time <= end) return true;
    Text text = {0};
    text_append_time(&text, end);
    error_set(err, "%s is after the end: this run ends at %s s", option, text_chars(&text));
    text_deinit(&text);
    return false;
}
