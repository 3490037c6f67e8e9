/* keys.c -- what keys do (docs/internals/view.md §13). Every action of the mouse is also on a key. The overlay that
 * F1 opens (viz/screens/run/overlay.c) lists them. */
#include "viz/app/actions.h"
#include "viz/app/app.h"
#include "viz/app/keys.h"
#include "viz/app/terminal.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/heat.h"
#include "viz/scene/panel.h"
#include "viz/screens/run/screen.h"
#include "viz/scene/actions.h"

#include <string.h>

#define TIME_STRIDE ((SimSpan)100 * SIM_MS)
#define MAP_COLUMNS 128 /* slots of one row of the tape */

static void select_next(App *app, int direction)
{
    uint32_t count = app->model.state.hosts.count;
    if (count == 0) return;
    uint32_t at = app->ui.selected;
    if (at >= count) at = direction > 0 ? count - 1 : 0;
    app->ui.selected = (HostId)((at + (direction > 0 ? 1 : count - 1)) % count);
    app->ui.dock_first = 0;
}

static void set_lens(App *app, Lens lens)
{
    UiState through = app->ui;
    through.lens = lens;
    if (lens == LENS_CLIENT && panel_client(&app->model, &through) == HOST_NONE) {
        app_message(app, "There is no client with a slot map now.");
        return;
    }
    if (lens == LENS_NODE && app->ui.selected == HOST_NONE) select_next(app, 1);
    app->ui.lens = lens;
}

void keys_show_tab(App *app, DockTab tab, bool over)
{
    UiState *ui = &app->ui;
    bool small = !app_layout(app).full;
    bool was = ui->dock_over && ui->dock == tab;
    /* In the small form the dock can only lie over the rest; the same key closes it again. */
    if (over || small) ui->dock_over = !was;
    if (scene_dock_tab(&app->model, ui) != tab) ui->dock_first = 0;
    ui->dock = tab;
    ui->dock_follows = false;
    app->dirty = true;
}

void keys_show_heat(App *app, int mode)
{
    static const char *const words[] = {
        [HEAT_OFF] = "The map shows the owner of each slot.",
        [HEAT_REQUESTS] = "The map shows the request rate of each slot.",
        [HEAT_KEYS] = "The map shows the number of keys written to each slot."};
    app->ui.heat_chosen = true;
    app->ui.heat = (uint8_t)mode;
    app->dirty = true;
    app_message(app, "%s", words[mode]);
}

/* Keys that break or mend something. */
static void action_key(App *app, uint32_t key, HostId host)
{
    bool is_frozen = user_action_is_in_force(USER_FREEZE, &app->model, host);
    switch ((int)user_action_of_key(ON_DASHBOARD, key)) {
    case USER_CRASH: fault_process(app, CMD_KILL, host); break;
    case USER_START: fault_process(app, CMD_START, host); break;
    case USER_FREEZE: fault_process(app, is_frozen ? CMD_THAW : CMD_FREEZE, host); break;
    case USER_SLOW: fault_slow(app, host); break;
    case USER_FILL_DISK: fault_disk(app, host); break;
    case USER_ISOLATE: fault_isolate(app, host); break;
    case USER_HEAL: fault_heal(app); break;
    case USER_MOVE_SLOTS: move_to(app, host); break;
    case USER_ADD_UNJOINED: fault_add_node(app); break;
    case USER_ADD_NOTE: remark_begin(app); break;
    case USER_BRANCH: what_if_ask(app, app->time); break;
    default: break;
    }
}

/* --- bookmarks --- */

static void toggle_mark(App *app)
{
    UiState *ui = &app->ui;
    for (uint32_t i = 0; i < ui->mark_count; i++) {
        if (ui->marks[i] != app->time) continue;
        ui->marks[i] = ui->marks[--ui->mark_count];
        app_message(app, "Bookmark removed.");
        return;
    }
    if (ui->mark_count == UI_MARKS_MAX) {
        app_message(app, "At most %d bookmarks can be set.", UI_MARKS_MAX);
        return;
    }
    ui->marks[ui->mark_count++] = app->time;
    app_message(app, "Bookmark at %.3f s. Shift+M goes to the next one.", (double)app->time / 1e9);
}

