/* terminal_keys.c -- the keyboard and the clipboard of the terminal (docs/reference/keys.md). */
#include "viz/screens/run/control/terminal_state.h"

#include "viz/app/shell/bindings.h"
#include "viz/screens/run/control/lab.h"
#include "viz/terminal/complete.h"
#include "viz/ui/pasted.h"

#include <string.h>

#define CHOICES_BYTES 120U /* the room for completions in the footer */

/* --- the line --- */

static void clear_line(AppTerminal *self)
{
    edit_clear(&self->line);
    self->history_back = 0;
}

/* Is a past moment shown, with an empty shell prompt? Return and Ctrl+C are then ignored, because entering them would
 * discard the user's later actions. */
static bool is_idle_in_past(App *app)
{
    TerminalStatus status = app_terminal_status(app);
    return app->terminal->line.size == 0 && !status.is_running &&
           status.context == TERMINAL_IN_SHELL && !app_terminal_pending(app)[0] &&
           app->time < source_end(&app->source);
}

static void press_enter(App *app)
{
    AppTerminal *self = app->terminal;
    if (self->line.size == 0 && (app_terminal_toggle_fold(app, self->chosen) || lab_enter(app)))
        return;
    if (!is_idle_in_past(app) && app_terminal_submit(app, self->line.chars)) clear_line(self);
}

static void recall(App *app, bool is_older)
{
    AppTerminal *self = app->terminal;
    if (!is_older && self->history_back == 0) return;
    uint32_t back = is_older ? self->history_back + 1 : self->history_back - 1;
    const char *line =
        back > 0 ? terminal_history(app_terminal_model(app), back) : self->draft.chars;
    if (!line) return;
    if (self->history_back == 0) self->draft = self->line;
    self->history_back = back;
    /* Recall nothing if the history entry is too long for the input line: truncated, it would be another command. */
    edit_set(&self->line, strlen(line) < EDIT_SIZE ? line : "");
    app_terminal_show_end(app);
}

static void list_choices(const TerminalChoices *choices, StyledText *text)
{
    char rest[32];
    uint32_t count = 0;
    for (; count < choices->list.count && text->shown.size < CHOICES_BYTES; count++) {
        terminal_text_add(text, TERMINAL_OUTPUT, slice_of(choices->list.items[count].label));
        terminal_text_add(text, TERMINAL_PROSE, slice_of("   "));
    }
    snprintf(rest, sizeof(rest), "and %u more", choices->list.count - count);
    if (count < choices->list.count) terminal_text_add(text, TERMINAL_PROSE, slice_of(rest));
}

static void complete(App *app)
{
    EditLine *line = &app->terminal->line;
    TerminalChoices choices = {0};
    terminal_complete(app_terminal_model(app), (Slice){line->chars, line->cursor}, &choices);
    while (choices.common[0] && line->cursor > choices.from) edit_do(line, EDIT_CUT_BEFORE);
    edit_insert(line, choices.common);
    if (choices.list.count > 1) list_choices(&choices, &app->terminal->choices);
    terminal_choices_deinit(&choices);
}

static void type(App *app, const char *chars)
{
    EditLine *line = &app->terminal->line;
    bool starts_clock = line->size == 0 && strcmp(chars, " ") == 0 &&
                        app_terminal_is_stopped(app) && app_terminal_status(app).is_running;
    if (!starts_clock) edit_insert(line, chars);
    else play_pause(app);
    app_terminal_unmark(app);
    app_terminal_show_end(app);
}

/* --- the rows --- */

static void point_at_next(App *app, bool is_older)
{
    TerminalPanel *panel = &app->terminal->panel;
    uint32_t row = app_terminal_pointed_row(app);
    if (panel->lines.count == 0) return;
    uint32_t last = panel->lines.items[panel->lines.count - 1].row;
    if (row == TERMINAL_NO_ROW) row = is_older ? last : panel->top.row;
    else if (!is_older) row++;
    else if (row > 0) row--;
    app_terminal_unmark(app);
    if (row >= app_terminal_status(app).row_count) return;
    app_terminal_point(app, row);
    if (row <= panel->top.row || row > last) terminal_panel_show_from(panel, row);
}

static bool copy(App *app)
{
    AppTerminal *self = app->terminal;
    if (!terminal_panel_has_selection(&self->panel)) return false;
    text_clear(&self->copied);
    terminal_copy(app_terminal_model(app), self->panel.anchor, self->panel.head, &self->copied);
    app_terminal_unmark(app);
    return true;
}

bool app_terminal_take_copied(App *app, Text *text)
{
    Text *copied = &app->terminal->copied;
    if (copied->size == 0) return false;
    text_append_bytes(text, copied->chars, copied->size);
    text_clear(copied);
    return true;
}

/* --- keys --- */

static void cancel(App *app)
{
    AppTerminal *self = app->terminal;
    if (is_idle_in_past(app)) return;
    if (self->line.size == 0 || app_terminal_status(app).is_running) app_terminal_interrupt(app);
    clear_line(self);
}

static void end_input(App *app)
{
    TerminalStatus status = app_terminal_status(app);
    if (status.is_running || status.context != TERMINAL_IN_SHELL) app_terminal_end_input(app);
    else if (!app->lab) app_terminal_focus(app, false);
}

