/* start_cluster.c -- runs the cluster on the first page of the start screen; see start.h.
 *
 * It is free play in an App with a shell of its own, which draws only the figure, as in a web page. */
#include "viz/screens/start/control/start.h"

#include "viz/figures/input/areas.h"

#include <stdio.h>

#define AREA        ((Rect){FIGURE_AREA.x, FIGURE_AREA.y, 640, 388})
#define INTERVAL_MS 33
/* It then starts again, so that its trace does not grow. */
#define LIFETIME ((SimSpan)600 * SIM_SEC)

static App *open_cluster(const Start *start)
{
    Text path = {0};
    Error err;
    App *app = scenario_find_shipped(FREE_PLAY_FILE, &path, &err)
                   ? app_create(path.chars, &(AppOptions){.source.seed = start->seed}, &err)
                   : NULL;
    text_deinit(&path);
    if (!app) return NULL;
    lesson_set_bare(app, AREA);
    app_resize(app, (int)START_CLUSTER.w, (int)START_CLUSTER.h, 1);
    app->ui.speed_permille = 1000;
    app_present(app, 0);
    free_play_introduce(app);
    return app;
}

static Transform cluster_to_window(const Start *start)
{
    return transform_then((Transform){1, {START_CLUSTER.x, START_CLUSTER.y}},
                          transform_fit(START_GRID, start->window));
}

void start_draw_cluster(Start *start)
{
    if (!start->cluster) start->cluster = open_cluster(start);
    App *app = start->cluster;
    if (!app) return;
    app->shell->theme = start->shell->theme;
    app->shell->is_still = start->shell->is_still;
    app_frame(app, &start->shell->metrics);
    draw_copy(&start->list, &app->list, 0, app->list.items.count, cluster_to_window(start), 1);
}

int start_run_cluster(Start *start)
{
    const Shell *shell = start->shell;
    bool is_shown = shell_top(shell).self == start && start->screen.page == START_HOME;
    if (start->cluster && (!is_shown || start->cluster->time > LIFETIME)) {
        app_destroy(&start->cluster);
        start->dirty = true;
    }
    uint64_t now = shell->wall.milliseconds(shell->wall.state), passed = now - start->cluster_ms;
    if (!start->cluster || shell->is_still) return SHELL_IDLE;
    if (passed < INTERVAL_MS) return INTERVAL_MS - (int)passed;
    run_pass_time(start->cluster, (uint32_t)(passed < 3 * INTERVAL_MS ? passed : INTERVAL_MS),
                  NULL);
    start->cluster_ms = now;
    start->dirty = true;
    return INTERVAL_MS;
}

bool start_point_at_cluster(Start *start, const Input *input)
{
    App *app = start->cluster;
    if (!app || start->screen.page != START_HOME) return false;
    const Hit *hit = hit_at(&app->lesson.screen.surface.hits,
                            transform_invert(cluster_to_window(start), input->at));
    HostId host = hit && hit->action == RUN_SELECT ? (HostId)hit->argument : HOST_NONE;
    if (host != HOST_NONE && app->model.state.hosts.items[host].status == PROCESS_NEVER)
        host = HOST_NONE;
    app->ui.hovered = host;
    if (host == HOST_NONE || input->kind != INPUT_MOUSE_UP) return false;
    start->setup_count = 0;
    if (!start_choose_free_play(start, FREE_PLAY_FILE)) return true;
    free_play_introduce(start->run);
    CoursePlace *place = &start->run->lesson.screen.course;
    snprintf(place->next_title, sizeof(place->next_title), "The tour");
    run_command(start->run, (RunCommand){RUN_CRASH, host, 0});
    return true;
}