/* The next bookmark after now, around the end. */
static void go_to_mark(App *app)
{
    const UiState *ui = &app->ui;
    SimTime next = SIM_TIME_NEVER, first = SIM_TIME_NEVER;
    for (uint32_t i = 0; i < ui->mark_count; i++) {
        if (ui->marks[i] < first) first = ui->marks[i];
        if (ui->marks[i] > app->time && ui->marks[i] < next) next = ui->marks[i];
    }
    if (first == SIM_TIME_NEVER) {
        app_message(app, "There is no bookmark yet; M sets one.");
        return;
    }
    app->ui.paused = true;
    play_jump(app, next != SIM_TIME_NEVER ? next : first);
}

/* --- groups of keys --- */

static bool time_key(App *app, const Input *input)
{
    switch (input->key) {
    case ' ':
        if (app->ui.question_open) play_pass_over(app);
        else play_pause(app);
        return true;
    case '.': play_step(app, 1); return true;
    case ',': play_step(app, -1); return true;
    case ']': play_interesting(app, 1); return true;
    case '[': play_interesting(app, -1); return true;
    case 'n':
    case KEY_PAGE_DOWN: play_next_step(app); return true;
    case KEY_PAGE_UP: play_last_step(app); return true;
    case '+':
    case '=': play_speed(app, 1); return true;
    case '-': play_speed(app, -1); return true;
    case KEY_HOME: play_jump(app, 0); return true;
    case KEY_END: play_jump(app, source_end(&app->source)); return true;
    case 'j':
        app->director = !app->director;
        app->slow_pace = 0;
        app->ui.slow_factor = 0;
        app->ui.is_reading = false;
        director_look(app);
        app_message(app, app->director
                             ? "Automatic slow motion on: playback slows for rare messages and "
                               "waits for narration."
                             : "Automatic slow motion off: playback runs at a constant speed.");
        return true;
    case 'm':
        if (input->modifiers & MODIFIER_SHIFT) go_to_mark(app);
        else toggle_mark(app);
        return true;
    default: return false;
    }
}

/* Arrows move in time while the timeline has the focus, else over the slots; with Shift they choose
 * the slots that they pass. Up and Down take the focus to the slots, a click on the timeline takes
 * it back. */
static bool arrow_key(App *app, const Input *input)
{
    UiState *ui = &app->ui;
    uint32_t key = input->key;
    int by = key == KEY_LEFT    ? -1
             : key == KEY_RIGHT ? 1
             : key == KEY_UP    ? -MAP_COLUMNS
             : key == KEY_DOWN  ? MAP_COLUMNS
                                : 0;
    if (by == 0) return false;
    if (ui->timeline_focus && (by == 1 || by == -1)) {
        SimTime back = app->time > TIME_STRIDE ? app->time - TIME_STRIDE : 0;
        ui->paused = true;
        play_jump(app, by < 0 ? back : app->time + TIME_STRIDE);
        return true;
    }
    ui->timeline_focus = false;
    ui->slot_by_key = true;
    int before = ui->hovered_slot;
    if (before < 0) ui->hovered_slot = 0;
    else ui->hovered_slot = (before + by + SLOT_COUNT) % SLOT_COUNT;
    ui->hovered = HOST_NONE;
    if (input->modifiers & MODIFIER_SHIFT) {
        bool goes_on = ui->has_choice && ui->choice_to == before;
        uint16_t from = goes_on ? ui->choice_from : (uint16_t)(before < 0 ? 0 : before);
        move_choose(app, from, (uint16_t)ui->hovered_slot);
    } else {
        ui->has_choice = false;
    }
    return true;
}

static void escape(App *app)
{
    UiState *ui = &app->ui;
    if (!ui->show_keys && app_terminal_close_tab(app)) return;
    bool is_plain = !ui->show_keys && !ui->dock_over && !ui->has_choice && !ui->slot_by_key &&
                    !ui->chosen_message && ui->selected == HOST_NONE;
    if (is_plain && app->leads_back) app->quit = true;
    if (ui->show_keys) ui->show_keys = false;
    else if (ui->dock_over) ui->dock_over = false;
    else if (ui->has_choice) move_choose_none(app);
    else if (ui->slot_by_key) ui->hovered_slot = -1;
    else if (ui->chosen_message) ui->chosen_message = 0;
    else ui->selected = HOST_NONE;
    if (ui->selected == HOST_NONE && ui->lens == LENS_NODE) ui->lens = LENS_TRUTH;
    ui->slot_by_key = false;
    ui->timeline_focus = true;
}

