/* walkthrough_run.c -- simulates the run and finds its episodes in small slices between frames; see walkthrough.h. */
#include "viz/app/app.h"

#include "sim/trace/state/peer_runs.h"
#include "sim/trace/record.h"
#include "viz/app/actions.h"
#include "viz/app/terminal.h"
#include "viz/scene/markup.h"
#include "viz/terminal/terminal.h"

#define WORK_MS        2U   /* the least wall time per frame for simulating ahead */
#define HOSTS_PER_MS   600U /* a frame simulates for 1 ms longer per this many hosts */
#define URGENT_WORK_MS 25U  /* the wall time per frame for simulating while the user waits for it */
/* The most short bursts of simulation before the first frame, so that a small run has a picture at once. */
#define OPENING_SLICES 16U
#define SLICE_WORK     400U /* the number of events and records that a slice of work aims at */
#define SLICE_MIN      ((SimSpan)50)
/* This, divided by the number of hosts, is the most virtual time that one short burst of simulation covers. */
#define SLICE_MAX     ((SimSpan)400 * SIM_MS)
#define READ_RECORDS  1000U
#define LOAD_RECORDS  100000U /* the most records of time 0 that load_start applies in one call */
#define AHEAD_SPAN    ((SimSpan)600 * SIM_SEC)
#define AHEAD_RECORDS 2000000U
#define WANTED_FACTOR 10U /* multiplies the look-ahead while a requested step is not yet found */
#define AFTERMATH     ((SimSpan)45 * SIM_SEC)

/* --- reading --- */

void walkthrough_forget_run(App *app)
{
    Walkthrough *walk = &app->walk;
    episodes_destroy(walk->screen.episodes);
    walk->screen.episodes = NULL;
    walk->read = (Moment){0};
    walk->has_ended = false;
    walk->screen.followed.count = walk->wanted = 0;
}

static Moment end_of(const Source *source)
{
    return (Moment){trace_count(source->trace), source_end(source)};
}

static bool is_simulated(const App *app)
{
    const Source *source = &app->source;
    return (source->status != SCRIPT_RUNNING || source->limit.text[0]) && !app->ui.is_served &&
           !app->walk.pending.action && source_end(source) >= app->walk.run_until;
}

/* Opens the terminal if the script uses it, but without the focus, so that the walkthrough's keys keep working. */
static void open_terminal_of_script(App *app)
{
    if (app->walk.has_opened_terminal || !walkthrough_is_shown(app) ||
        app->source.by_hand.count > 0 || app_terminal_is_empty(app))
        return;
    app->walk.has_opened_terminal = true;
    if (app_terminal_is_open(app)) return;
    app_terminal_open(app);
    app_terminal_focus(app, false);
}

void walkthrough_read_to(App *app, Moment moment)
{
    Walkthrough *walk = &app->walk;
    WalkScreen *screen = &walk->screen;
    if (moment_is_after(walk->read, moment)) moment = walk->read;
    /* Mark the run as ended only while the walkthrough is shown: other screens simulate past the script's end. */
    bool has_ended = (walk->has_ended || walkthrough_is_shown(app)) && is_simulated(app) &&
                     !moment_is_after(end_of(&app->source), moment);
    if (screen->episodes && has_ended == walk->has_ended && !moment_is_after(moment, walk->read))
        return;
    if (walk->has_ended) walkthrough_forget_run(app);
    if (!screen->episodes) screen->episodes = episodes_create(app->source.trace);
    if (app->index.limit > 0 && app->index.limit < moment.seq) app->index.limit = moment.seq;
    run_index_update(&app->index, app->source.trace);
    open_terminal_of_script(app);
    episodes_update(screen->episodes, moment, has_ended);
    walk->read = moment;
    walk->has_ended = has_ended;
    walk_steps_read(&screen->steps, screen->episodes, &app->index);
    screen->step = walk_steps_find(&screen->steps, (Moment){app->model.state.seq, app->model.time},
                                   screen->step);
}

bool walkthrough_has_long_start(const App *app)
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
    if (until.seq > app->walk.read.seq + READ_RECORDS) {
        TraceRecord record;
        uint64_t seq = app->walk.read.seq + READ_RECORDS;
        const PeerRun *run = trace_peer_run(app->source.trace, seq);
        trace_get(app->source.trace, run ? run->last : seq, &record);
        until = (Moment){record.seq, record.time};
    }
    model_prepare(&app->model, READ_RECORDS);
    walkthrough_read_to(app, until);
}

