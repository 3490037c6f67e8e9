/* mouse.c -- what the mouse does: choosing, scrubbing, drawing walls, the menu, scrolling. */
#include "viz/app/app.h"

#include "viz/app/actions.h"
#include "viz/app/keys.h"
#include "viz/app/terminal.h"
#include "viz/panels/card/card.h"
#include "viz/panels/dock/dock.h"
#include "viz/panels/slots/panel.h"
#include "viz/panels/timeline/timeline.h"
#include "viz/screens/run/screen.h"

static bool inside(Rect rect, Point at)
{
    return at.x >= rect.x && at.y >= rect.y && at.x < rect.x + rect.w && at.y < rect.y + rect.h;
}

/* The time under a point of the timeline's plot. */
static SimTime time_at(const App *app, const Layout *layout, Point at)
{
    float left, right;
    scene_timeline_span(layout, &app->ui, &left, &right);
    double part = (double)(at.x - left) / (double)(right - left);
    if (part < 0) part = 0;
    if (part > 1) part = 1;
    return app->ui.view_from + (SimTime)(part * (double)(app->ui.view_to - app->ui.view_from));
}

static void go_to(App *app, SimTime time)
{
    app->ui.paused = true;
    app->ui.timeline_focus = true;
    play_jump(app, time);
}

/* A label stands for one moment; elsewhere a px of the plot is some milliseconds wide. */
static void timeline_click(App *app, const Layout *layout, Point at)
{
    SimTime moment =
        scene_timeline_moment_at(&app->model, &app->lanes, &app->ui, layout, &app->metrics, at);
    go_to(app, moment != SIM_TIME_NEVER ? moment : time_at(app, layout, at));
}

/* --- the menu --- */

static void menu_click(App *app, const Input *input)
{
    MenuRow rows[MENU_ROWS_MAX];
    int row = scene_menu_at(&app->model, &app->ui, input->at);
    uint32_t count = scene_menu_rows(&app->model, &app->ui, rows);
    app->ui.menu_open = false;
    if (row < 0 || (uint32_t)row >= count || !rows[row].enabled) return;
    if (app->ui.menu_host != HOST_NONE) app->ui.selected = app->ui.menu_host;
    keys_click(app, rows[row].key);
}

/* Of a node; beside all of them, of the run. */
static void open_menu(App *app, const Input *input, const Layout *layout)
{
    MenuRow rows[MENU_ROWS_MAX];
    if (!inside(layout->stage, input->at)) return;
    app->ui.menu_host = stage_host_at(&app->plan, input->at);
    if (app->ui.menu_host != HOST_NONE) app->ui.selected = app->ui.menu_host;
    app->ui.menu_open = scene_menu_rows(&app->model, &app->ui, rows) > 0;
    app->ui.menu_at = input->at;
    app->ui.menu_row = 0;
}

/* --- slots --- */

/* Chosen slots are taken along; anywhere else in the map a new choice begins. */
static void slots_down(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    int slot = scene_slot_at(layout, ui, &app->model, input->at);
    ui->carrying = scene_choice_is_at(layout, ui, &app->model, &app->metrics, input->at);
    if (slot < 0 && !ui->carrying) return;
    ui->timeline_focus = false;
    ui->choosing = !ui->carrying;
    if (ui->choosing) move_choose(app, (uint16_t)slot, (uint16_t)slot);
}

/* A click on chosen slots lets go of them. */
static void slots_up(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    bool carried = ui->carrying;
    ui->choosing = ui->carrying = false;
    if (!carried) return;
    HostId host =
        inside(layout->stage, input->at) ? stage_host_at(&app->plan, input->at) : HOST_NONE;
    if (!input->is_drag) move_choose_none(app);
    else if (host != HOST_NONE) move_to(app, host);
}

/* --- buttons --- */

/* A click opens a tab; anywhere else in the dock it keeps the one that is shown. */
static void dock_click(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    DockTab shown = scene_dock_tab(&app->model, ui);
    int tab = scene_dock_tab_at(ui, layout, &app->metrics, input->at);
    if (tab >= 0 && tab != (int)shown) ui->dock_first = 0;
    ui->dock = tab >= 0 ? (DockTab)tab : shown;
    if (tab < 0) tabs_click(app, input->at);
    ui->dock_follows = false;
    if (tab == DOCK_CONSOLE) app_terminal_open_tab(app, false);
}

