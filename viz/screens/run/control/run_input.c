/* run_input.c -- the keys and the buttons of the run screen; see run.h. */
#include "viz/app/app.h"

#include "viz/screens/run/control/end_trials.h"
#include "viz/screens/lesson/control/look_ahead.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/requests.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/figures/cluster/figure.h"
#include "viz/scene/panel.h"

#define NUDGE_MS 100

/* The rows of actions without a key match no key, and are not listed. */
const Binding fault_keys[] = {
#define USER_ACTION(NAME, key, place, targets, condition, label, ...) {{key}, RUN_##NAME, 0, label},
#include "viz/scene/actions.def"
#undef USER_ACTION
    {{0}, 0, 0, NULL}};

const Binding select_keys[] = {
    {{KEY_TAB}, RUN_SELECT_NEXT, 1, "Select the next node"},
    {{KEY_SHIFT | KEY_TAB}, RUN_SELECT_NEXT, -1, "Select the previous node"},
    {{0}, 0, 0, NULL}};

const Binding panel_keys[] = {{{'t'}, RUN_TOGGLE_TERMINAL, 1, "Type in the terminal"},
                              {{'d', 'v'}, RUN_TOGGLE_DETAILS, 0, "Open or close Details"},
                              {{0}, 0, 0, NULL}};

const Binding presenter_keys[] = {{{'b', '.'}, SHELL_BLANK, 0, "Blank the screen"},
                                  {{'m'}, LESSON_STILL, 0, "Turn motion off or on"},
                                  {{0}, 0, 0, NULL}};

static const Binding keys[] = {
    {{' '}, RUN_TOGGLE_PAUSE, 0, "Pause or play"},
    {{KEY_RIGHT, KEY_DOWN, KEY_PAGE_DOWN}, LESSON_NEXT, 0, "Next step"},
    {{KEY_LEFT, KEY_UP, KEY_PAGE_UP}, LESSON_BACK, 0, "Previous step"},
    {{KEY_SHIFT | KEY_RIGHT}, RUN_NUDGE, NUDGE_MS, "Forward by 100 ms"},
    {{KEY_SHIFT | KEY_LEFT}, RUN_NUDGE, -NUDGE_MS, "Back by 100 ms"},
    {{']'}, RUN_EVENT, 1, "Next important event"},
    {{'['}, RUN_EVENT, -1, "Previous important event"},
    {{KEY_HOME}, LESSON_GO_TO, 0, "Go to the start"},
    {{KEY_END}, LESSON_GO_TO, -1, "Go to the end, or to the present"},
    {{'+', '='}, RUN_FASTER, 1, "Faster"},
    {{'-'}, RUN_FASTER, -1, "Slower"},
    {{KEY_RETURN}, RUN_CONFIRM, 0, "Replay the step; in a cut, add the node"},
    {{KEY_DIGITS}, LESSON_CHOOSE, 0, "Answer, or open a change"},
    {{'o'}, RUN_REQUEST, 0, "Try a request; then GET or SET"},
    {{'/'}, RUN_REQUEST_KEY, 0, "Type the key of a request"},
    {{'a'}, LESSON_HANDS, 0, "Enter a show of hands"},
    {{'n'}, RUN_TOGGLE_MESSAGES, 0, "Turn messages off or on"},
    {{'z'}, RUN_ZOOM, 0, "Zoom in or out"},
    {{KEY_CTRL | 'z'}, RUN_UNDO, 0, "Undo your last action"},
    {{KEY_DELETE}, RUN_MESSAGE_FAULT, 0, "Drop the selected message"},
    {{KEY_SHIFT | KEY_DELETE}, RUN_MESSAGE_FAULT, (int32_t)SIM_SEC, "Delay it by 1 s"},
    {{'s'}, RUN_TOGGLE_SCRIPT, 0, "Open or close the script"},
    {{KEY_CTRL | 's'}, RUN_SAVE_SCRIPT, 0, "Save the run as a scenario"},
    {{KEY_SHIFT | 'd'}, DOCK_ACTION_NEXT_TAB, 0, "Next tab of Details"},
    {{KEY_SHIFT | KEY_DOWN}, DOCK_ACTION_SCROLL, 1, "Scroll the side panel down"},
    {{KEY_SHIFT | KEY_UP}, DOCK_ACTION_SCROLL, -1, "Scroll the side panel up"},
    {{0}, 0, 0, NULL}};

/* --- time --- */

static void toggle_pause(App *app)
{
    app->run.wanted = 0;
    if (app->run.wants_time) run_seek(app, SIM_TIME_MAX);
    if (app->ui.question_open) play_pass_over(app);
    else if (run_screen_episode(&app->run.screen)->kind == EPISODE_END) run_play_step(app, 0);
    else play_pause(app);
}