void walkthrough_complete(App *app)
{
    app->walk.screen.is_loading = false;
    source_reach(&app->source, SIM_TIME_MAX);
    source_run(&app->source, app->walk.run_until);
    walkthrough_read_to(app, end_of(&app->source));
}

/* --- simulating --- */

static uint64_t work_done(const Source *source)
{
    return sim_event_count(script_sim(source->script)) + trace_count(source->trace);
}

static bool is_starting(const Source *source)
{
    return source_end(source) == 0 && source_is_suspended(source);
}

void walkthrough_begin_run(App *app)
{
    Source *source = &app->source;
    if (!source->options.reads_lazily || app->ui.is_served) source_run_script(source, 0);
    for (uint32_t i = 0; i < OPENING_SLICES && is_starting(source); i++)
        source_run_slice(source, 0);
    app->index.limit = app->index.seq + SOURCE_FIRST_RECORDS;
    app->walk.screen.is_loading = is_starting(source) || walkthrough_has_long_start(app);
}

static bool can_simulate(const App *app)
{
    const Source *source = &app->source;
    uint64_t factor = app->walk.wanted > 0 ? WANTED_FACTOR : 1;
    if (app->walk.screen.is_loading) return is_starting(source);
    if (app->walk.pending.action)
        return source_end(source) < app->walk.pending_at || source_is_suspended(source);
    if (app->walk.wants_dashboard) return source_is_suspended(source);
    return !is_simulated(app) && !app->ui.is_served &&
           source_end(source) < app->time + factor * AHEAD_SPAN &&
           trace_count(source->trace) < app->model.state.seq + factor * AHEAD_RECORDS;
}

/* Simulates a short span of virtual time. Once the script has ended, the span is adapted to the work that the last one
 * took, since after a mass failure one microsecond holds thousands of events. */
static void simulate_slice(App *app)
{
    Walkthrough *walk = &app->walk;
    Source *source = &app->source;
    SimSpan longest = SLICE_MAX / (app->index.facts->outline.hosts.count + 1);
    SimTime until =
        source_end(source) + (source->status == SCRIPT_RUNNING ? longest : SLICE_MIN + walk->slice);
    if (is_starting(source) || (walk->wants_dashboard && !walk->pending.action))
        until = source_end(source);
    uint64_t before = work_done(source);
    if (walk->pending.action)
        source_follow_slice(source, until < walk->pending_at ? until : walk->pending_at,
                            &walk->replayed);
    else if (source->status == SCRIPT_RUNNING) source_run_slice(source, until);
    else source_run(source, until < walk->run_until ? until : walk->run_until);
    uint64_t work = work_done(source) - before;
    walk->slice = work > SLICE_WORK ? walk->slice * SLICE_WORK / work : 2 * walk->slice + SLICE_MIN;
    if (walk->slice > longest) walk->slice = longest;
}

/* --- changes --- */

static void refuse(App *app, const char *reason)
{
    text_clear(&app->live.screen.event);
    markup_escape(reason, &app->live.screen.event);
}

/* Enters the terminal lines that waited for a replay, and resumes playback unless their command ends at once. */
static void enter_lines(App *app, bool was_paused)
{
    app->ui.paused = true;
    app_terminal_flush(app);
    walkthrough_read_to(app, end_of(&app->source));
    walkthrough_seek(app, SIM_TIME_MAX);
    app->ui.paused = was_paused && !terminal_status(app_terminal_model(app)).is_running;
}

static void carry_out(App *app)
{
    Walkthrough *walk = &app->walk;
    LiveCommand command = walk->pending;
    const Source *source = &app->source;
    source_follow(&app->source, walk->pending_at, &walk->replayed);
    walkthrough_read_to(app, end_of(source));
    walkthrough_seek(app, walk->pending_at);
    play_pass_over(app);
    walk->pending.action = 0;
    walk->event_ms = 0;
    script_warnings(source->script, &app->live.warning_count);
    bool was_paused = app->ui.paused;
    app->ui.paused = (int)command.action == WALK_UNDO;
    if (command.action == LIVE_OPEN) live_open_present(app);
    else if (command.action == LIVE_TERMINAL) enter_lines(app, was_paused);
    else if (!app->ui.paused) live_act(app, command);
    uint32_t count = source->by_hand.count;
    walk->run_until = count > 0 ? source->by_hand.items[count - 1].time + AFTERMATH : 0;
}

