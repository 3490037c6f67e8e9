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

static OverviewWish released(SweepScreen *cloud, const Input *input)
{
    const Hit *hit = hit_at(&cloud->hits, input->at);
    if (input->is_drag) {
        sweep_screen_choose_range(cloud, input->from, input->at);
    } else if (hit && hit->action == SWEEP_SCREEN_MEASURE) {
        sweep_screen_choose_measure(cloud, (uint32_t)hit->argument);
    } else if (sweep_screen_point(cloud, input->at)) {
        return WISH_OPEN;
    } else {
        sweep_screen_choose_range(cloud, input->at, input->at);
    }
    return WISH_NONE;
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

OverviewWish sweep_input(SweepScreen *cloud, const Input *input)
{
    switch ((int)input->kind) {
    case INPUT_QUIT: return WISH_CLOSE;
    case INPUT_MOUSE_MOVE: sweep_screen_point(cloud, input->at); return WISH_NONE;
    case INPUT_MOUSE_UP: return released(cloud, input);
    case INPUT_RESIZE:
    case INPUT_EXPOSE: cloud->dirty = true; return WISH_NONE;
    case INPUT_KEY:
    case INPUT_TEXT: break;
    default: return WISH_NONE;
    }
    switch (input->key) {
    case KEY_RETURN: return WISH_OPEN;
    case KEY_ESCAPE:
    case 'q': return WISH_CLOSE;
    case KEY_RIGHT: sweep_screen_step(cloud, 1); break;
    case KEY_LEFT: sweep_screen_step(cloud, -1); break;
    case 'f': sweep_screen_next_failed(cloud); break;
    case 'c': return WISH_COPY;
    case 'm': sweep_screen_next_measure(cloud); break;
    case KEY_F10: cloud->theme = (cloud->theme + 1) % THEME_COUNT; break;
    default: return WISH_NONE;
    }
    cloud->dirty = true;
    return WISH_NONE;
}
