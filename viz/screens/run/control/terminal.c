/* terminal.c -- see terminal.h. */
#include "viz/screens/run/control/terminal_state.h"

#include "sim/trace/host_address.h"
#include "sim/trace/record.h"
#include "viz/app/shell/bindings.h"
#include "viz/screens/run/control/lab.h"
#include "viz/terminal/complete.h"

void app_terminal_create(App *app)
{
    app->terminal = mem_alloc(NULL, sizeof(*app->terminal));
    app->terminal->model = terminal_create();
    app->terminal->to_window = TRANSFORM_NONE;
    app_terminal_forget_run(app);
}

void app_terminal_destroy(App *app)
{
    AppTerminal *self = app->terminal;
    if (!self) return;
    terminal_destroy(self->model);
    terminal_panel_deinit(&self->panel);
    terminal_text_deinit(&self->echo);
    terminal_text_deinit(&self->choices);
    text_deinit(&self->pending);
    text_deinit(&self->notice);
    text_deinit(&self->copied);
    mem_free(NULL, self, sizeof(*self));
    app->terminal = NULL;
}

void app_terminal_forget_run(App *app)
{
    terminal_reset(app->terminal->model);
    app->terminal->panel.cleared = 0;
    app_terminal_unmark(app);
    app_terminal_show_end(app);
}

TerminalModel *app_terminal_model(App *app)
{
    AppTerminal *self = app->terminal;
    run_index_update(&app->index, app->source.trace);
    self->options.conceals_roles = app->run.screen.figure.revealed_since != 0;
    self->options.goal = lab_is_shown(app) && !lab_conceals(app) ? app->lab->screen.state.start : 0;
    terminal_update(self->model, &app->model, &app->index.records, self->options);
    return self->model;
}

TerminalStatus app_terminal_status(App *app)
{
    TerminalStatus status = terminal_status(app_terminal_model(app));
    /* While the learner must pick a line of output as evidence, highlight none: it might give the answer away. */
    if (lab_is_shown(app) && lab_state_wants_evidence(&app->lab->screen.state))
        status.current_row = TERMINAL_NO_ROW;
    return status;
}

TerminalOptions *app_terminal_options(App *app)
{
    return &app->terminal->options;
}

bool app_terminal_is_empty(const App *app)
{
    return records_between(&app->index.records, TRACE_TERMINAL, 0, UINT64_MAX).count == 0;
}

/* --- presence and focus --- */

bool app_terminal_is_open(const App *app)
{
    return run_is_shown(app) && run_screen_has_terminal(&app->run.screen);
}

void app_terminal_open(App *app)
{
    run_show_panel(app, DOCK_CONSOLE);
    app_terminal_focus(app, true);
}

bool app_terminal_takes_input(const App *app)
{
    return app_terminal_is_open(app) && !surface_is_bare(&app->lesson.screen.surface);
}

bool app_terminal_is_past(const App *app)
{
    /* While free play runs, its picture may stay slightly behind the simulation. */
    SimSpan trail = app->ui.paused || app->ui.is_served ? 0 : RUN_TRAIL_MAX;
    return (app->run.screen.is_endless || app->ui.is_served) &&
           app->time + trail < source_end(&app->source);
}

bool app_terminal_has_focus(const App *app)
{
    return app->terminal->has_focus && app_terminal_is_open(app);
}

void app_terminal_focus(App *app, bool has_focus)
{
    app->terminal->has_focus = has_focus;
    app->dirty = true;
}

/* --- rows --- */

void app_terminal_point(App *app, uint32_t row)
{
    app->terminal->chosen = row;
    app->terminal->hovered = TERMINAL_NO_ROW;
    app->dirty = true;
}

uint32_t app_terminal_pointed_row(App *app)
{
    const AppTerminal *self = app->terminal;
    uint32_t row = self->hovered != TERMINAL_NO_ROW ? self->hovered : self->chosen;
    return row < app_terminal_status(app).row_count ? row : TERMINAL_NO_ROW;
}

HostId app_terminal_pointed_host(App *app)
{
    TerminalExplanation explanation = {0};
    bool exists =
        terminal_explain(app->terminal->model, app_terminal_pointed_row(app), &explanation);
    terminal_text_deinit(&explanation.text);
    return exists ? explanation.host : HOST_NONE;
}

bool app_terminal_can_point(App *app, uint32_t row)
{
    TerminalRow *read = &app->terminal->panel.row;
    if (row >= app_terminal_status(app).row_count) return false;
    terminal_row(app->terminal->model, row, read);
    return read->has_explanation || read->kind == TERMINAL_ROW_FOLDED ||
           read->kind == TERMINAL_ROW_UNFOLDED;
}

void app_terminal_unmark(App *app)
{
    app->terminal->panel.head = app->terminal->panel.anchor;
    app_terminal_point(app, TERMINAL_NO_ROW);
}

void app_terminal_show_from(App *app, uint32_t row)
{
    terminal_panel_show_from(&app->terminal->panel, row);
}

void app_terminal_show_end(App *app)
{
    app->terminal->panel.is_scrolled = false;
    app->terminal->entered = TERMINAL_NO_ROW;
    app->dirty = true;
}

void app_terminal_clear_footer(App *app)
{
    text_clear(&app->terminal->notice);
    terminal_text_clear(&app->terminal->choices);
    app->dirty = true;
}

void app_terminal_toggle_full(App *app)
{
    app->terminal->options.shows_full = !app->terminal->options.shows_full;
    app_terminal_unmark(app);
}

bool app_terminal_toggle_fold(App *app, uint32_t row)
{
    TerminalPanel *panel = &app->terminal->panel;
    if (row >= app_terminal_status(app).row_count ||
        !terminal_toggle_fold(app->terminal->model, row))
        return false;
    if (row < panel->cleared) panel->cleared = 0;
    panel->head = panel->anchor;
    panel->is_scrolled = true; /* so that the clicked row stays in place as rows fold or unfold */
    return true;
}

/* --- the line --- */

bool app_terminal_click_inserts(App *app, bool has_line)
{
    return has_line || lab_is_shown(app) ||
           app_terminal_status(app).context == TERMINAL_IN_QUESTION;
}

bool app_terminal_insert_id(App *app, HostId host)
{
    EditLine *line = &app->terminal->line;
    Text word = {0};
    bool is_server = terminal_node_word(app_terminal_model(app), (Slice){line->chars, line->cursor},
                                        host, &word);
    if (is_server) {
        edit_insert(line, text_chars(&word));
        app_terminal_focus(app, true);
    }
    text_deinit(&word);
    return is_server;
}

void app_terminal_set_line(App *app, const char *text)
{
    edit_set(&app->terminal->line, text);
    app->terminal->history_back = 0;
    app_terminal_show_end(app);
    app_terminal_focus(app, true);
}

void app_terminal_connect(App *app, HostId host)
{
    const TraceState *state = &app->model.state;
    if (host >= state->hosts.count) return;
    TerminalStatus status = terminal_status(app_terminal_model(app));
    bool is_busy = status.is_running || status.context == TERMINAL_IN_QUESTION;
    Text lines = {0};
    if (!is_busy && status.context == TERMINAL_IN_CLI) text_append(&lines, "quit\n");
    host_append_cli(&lines, state, host, "redis-cli");
    if (run_is_shown(app)) app_terminal_open(app);
    if (is_busy) app_terminal_set_line(app, text_chars(&lines));
    else app_terminal_submit(app, text_chars(&lines));
    text_deinit(&lines);
}