/* Keys that change how it is shown. */
static bool view_key(App *app, const Input *input)
{
    switch (input->key) {
    case KEY_TAB: select_next(app, input->modifiers & MODIFIER_SHIFT ? -1 : 1); return true;
    case 's':
        if (app->ui.hovered != HOST_NONE) app->ui.selected = app->ui.hovered;
        return true;
    case KEY_ESCAPE: escape(app); return true;
    case 'h':
        app->ui.slot_layout = app->ui.slot_layout == SLOTS_HILBERT ? SLOTS_TAPE : SLOTS_HILBERT;
        return true;
    case 't': keys_show_heat(app, ((int)heat_mode(&app->model, &app->ui) + 1) % 3); return true;
    case 'i':
        keys_show_tab(app, input->modifiers & MODIFIER_SHIFT ? DOCK_LOG : DOCK_INSPECTOR, false);
        return true;
    case 'b': keys_show_tab(app, DOCK_AGREEMENT, false); return true;
    case 'w': keys_show_tab(app, DOCK_WHY, false); return true;
    case 'x':
        keys_show_tab(app, DOCK_SEQUENCE, (input->modifiers & MODIFIER_SHIFT) != 0);
        return true;
    case '/':
        if (!tabs_is_shown(app, DOCK_EVENTS)) keys_show_tab(app, DOCK_EVENTS, false);
        app->tabs.ui.events.has_focus = true;
        return true;
    case KEY_F1: app->ui.show_keys = !app->ui.show_keys; return true;
    case KEY_F9: app->wants_size = true; return true;
    case KEY_F10: app->ui.theme = (ThemeName)((app->ui.theme + 1) % THEME_COUNT); return true;
    case 'v': lesson_toggle_dashboard(app); return true;
    case 'q': app->quit = true; return true;
    case KEY_RETURN:
        if (tabs_is_shown(app, DOCK_REQUESTS)) app_terminal_open_tab(app, false);
        else if (tabs_is_shown(app, DOCK_CONSOLE)) app_terminal_focus(app, true);
        return true;
    default: return false;
    }
}

static DockTab tab_of(int digit)
{
    if (digit == 4) return DOCK_COMMANDS;
    return digit == 0 ? DOCK_SOURCE : (DockTab)(digit - 5);
}

/* Digits: the answer while a question stands; the buttons of an operation; else who looks (1..3) and the
 * tabs (4..9, 0). */
static bool digit_key(App *app, const Input *input)
{
    if (input->key < '0' || input->key > '9') return false;
    int digit = (int)(input->key - '0');
    if (app->ui.question_open && digit >= 1 && digit <= 5) play_answer(app, digit);
    else if (digit >= 1 && digit <= 3 && procedure_press(app, digit)) return true;
    else if (digit >= 1 && digit <= 3) set_lens(app, (Lens)(digit - 1));
    else if (digit == 9) app_terminal_open_tab(app, (input->modifiers & MODIFIER_SHIFT) != 0);
    else keys_show_tab(app, tab_of(digit), (input->modifiers & MODIFIER_SHIFT) != 0);
    return true;
}

/* --- the open menu --- */

/* Keys that the menu takes for itself; all others close it and do what they do, at its node. */
static bool menu_key(App *app, uint32_t key)
{
    MenuRow rows[MENU_ROWS_MAX];
    UiState *ui = &app->ui;
    uint32_t count = scene_menu_rows(&app->model, ui, rows);
    switch (key) {
    case KEY_UP: ui->menu_row = (ui->menu_row + count - 1) % count; return true;
    case KEY_DOWN: ui->menu_row = (ui->menu_row + 1) % count; return true;
    case KEY_ESCAPE: ui->menu_open = false; return true;
    default: break;
    }
    ui->menu_open = false;
    if (ui->menu_host != HOST_NONE) ui->selected = ui->menu_host;
    if (key != KEY_RETURN) return false;
    if (ui->menu_row < count && rows[ui->menu_row].enabled) keys_click(app, rows[ui->menu_row].key);
    return true;
}

