/* tab_log.c -- finds the log that the Log tab shows; see tabs.h. A trace has no logs. So a second simulator replays the
 * run with logs, up to the latest time that has been shown, a bounded number of events in each frame. A run with real
 * clients cannot be replayed; it keeps logs itself. */
#include "viz/app/app.h"

#include "sim/world/observe/logs.h"

#define FRAME_EVENTS 20000u

struct LogReplay {
    Replay replay;
    uint32_t commands_at_start;
};

static void begin_replay(LogReplay *log, const Source *source)
{
    log->replay = replay_create(source->trace, source->guard);
    log->commands_at_start = trace_command_count(source->trace);
    if (log->replay.sim) (void)sim_keep_logs(log->replay.sim, NULL); /* else the tab stays empty */
}

/* Advances the replay towards the shown time, and returns its simulator, or NULL if the run cannot be replayed. */
static const Sim *replayed_sim(App *app)
{
    const Trace *recorded = app->source.trace;
    LogReplay *log = app->tabs.log;
    if (!log) {
        log = app->tabs.log = mem_alloc(NULL, sizeof(*log));
        begin_replay(log, &app->source);
    }
    if (!log->replay.sim) return NULL;
    replay_advance(&log->replay, recorded, app->time, FRAME_EVENTS);
    /* Restart a failed replay if the run has new commands: the replay may have passed their time before they came. */
    if (!log->replay.sim && log->commands_at_start < trace_command_count(recorded))
        begin_replay(log, &app->source);
    return log->replay.sim;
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
    if (tabs->log) sim_destroy(tabs->log->replay.sim);
    mem_free(NULL, tabs->log, sizeof(*tabs->log));
    tabs->log = NULL;
    tabs->ui.log = (LogUi){0};
}
