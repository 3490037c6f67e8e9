/* tab_log.c -- finds the log that the Log tab shows; see tabs.h.
 *
 * A trace has no logs. So a second simulator replays the run with logs, as far as the cursor has been, a bounded number
 * of events in each frame. A run with real clients cannot be replayed; it keeps logs itself. */
#include "viz/app/app.h"

#include "lua/eval/redis_script.h"
#include "sim/world/logs.h"

#define FRAME_EVENTS 20000u
#define REPLAY_STEP  (20 * SIM_MS)

struct LogReplay {
    Sim *sim;         /* NULL: this version does not reproduce the trace */
    uint32_t command; /* the next one of the trace */
    uint32_t commands_at_start;
    uint64_t compared; /* so many records are known to be those of the trace */
};

static void begin_replay(LogReplay *replay, const Trace *recorded)
{
    Error err;
    SimConfig config = sim_config_of(recorded);
    config.scripts = redis_script_engine();
    sim_destroy(replay->sim);
    *replay = (LogReplay){.sim = sim_create(&config, &err),
                          .commands_at_start = trace_command_count(recorded)};
    if (replay->sim) sim_keep_logs(replay->sim, &err);
}

/* A comparison reads both traces from their start, so it is repeated only when they have grown by a quarter. */
static bool is_faithful(LogReplay *replay, const Trace *recorded)
{
    TraceDifference difference;
    const Trace *again = sim_trace(replay->sim);
    if (trace_count(again) <= replay->compared + replay->compared / 4) return true;
    replay->compared = trace_count(again);
    return !trace_difference(recorded, again, 1, &difference) ||
           difference.first > trace_count(recorded) || difference.second > trace_count(again);
}

static bool advance(LogReplay *replay, const Trace *recorded, SimTime until)
{
    Error err;
    Sim *sim = replay->sim;
    uint64_t limit = sim_event_count(sim) + FRAME_EVENTS;
    do {
        SimTime next = until > sim_now(sim) + REPLAY_STEP ? sim_now(sim) + REPLAY_STEP : until;
        if (!sim_replay_commands(sim, recorded, &replay->command, next, &err)) return false;
        if (next > sim_now(sim)) sim_run_until(sim, next);
    } while (sim_now(sim) < until && sim_event_count(sim) < limit);
    return is_faithful(replay, recorded);
}

/* NULL if the run cannot be replayed. */
static const Sim *replayed_sim(App *app)
{
    const Trace *recorded = app->source.trace;
    LogReplay *replay = app->tabs.log;
    if (!replay) {
        replay = app->tabs.log = mem_alloc(NULL, sizeof(*replay));
        begin_replay(replay, recorded);
    }
    if (!replay->sim) return NULL;
    if (advance(replay, recorded, app->time)) return replay->sim;
    /* A live run may have got a command at a moment that the replay had completed: then a new replay succeeds. */
    if (replay->commands_at_start < trace_command_count(recorded)) {
        begin_replay(replay, recorded);
    } else {
        sim_destroy(replay->sim);
        replay->sim = NULL;
    }
    return replay->sim;
}

void tab_log_frame(App *app)
{
    LogUi *ui = &app->tabs.ui.log;
    HostId host = app->ui.selected;
    *ui = (LogUi){.status = LOG_TAB_READY};
    if (host >= app->model.state.hosts.count) return;
    const Sim *sim = app->ui.is_served ? script_sim(app->source.script) : replayed_sim(app);
    if (!sim) ui->status = LOG_TAB_UNAVAILABLE;
    else if (sim_now(sim) < app->time) ui->status = LOG_TAB_PENDING;
    else ui->log = sim_host_log(sim, host);
}

void tab_log_forget(App *app)
{
    Tabs *tabs = &app->tabs;
    if (tabs->log) sim_destroy(tabs->log->sim);
    mem_free(NULL, tabs->log, sizeof(*tabs->log));
    tabs->log = NULL;
    tabs->ui.log = (LogUi){0};
}