/* Replaces the run with a copy that has not begun, and that has the user's actions up to `time`. */
static bool rewind_run(App *app, SimTime time, bool keeps_last)
{
    uint64_t last = trace_last_at(app->source.trace, time);
    Source copy;
    Source original = app->source;
    Error err = {{0}};
    while (!keeps_last && original.by_hand.count > 0 &&
           original.by_hand.items[original.by_hand.count - 1].time == time)
        original.by_hand.count--;
    if (!source_copy(&copy, &original, time, &err)) {
        source_close(&copy);
        refuse(app, err.text);
        return false;
    }
    source_close(&app->source);
    app->source = copy;
    app->source.options.reads_lazily = true;
    app->walk.replayed = 0;
    if (!keeps_last) hand_log(app, time, "-- the lines of this time were undone");
    else if (copy.by_hand.count < original.by_hand.count)
        hand_log(app, time, "-- rewound: a new branch starts here");
    uint32_t answered = 0; /* counts the learner's answers up to `time`, which are kept */
    for (uint32_t i = 0; i < app->answers.count; i++) {
        if (app->answers.items[i].seq <= last)
            app->answers.items[answered++] = app->answers.items[i];
    }
    app->answers.count = 0;
    hand_take_run(app, 0);
    app->answers.count = answered;
    walkthrough_begin_run(app);
    return true;
}

void walkthrough_command(App *app, LiveCommand command)
{
    Walkthrough *walk = &app->walk;
    const Source *source = &app->source;
    bool is_undo = (int)command.action == WALK_UNDO;
    app->live.menu.is_open = false;
    if (walk->pending.action || (is_undo && (source->by_hand.count == 0 || app->ui.is_served)))
        return;
    SimTime time = is_undo ? source->by_hand.items[source->by_hand.count - 1].time : app->time;
    if (source->script && !hand_can_change(app, time)) {
        refuse(app, app->ui.message);
        return;
    }
    bool is_present = source->script && time >= source_end(source) && !is_undo;
    walk->replayed = source->by_hand.count;
    if (!is_present && !rewind_run(app, time, !is_undo)) return;
    text_clear(&app->live.screen.event);
    walk->pending = command;
    walk->pending_at = time;
    if (!is_present) walkthrough_seek(app, 0);
    else if (!walk->screen.is_loading && !source_is_suspended(source)) carry_out(app);
}

/* --- between two frames --- */

static bool has_unread(const App *app)
{
    return moment_is_after(end_of(&app->source), app->walk.read);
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
    app->walk.screen.is_loading = next < last;
    model_seek_moment(&app->model, next < last ? next : last, 0);
}

bool walkthrough_has_work(const App *app)
{
    return app->walk.pending.action || app->walk.screen.is_loading || has_unread(app) ||
           can_simulate(app);
}

/* Does one small unit of background work: simulating, loading time 0 or finding episodes. False if there is none. */
static bool work_slice(App *app)
{
    const Walkthrough *walk = &app->walk;
    if (can_simulate(app) && trace_count(app->source.trace) < walk->read.seq + READ_RECORDS)
        simulate_slice(app);
    else if (walk->screen.is_loading && !is_starting(&app->source) &&
             (walk->read.time > 0 || !has_unread(app)))
        load_start(app);
    else if (has_unread(app)) read_slice(app);
    else return false;
    return true;
}

/* Returns the wall time for simulating in this frame. If it is too short, playback slows but the frame rate holds. */
static uint32_t work_ms(const App *app, const Wall *wall)
{
    const Walkthrough *walk = &app->walk;
    uint32_t least = WORK_MS + app->model.hosts.count / HOSTS_PER_MS;
    if (walk->wanted > 0 || walk->wants_dashboard || walk->pending.action ||
        walk->screen.is_loading)
        return URGENT_WORK_MS;
    return wall->spare_ms > least ? wall->spare_ms : least;
}

static void follow_replay(App *app)
{
    if (app->walk.screen.is_loading) return;
    if (can_simulate(app) || has_unread(app)) walkthrough_seek(app, app->walk.read.time);
    else carry_out(app);
}

void walkthrough_work(App *app, const Wall *wall)
{
    while (work_slice(app) && wall &&
           wall->milliseconds(wall->state) < wall->last + work_ms(app, wall))
        continue;
    if (app->source.script && has_unread(app)) read_slice(app);
    if (app->walk.pending.action) follow_replay(app);
    else if (app->source.by_hand.count > 0) live_report_warnings(app);
    /* A lazily read trace may turn out to be a lesson only now, when its first beat is read. */
    if (lesson_is_available(app)) lesson_show(app, 0);
}
