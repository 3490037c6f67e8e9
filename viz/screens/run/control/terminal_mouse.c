/* terminal_mouse.c -- the mouse in the terminal, and on the nodes beside it (docs/reference/keys.md). */
#include "viz/screens/run/control/terminal_state.h"

#include "viz/app/shell/bindings.h"
#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define WHEEL_LINES    3.0F
#define HALF_CHARACTER (0.3F * TERMINAL_TEXT_SIZE)
#define WORD_ENDS      " \"'(),@[]"

/* --- rows --- */

static uint32_t row_at(const AppTerminal *self, Point at)
{
    const TerminalLine *line = terminal_panel_line_near(&self->panel, at);
    bool is_on_it = line && rect_contains(self->rect, at) && at.y >= line->box.y &&
                    at.y < rect_bottom(line->box);
    return is_on_it ? line->row : TERMINAL_NO_ROW;
}

static void hover(App *app, uint32_t row)
{
    if (!app_terminal_can_point(app, row)) row = TERMINAL_NO_ROW;
    if (row == app->terminal->hovered) return;
    app->terminal->hovered = row;
    app_terminal_clear_footer(app);
}

static TerminalPosition gap_near(App *app, Point at)
{
    return terminal_panel_position(&app->terminal->panel, app_terminal_model(app),
                                   (Point){at.x + HALF_CHARACTER, at.y});
}

/* Selects the text around `at`, up to the nearest character of `ends` on each side. */
static void select_around(App *app, Point at, const char *ends)
{
    TerminalPanel *panel = &app->terminal->panel;
    TerminalPosition from = terminal_panel_position(panel, app_terminal_model(app), at);
    const char *shown = text_chars(&panel->row.text.shown);
    if (from.byte > panel->row.text.shown.size) return;
    panel->head =
        (TerminalPosition){from.row, from.byte + (uint32_t)strcspn(shown + from.byte, ends)};
    while (from.byte > 0 && !strchr(ends, shown[from.byte - 1])) from.byte--;
    panel->anchor = from;
}

static void drag(App *app, Point at)
{
    TerminalPanel *panel = &app->terminal->panel;
    const TerminalLine *line = terminal_panel_line_near(panel, at);
    if (!line) return;
    panel->head = gap_near(app, at);
    app_terminal_point(app, TERMINAL_NO_ROW);
    if (at.y < line->box.y) panel->scroll--;
    if (at.y >= rect_bottom(line->box)) panel->scroll++;
    app->dirty = true;
}

static void turn_wheel(App *app, float notches)
{
    AppTerminal *self = app->terminal;
    float lines;
    self->wheel = modff(self->wheel - WHEEL_LINES * notches, &lines);
    self->panel.scroll += (int)lines;
    self->hovered = TERMINAL_NO_ROW;
    app->dirty = true;
}

/* --- the button --- */

static void follow(App *app, TerminalLink link)
{
    switch (link) {
    case TERMINAL_LINK_FULL: app_terminal_toggle_full(app); break;
    case TERMINAL_LINK_INTERRUPT: app_terminal_interrupt(app); break;
    case TERMINAL_LINK_END: app_terminal_show_end(app); break;
    }
}

static void press(App *app, Point at, uint32_t clicks)
{
    AppTerminal *self = app->terminal;
    self->clicks = clicks > 1 && row_at(self, at) != TERMINAL_NO_ROW ? clicks : 1;
    self->panel.anchor = self->panel.head = gap_near(app, at);
    if (self->clicks > 1) select_around(app, at, clicks == 2 ? WORD_ENDS : "");
    app_terminal_clear_footer(app);
    app_terminal_focus(app, true);
}

static void click(App *app, Point at)
{
    AppTerminal *self = app->terminal;
    const Hit *link = hit_at(&self->panel.links, at);
    uint32_t row = row_at(self, at);
    if (link) follow(app, (TerminalLink)link->action);
    else if (app_terminal_toggle_fold(app, row)) app_terminal_unmark(app);
    else
        app_terminal_point(app,
                           app->lab || app_terminal_can_point(app, row) ? row : TERMINAL_NO_ROW);
    app->dirty = true;
}

/* --- beside the panel --- */

static bool insert_node(App *app, HostId host)
{
    return host != HOST_NONE && app_terminal_has_focus(app) &&
           app_terminal_click_inserts(app, app->terminal->line.size > 0) &&
           app_terminal_insert_id(app, host);
}

/* Inserts a clicked node into the line that is being typed. Any other click takes the focus from the terminal. */
static bool click_on_screen(App *app, const Input *input)
{
    const Hit *hit = hit_at(&app->lesson.screen.surface.hits, input->at);
    bool is_inserted = hit && hit->action == RUN_SELECT && input->button == BUTTON_LEFT &&
                       !input->is_drag && insert_node(app, (HostId)hit->argument);
    if (is_inserted) app->run.gesture = GESTURE_NONE;
    else if (!app->lab) app_terminal_focus(app, false);
    return is_inserted;
}

bool app_terminal_mouse(App *app, const Input *input)
{
    AppTerminal *self = app->terminal;
    Point at = transform_invert(self->to_window, input->at);
    bool is_inside = rect_contains(self->rect, at);
    switch ((int)input->kind) {
    case INPUT_LEAVE: hover(app, TERMINAL_NO_ROW); return false;
    case INPUT_WHEEL:
        if (is_inside) turn_wheel(app, input->by.y);
        return is_inside;
    case INPUT_MOUSE_MOVE:
        if (!(input->buttons & BUTTON_LEFT)) self->clicks = 0;
        if (self->clicks == 0) hover(app, row_at(self, at));
        if (self->clicks == 1 && input->is_drag) drag(app, at);
        return self->clicks > 0;
    case INPUT_MOUSE_DOWN:
        if (is_inside && input->button == BUTTON_LEFT) press(app, at, input->clicks);
        return is_inside;
    case INPUT_MOUSE_UP:
        if (self->clicks == 0) return click_on_screen(app, input);
        if (self->clicks == 1 && !input->is_drag) click(app, at);
        self->clicks = 0;
        return true;
    default: return false;
    }
}
