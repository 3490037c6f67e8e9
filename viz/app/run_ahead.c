/* run_ahead.c -- simulates the run and finds its episodes in small slices between frames; see run.h. */
#include "viz/app/app.h"

#include "sim/trace/state/peer_runs.h"
#include "sim/trace/record.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/screens/run/control/end_trials.h"

#define WORK_MS        2U   /* the least wall time per frame for simulating ahead */
#define HOSTS_PER_MS   600U /* a frame simulates for 1 ms longer per this many hosts */
#define URGENT_WORK_MS 25U  /* the wall time per frame for simulating while the user waits for it */
/* The most short bursts of simulation before the first frame, so that a small run has a picture at once. */
#define OPENING_SLICES 16U
/* This, divided by the number of hosts, is the most virtual time that one short burst of simulation covers. */
#define SLICE_MAX       ((SimSpan)400 * SIM_MS)
#define READ_RECORDS    1000U
#define LOAD_RECORDS    100000U /* the most records of time 0 that load_start applies in one call */
#define AHEAD_SPAN      ((SimSpan)600 * SIM_SEC)
#define AHEAD_RECORDS   2000000U
#define AFTER_LAST_MOVE ((SimSpan)10 * SIM_SEC)
#define WANTED_FACTOR   10U /* multiplies the look-ahead while a requested step is not yet found */

/* --- reading --- */

void run_forget(App *app)
{
    RunPlayer *run = &app->run;
    end_trials_forget(app);
    episodes_destroy(run->screen.episodes);
    run->screen.episodes = NULL;
    run->read = (Moment){0};
    run->has_ended = false;
    run->screen.followed.count = run->wanted = 0;
}

static Moment end_of(const Source *source)
{
    return (Moment){trace_count(source->trace), source_end(source)};
}

static bool is_simulated(const App *app)
{
    const Source *source = &app->source;
    return (source->status != SCRIPT_RUNNING || source->limit.text[0]) && !app->ui.is_served &&
           !app->run.screen.is_endless && !app->run.opens_free_play && !app->run.pending.action &&
           source_end(source) >= app->run.run_until && !source->is_interrupted;
}

/* Opens the terminal if the script uses it, but without the focus, so that the keys keep working. */
static void open_terminal_of_script(App *app)
{
    if (app->run.has_opened_terminal || app->run.screen.is_endless || app->ui.has_panel ||
        app->source.by_hand.count > 0 || app_terminal_is_empty(app))
        return;
    app->run.has_opened_terminal = true;
    app_terminal_open(app);
    app_terminal_focus(app, false);
}

/* Adds the outcome of a crash to the slot that the user follows, once it has been simulated. */
static void update_followed(App *app)
{
    SlotWalk *followed = &app->run.screen.followed, found;
    if (followed->count == 0 || followed->awaited == 0) return;
    const SlotMigration *migration =
        migrations_last(&app->index.facts->migrations, followed->migration);
    if (!slot_walk_find(&app->index, migration, followed->slot, &found) ||
        found.count <= followed->shown)
        return;
    found.shown = followed->shown;
    *followed = found;
}

void run_read_to(App *app, Moment moment)
{
    RunPlayer *run = &app->run;
    RunScreen *screen = &run->screen;
    if (moment_is_after(run->read, moment)) moment = run->read;
    bool has_ended = is_simulated(app) && !moment_is_after(end_of(&app->source), moment);
    if (screen->episodes && has_ended == run->has_ended && !moment_is_after(moment, run->read))
        return;
    if (run->has_ended) run_forget(app);
    if (!screen->episodes) screen->episodes = episodes_create(app->source.trace);
    if (app->source.script) episodes_set_sim(screen->episodes, script_sim(app->source.script));
    if (app->index.limit > 0 && app->index.limit < moment.seq) app->index.limit = moment.seq;
    run_index_update(&app->index, app->source.trace);
    open_terminal_of_script(app);
    if (moment_is_after(run->origin, run->read) && !moment_is_after(run->origin, moment)) {
        episodes_update(screen->episodes, run->origin, false);
        episodes_restart(screen->episodes);
    }
    episodes_update(screen->episodes, moment, has_ended);
    run->read = moment;
    run->has_ended = has_ended;
    walk_steps_read(&screen->steps, screen->episodes, &app->index,
                    screen->is_endless || app->ui.is_served ? STEPS_LIVE : STEPS_RECORDED);
    update_followed(app);
    screen->step = walk_steps_find(&screen->steps, (Moment){app->model.state.seq, app->model.time},
                                   screen->step);
}

