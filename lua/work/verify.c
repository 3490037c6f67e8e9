/* verify.c -- see verify.h. One run serves consecutive goals, unless the learner has rewound past one. */
#include "lua/work/verify.h"

#include "lua/host/lab.h"
#include "lua/host/try.h"
#include "lua/work/actions.h"
#include "sim/trace/record.h"

typedef struct GoalTimes {
    SimTime begun_at, met_at;
} GoalTimes;

typedef struct Replay {
    Script *script;
    uint32_t done;         /* actions */
    const WorkEntry *last; /* of them */
    uint64_t read;         /* records */
    ARRAY_OF(GoalTimes) goals;
} Replay;

static void replay_deinit(Replay *replay)
{
    script_destroy(replay->script);
    array_deinit(NULL, &replay->goals);
    *replay = (Replay){0};
}

static bool can_continue(const Replay *replay, const WorkActions *actions)
{
    uint32_t done = replay->done;
    if (!replay->script || done > actions->count) return false;
    if (done > 0 && actions->items[done - 1] != replay->last) return false;
    return done == actions->count ||
           actions->items[done]->time >= sim_now(script_sim(replay->script));
}

static bool restart(Replay *replay, const Script *lab, Error *err)
{
    replay_deinit(replay);
    replay->script = script_branch(lab, (ScriptTry){0}, err);
    if (!replay->script) return false;
    script_attach_learner(replay->script);
    return script_run(replay->script, 0, err) != SCRIPT_FAILED;
}

static bool run_to(Script *script, SimTime time, Error *err)
{
    return time <= sim_now(script_sim(script)) || script_run(script, time, err) != SCRIPT_FAILED;
}

static bool follow(Replay *replay, const WorkActions *actions, SimTime until, Error *err)
{
    while (replay->done < actions->count && actions->items[replay->done]->time <= until) {
        const WorkEntry *action = replay->last = actions->items[replay->done++];
        Text line = {0};
        if (action->kind == WORK_LUA || action->kind == WORK_COMMAND) continue;
        if (!run_to(replay->script, action->time, err)) return false;
        work_action_line(action, &line);
        bool is_accepted = script_do(replay->script, text_chars(&line), err);
        text_deinit(&line);
        if (!is_accepted) return false;
    }
    return run_to(replay->script, until, err);
}

static void read_goals(Replay *replay)
{
    const Trace *trace = sim_trace(script_sim(replay->script));
    while (replay->read < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++replay->read, &record);
        if (record.type != TRACE_LAB) continue;
        if (trace_text_equal(record.u.LAB.kind, trace_text("goal")))
            array_push(NULL, &replay->goals, (GoalTimes){record.time, SIM_TIME_NEVER});
        if (trace_text_equal(record.u.LAB.kind, trace_text("met")) && replay->goals.count > 0)
            replay->goals.items[replay->goals.count - 1].met_at = record.time;
    }
}

static bool is_earned(Replay *replay, const WorkActions *actions, uint32_t goal)
{
    read_goals(replay);
    if (goal == 0 || goal > replay->goals.count) return false;
    GoalTimes times = replay->goals.items[goal - 1];
    return times.met_at != SIM_TIME_NEVER &&
           !work_actions_skip(actions, times.begun_at, times.met_at);
}

bool work_verify_goals(WorkRecord *record, const Script *lab, Error *err)
{
    Replay replay = {0};
    WorkActions actions = {0};
    bool ok = true;
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntry *goal = &record->entries.items[i];
        if (goal->kind != WORK_GOAL) continue;
        work_actions(record, i, &actions);
        ok = ok && (can_continue(&replay, &actions) || restart(&replay, lab, err)) &&
             follow(&replay, &actions, goal->time, err);
        goal->points = ok && is_earned(&replay, &actions, goal->number);
    }
    array_deinit(NULL, &actions);
    replay_deinit(&replay);
    return ok;
}
