/* verify.c -- see verify.h. One replay checks a lab's goals in turn; it restarts where the learner undid actions. */
#include "lua/classroom/work/verify.h"

#include "lua/host/lab.h"
#include "lua/host/try.h"
#include "lua/classroom/work/actions.h"
#include "lua/classroom/work/evidence.h"
#include "sim/trace/record.h"

#define WAIT_MAX  (120 * SIM_SEC) /* for a lab's next phase; twice the ban after CLUSTER FORGET */
#define WAIT_STEP (250 * SIM_MS)

/* How a replay stretches the time between two actions of the learner: by a percentage, plus a fixed span. */
typedef struct Pace {
    uint32_t percent;
    SimSpan added;
} Pace;

/* The timings that REPLAY_TOLERANT tries in order: as recorded, slower, faster, and much slower. */
static const Pace paces[] = {{100, 0}, {125, SIM_SEC}, {80, 0}, {200, 5 * SIM_SEC}};

typedef enum LabPhase { LAB_PREPARING, LAB_WORKING, LAB_MET, LAB_OVER } LabPhase;

typedef struct Replay {
    ReplayTiming timing;
    const Pace *pace;
    Script *script;
    uint32_t done;         /* the number of actions replayed */
    const WorkEntry *last; /* the last action replayed */
    SimTime recorded, now; /* corresponding virtual times in the learner's run and in the replay */
    uint64_t read;         /* the number of trace records read */
    LabPhase phase;
    uint32_t goal; /* the number of the lab's latest goal that has begun, from 1 */
    GoalSet met, skipped;
    Text output; /* what the terminal has printed during the current goal */
} Replay;

GoalSet goal_set_of(uint32_t number)
{
    return number >= 1 && number <= 32 ? (GoalSet)1 << (number - 1) : 0;
}

/* --- the run --- */

static void replay_clear(Replay *replay)
{
    script_destroy(replay->script);
    text_deinit(&replay->output);
    *replay = (Replay){.timing = replay->timing, .pace = replay->pace};
}

static bool is_kind(TraceText kind, const char *name)
{
    return trace_text_equal(kind, trace_text(name));
}

static void read_lab(Replay *replay, TraceText kind)
{
    if (is_kind(kind, "goal")) {
        replay->phase = LAB_WORKING;
        replay->goal++;
        text_clear(&replay->output);
    } else if (is_kind(kind, "met")) {
        replay->phase = LAB_MET;
        replay->met |= goal_set_of(replay->goal);
    } else if (is_kind(kind, "prepare")) {
        replay->phase = LAB_PREPARING;
    } else if (is_kind(kind, "failed") || is_kind(kind, "end")) {
        replay->phase = LAB_OVER;
    }
}

static bool run_for(Replay *replay, SimSpan span, Error *err)
{
    replay->now += span;
    bool ok = script_run(replay->script, replay->now, err) != SCRIPT_FAILED;
    const Trace *trace = sim_trace(script_sim(replay->script));
    while (replay->read < trace_count(trace)) {
        TraceRecord record;
        trace_get(trace, ++replay->read, &record);
        if (record.type == TRACE_LAB) read_lab(replay, record.u.LAB.kind);
        if (record.type == TRACE_TERMINAL && replay->timing == REPLAY_TOLERANT &&
            is_kind(record.u.TERMINAL.kind, "output"))
            text_append_bytes(&replay->output, record.u.TERMINAL.text.chars,
                              record.u.TERMINAL.text.size);
    }
    return ok;
}

static bool restart(Replay *replay, const Script *lab, Error *err)
{
    replay_clear(replay);
    replay->script = script_branch(lab, (ScriptTry){0}, err);
    if (!replay->script) return false;
    script_attach_learner(replay->script);
    return run_for(replay, 0, err);
}

/* Advances the replay to the moment that corresponds to time `recorded` of the learner's run. */
static bool run_to(Replay *replay, SimTime recorded, Error *err)
{
    if (recorded <= replay->recorded) return true;
    SimSpan pause = recorded - replay->recorded;
    replay->recorded = recorded;
    return run_for(replay, pause * replay->pace->percent / 100 + replay->pace->added, err);
}