bool run_has_long_start(const App *app)
{
    TraceRecord next;
    if (app->index.limit == 0 || app->index.limit >= trace_count(app->source.trace)) return false;
    trace_get(app->source.trace, app->index.limit + 1, &next);
    return next.time == 0;
}

/* Finds the episodes in the next records of the trace. Also extends the model's history, so later seeks are fast. */
static void read_slice(App *app)
{
    Moment until = end_of(&app->source);
    if (until.seq > app->run.read.seq + READ_RECORDS) {
        TraceRecord record;
        uint64_t seq = app->run.read.seq + READ_RECORDS;
        const PeerRun *run = trace_peer_run(app->source.trace, seq);
        trace_get(app->source.trace, run ? run->last : seq, &record);
        until = (Moment){record.seq, record.time};
    }
    model_prepare(&app->model, READ_RECORDS);
    run_read_to(app, until);
}

void run_complete(App *app)
{
    app->run.screen.is_loading = false;
    source_reach(&app->source, SIM_TIME_MAX);
    source_run(&app->source, app->run.run_until);
    run_read_to(app, end_of(&app->source));
}

/* --- simulating --- */

static bool is_starting(const Source *source)
{
    return source_end(source) == 0 && source_is_suspended(source);
}

void run_begin(App *app)
{
    Source *source = &app->source;
    if (!source->options.reads_lazily || app->ui.is_served) source_run_script(source, 0);
    for (uint32_t i = 0; i < OPENING_SLICES && is_starting(source); i++)
        source_run_slice(source, 0);
    app->index.limit = app->index.seq + SOURCE_FIRST_RECORDS;
    app->run.screen.is_loading = is_starting(source) || run_has_long_start(app);
}

bool run_awaits_outcome(const App *app)
{
    const SlotWalk *followed = &app->run.screen.followed;
    return app->run.screen.is_endless && !app->ui.is_served && !app->source.limit.text[0] &&
           followed->count > 0 && followed->awaited > 0 &&
           source_end(&app->source) < followed->awaited + SIM_SEC;
}

bool run_can_simulate(const App *app)
{
    const Source *source = &app->source;
    uint64_t factor = app->run.wanted > 0 ? WANTED_FACTOR : 1;
    bool is_needed = source->script && app->run.wants_time && !source->limit.text[0] &&
                     source_end(source) < app->run.wanted_time;
    if (app->run.screen.is_loading) return is_starting(source);
    if (app->run.pending.action)
        return source_end(source) < app->run.pending_at || source_is_suspended(source);
    if (app->run.opens_free_play) return true;
    if (is_needed && app->run.wanted_time <= app->run.run_until) return true;
    if (run_awaits_outcome(app)) return true;
    if (app->run.screen.is_endless) return source_end(source) < run_foresight(app);
    if (is_needed) return !is_simulated(app);
    return source->script && !is_simulated(app) && !app->ui.is_served &&
           source_end(source) < app->time + factor * AHEAD_SPAN &&
           trace_count(source->trace) < app->model.state.seq + factor * AHEAD_RECORDS;
}

/* Simulates a short span of virtual time. A script may never end, so the way to its end has the limit of exports. */
static void simulate_slice(App *app)
{
    RunPlayer *run = &app->run;
    Source *source = &app->source;
    SimTime until = source_end(source), last = SIM_TIME_MAX;
    bool is_running = source->status == SCRIPT_RUNNING;
    bool seeks_end = is_running && run->wants_time && run->wanted_time == SIM_TIME_MAX;
    if (!is_starting(source)) until += SLICE_MAX / (app->index.facts->outline.hosts.count + 1);
    if (run->pending.action) last = run->pending_at;
    else if (seeks_end) last = runner_limit_time(RUN_LIMIT_PICTURE);
    else if (run_awaits_outcome(app)) last = SIM_TIME_MAX;
    else if (run->screen.is_endless && !run->wants_time && !run->screen.is_loading)
        until = last = run_foresight(app);
    else if (!is_running) last = run->run_until;
    if (until > last) until = last;
    if (run->pending.action) source_follow_slice(source, until, &run->replayed);
    else if (seeks_end && runner_is_at_limit(script_sim(source->script), RUN_LIMIT_PICTURE))
        source_reach(source, SIM_TIME_MAX);
    else if (!is_running && run->opens_free_play) free_play_begin(app);
    else source_run_slice(source, until);
}