static void go_to_event(App *app, int direction)
{
    uint64_t seq = model_interesting(&app->model, app->model.state.seq, direction);
    app->ui.paused = true;
    if (seq > 0 && seq <= tabs_last_record(app)) run_seek_record(app, seq);
    else
        app_message(app, direction > 0 ? "There is no later event yet."
                                       : "This is the start of the run.");
}

static bool move_in_time(App *app, Hit hit)
{
    uint32_t step = run_step(app);
    int64_t nudged = (int64_t)app->time + hit.argument * (int64_t)SIM_MS;
    const SlotWalk *followed = &app->run.screen.followed;
    if (followed->count > 0 && (hit.action == LESSON_NEXT || hit.action == LESSON_BACK)) {
        app->ui.paused = true;
        run_follow_step(app, hit.action == LESSON_NEXT ? followed->shown + 1 : followed->shown - 1);
        return true;
    }
    bool goes_on = hit.action == RUN_TOGGLE_PAUSE || hit.action == LESSON_NEXT;
    if (goes_on && app->ui.question_open && !look_ahead_may_skip(app)) return true;
    switch (hit.action) {
    case RUN_TOGGLE_PAUSE: toggle_pause(app); break;
    case LESSON_NEXT:
        if (run_screen_offers_next_lesson(&app->run.screen))
            app->lesson.request = REQUEST_NEXT_LESSON;
        else run_go_to(app, step + 1, false);
        break;
    case LESSON_BACK: run_go_to(app, step - (step > 0), false); break;
    case LESSON_GO_TO: run_go_to(app, (uint32_t)hit.argument, false); break;
    case RUN_REPLAY: run_play_step(app, 0); break;
    case RUN_EVENT: go_to_event(app, (int)hit.argument); break;
    case RUN_NUDGE:
        app->ui.paused = true;
        if (app->run.screen.is_endless && hit.argument > 0) run_reach(app, (SimTime)nudged);
        else run_scrub(app, nudged > 0 ? (SimTime)nudged : 0);
        break;
    case RUN_FASTER:
    case RUN_SPEED:
        if (app->ui.is_served)
            app_message(app, "The speed is fixed while real clients are served.");
        else
            app->ui.speed_permille =
                hit.action == RUN_SPEED
                    ? hit.argument
                    : menu_next_speed(app->ui.speed_permille, (int)hit.argument);
        break;
    default: return false;
    }
    return true;
}

/* --- the side panel --- */

/* Returns the host if it runs, and otherwise a running node of its shard, which has seen what followed. */
static HostId running_in_shard(const Model *model, HostId host)
{
    for (uint32_t i = 0;
         host < model->hosts.count && !panel_is_running(model, host) && i < model->hosts.count;
         i++) {
        if (model->hosts.items[i].shard == model->hosts.items[host].shard &&
            state_runs_node(&model->state.hosts.items[i]))
            return (HostId)i;
    }
    return host;
}

void run_show_panel(App *app, DockTab tab)
{
    UiState *ui = &app->ui;
    if (ui->dock != tab) ui->dock_first = 0;
    if (details_is_tab(tab)) app->run.details_tab = tab;
    /* These tabs are about one node, so they begin with the one that the user has changed last. */
    HostId subject = running_in_shard(&app->model, app->run.screen.figure.subject);
    if ((tab == DOCK_LOG || tab == DOCK_SEQUENCE || tab == DOCK_TABLE) &&
        ui->selected == HOST_NONE && !app->want_select && subject < app->model.hosts.count)
        app_select(app, subject);
    ui->dock = tab;
    ui->has_panel = app->dirty = true;
}

/* A lab always has a panel, so closing Details shows its terminal. */
static void close_panel(App *app)
{
    app->ui.has_panel = false;
    app->ui.chosen_message = 0;
    app_terminal_focus(app, false);
    if (lab_is_shown(app)) app_terminal_open(app);
}

static void toggle_panel(App *app, DockTab tab)
{
    DockTab open = app->ui.dock;
    if (app->ui.has_panel && (open == tab || (details_is_tab(open) && details_is_tab(tab))))
        close_panel(app);
    else if (tab == DOCK_CONSOLE) app_terminal_open(app);
    else if (!lab_conceals(app)) run_show_panel(app, tab);
}

static void show_next_tab(App *app)
{
    uint32_t index = 0;
    while (details_tab_at(index) != app->run.details_tab) index++;
    if (app->ui.has_panel && details_is_tab(app->ui.dock)) index++;
    run_show_panel(app, details_tab_at(details_tab_at(index) == DOCK_COUNT ? 0 : index));
}

