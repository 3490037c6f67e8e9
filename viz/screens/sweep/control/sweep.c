/* sweep.c -- the folder of a sweep (docs/howto/sweeps.md) as dots: reading it, choosing a run. */
#include "viz/app/app.h"

#include "viz/app/overview.h"
#include "viz/ui/rect.h"

bool sweep_open(SweepScreen *cloud, const char *folder, Error *err)
{
    SweepPlan plan;
    SweepResults results = {0};
    size_t size;
    if (!overview_read(folder, &plan, &results, &size, err)) return false;
    if (sweep_screen_open(cloud, &plan, &results)) {
        cloud->read_size = size;
        return true;
    }
    sweep_screen_close(cloud);
    return error_set(err, "%s: nothing to plot, because no metric varies between the runs", folder);
}

static const Binding keys[] = {{{KEY_RETURN}, RESULTS_OPEN, 0, "Open the selected run"},
                               {{KEY_RIGHT}, RESULTS_STEP, 1, "Next run"},
                               {{KEY_LEFT}, RESULTS_STEP, -1, "Previous run"},
                               {{'f'}, SWEEP_SCREEN_NEXT_FAILED, 0, "Next failed run"},
                               {{'m'}, SWEEP_SCREEN_NEXT_MEASURE, 0, "Next metric"},
                               {{'c'}, RESULTS_COPY, 0, "Copy the run's command"},
                               {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    Overview *overview = self;
    SweepScreen *cloud = &overview->cloud;
    switch (hit.action) {
    case RESULTS_OPEN: overview_push_run(overview, false); break;
    case RESULTS_STEP: sweep_screen_step(cloud, (int)hit.argument); break;
    case RESULTS_COPY: sweep_screen_command(cloud, &shell->copied); break;
    case SWEEP_SCREEN_NEXT_FAILED: sweep_screen_next_failed(cloud); break;
    case SWEEP_SCREEN_NEXT_MEASURE: sweep_screen_next_measure(cloud); break;
    case SWEEP_SCREEN_MEASURE: sweep_screen_choose_measure(cloud, (uint32_t)hit.argument); break;
    default: results_page_act(&overview->page, hit); break;
    }
    if (hit.action == RESULTS_STEP || hit.action == SWEEP_SCREEN_NEXT_FAILED)
        overview->page.first = 0; /* where the run is described */
}

static bool input(void *self, Shell *shell, const Input *event)
{
    Overview *overview = self;
    SweepScreen *cloud = &overview->cloud;
    if (!shell->drawn.list) return false; /* the dots have no places before the first frame */
    Point at = transform_invert(overview->page.to_window, event->at);
    Point from = event->is_drag ? transform_invert(overview->page.to_window, event->from) : at;
    uint32_t chosen = cloud->chosen;
    if (event->kind == INPUT_MOUSE_MOVE) sweep_screen_point(cloud, at);
    overview->page.dirty |= cloud->chosen != chosen;
    if (event->kind != INPUT_MOUSE_UP || !rect_contains(cloud->area, from))
        return overview_turn_wheel(overview, event);
    if (!event->is_drag && sweep_screen_point(cloud, at)) overview_push_run(overview, false);
    else sweep_screen_choose_range(cloud, from, at);
    return true;
}

static void frame(void *self, Shell *shell)
{
    Overview *overview = self;
    (void)shell;
    overview_begin_page(overview);
    sweep_screen_frame(&overview->cloud, &overview->page);
    overview_finish_page(overview);
}

static int work(void *self, Shell *shell)
{
    Overview *overview = self;
    SweepScreen fresh;
    Error err = {{0}};
    (void)shell;
    if (overview->run) return SHELL_IDLE;
    if (overview_is_reload_due(overview) &&
        overview_results_size(overview->folder) != overview->cloud.read_size &&
        sweep_open(&fresh, overview->folder, &err)) {
        sweep_screen_follow(&fresh, &overview->cloud);
        sweep_screen_close(&overview->cloud);
        overview->cloud = fresh;
        overview->page.dirty = true;
    }
    return OVERVIEW_RELOAD_MS;
}

const ScreenKind sweep_screen_kind = {.title = "A sweep",
                                      .keys = {keys, overview_scroll_keys, quit_keys},
                                      .unfocused = {RUN_NOTHING},
                                      .frame = frame,
                                      .input = input,
                                      .act = act,
                                      .back = overview_close_banner,
                                      .work = work,
                                      .resume = overview_resume,
                                      .close = overview_close_run};
