/* branch.c -- another future of the run that is shown, beside it (docs/howto/sweeps.md).
 *
 * Both futures are runs of their own, played again from the beginning: the run of the app stays as it is, with all
 * that nobody has seen of it yet. They are played in strides, so that the window never stands still for long. */
#include "viz/app/app.h"

#include "sim/analysis/branch/ending.h"
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/scene/panel.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define LEAST        ((SimSpan)30 * SIM_SEC) /* from the fork on there is so much to see */
#define STRIDE_FIRST ((SimSpan)100 * SIM_MS)
#define STRIDE_LEAST ((SimSpan)SIM_MS)
#define STRIDE_MOST  ((SimSpan)30 * SIM_SEC)
#define WORK_MS      25u /* of a turn of the window's loop, in which the runs are played on */

/* --- the two runs --- */

static void close_run(BranchRun *run)
{
    source_close(&run->source);
    *run = (BranchRun){0};
}

/* The first future has all that was done by hand; the second one what was done before the fork. */
static bool open_run(const App *app, BranchRun *run, const FutureChange *change, Error *err)
{
    Source origin = app->source;
    *run = (BranchRun){0};
    if (change &&
        !script_variation_add(&origin.options.variation, change->spared, change->directive))
        return error_set(err, "this run has too many changes; open its scenario again");
    return source_copy(&run->source, &origin,
                       change && !change->keeps_actions ? change->at : SIM_TIME_MAX, err);
}

static void name_sides(App *app)
{
    Branches *branches = app->branches;
    BranchScreen *picture = &branches->picture;
    const FutureChange *change = &branches->change;
    Branch *sides = picture->sides;
    const Source *source = &app->source;
    bool has_later_actions =
        !change->keeps_actions && source_has_action(source, change->at, SIM_TIME_MAX);
    char time[40];
    snprintf(sides[0].title, sizeof(sides[0].title), "Original run");
    snprintf(sides[0].under, sizeof(sides[0].under), "%s",
             has_later_actions ? "only this run has your later actions"
             : source->script  ? "without the change"
                               : "as recorded");
    snprintf(sides[1].title, sizeof(sides[1].title), "%s", change->words);
    panel_time(change->at, 3, time, sizeof(time));
    if (change->directive[0])
        snprintf(sides[1].under, sizeof(sides[1].under), "%s", change->setting);
    else snprintf(sides[1].under, sizeof(sides[1].under), "changed at %s s", time);
    snprintf(picture->question, sizeof(picture->question), "What if %s?", change->words);
    for (uint32_t i = 0; i < BRANCH_SCREEN_OTHERS; i++) {
        uint32_t variant = i < branches->variant ? i : i + 1;
        snprintf(picture->others[i], sizeof(picture->others[i]), "%s",
                 branches->variants[variant].label);
    }
}

bool branch_open(App *app, const FutureChange *change, SimTime until, Error *err)
{
    Branches *branches = calloc(1, sizeof(*branches));
    if (!branches) return error_set(err, "out of memory for another branch");
    branches->change = *change;
    branches->until = until;
    branches->stride = STRIDE_FIRST;
    what_if_variants(change, branches->variants);
    if (!open_run(app, &branches->runs[0], NULL, err) ||
        !open_run(app, &branches->runs[1], change, err)) {
        close_run(&branches->runs[0]);
        close_run(&branches->runs[1]);
        free(branches);
        return false;
    }
    app->branches = branches;
    branch_screen_open(&branches->picture, branches->runs[0].source.trace,
                       branches->runs[1].source.trace, change->at);
    branches->picture.ui.selected = app->ui.selected;
    shell_push(app->shell, &branch_screen_kind, app, &app->dirty);
    name_sides(app);
    app->dirty = true;
    return true;
}

void branch_offer(App *app, const FutureChange variants[BRANCH_VARIANTS], uint32_t shown)
{
    memcpy(app->branches->variants, variants, sizeof(app->branches->variants));
    app->branches->variant = shown;
    name_sides(app);
}

static void forget_numbers(Branches *branches)
{
    diff_deinit(&branches->parting);
    branches->parting = (BranchDiff){0};
    branches->read = 0;
}

static void forget(App *app)
{
    Branches *branches = app->branches;
    app->branches = NULL;
    shell_remove(app->shell, app, &branch_screen_kind);
    shell_remove(app->shell, app, &what_if_screen_kind);
    forget_numbers(branches);
    branch_screen_close(&branches->picture);
    close_run(&branches->runs[0]);
    close_run(&branches->runs[1]);
    free(branches);
    app->dirty = true;
}

/* Another run is that of the app, at the moment that was looked at. */
static void take_run(App *app, uint32_t side)
{
    SimTime time = app->branches->picture.time;
    Source kept = app->branches->runs[side].source;
    app->branches->runs[side].source = (Source){0};
    forget(app);
    source_close(&app->source);
    app->source = kept;
    run_forget_replaced(app);
    hand_take_run(app, time);
}

void branch_close(App *app)
{
    /* Who has begun with two futures has not played the run itself: the first of them is the same. */
    bool is_behind = app->source.script && source_end(&app->source) < app->branches->change.at;
    app->ui.paused = true;
    if (is_behind) take_run(app, 0);
    else forget(app);
}

