/* live_run.c -- decides how fast virtual time passes in free play and in labs; see live_run.h. */
#include "viz/app/live_run.h"

#include "sim/world/slices.h"
#include "viz/app/actions.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/terminal/terminal.h"

/* The virtual time that a live run simulates between two checks of how much work the frame has done. */
#define SLICE ((SimSpan)2 * SIM_MS)
/* The limit on events + records + time slices in one pass of the window's event loop, so that input is not delayed. */
#define WORK_A_TURN 4000u
/* Fast-forwarding slows towards its end: in this wall time, the virtual time still to skip shrinks to 1/e. */
#define WAIT_DECAY_MS 1500u
#define SLOT_MS       3u /* the least wall time per moved slot; 4,096 slots take 12 s */
#define SLOW_FACTOR   4U
#define FAILOVER_SPAN ((SimSpan)4 * SIM_SEC)
#define SLOT_STEP     ((SimSpan)500 * SIM_US)

static uint64_t work_done(Source *source)
{
    return sim_event_count(script_sim(source->script)) + trace_count(source->trace);
}

void live_run_towards(Source *source, SimTime until)
{
    for (uint64_t limit = work_done(source) + WORK_A_TURN;
         source_end(source) < until && work_done(source) < limit; limit--)
        source_run(source, until - source_end(source) > SLICE ? source_end(source) + SLICE : until);
}

/* The same, but it may stop within an instant, such as one in which a node loads its keys. */
static void run_slices_towards(Source *source, SimTime until)
{
    const Sim *sim = script_sim(source->script);
    for (uint64_t limit = sim_work(sim) + trace_count(source->trace) + WORK_A_TURN;
         source_end(source) < until && sim_work(sim) + trace_count(source->trace) < limit; limit--)
        source_run_slice(source, until);
}

void live_show_present(App *app)
{
    app->time = source_end(&app->source);
    run_index_update(&app->index, app->source.trace);
    model_seek(&app->model, app->time);
    app->dirty = true;
}

void live_replace_run(App *app, const Source *source, const Model *model, const RunIndex *index)
{
    source_close(&app->source);
    app->source = *source;
    hand_take_run(app, 0);
    model_deinit(&app->model);
    run_index_deinit(&app->index);
    app->model = *model;
    app->index = *index;
    app->time = app->model.time;
    app->ui.message[0] = '\0';
}

static bool moves_slots(const OperationModel *operation)
{
    return operation->ended == 0 && operation->moved > 0 && operation->moved < operation->planned;
}

static LivePace follow_slots(App *app, uint32_t wall_ms, SimTime until)
{
    Source *source = &app->source;
    const OperationModel *operation = &app->model.operation;
    uint32_t most = operation->moved + (wall_ms > SLOT_MS ? wall_ms / SLOT_MS : 1);
    uint64_t limit = work_done(source) + WORK_A_TURN;
    while (operation->moved < most && source_end(source) < until && work_done(source) < limit) {
        source_run(source, source_end(source) + SLOT_STEP);
        live_show_present(app);
    }
    return source_end(source) < until ? PACE_SLOW : PACE_REAL;
}

static bool is_redirecting(const App *app)
{
    if (app->index.redirects.count == 0) return false;
    const Redirect *last = &app->index.redirects.items[app->index.redirects.count - 1];
    return last->ask && model_slot_is_open(&app->model, last->slot, last->by, NULL);
}

/* True from the first suspicion of a primary until its failover, but for at most FAILOVER_SPAN. */
static bool is_failing_over(const App *app)
{
    const Failovers *facts = &app->index.facts->failovers;
    if (facts->failures.count == 0) return false;
    const NodeFailure *last = &facts->failures.items[facts->failures.count - 1];
    return last->replaced == 0 && !last->is_cleared &&
           app->model.time < last->suspect + FAILOVER_SPAN && last->host < app->model.hosts.count &&
           app->model.hosts.items[last->host].slot_count > 0;
}

LivePace live_run_for(App *app, uint32_t wall_ms, SimTime waits_until, const Wall *wall)
{
    TerminalStatus status = terminal_status(app_terminal_model(app));
    SimTime now = source_end(&app->source);
    if (status.sleeps_until > waits_until) waits_until = status.sleeps_until;
    bool is_moving =
        (status.hops->tool_is_running || !app->lab) && moves_slots(&app->model.operation);
    bool is_slow = app->run.screen.lab && waits_until <= now &&
                   (is_moving ? is_redirecting(app) : is_failing_over(app));
    SimTime until = now + (SimSpan)wall_ms * SIM_MS / (is_slow ? SLOW_FACTOR : 1);
    bool is_auto = app->ui.speed_permille == 0;
    if (!is_auto) until = now + (SimSpan)wall_ms * SIM_US * (SimSpan)app->ui.speed_permille;
    if (is_auto && is_moving && !is_slow) return follow_slots(app, wall_ms, until);
    bool is_fast = is_auto && waits_until > until;
    if (is_fast) until += (waits_until - until) / WAIT_DECAY_MS * wall_ms;
    do (app->lab ? live_run_towards : run_slices_towards)(&app->source, until);
    while (wall && source_end(&app->source) < until && !app->source.limit.text[0] &&
           wall->milliseconds(wall->state) < wall->last + wall->spare_ms * 3 / 4);
    live_show_present(app);
    return is_fast ? PACE_FAST : is_slow ? PACE_SLOW : PACE_REAL;
}
