/* run_pace.c -- decides how fast the run screen plays: the usual speed of a step, slow motion for decisive messages,
 * and slow motion for a caption that has not been read; see run.h.
 *
 * The whole run slows down, and not only a message's animation, so that a message arrives on screen at the moment
 * when it takes effect. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "sim/world/query/bus_log.h"

#include <math.h>

#define STEP_MS_MAX 8000U
#define DELAY_MS    3000U /* the least wall time in which the delay before an election is played */
#define DELAY_MIN   ((SimSpan)200 * SIM_MS) /* a shorter delay is played at the speed of this one */
#define SAMPLE_MS   1000U
#define SEARCH_MS 10U /* the end of a cause is found to within this wall time at the usual speed */
#define SLOWED_MS_MAX                                                                              \
    20000U /* the most wall time in an episode that is slowed for decisive messages */

double run_fixed_speed(const App *app)
{
    const IndexEntry *pace = run_index_last(&app->index.paces, app->model.state.seq, HOST_NONE);
    TraceRecord record;
    if (app->ui.speed_permille > 0) return (double)app->ui.speed_permille / 1000;
    if (app->run.screen.is_endless || !pace) return app->run.screen.is_endless;
    trace_get(app->source.trace, pace->seq, &record);
    return record.u.PACE.factor;
}

double run_usual_speed(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    const WalkStep *step = &screen->steps.items[screen->step];
    double fixed = run_fixed_speed(app), ms = (double)(step->end.time - step->begin.time) / SIM_MS;
    if (fixed > 0) return fixed;
    /* The last step may still grow. */
    if (screen->step + 1 == screen->steps.count || app->ui.is_served) return 1;
    return ms / fmin(fmax(ms, RUN_STEP_MS_MIN), STEP_MS_MAX);
}

/* A user who chooses less than real time wants to see more, so those speeds slow further for a message, as Auto
 * does. */
static bool slows_for_messages(const App *app)
{
    int64_t chosen = app->ui.speed_permille;
    bool may_slow =
        chosen > 0 ? chosen < 1000 : app->run.screen.is_endless || run_fixed_speed(app) == 0;
    return may_slow && !app->ui.is_served && !app->shell->hides_messages && !app->shell->is_still;
}

SimSpan run_slowed_span(const App *app, SimTime now, SimSpan span, uint32_t wall_ms)
{
    if (!slows_for_messages(app) || app->run.slowed_ms >= SLOWED_MS_MAX) return span;
    HostId waiting = protocol_waiting_replica(&app->model, &app->index);
    if (waiting != HOST_NONE) {
        const HostModel *replica = &app->model.hosts.items[waiting];
        SimSpan delay = replica->deadline_at - replica->deadline_from;
        SimSpan most = (delay > DELAY_MIN ? delay : DELAY_MIN) * wall_ms / DELAY_MS;
        if (most < span) span = most;
    }
    return decisive_slow(&app->index.decisive, now, span, wall_ms,
                         app->run.screen.protocol.hides_wave);
}

uint32_t run_unread_ms(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    bool is_auto = screen->is_endless ? app->ui.speed_permille == 0 : run_fixed_speed(app) == 0;
    uint32_t needed = run_caption_reading_ms(screen), shown = screen->step_caption.shown_ms;
    if (screen->is_endless && needed < RUN_STEP_MS_MIN) needed = RUN_STEP_MS_MIN;
    return is_auto && shown < needed ? needed - shown : 0;
}

static bool is_consequence(EpisodeKind kind)
{
    return (kind >= EPISODE_DETECTION && kind <= EPISODE_FAILOVER) || kind == EPISODE_RECOVERY ||
           kind == EPISODE_LOSS;
}

/* What the user does in an endless run is never delayed, only its consequences. */
static bool may_delay(const RunScreen *screen, uint32_t step)
{
    uint32_t count;
    const Episode *episodes = episodes_list(screen->episodes, &count);
    return step < screen->steps.count &&
           (!screen->is_endless ||
            is_consequence(episodes[screen->steps.items[step].episode].kind));
}

/* Returns the wall time for the waves of decisive messages that lie within a period. The user reads during it, too. */
static uint32_t slow_motion_ms(const App *app, Stretch period)
{
    const DecisiveIndex *index = &app->index.decisive;
    uint32_t ms = 0;
    if (!slows_for_messages(app) || app->run.screen.protocol.hides_wave) return 0;
    for (uint32_t i = 0; i < index->waves.count; i++) {
        const Wave *wave = &index->waves.items[i];
        if (wave->from > period.from && wave->to <= period.to) ms += WAVE_MS;
    }
    return app->run.slowed_ms + ms < SLOWED_MS_MAX ? ms : 0;
}