void branch_try(App *app, const FutureChange *change)
{
    Branches *branches = app->branches;
    BranchRun run;
    Error err = {{0}};
    if (!open_run(app, &run, change, &err)) {
        branch_screen_say(&branches->picture, "%s.", err.text);
        return;
    }
    SimTime shown = branches->picture.time;
    branches->change = *change;
    branches->is_changed = false;
    forget_numbers(branches);
    branches->picture.fork = change->at;
    branch_screen_replace(&branches->picture, run.source.trace);
    close_run(&branches->runs[1]);
    branches->runs[1] = run;
    branches->picture.time = shown; /* it comes back there when it has been played so far */
    name_sides(app);
    app->dirty = true;
}

/* --- playing them --- */

/* The change comes when all else of its moment has happened, as a process of its own: it may wait. */
static bool give_change(App *app, BranchRun *run)
{
    const FutureChange *change = &app->branches->change;
    Error err = {{0}};
    app->branches->is_changed = true;
    if (change->lua[0] == '\0') return true;
    bool done = source_diverge(&run->source, change->lua, &err);
    run->done = run->source.by_hand.count;
    if (done) return true;
    FutureChange again = *change;
    branch_close(app);
    what_if_refuse(app, &again, err.text);
    return false;
}

static SimTime end_of(const BranchRun *run)
{
    return source_end(&run->source);
}

static bool goes_on(const BranchRun *run)
{
    return run->source.status == SCRIPT_RUNNING;
}

/* How far both are played; more when one of their scripts goes on. */
static SimTime goal_of(const Branches *branches)
{
    const BranchRun *runs = branches->runs;
    bool is_exact = branches->change.ends_with_scripts;
    SimTime goal = branches->change.at + (is_exact ? 0 : LEAST);
    SimTime limit =
        branches->until < SIM_TIME_MAX ? branches->until : runner_limit_time(RUN_LIMIT_ANALYSIS);
    if (branches->until < SIM_TIME_MAX && !is_exact) return limit;
    for (int i = 0; i < 2; i++) {
        if (goes_on(&runs[i])) return limit;
        if (end_of(&runs[i]) > goal) goal = end_of(&runs[i]);
    }
    return goal;
}

/* A script that relies on what has not happened ends there; the nodes and clients go on. */
static void tell_stop(Branches *branches, uint32_t side)
{
    BranchRun *run = &branches->runs[side];
    Branch *future = &branches->picture.sides[side];
    char time[40];
    size_t used = strlen(future->under);
    run->stopped =
        run->source.status == SCRIPT_FAILED ? end_of(run) : script_stopped_at(run->source.script);
    panel_time(run->stopped, 3, time, sizeof(time));
    snprintf(future->under + used, sizeof(future->under) - used, "; script stops at %s s", time);
}

static bool play_on(App *app, uint32_t side, SimTime goal)
{
    Branches *branches = app->branches;
    BranchRun *run = &branches->runs[side];
    SimTime to = end_of(run) + branches->stride, fork = branches->change.at;
    const BranchRun *other = &branches->runs[!side];
    if (to > goal) to = goal;
    /* Both end where the later script ends, whatever the stride is. */
    if (!goes_on(run) && goes_on(other) && to > end_of(other)) to = end_of(other);
    if (side == 1 && !branches->is_changed && to >= fork) {
        source_follow(&run->source, fork, &run->done);
        source_run(&run->source, fork);
        return give_change(app, run);
    }
    source_follow(&run->source, to, &run->done);
    bool has_stopped = run->source.status == SCRIPT_FAILED ||
                       script_stopped_at(run->source.script) != SIM_TIME_NEVER;
    if (has_stopped && run->stopped == 0) tell_stop(branches, side);
    return true;
}

static void tell_progress(Branches *branches, SimTime goal)
{
    BranchScreen *picture = &branches->picture;
    double at = (double)branch_screen_known_to(picture) / 1e9;
    if (goal < runner_limit_time(RUN_LIMIT_ANALYSIS))
        snprintf(picture->progress, sizeof(picture->progress), "Simulated %.0f of %.0f s.", at,
                 (double)goal / 1e9);
    else snprintf(picture->progress, sizeof(picture->progress), "Simulated %.0f s.", at);
}

/* Another version may play the commands of a recorded run differently. */
static void report_divergence(App *app)
{
    Branches *branches = app->branches;
    const Trace *recorded = app->source.file;
    char time[40];
    if (!recorded) return;
    SimTime diverged = replay_divergence(recorded, script_sim(branches->runs[0].source.script), 1);
    if (diverged > branches->picture.end) return;
    panel_time(diverged, 3, time, sizeof(time));
    snprintf(branches->picture.sides[0].under, sizeof(branches->picture.sides[0].under),
             "simulated again; differs from the recording from %s s on", time);
    branch_screen_say(
        &branches->picture,
        "The recorded run was simulated again, and diverges from the recording at %s s.", time);
}