static bool use_panel(App *app, Hit hit)
{
    switch (hit.action) {
    case RUN_TOGGLE_SCRIPT:
        if (!look_ahead_may_show_script(app)) break;
        if (!surface_is_bare(&app->lesson.screen.surface)) toggle_panel(app, DOCK_SOURCE);
        else if (app->source.script) app->lesson.request = REQUEST_EDITOR;
        break;
    case RUN_TOGGLE_DETAILS: toggle_panel(app, app->run.details_tab); break;
    case RUN_TOGGLE_TERMINAL: /* The key gives an open terminal the focus, and only the button closes it. */
        if (hit.argument) app_terminal_open(app);
        else toggle_panel(app, DOCK_CONSOLE);
        break;
    case RUN_CONNECT: app_terminal_connect(app, app->ui.selected); break;
    case RUN_INSPECT:
        if (hit.argument > 0) app_select(app, (HostId)(hit.argument - 1));
        run_show_panel(app, DOCK_INSPECTOR);
        break;
    case RUN_EXAMINE:
        app->ui.chosen_message = (uint64_t)hit.argument;
        app->ui.dock_first = 0;
        run_show_panel(app, DOCK_INSPECTOR);
        break;
    case DOCK_ACTION_NEXT_TAB: show_next_tab(app); break;
    default: return script_input_act(app, hit) || tabs_act(app, hit);
    }
    return true;
}

/* --- the stage --- */

static void select_host(App *app, HostId host, bool is_click)
{
    Cut *cut = &app->run.screen.cut;
    if (host == HOST_NONE) return;
    if (cut->is_choosing && is_click) cut_toggle(cut, host);
    else if (cut->is_choosing || lab_is_shown(app)) app_select(app, host);
    else menu_open_host(app, host);
}

/* The key that begins a cut also carries it out, once a side is chosen. */
static void toggle_cut(App *app, bool cancels)
{
    Cut *cut = &app->run.screen.cut;
    bool was_choosing = cut->is_choosing;
    if (was_choosing && !cancels && cut_is_ready(cut, &app->model)) {
        run_command(app, (RunCommand){RUN_CUT, HOST_NONE, 0});
        return;
    }
    run_leave_end_card(app);
    cut_clear(cut);
    cut->is_choosing = !was_choosing;
    app->ui.has_choice = false;
    app->ui.lens = LENS_TRUTH;
}

static void confirm(App *app)
{
    Cut *cut = &app->run.screen.cut;
    if (!cut->is_choosing) run_play_step(app, run_step(app));
    else if (app->ui.selected < app->model.hosts.count) cut_toggle(cut, app->ui.selected);
}

static void toggle_zoom(App *app)
{
    RunScreen *screen = &app->run.screen;
    if (screen->followed.count > 0) run_stop_following(app);
    else
        screen->is_zoomed =
            !screen->is_zoomed && cluster_zoom_default(app_still(app), &screen->zoom);
}

static void show_view(App *app)
{
    UiState *ui = &app->ui;
    bool is_client = app->model.state.hosts.items[ui->selected].status == PROCESS_NEVER;
    if (!is_client && !panel_is_running(&app->model, ui->selected)) {
        run_notify(app, "*%s* is down, so it has no view.", panel_host(&app->model, ui->selected));
        return;
    }
    ui->lens = is_client ? LENS_CLIENT : LENS_NODE;
    app->run.has_jumped = true;
    if (!is_client && !ui->has_panel) run_show_panel(app, DOCK_INSPECTOR);
}

static bool use_stage(App *app, Hit hit)
{
    RunScreen *screen = &app->run.screen;
    switch (hit.action) {
    case RUN_SELECT: select_host(app, (HostId)hit.argument, true); break;
    case RUN_SELECT_NEXT: select_host(app, menu_next_host(app, (int)hit.argument), false); break;
    case RUN_MENU: menu_open(app, (MenuKind)hit.argument); break;
    case RUN_CUT_MODE: toggle_cut(app, hit.argument == CUT_CANCEL); break;
    case RUN_CUT_ONE_WAY: screen->cut.is_one_way = !screen->cut.is_one_way; break;
    case RUN_CUT_ZONE: cut_toggle_zone(&screen->cut, &app->model, (HostId)hit.argument); break;
    case RUN_CONFIRM: confirm(app); break;
    case RUN_ZOOM: toggle_zoom(app); break;
    case RUN_VIEW: show_view(app); break;
    case RUN_TRUTH: app->ui.lens = LENS_TRUTH; break;
    case RUN_LEAVE:
        app->lesson.request =
            app->lesson.screen.course.next_title[0] ? REQUEST_NEXT_LESSON : REQUEST_ALL_LESSONS;
        break;
    case RUN_TOGGLE_MESSAGES: app->shell->hides_messages = !app->shell->hides_messages; break;
    case RUN_TOGGLE_DATA: screen->shows_data = !screen->shows_data; break;
    case RUN_TOGGLE_COMMANDS: screen->shows_commands = !screen->shows_commands; break;
    case LESSON_STILL: app->shell->is_still = !app->shell->is_still; break;
    default: return false;
    }
    return true;
}