/* A click chooses a node or a message; beside them begins a wall. */
static void stage_click(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    HostId host = stage_host_at(&app->plan, input->at);
    ui->chosen_message = 0;
    if (host != HOST_NONE && (input->modifiers & MODIFIER_SHIFT)) {
        tab_sequence_toggle(app, host);
        return;
    }
    if (host != HOST_NONE) app->tabs.ui.sequence.selected.count = 0;
    if (host == HOST_NONE)
        ui->chosen_message =
            scene_message_at(&app->model, ui, &app->plan, layout->stage, &app->metrics, input->at);
    if (ui->chosen_message) return;
    if (host != HOST_NONE) ui->selected = host;
    else ui->drag_from = input->at;
    ui->dragging_wall = host == HOST_NONE;
}

static void left_down(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    Rect dock = scene_dock_rect(ui, layout);
    int choice = scene_choice_at(&app->model, ui, layout, input->at);
    int heat = scene_heat_at(&app->model, ui, layout, &app->metrics, input->at);
    int hot = scene_hot_slot_at(&app->model, ui, layout, input->at);
    int button = scene_procedure_at(&app->model, ui, layout, input->at);
    uint32_t key = inside(layout->header, input->at)
                       ? scene_header_key_at(&app->model, ui, layout, &app->metrics, input->at)
                       : 0;
    if (dock.w > 0 && inside(dock, input->at)) {
        dock_click(app, input, layout);
    } else if (ui->dock_over) {
        ui->dock_over = false;
    } else if (inside(scene_dock_opener(ui, layout), input->at)) {
        ui->dock_over = true;
    } else if (key != 0) {
        keys_click(app, key);
    } else if (choice > 0) {
        play_answer(app, choice);
    } else if (button > 0) {
        procedure_press(app, button);
    } else if (inside(layout->timeline, input->at)) {
        timeline_click(app, layout, input->at);
    } else if (inside(layout->stage, input->at)) {
        stage_click(app, input, layout);
    } else if (heat >= 0) {
        keys_show_heat(app, heat);
    } else if (hot >= 0) { /* a row of the list frames its slot */
        ui->hovered_slot = hot;
        ui->slot_by_key = true;
    } else {
        slots_down(app, input, layout);
    }
}

static void on_down(App *app, const Input *input, const Layout *layout)
{
    app->ui.message[0] = '\0';
    app->tabs.ui.events.has_focus = false; /* a click takes it back */
    if (app->ui.show_keys) app->ui.show_keys = false;
    else if (app->ui.menu_open) menu_click(app, input);
    else if (input->button == BUTTON_LEFT) left_down(app, input, layout);
    else if (input->button == BUTTON_RIGHT) open_menu(app, input, layout);
}

static void on_up(App *app, const Input *input, const Layout *layout)
{
    if (input->button != BUTTON_LEFT) return;
    if (app->ui.choosing || app->ui.carrying) {
        slots_up(app, input, layout);
        return;
    }
    if (app->ui.dragging_wall && input->is_drag)
        fault_wall(app, app->ui.drag_from, input->at, (input->modifiers & MODIFIER_ALT) != 0);
    else if (app->ui.dragging_wall) app->ui.selected = HOST_NONE; /* a click beside all nodes */
    if (app->ui.selected == HOST_NONE && app->ui.lens == LENS_NODE) app->ui.lens = LENS_TRUTH;
    app->ui.dragging_wall = false;
}

/* --- moving --- */

/* Most moves change nothing that is seen; only the others ask for a frame. */
static void on_move(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    HostId hovered = HOST_NONE;
    uint64_t message = 0;
    int slot = -1;
    bool covered = ui->dock_over || ui->show_keys || ui->menu_open ||
                   inside(scene_dock_rect(ui, layout), input->at);
    if (ui->choosing)
        move_choose(app, ui->choice_from, scene_slot_near(layout, ui, &app->model, input->at));
    if (!covered && inside(layout->stage, input->at)) {
        hovered = stage_host_at(&app->plan, input->at);
        if (hovered == HOST_NONE)
            message = scene_message_at(&app->model, ui, &app->plan, layout->stage, &app->metrics,
                                       input->at);
    }
    if (!covered) slot = scene_slot_at(layout, ui, &app->model, input->at);
    bool shows = ui->hovered != HOST_NONE || ui->hovered_message != 0 ||
                 (ui->hovered_slot >= 0 && !ui->slot_by_key);
    bool will_show = hovered != HOST_NONE || message != 0 || slot >= 0;
    if (shows || will_show || ui->dragging_wall || ui->carrying) app->dirty = true;
    if (ui->menu_open) {
        int row = scene_menu_at(&app->model, ui, input->at);
        if (row >= 0 && (uint32_t)row != ui->menu_row) {
            ui->menu_row = (uint32_t)row;
            app->dirty = true;
        }
    }
    ui->mouse = input->at;
    ui->mouse_gone = false;
    ui->hovered = hovered;
    ui->hovered_message = message;
    if (slot >= 0 || !ui->slot_by_key) {
        ui->hovered_slot = slot;
        ui->slot_by_key = false;
    }
    if ((input->buttons & BUTTON_LEFT) && input->is_drag && inside(layout->timeline, input->from))
        go_to(app, time_at(app, layout, input->at));
}