/* --- between two frames --- */

static bool has_unread(const App *app)
{
    return moment_is_after(end_of(&app->source), app->run.read);
}

/* Loads more of the initial state (the records of time 0) into the model, skipping to a keyframe where possible. The
 * first records define the nodes and cost the most, so the batches begin small. */
static void load_start(App *app)
{
    const Trace *trace = app->source.trace;
    uint64_t seq = app->model.state.seq, count = READ_RECORDS + seq / 8;
    uint64_t last = trace_last_at(trace, 0),
             next = seq + (count < LOAD_RECORDS ? count : LOAD_RECORDS);
    for (uint32_t i = 0; i < trace_keyframe_count(trace) && trace_keyframe_seq(trace, i) <= last;
         i++)
        if (trace_keyframe_seq(trace, i) > next) next = trace_keyframe_seq(trace, i);
    app->run.screen.is_loading = next < last;
    model_seek_moment(&app->model, next < last ? next : last, 0);
}

bool run_has_work(const App *app)
{
    return app->run.pending.action || app->run.screen.is_loading || has_unread(app) ||
           run_can_simulate(app);
}

/* Does one small unit of background work: simulating, loading time 0 or finding episodes. False if there is none. */
static bool work_slice(App *app)
{
    const RunPlayer *run = &app->run;
    if (run_can_simulate(app) && trace_count(app->source.trace) < run->read.seq + READ_RECORDS)
        simulate_slice(app);
    else if (run->screen.is_loading && !is_starting(&app->source) &&
             (run->read.time > 0 || !has_unread(app)))
        load_start(app);
    else if (has_unread(app)) read_slice(app);
    else return false;
    return true;
}

/* Returns the wall time for simulating in this frame. If it is too short, playback slows but the frame rate holds. */
static uint32_t work_ms(const App *app, const Wall *wall)
{
    const RunPlayer *run = &app->run;
    uint32_t least = WORK_MS + app->model.hosts.count / HOSTS_PER_MS;
    if (run->wanted > 0 || run->wants_time || run->pending.action || run->screen.is_loading)
        return URGENT_WORK_MS;
    return wall->spare_ms > least ? wall->spare_ms : least;
}

static void follow_replay(App *app)
{
    if (app->run.screen.is_loading) return;
    if (run_can_simulate(app) || has_unread(app)) run_seek(app, app->run.read.time);
    else run_carry_out(app);
}

/* A migration that the user has started may outlast the script, and is simulated for as long as it moves slots. */
static void await_migration(App *app)
{
    const SlotMigration *last =
        app->index.facts ? migrations_last(&app->index.facts->migrations, UINT64_MAX) : NULL;
    if (app->source.by_hand.count == 0 || !last || last->moves.count == 0) return;
    SimTime until = last->moves.items[last->moves.count - 1].time + AFTER_LAST_MOVE;
    if (app->run.run_until > 0 && until > app->run.run_until) app->run.run_until = until;
}

void run_work(App *app, const Wall *wall)
{
    await_migration(app);
    while (work_slice(app) && wall &&
           wall->milliseconds(wall->state) < wall->last + work_ms(app, wall))
        continue;
    if (app->source.script && has_unread(app)) read_slice(app);
    if (app->run.pending.action) {
        follow_replay(app);
    } else if (app->source.by_hand.count > 0) {
        script_errors_skip_captioned(app);
        run_report_warnings(app);
    }
    /* A lazily read trace may turn out to be a lesson only now, when its first beat is read. */
    if (app->run.may_be_lesson && lesson_is_available(app)) lesson_show(app, 0);
}
