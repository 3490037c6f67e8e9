/* sweep.c -- the folder of a sweep (docs/howto/sweeps.md) as dots: reading it, choosing a run. */
#include "viz/app/app.h"

#include "viz/app/overview.h"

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
    plan_deinit(&plan);
    results_deinit(&results);
    return error_set(err, "%s: nothing to plot, because no metric varies between the runs", folder);
}

void sweep_reload(SweepScreen *cloud, const char *folder)
{
    SweepScreen fresh;
    Error err = {{0}};
    if (!sweep_open(&fresh, folder, &err)) return;
    sweep_screen_follow(&fresh, cloud);
    sweep_screen_close(cloud);
    *cloud = fresh;
}

enum { OPEN = SWEEP_SCREEN_MEASURE + 1, STEP, NEXT_FAILED, NEXT_MEASURE, COPY };

static const Binding keys[] = {{{KEY_RETURN}, OPEN, 0, "Open the selected run"},
                               {{KEY_RIGHT}, STEP, 1, "Next run"},
                               {{KEY_LEFT}, STEP, -1, "Previous run"},
                               {{'f'}, NEXT_FAILED, 0, "Next failed run"},
                               {{'m'}, NEXT_MEASURE, 0, "Next metric"},
                               {{'c'}, COPY, 0, "Copy the run's command"},
                               {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    SweepScreen *cloud = &((Overview *)self)->cloud;
    switch (hit.action) {
    case OPEN: overview_push_run(self, false); break;
    case STEP: sweep_screen_step(cloud, (int)hit.argument); break;
    case NEXT_FAILED: sweep_screen_next_failed(cloud); break;
    case NEXT_MEASURE: sweep_screen_next_measure(cloud); break;
    case COPY: sweep_screen_command(cloud, &shell->copied); break;
    default: sweep_screen_choose_measure(cloud, (uint32_t)hit.argument); break;
    }
}

static bool input(void *self, Shell *shell, const Input *event)
{
    SweepScreen *cloud = &((Overview *)self)->cloud;
    (void)shell;
    if (event->kind == INPUT_MOUSE_MOVE) sweep_screen_point(cloud, event->at);
    if (event->kind != INPUT_MOUSE_UP || (!event->is_drag && hit_at(&cloud->hits, event->at)))
        return false;
    if (!event->is_drag && sweep_screen_point(cloud, event->at)) overview_push_run(self, false);
    else sweep_screen_choose_range(cloud, event->is_drag ? event->from : event->at, event->at);
    return true;
}

const ScreenKind sweep_screen_kind = {.title = "A sweep",
                                      .keys = {keys, quit_keys},
                                      .frame = overview_frame,
                                      .input = input,
                                      .act = act,
                                      .work = overview_work,
                                      .resume = overview_resume,
                                      .close = overview_close_run};