/* A question must not take the digits of buttons for answers. */
void keys_click(App *app, uint32_t key)
{
    if (key == HEADER_KEY_HELP) key = KEY_F1;
    if (key == HEADER_KEY_SIZE) key = KEY_F9;
    if (key == HEADER_KEY_THEME) key = KEY_F10;
    if (key >= '1' && key <= '3') set_lens(app, (Lens)(key - '1'));
    else keys_press(app, &(Input){.kind = INPUT_KEY, .key = key});
}

bool keys_edit_op(const Input *input, EditOp *op)
{
    static const struct {
        uint32_t key, modifiers;
        EditOp op;
    } rows[] = {
        {KEY_LEFT, 0, EDIT_LEFT},
        {KEY_RIGHT, 0, EDIT_RIGHT},
        {KEY_HOME, 0, EDIT_START},
        {KEY_END, 0, EDIT_END},
        {KEY_BACKSPACE, 0, EDIT_CUT_BEFORE},
        {KEY_DELETE, 0, EDIT_CUT_AFTER},
        {'b', MODIFIER_CTRL, EDIT_LEFT},
        {'f', MODIFIER_CTRL, EDIT_RIGHT},
        {'a', MODIFIER_CTRL, EDIT_START},
        {'e', MODIFIER_CTRL, EDIT_END},
        {'h', MODIFIER_CTRL, EDIT_CUT_BEFORE},
        {'d', MODIFIER_CTRL, EDIT_CUT_AFTER},
        {'w', MODIFIER_CTRL, EDIT_CUT_WORD},
        {'u', MODIFIER_CTRL, EDIT_CUT_TO_START},
        {'k', MODIFIER_CTRL, EDIT_CUT_TO_END},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (rows[i].key != input->key) continue;
        if (rows[i].modifiers != (input->modifiers & MODIFIER_CTRL)) continue;
        *op = rows[i].op;
        return true;
    }
    return false;
}

bool keys_are_typing(const App *app)
{
    return app_terminal_has_focus(app) || tab_events_has_focus(app);
}

void keys_press(App *app, const Input *input)
{
    app->ui.message[0] = '\0';
    app->dirty = true;
    if (remark_key(app, input) || tab_events_key(app, input)) return;
    if (app->ui.menu_open && menu_key(app, input->key)) return;
    if (input->modifiers & MODIFIER_CTRL) {
        if (input->key == 'z') hand_undo(app);
        if (input->key == 'q' || input->key == 'c') app->quit = true;
        return;
    }
    if (question_key(app, input->key) || digit_key(app, input) || arrow_key(app, input) ||
        time_key(app, input) || view_key(app, input))
        return;
    if (input->key == KEY_DELETE)
        fault_message(app, input->modifiers & MODIFIER_SHIFT ? SIM_SEC : 0);
    else action_key(app, input->key, app->ui.selected);
}

static bool is_digit(uint32_t key)
{
    return key >= '0' && key <= '9';
}

/* The key that a text stands for, on whatever keyboard it was typed: the character itself, which
 * Shift or AltGr may have made. Only letters and digits know Shift as something of their own. */
Input keys_typed(const Input *input)
{
    Input press = {.kind = INPUT_KEY, .at = input->at};
    uint32_t typed = (unsigned char)input->text[0];
    uint32_t shift = input->modifiers & MODIFIER_SHIFT;
    bool is_upper = typed >= 'A' && typed <= 'Z';
    if (typed >= 0x80 || input->text[1] != '\0') return press;
    press.key = is_upper ? typed - 'A' + 'a' : typed;
    if (is_upper || (typed >= 'a' && typed <= 'z')) press.modifiers = shift;
    if (input->is_keypad) press.key = input->key;
    else if (shift && is_digit(input->key) && !is_digit(typed)) {
        press.key = input->key;
        press.modifiers = shift;
    }
    return press;
}

void keys_type(App *app, const Input *input)
{
    if (remark_text(app, input->text) || tab_events_text(app, input->text)) return;
    Input press = keys_typed(input);
    if (press.key != KEY_NONE) keys_press(app, &press);
}