static void begin_note(App *app)
{
    edit_clear(&app->remark);
    app->ui.remark = &app->remark;
}

void run_perform(App *app, Hit hit)
{
    ViewAction action = (ViewAction)hit.action;
    app->dirty = true;
    if (app->run.screen.is_frozen) return;
    if (user_action_needs_host(action) && app->ui.selected >= app->model.hosts.count &&
        !hit.argument) {
        app_message(app, "Select a node first: click it, or press Tab.");
        return;
    }
    if (request_input_act(app, hit) || use_panel(app, hit) || use_stage(app, hit) ||
        lab_is_shown(app) || move_in_time(app, hit))
        return;
    if (action == LESSON_CHOOSE && !app->ui.question_open)
        end_trials_choose(app, (uint32_t)hit.argument);
    else if (action == LESSON_CHOOSE) play_answer(app, (int)hit.argument);
    else if (action == LESSON_HANDS) question_begin_tally(app);
    else if (action == LESSON_ALL_LESSONS) lesson_return(app);
    else if (action == LESSON_WORK) learner_act(app, (uint32_t)hit.argument);
    else if (action == RUN_BRANCH) what_if_ask(app, app->time);
    else if (action == RUN_SETUP_START) free_play_start(app, hit.argument == SETUP_UNCHANGED);
    else if (action == RUN_ADD_NOTE && !app->ui.remark) begin_note(app);
    else if (action != RUN_NOTHING && action != RUN_SCRUB)
        run_command(app, (RunCommand){action, app->ui.selected, hit.argument});
}

/* --- the screen --- */

static bool type_note(App *app, const Input *input)
{
    if (!app->ui.remark) return false;
    if (input->kind != INPUT_KEY || input->key != KEY_RETURN)
        return app_edit_line(app, &app->remark, input);
    app->ui.remark = NULL;
    if (app->remark.size > 0) run_command(app, (RunCommand){RUN_ADD_NOTE, HOST_NONE, 0});
    return true;
}

bool run_screen_input(void *app, Shell *shell, const Input *input)
{
    (void)shell;
    return type_note(app, input) || request_input_type(app, input) ||
           script_input_type(app, input) || app_terminal_input(app, input) ||
           tab_events_input(app, input) || question_key(app, binding_key(input)) ||
           run_use_mouse(app, input);
}

bool run_screen_back(void *self)
{
    App *app = self;
    UiState *ui = &app->ui;
    RunScreen *screen = &app->run.screen;
    bool has_own_panel = lab_is_shown(app) && ui->dock == DOCK_CONSOLE;
    app->run.gesture = GESTURE_NONE;
    if (ui->remark) ui->remark = NULL;
    else if (screen->script.is_naming) {
        screen->script.is_naming = false;
        text_clear(&screen->script.notice);
    } else if (cut_is_active(&screen->cut)) cut_clear(&screen->cut);
    else if (ui->has_choice) ui->has_choice = screen->is_carrying = false;
    else if (screen->request.is_typing) screen->request.is_typing = false;
    else if (screen->request.is_open) screen->request.is_open = false;
    else if (ui->lens != LENS_TRUTH) ui->lens = LENS_TRUTH;
    else if (screen->is_zoomed || screen->followed.count > 0) toggle_zoom(app);
    else if (ui->has_panel && !has_own_panel) close_panel(app);
    else if (lab_is_shown(app)) return false;
    else if (!screen->is_paused_lesson) return script_input_takes_escape(app);
    else lesson_return(app);
    return true;
}

void run_screen_draw(void *self, Shell *shell)
{
    App *app = self;
    app_begin_frame(app);
    run_frame(app);
    Transform to_window = app->run.screen.to_window;
    bool is_phone = run_screen_is_upright(&app->run.screen);
    Rect margin =
        lab_is_shown(app) ? LESSON_MARGIN : (Rect){0, is_phone ? 6 : 10, is_phone ? 28 : 32, 32};
    shell->drawn = (ScreenFrame){&app->list, &app->lesson.screen.surface.hits,
                                 transform_rect(to_window, margin)};
}

static void act(void *app, Shell *shell, Hit hit)
{
    (void)shell;
    run_perform(app, hit);
}

const ScreenKind run_screen_kind = {
    .title = "A run",
    .keys = {keys, select_keys, fault_keys, panel_keys, presenter_keys, quit_keys},
    .unfocused = {RUN_SELECT, RUN_SCRUB, RUN_NOTHING},
    .frame = run_screen_draw,
    .input = run_screen_input,
    .act = act,
    .back = run_screen_back,
    .may_leave = script_input_may_leave,
    .work = app_work};