static void report_limit(Branches *branches)
{
    BranchRun *run = &branches->runs[goes_on(&branches->runs[0]) ? 0 : 1];
    if (branches->until < SIM_TIME_MAX || !goes_on(run)) return;
    runner_describe_limit(end_of(run), RUN_REMEDY_UNTIL, &run->source.limit);
    branch_screen_say(&branches->picture, "%s.", source_limit_label(&run->source).text);
}

/* Of a large cluster each part takes a good part of a second, so the window looks up between them. */
static bool read_part(App *app)
{
    Branches *branches = app->branches;
    uint32_t part = branches->read++, side = part % 2;
    BranchDiff *parting = &branches->parting;
    if (part < 2) {
        branch_screen_read_end(&branches->picture, side);
    } else if (part < 4) {
        ending_numbers(script_sim(branches->runs[side].source.script),
                       side == 0 ? &parting->first : &parting->second);
    } else {
        diff_compare(parting);
        branch_screen_compare(&branches->picture, parting);
        what_if_offer_restart(app);
        report_divergence(app);
        report_limit(branches);
    }
    return part < 4;
}

bool branch_works(const App *app)
{
    return app->branches && !app->branches->picture.is_whole;
}

bool branch_work(App *app)
{
    Branches *branches = app->branches;
    if (!branch_works(app)) return false;
    SimTime goal = goal_of(branches);
    /* The one that is behind; so both are known to the same moment. */
    const BranchRun *runs = branches->runs;
    uint32_t side = end_of(&runs[1]) <= end_of(&runs[0]);
    bool is_level = end_of(&runs[1]) == end_of(&runs[0]) && end_of(&runs[0]) < goal;
    if (is_level && !goes_on(&runs[1]) && goes_on(&runs[0])) side = 0;
    app->dirty = true;
    if (end_of(&branches->runs[side]) < goal || !branches->is_changed)
        return play_on(app, side, goal);
    return read_part(app);
}

/* A branch that begins at time 0 is opened before its nodes exist, although its clock is already right. */
static bool lags(const Branch *side, SimTime time)
{
    return side->model.time < time || side->model.state.seq < trace_last_at(side->trace, time);
}

static void show_grown(Branches *branches)
{
    BranchScreen *picture = &branches->picture;
    SimTime wanted = picture->time > picture->fork ? picture->time : picture->fork;
    if (!picture->is_whole) branch_screen_grow(picture);
    tell_progress(branches, goal_of(branches));
    if (lags(&picture->sides[0], wanted) || lags(&picture->sides[1], wanted))
        branch_screen_seek(picture, wanted);
    picture->time = wanted;
}

static void pass_time(Branches *branches, uint64_t wall_ms)
{
    BranchScreen *picture = &branches->picture;
    SimTime known = branch_screen_known_to(picture);
    if (picture->ui.paused || wall_ms == 0 || known < picture->time) return;
    int64_t permille = picture->ui.speed_permille > 0 ? picture->ui.speed_permille : 1000;
    branch_screen_seek(picture, picture->time + (SimSpan)permille * 1000 * wall_ms);
    if (picture->time >= known && picture->is_whole) picture->ui.paused = true;
}

void branch_turn(App *app, uint64_t wall_ms, const Wall *wall)
{
    uint64_t begun = wall->milliseconds(wall->state), now = begun;
    bool played = branch_works(app);
    while (branch_works(app) && now - begun < WORK_MS) {
        Branches *branches = app->branches;
        if (!branch_work(app) && !app->branches) return;
        uint64_t after = wall->milliseconds(wall->state);
        if (after - now > WORK_MS / 2) branches->stride /= 2;
        else if (after - now < WORK_MS / 8) branches->stride = branches->stride * 3 / 2;
        if (branches->stride < STRIDE_LEAST) branches->stride = STRIDE_LEAST;
        if (branches->stride > STRIDE_MOST) branches->stride = STRIDE_MOST;
        now = after;
    }
    if (!app->branches) return;
    if (played) show_grown(app->branches);
    if (!app->branches->picture.ui.paused) app->dirty = true;
    pass_time(app->branches, wall_ms);
}

/* --- showing them --- */

/* Somebody else serves the slots, or nobody does: the first such moment, once the news has settled. */
SimTime branch_telling_moment(const App *app)
{
    const BranchScreen *picture = &app->branches->picture;
    for (uint32_t i = 0; i < picture->differences.count; i++) {
        const BranchDifference *difference = &picture->differences.items[i];
        TraceRecord record;
        trace_get(picture->sides[difference->side].trace, difference->seq, &record);
        if (record.type != TRACE_ELECTION_WON && record.type != TRACE_ROLE_CHANGED) continue;
        SimTime later = difference->time + SIM_SEC;
        return later < picture->end ? later : picture->end;
    }
    return picture->end;
}

/* --- keeping one --- */

void branch_keep(App *app, uint32_t side)
{
    BranchScreen *picture = &app->branches->picture;
    if (!picture->is_whole) {
        branch_screen_say(picture, "A branch can be kept once it is fully simulated.");
        return;
    }
    app->ui.paused = true;
    take_run(app, side);
    app_message(app, "This branch is now the run. Undo takes back the last change.");
}