void mouse_look(App *app)
{
    UiState *ui = &app->ui;
    if (ui->mouse_gone || ui->hovered == HOST_NONE) return;
    if (stage_host_at(&app->plan, ui->mouse) != ui->hovered) ui->hovered = HOST_NONE;
}

/* The wheel zooms the timeline around the mouse, and scrolls the dock. */
static void on_wheel(App *app, const Input *input, const Layout *layout)
{
    UiState *ui = &app->ui;
    if (inside(scene_dock_rect(ui, layout), input->at)) {
        ui->dock = scene_dock_tab(&app->model, ui); /* who reads it keeps it */
        ui->dock_follows = false;
        app->dirty = true;
        if (input->by.y == 0 || tabs_wheel(app, input->by.y < 0 ? 1 : -1)) return;
        if (ui->dock == DOCK_SOURCE && ui->dock_first == 0 && ui->source_line > 0)
            ui->dock_first = ui->source_line;
        bool is_newest_last =
            ui->dock == DOCK_COMMANDS || ui->dock == DOCK_LOG || ui->dock == DOCK_REQUESTS;
        bool is_down = is_newest_last ? input->by.y > 0 : input->by.y < 0;
        if (is_down) ui->dock_first += 3; /* of commands the newest stand below */
        else ui->dock_first = ui->dock_first > 3 ? ui->dock_first - 3 : 0;
    } else if (inside(layout->timeline, input->at)) {
        SimTime middle = time_at(app, layout, input->at);
        SimSpan span = ui->view_to - ui->view_from;
        SimSpan wanted = input->by.y > 0 ? span * 2 / 3 : span * 3 / 2;
        if (wanted < SIM_MS) wanted = SIM_MS;
        if (wanted > 3600 * SIM_SEC) wanted = 3600 * SIM_SEC;
        SimSpan before =
            (SimSpan)((double)(middle - ui->view_from) / (double)span * (double)wanted);
        ui->view_from = middle > before ? middle - before : 0;
        ui->view_to = ui->view_from + wanted;
        app->dirty = true;
    }
}

void mouse_input(App *app, const Input *input)
{
    Layout layout = app_layout(app);
    switch (input->kind) {
    case INPUT_MOUSE_DOWN: on_down(app, input, &layout); break;
    case INPUT_MOUSE_UP: on_up(app, input, &layout); break;
    case INPUT_MOUSE_MOVE: on_move(app, input, &layout); return;
    case INPUT_WHEEL: on_wheel(app, input, &layout); return;
    case INPUT_LEAVE:
        app->ui.mouse_gone = true;
        app->ui.hovered = HOST_NONE;
        app->ui.hovered_message = 0;
        if (!app->ui.slot_by_key) app->ui.hovered_slot = -1;
        break;
    case INPUT_NOTHING:
    case INPUT_DROP:
    case INPUT_QUIT:
    case INPUT_KEY:
    case INPUT_TEXT:
    case INPUT_RESIZE:
    case INPUT_EXPOSE: return;
    }
    app->dirty = true;
}

static void give_input(App *app, const Input *input)
{
    bool is_person =
        input->kind != INPUT_QUIT && input->kind != INPUT_RESIZE && input->kind != INPUT_EXPOSE;
    if (is_person && what_if_input(app, input)) return;
    if (is_person && app->branches) {
        branch_input(app, input);
        return;
    }
    switch (input->kind) {
    case INPUT_NOTHING:
    case INPUT_DROP: return;
    case INPUT_TEXT: keys_type(app, input); return;
    case INPUT_QUIT: app->quit = true; return;
    case INPUT_KEY: keys_press(app, input); return;
    case INPUT_MOUSE_DOWN:
    case INPUT_MOUSE_UP:
    case INPUT_MOUSE_MOVE:
    case INPUT_WHEEL:
    case INPUT_LEAVE: mouse_input(app, input); return;
    case INPUT_RESIZE:
    case INPUT_EXPOSE: app->dirty = true; return;
    }
}

void app_input(App *app, const Input *input)
{
    if (app_terminal_input(app, input)) return;
    if (app->lesson.is_shown) {
        lesson_input(app, input);
        return;
    }
    HostId selected = app->ui.selected;
    give_input(app, input);
    if (app->ui.selected != selected) app->ui.chosen_message = 0; /* one thing is chosen */
}
