/* live_terminal.c -- the terminal beside the figure of the live screen and of a walkthrough; see live.h. */
#include "viz/app/app.h"

#include "sim/trace/host_address.h"
#include "viz/app/terminal.h"
#include "viz/terminal/terminal.h"

bool live_has_terminal(const App *app)
{
    if (!app->lesson.is_shown || !app_terminal_is_open(app)) return false;
    bool is_upright = app->ui.height > app->ui.width && !lesson_screen_is_bare(&app->lesson.screen);
    return app->live.is_open || (app->walk.is_open && !is_upright);
}

void live_bind_terminal(App *app)
{
    LiveScreen *screen = &app->live.screen;
    screen->has_terminal = live_has_terminal(app);
    screen->terminal_area = (Rect){0};
    screen->figure.terminal = screen->has_terminal ? app_terminal_model(app) : NULL;
    screen->figure.pointed = screen->has_terminal ? app_terminal_pointed_host(app) : HOST_NONE;
}

void live_add_terminal(App *app)
{
    const LiveScreen *screen = &app->live.screen;
    if (screen->terminal_area.w <= 0) return;
    app_terminal_draw(app, screen->terminal_area,
                      transform_fit(LESSON_GRID, (Rect){0, 0, app->ui.width, app->ui.height}),
                      &screen->figure.still.palette);
}

void live_open_terminal(App *app)
{
    app->live.menu.is_open = false;
    /* Close the diagnosis card, which would leave the terminal only a few rows. */
    if (app->live.is_open && !app_terminal_is_open(app)) {
        app->live.screen.is_free = true;
        app->live.screen.has_card = false;
    }
    if (app->live.is_open || app->walk.is_open) app_terminal_open(app);
    else live_command(app, (LiveCommand){LIVE_TOGGLE_TERMINAL, HOST_NONE, 0});
}

/* Starts redis-cli for `host` in the terminal. If the terminal is busy, the command is only placed at the prompt. */
void live_connect(App *app, HostId host)
{
    const TraceState *state = &app->model.state;
    if (host >= state->hosts.count) return;
    TerminalStatus status = terminal_status(app_terminal_model(app));
    bool is_busy = status.is_running || status.context == TERMINAL_IN_QUESTION;
    Text lines = {0};
    if (!is_busy && status.context == TERMINAL_IN_CLI) text_append(&lines, "quit\n");
    host_append_cli(&lines, state, host, "redis-cli");
    live_open_terminal(app);
    if (is_busy) app_terminal_set_line(app, text_chars(&lines));
    else app_terminal_submit(app, text_chars(&lines));
    text_deinit(&lines);
}
