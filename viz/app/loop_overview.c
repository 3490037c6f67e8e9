/* loop_overview.c -- the output folder of sweep, drill or odds in the window; see loop.h. */
#include "viz/app/loop.h"

/* How often the folder of results is read again, because a running sweep or drill may still be adding to it. */
#define RELOAD_MS 1000

static void show(Loop *loop, Overview *overview, Exits *exits)
{
    Rect window = loop_begin_frame(loop);
    const DrawList *list = overview_frame(overview, window.w, window.h, &loop->metrics);
    loop_present_with_exit(loop, list, overview_theme(overview), exits);
}

/* Shows the chosen run in the same window, until the user presses Esc or Q. */
static void show_run(Loop *loop, Overview *overview, OverviewWish request)
{
    static App app;
    Error err = {{0}};
    if (!overview_open_run(overview, request, &app, &err)) {
        loop_refuse(err.text);
        return;
    }
    app.leads_back = true;
    loop_run(loop, &app, NULL);
    app_close(&app);
    *overview_dirty(overview) = true;
}

static void copy_command(const Overview *overview)
{
    Text command = {0};
    overview_command(overview, &command);
    window_copy(text_chars(&command));
    text_deinit(&command);
}

Destination loop_overview(Loop *loop, Overview *overview, Exits *exits)
{
    *overview_dirty(overview) = true;
    while (!loop->is_closed) {
        Input input = {0};
        Error err = {{0}};
        if (*overview_dirty(overview)) show(loop, overview, exits);
        if (!loop_wait(loop, RELOAD_MS, &input)) {
            overview_reload(overview);
            continue;
        }
        if (loop_takes_exit(exits, &input)) return DESTINATION_START;
        OverviewWish request = overview_input(overview, &input);
        if (request == WISH_CLOSE)
            return input.key == KEY_ESCAPE ? DESTINATION_START : DESTINATION_QUIT;
        if (request == WISH_COPY) copy_command(overview);
        if (request == WISH_REPAIR && !drill_repair(&overview->board, overview->folder, &err))
            loop_refuse(err.text);
        if (request == WISH_OPEN || request == WISH_WITHOUT) show_run(loop, overview, request);
    }
    return DESTINATION_QUIT;
}