static bool press_control(App *app, const Input *input)
{
    AppTerminal *self = app->terminal;
    switch (input->key) {
    case 'c':
        if (!(input->modifiers & MODIFIER_SHIFT) && !input->is_repeat) cancel(app);
        return true;
    case 'd':
        if (self->line.size == 0) end_input(app);
        return self->line.size == 0;
    case 'l':
        self->panel.cleared = app_terminal_status(app).row_count;
        app_terminal_unmark(app);
        app_terminal_show_end(app);
        return true;
    case 'p':
    case 'n': recall(app, input->key == 'p'); return true;
    case 'o': app_terminal_toggle_full(app); return true;
    case 'z': app_terminal_undo(app); return true;
    case KEY_HOME: terminal_panel_show_from(&self->panel, 0); return true;
    case KEY_END: app_terminal_show_end(app); return true;
    default: return false;
    }
}

static void press(App *app, const Input *input)
{
    AppTerminal *self = app->terminal;
    EditOp op;
    int page = self->panel.room > 1 ? (int)self->panel.room - 1 : 1;
    if ((input->modifiers & MODIFIER_CTRL) && press_control(app, input)) return;
    if (input->key == KEY_END && self->line.cursor == self->line.size && app_terminal_is_past(app))
        run_go_to(app, UINT32_MAX, false);
    switch (input->key) {
    case KEY_RETURN: press_enter(app); break;
    case KEY_TAB: complete(app); break;
    case KEY_ESCAPE: app_terminal_focus(app, false); break;
    case KEY_PAGE_UP: self->panel.scroll -= page; break;
    case KEY_PAGE_DOWN: self->panel.scroll += page; break;
    case KEY_UP:
    case KEY_DOWN:
        if (input->modifiers & MODIFIER_SHIFT) point_at_next(app, input->key == KEY_UP);
        else recall(app, input->key == KEY_UP);
        break;
    default:
        if (keys_edit_op(input, &op)) edit_do(&self->line, op);
        break;
    }
}

/* Is a request to open the terminal waiting for the lesson's replay? Never in a web page, which has its own field. */
static bool is_opening(const App *app)
{
    return lesson_pause_opens_terminal(app) && !surface_is_bare(&app->lesson.screen.surface);
}

/* If the user has asked to connect to a node, enters that redis-cli command now, before what the user has typed. */
static void connect_first(App *app)
{
    if (app->pause.pending.action == RUN_CONNECT) app_terminal_connect(app, app->ui.selected);
}

bool app_terminal_type_ahead(App *app, const Input *input)
{
    if (!is_opening(app)) return false;
    if (input->kind == INPUT_KEY && input->key == KEY_PASTE)
        return app_terminal_paste(app, input->pasted);
    bool edits = input->kind == INPUT_KEY &&
                 (input->key == KEY_RETURN || (input->key >= KEY_TAB && input->key <= KEY_END));
    if (edits) connect_first(app);
    if (edits) press(app, input);
    if (input->kind == INPUT_TEXT) edit_insert(&app->terminal->line, input->text);
    return edits || input->kind == INPUT_TEXT;
}

bool app_terminal_input(App *app, const Input *input)
{
    uint32_t control =
        input->kind == INPUT_KEY && (input->modifiers & MODIFIER_CTRL) ? input->key : KEY_NONE;
    if (!app_terminal_takes_input(app)) return control == 'c' && app_terminal_is_open(app);
    if (input->kind == INPUT_KEY && input->key == KEY_PASTE)
        return app_terminal_paste(app, input->pasted);
    if (input->kind != INPUT_KEY && input->kind != INPUT_TEXT)
        return app_terminal_mouse(app, input);
    if (control == 'c' && copy(app)) return true;
    /* Ctrl+C goes to the terminal even without the focus, so that it does not close the window. */
    if (control != 'c' && !app_terminal_has_focus(app)) return false;
    if (input->kind == INPUT_KEY && (input->key >= KEY_F1 || control == 'q')) return false;
    app_terminal_clear_footer(app);
    if (input->kind == INPUT_TEXT) type(app, input->text);
    else press(app, input);
    return true;
}

/* --- pasting --- */

/* Runs the complete lines of pasted text, and leaves the rest at the prompt. A paste of only one line is never run. */
static void paste(App *app, const char *text, bool ends_line)
{
    EditLine *line = &app->terminal->line;
    const char *end = strrchr(text, '\n');
    const char *rest = end ? end + 1 : text;
    if (end && ends_line) end = rest = text + strlen(text);
    if (line->size + strlen(rest) >= EDIT_SIZE) {
        app_terminal_refuse(
            app, "Nothing was pasted: the line at the prompt holds at most 1,023 bytes.");
        return;
    }
    if (end) {
        Text lines = {0};
        text_append(&lines, "%.*s%.*s", (int)line->cursor, line->chars, (int)(end - text), text);
        bool is_entered = app_terminal_submit(app, text_chars(&lines));
        text_deinit(&lines);
        if (!is_entered) return;
        edit_do(line, EDIT_CUT_TO_START);
    }
    edit_insert(line, rest);
    app_terminal_show_end(app);
}

bool app_terminal_paste(App *app, const char *text)
{
    Text plain = {0};
    bool is_ready = app_terminal_takes_input(app) && app_terminal_has_focus(app);
    if (!is_ready && !is_opening(app)) return false;
    connect_first(app);
    app_terminal_clear_footer(app);
    if (!text[0] || !app_terminal_check_size(app, text)) return true;
    pasted_normalize(text, &plain);
    paste(app, text_chars(&plain), text[strlen(text) - 1] == '\n');
    text_deinit(&plain);
    return true;
}
