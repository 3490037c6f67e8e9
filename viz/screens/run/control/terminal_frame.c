/* terminal_frame.c -- what the panel of the terminal shows; see terminal.h. */
#include "viz/screens/run/control/terminal_state.h"

/* Returns a sentence that says why typing does not work as usual, or NULL if it does. */
static const char *obstacle(App *app, TerminalStatus status)
{
    if (app_terminal_pending(app)[0]) return "Simulating up to this moment.";
    if (app->ui.question_open)
        return app_terminal_has_focus(app)
                   ? "Press Esc, and answer the question before you type commands."
                   : "Answer the question before you type commands.";
    if (!app_terminal_has_focus(app)) return "Click here or press T to type.";
    if (app_terminal_is_past(app))
        return app->ui.is_served ? "This is the past. End returns to the present."
                                 : "This is the past: a command replaces what followed. End "
                                   "returns to the present.";
    if (status.is_running && app_terminal_is_stopped(app))
        return "The command waits for time to pass. Space starts the clock.";
    return NULL;
}

static void add_prose(StyledText *text, const char *chars)
{
    terminal_text_add(text, TERMINAL_PROSE, slice_of(chars));
}

static void add_hint(App *app, TerminalStatus status, StyledText *text)
{
    HostId host = app_terminal_target(app);
    if (status.is_running) {
        add_prose(text, "Lines that you enter now wait for this command.");
    } else if (status.context == TERMINAL_IN_QUESTION) {
        add_prose(text, "redis-cli waits for your answer. A click on a node inserts its ID.");
    } else if (app->terminal->line.size > 0) {
        add_prose(text, "Tab completes. Click a node to insert its ID or address.");
    } else if (host != HOST_NONE && status.context == TERMINAL_IN_SHELL) {
        add_prose(text, "A command without redis-cli goes to ");
        add_prose(text, app->model.state.hosts.items[host].name);
        add_prose(text, ". Esc leaves the terminal.");
    } else {
        terminal_text_add(text, TERMINAL_OUTPUT,
                          slice_of(status.context == TERMINAL_IN_CLI ? "exit" : "help"));
        add_prose(text,
                  status.context == TERMINAL_IN_CLI ? " ends redis-cli." : " lists the commands.");
        add_prose(text, " Tab completes. Esc leaves the terminal.");
    }
}

/* Chooses the text of the terminal's footer. In order of priority: a notice or completions, the explanation of the row
 * that the user points at, why typing does not work, the explanation of the current row, a hint. */
static void choose_footer(App *app, TerminalScene *scene, TerminalExplanation *explanation)
{
    const AppTerminal *self = app->terminal;
    TerminalStatus status = app_terminal_status(app);
    const char *reason = obstacle(app, status);
    bool has_feedback = self->notice.size > 0 || self->choices.shown.size > 0;
    scene->footer = self->choices.shown.size > 0 ? &self->choices : &explanation->text;
    if (has_feedback) add_prose(&explanation->text, text_chars(&self->notice));
    if (has_feedback || terminal_explain(self->model, scene->highlighted, explanation)) return;
    if (!(reason && scene->has_focus) &&
        terminal_explain(self->model, status.current_row, explanation)) {
        if (status.is_running && scene->highlighted == TERMINAL_NO_ROW)
            scene->highlighted = status.current_row;
        return;
    }
    if (scene->is_export) return;
    scene->footer_is_hint = !reason || !scene->has_focus;
    terminal_text_clear(&explanation->text);
    if (reason) add_prose(&explanation->text, reason);
    else add_hint(app, status, &explanation->text);
}

/* Scrolls to the beginning of a server's long reply. Other output, such as a log, stays scrolled to its end. */
static void show_reply(App *app, TerminalStatus status)
{
    AppTerminal *self = app->terminal;
    if (status.is_running || self->entered >= status.row_count) return;
    if (status.hops->count > 0) terminal_panel_show_from(&self->panel, self->entered);
    self->entered = TERMINAL_NO_ROW;
}

void app_terminal_draw(App *app, Rect rect, Transform to_window, const ShardPalette *palette)
{
    AppTerminal *self = app->terminal;
    DrawList *list = &app->list;
    TerminalStatus status = app_terminal_status(app);
    TerminalExplanation explanation = {0};
    bool is_pending = app_terminal_pending(app)[0] != '\0';
    TerminalScene scene = {.terminal = self->model,
                           .model = &app->model,
                           .metrics = &app->metrics,
                           .palette = palette,
                           .echo = &self->echo,
                           .prompt = is_pending ? "" : status.prompt,
                           .line = &self->line,
                           .highlighted = app_terminal_pointed_row(app),
                           .has_focus = app_terminal_has_focus(app),
                           .is_running = status.is_running || is_pending,
                           .shows_full = self->options.shows_full,
                           .is_export = app->ui.is_export || app->lesson.screen.surface.is_export};
    if (!is_pending) terminal_text_clear(&self->echo);
    show_reply(app, status);
    choose_footer(app, &scene, &explanation);
    terminal_panel_draw(&self->panel, &scene, rect);
    terminal_text_deinit(&explanation.text);

    const DrawList *drawn = &self->panel.page.list;
    draw_copy(list, drawn, 0, drawn->items.count, to_window, 1);
    if (scene.has_focus) list->caret = transform_rect(to_window, drawn->caret);
    self->rect = rect;
    self->to_window = to_window;
}