/* Runs the replay until the lab reaches `phase`, which delays all later actions. An exact replay does not wait. */
static bool wait_for(Replay *replay, LabPhase phase, Error *err)
{
    if (replay->timing == REPLAY_EXACT) return true;
    for (SimSpan waited = 0; replay->phase < phase && waited < WAIT_MAX; waited += WAIT_STEP) {
        if (!run_for(replay, WAIT_STEP, err)) return false;
    }
    return true;
}

/* --- the actions --- */

/* Returns the phase that the lab must reach before a learner's action is replayed. If the replay keeps the original
 * timing, a typed line does not wait for its goal to begin, since the learner might have typed it early. */
static LabPhase phase_for(const Replay *replay, const WorkEntry *action)
{
    if (action->kind == WORK_CONTINUE) return LAB_MET;
    return action->kind == WORK_TYPED && replay->pace == paces ? LAB_PREPARING : LAB_WORKING;
}

static bool perform(Replay *replay, WorkEntry action, Error *err)
{
    Text line = {0}, evidence = {0};
    if (action.kind == WORK_SKIP && replay->phase == LAB_WORKING)
        replay->skipped |= goal_set_of(replay->goal);
    if (action.kind == WORK_EVIDENCE &&
        evidence_find_similar(text_chars(&replay->output), action.text, &evidence))
        action.text = text_chars(&evidence);
    work_action_line(&action, &line);
    bool is_accepted = script_do(replay->script, text_chars(&line), err);
    text_deinit(&line);
    text_deinit(&evidence);
    return is_accepted;
}

static bool follow(Replay *replay, const WorkActions *actions, SimTime until, Error *err)
{
    while (replay->done < actions->count && actions->items[replay->done]->time <= until) {
        const WorkEntry *action = replay->last = actions->items[replay->done++];
        if (action->kind == WORK_LUA || action->kind == WORK_COMMAND) continue;
        if (!run_to(replay, action->time, err) ||
            !wait_for(replay, phase_for(replay, action), err) || !perform(replay, *action, err))
            return false;
    }
    return run_to(replay, until, err) && wait_for(replay, LAB_MET, err);
}

static bool can_continue(const Replay *replay, const WorkActions *actions)
{
    uint32_t done = replay->done;
    if (!replay->script || done > actions->count) return false;
    if (done > 0 && actions->items[done - 1] != replay->last) return false;
    return done == actions->count || actions->items[done]->time >= replay->recorded;
}

/* --- the goals --- */

static bool replay_at_pace(Replay *replay, const WorkRecord *record, const Script *lab,
                           GoalSet *confirmed, Error *err)
{
    WorkActions actions = {0};
    bool ok = true;
    for (uint32_t i = 0; ok && i < record->entries.count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        GoalSet goal = entry->kind == WORK_GOAL ? goal_set_of(entry->number) : 0;
        if ((goal & ~*confirmed) == 0) continue;
        work_actions(record, i, &actions);
        ok = (can_continue(replay, &actions) || restart(replay, lab, err)) &&
             follow(replay, &actions, entry->time, err);
        if (ok) *confirmed |= goal & replay->met & ~replay->skipped;
    }
    array_deinit(NULL, &actions);
    replay_clear(replay);
    return ok;
}

bool work_replay_goals(const WorkRecord *record, const Script *lab, ReplayTiming timing,
                       GoalSet *confirmed, Error *err)
{
    size_t count = timing == REPLAY_TOLERANT ? ARRAY_LENGTH(paces) : 1;
    bool ok = true;
    for (size_t i = 0; i < count; i++)
        ok &= replay_at_pace(&(Replay){.timing = timing, .pace = &paces[i]}, record, lab, confirmed,
                             err);
    return ok;
}

bool work_verify_goals(WorkRecord *record, const Script *lab, Error *err)
{
    GoalSet confirmed = 0;
    bool ok = work_replay_goals(record, lab, REPLAY_EXACT, &confirmed, err);
    for (uint32_t i = 0; i < record->entries.count; i++) {
        WorkEntry *entry = &record->entries.items[i];
        if (entry->kind == WORK_GOAL) entry->points = (confirmed & goal_set_of(entry->number)) != 0;
    }
    return ok;
}