SimSpan run_reading_span(const App *app, uint32_t step, SimTime now, SimSpan span, uint32_t wall_ms)
{
    const RunScreen *screen = &app->run.screen;
    uint32_t unread = run_unread_ms(app);
    if (unread == 0 || step >= screen->steps.count) return span;
    SimTime step_end = screen->steps.items[step].end.time;
    const CauseSearch *search = &screen->step_caption.search;
    SimTime end = search->has_ended && !screen->step_caption.omits_cause ? search->holds_until
                                                                         : SIM_TIME_NEVER;
    if (end == SIM_TIME_NEVER && !may_delay(screen, step + 1)) return span;
    if (step_end < end) end = step_end;
    uint32_t later_ms = slow_motion_ms(app, (Stretch){now, end});
    if (unread <= later_ms + wall_ms) return span;
    SimSpan left = clock_since(end, now);
    SimSpan most = left * wall_ms / (unread - later_ms) + 1;
    return left > 0 && most < span ? most : span;
}

bool run_is_moving_slots(const App *app)
{
    uint64_t seq = app->model.state.seq;
    const SlotMigration *last = migrations_last(&app->index.facts->migrations, seq);
    uint32_t moved = last ? array_until(&last->moves, seq) : 0;
    return moved > 0 && last->moves.items[moved - 1].time + RUN_TRAIL_MAX > app->time;
}

/* While slots move, live_run_for sets the pace by their number, which it can do only at the present. */
SimTime run_foresight(const App *app)
{
    const RunScreen *screen = &app->run.screen;
    const StepCaption *caption = &screen->step_caption;
    if (!screen->is_endless || screen->lab || screen->step == 0 || !caption->is_playing ||
        app->ui.paused || app->ui.is_served || app->ui.speed_permille > 0 ||
        app->source.limit.text[0])
        return 0;
    EpisodeKind kind = run_screen_episode(screen)->kind;
    if (kind == EPISODE_MIGRATION || run_is_moving_slots(app)) return 0;
    /* The second sentence follows soon after the first. Later, only trouble makes a quick change likely. */
    bool is_young = app->time < caption->begin.time + 2 * EPISODES_DELAY;
    bool has_trouble = caption->words.is_harmful || caption->words.cause.form != RECORDED_NONE ||
                       is_consequence(kind);
    return is_young || (has_trouble && run_unread_ms(app) > 0) ? app->time + RUN_TRAIL_MAX : 0;
}

void run_time_caption(App *app, uint32_t wall_ms)
{
    RunPlayer *run = &app->run;
    uint64_t begin =
        episodes_begin_at(run->screen.episodes, (Moment){app->model.state.seq, app->model.time})
            .seq;
    if (begin != run->episode_begin) run->slowed_ms = 0;
    run->episode_begin = begin;
    if (wall_ms == 0) return;
    StepCaption *caption = &run->screen.step_caption;
    caption->shown_ms += wall_ms;
    run_caption_follow_step(&run->screen);
    /* A user who starts playback in the middle of a step does not wait for its caption. */
    if (!caption->is_playing && app->time > caption->begin.time + EPISODES_DELAY)
        caption->shown_ms = RUN_STEP_MS_MIN + run_caption_reading_ms(&run->screen);
    caption->is_playing = true;
    double speed = run_usual_speed(app);
    SimTime until = app->time + (SimSpan)(speed * run_unread_ms(app) * SIM_MS);
    run_caption_look_ahead(&run->screen, until, (SimSpan)(speed * SEARCH_MS * SIM_MS) + 1);
}

void run_measure_speed(App *app, SimSpan wanted, SimSpan played, uint32_t wall_ms)
{
    SpeedSample *sum = &app->run.sample;
    sum->played += played;
    sum->wall_ms += wall_ms;
    sum->lagging_ms += played < wanted / 5 * 4 ? wall_ms : 0;
    if (sum->wall_ms < SAMPLE_MS) return;
    double speed = fmax((double)sum->played / SIM_MS / sum->wall_ms, 1.0 / 99);
    app->run.screen.cpu_limit = sum->lagging_ms > sum->wall_ms / 2 ? speed : 0;
    *sum = (SpeedSample){0};
}

void run_bind_protocol(App *app)
{
    RunScreen *screen = &app->run.screen;
    ProtocolLayer *layer = &screen->protocol;
    screen->hides_protocol = app->shell->hides_messages;
    layer->mode = screen->hides_protocol || screen->lab      ? PROTOCOL_OFF
                  : screen->is_slide || app->shell->is_still ? PROTOCOL_STILL
                  : app->ui.is_served                        ? PROTOCOL_TRAILING
                                                             : PROTOCOL_EXACT;
    if (layer->mode != PROTOCOL_OFF)
        layer->flight = (SimSpan)(run_usual_speed(app) * PROTOCOL_FLIGHT_MS * SIM_MS) + SIM_US;
    Sim *sim = app->source.script ? script_sim(app->source.script) : NULL;
    layer->sim = trace_header(app->source.trace)->level == 1 ? sim : NULL;
    if (sim) sim_log_bus(sim, app->ui.selected);
}
