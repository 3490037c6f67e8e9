/* controls.c -- lists the buttons of the run screen and the texts beside them, for the window and the browser. */
#include "viz/screens/run/parts.h"

#include "sim/analysis/branch/alternatives.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/figure.h"
#include "viz/screens/run/menu.h"

#include <string.h>

static const Model *model_of(const RunScreen *screen)
{
    return screen->source->model;
}

static ContentItem *add_menu(Content *content, const char *label, MenuKind kind)
{
    ContentItem *item = content_add_button(content, label, RUN_MENU, kind);
    item->kind = CONTENT_MENU;
    return item;
}

/* --- the header --- */

/* The window of a phone has room for four buttons, and the menu More has the others. A page decides that itself. */
static bool is_narrow(const RunScreen *screen)
{
    return run_screen_is_upright(screen) && !surface_is_bare(screen->surface);
}

void controls_add_setup(const RunScreen *screen, Content *content)
{
    if (screen->setup[0])
        add_menu(content, is_narrow(screen) ? "Setup" : screen->setup, MENU_SETUP);
}

void controls_add_actions(const RunScreen *screen, Content *content)
{
    content_add_switch(content, "Cut", RUN_CUT_MODE, screen->cut.is_choosing ? CUT_CANCEL : 0,
                       screen->cut.is_choosing);
    if (!is_narrow(screen)) content_add_button(content, "Add a node", RUN_ADD_NODE, 0);
    content_add_button(content, "Undo", screen->can_undo ? RUN_UNDO : 0, 0);
    add_menu(content, "More", MENU_CLUSTER);
}

static void add_editors(const RunScreen *screen, Content *content)
{
    if (screen->script.has_script)
        content_add_switch(content, "Script", RUN_TOGGLE_SCRIPT, 0,
                           screen->ui->has_panel && screen->ui->dock == DOCK_SOURCE);
    content_add_switch(content, "Terminal", RUN_TOGGLE_TERMINAL, 0,
                       run_screen_has_terminal(screen));
}

void controls_add_panels(const RunScreen *screen, Content *content)
{
    if (!screen->lab && !is_narrow(screen)) add_editors(screen, content);
    content_add_switch(content, "Details", RUN_TOGGLE_DETAILS, 0,
                       screen->ui->has_panel && details_is_tab(screen->ui->dock));
}

FigureText controls_state(const RunScreen *screen)
{
    TraceRecord record;
    const Model *model = model_of(screen);
    const char *zoom = cluster_zoom_title(&screen->figure.still);
    const RequestPath *path = screen->request.path;
    if (screen->request.is_open)
        return figure_text(trace_text(path && path->is_estimate ? "estimated, not simulated"
                                      : screen->request.later
                                          ? "on a copy, shown as the last attempt found it"
                                          : "on a copy; the run does not change"));
    if (zoom) return figure_text(trace_text(zoom));
    if (screen->is_paused_lesson) return (FigureText){"Lesson paused"};
    if (model->state.step_seq == 0 || screen->is_endless) return (FigureText){""};
    trace_get(model->trace, model->state.step_seq, &record);
    return figure_text(record.u.STEP.text);
}

void controls_add_request(const RunScreen *screen, Content *content)
{
    const ShownRequest *request = &screen->request;
    content_add_switch(content, "GET", RUN_REQUEST_WRITE, 0, !request->is_write);
    content_add_switch(content, "SET", RUN_REQUEST_WRITE, 1, request->is_write);
    ContentItem *field = content_add(content, CONTENT_FIELD, trace_text("Key"));
    text_append(&field->value, "%s", request->key.chars);
    field->action = RUN_REQUEST_KEY;
    field->number = request->is_typing ? request->key.cursor + 1 : 0;
    content_add_button(content, "Done", RUN_REQUEST_DONE, 0);
}

static void add_request_options(const RunScreen *screen, Content *content)
{
    const ShownRequest *request = &screen->request;
    if (request_next_client(model_of(screen), request->client) != request->client)
        content_add_button(content, "Other client", RUN_REQUEST_CLIENT, 0);
    if (request->can_simulate) content_add_button(content, "Simulate", RUN_REQUEST_SIMULATE, 0);
    if (request->can_follow)
        content_add_button(content, is_narrow(screen) ? "Its move" : "Watch this slot move",
                           RUN_REQUEST_FOLLOW, 0);
}

/* Free play seldom stands still, so there the button pauses it. */
static void add_request_button(const RunScreen *screen, Content *content)
{
    const UiState *ui = screen->ui;
    if (run_screen_offers_request(screen) && !ui->is_simplified &&
        (ui->paused || (screen->is_endless && !ui->is_served)))
        content_add_button(content, is_narrow(screen) ? "Request" : "Try a request", RUN_REQUEST,
                           0);
}

static void add_context(const RunScreen *screen, Content *content)
{
    if (screen->request.is_open) {
        add_request_options(screen, content);
    } else if (live_figure_observer(model_of(screen), screen->ui) != HOST_NONE) {
        content_add_button(content, "Back to the truth", RUN_TRUTH, 0)->mark = CONTENT_PRIMARY;
    } else if (screen->followed.count > 0 || cluster_zoom_title(&screen->figure.still)) {
        add_request_button(screen, content);
        content_add_button(content, "Zoom out", RUN_ZOOM, 0)->mark = CONTENT_PRIMARY;
    } else if (run_screen_is_end(screen)) {
        if (!screen->is_paused_lesson && !screen->next_step.action)
            content_add_button(content, "Play with this cluster", LESSON_PLAY, 0);
        if (screen->alternatives && screen->alternatives->status == ALTERNATIVES_COSTLY)
            content_add_button(content, "Try changes", LESSON_CHOOSE, 1);
        else if (screen->alternatives && !screen->lists_changes &&
                 alternatives_shown(screen->alternatives, 0))
            content_add_button(content, "Show changes", LESSON_CHOOSE, 1)->mark = CONTENT_PRIMARY;
    } else {
        add_request_button(screen, content);
        stage_buttons_add(screen, content);
        if (screen->setup[0] && screen->is_restored && !run_screen_is_upright(screen))
            content_add_button(content, "Start over", RUN_SETUP_START, SETUP_UNCHANGED);
    }
}

/* The next safe step comes last, so that it is the one that remains if the row is too short. */
void controls_add_context(const RunScreen *screen, Content *content)
{
    const OfferedStep *step = &screen->next_step;
    uint32_t first = content->items.count;
    if (cut_is_active(&screen->cut)) return;
    add_context(screen, content);
    if (!step->action || screen->request.is_open || screen->ui->lens != LENS_TRUTH) return;
    for (uint32_t i = first; i < content->items.count; i++)
        content->items.items[i].mark = CONTENT_UNMARKED;
    content_add_button(content, step->label, step->action, step->argument)->mark = CONTENT_PRIMARY;
}

void run_screen_add_views(const RunScreen *screen, Content *content)
{
    uint32_t zoom;
    content_add_switch(content, "Messages", RUN_TOGGLE_MESSAGES, 0, !screen->hides_protocol);
    if (screen->ui->question_open) controls_add_context(screen, content);
    if (!screen->is_zoomed && cluster_zoom_default(&screen->figure.still, &zoom))
        content_add_button(content, "Zoom in", RUN_ZOOM, 0);
    else if (screen->is_endless && !screen->ui->has_panel)
        content_add_switch(content, "Stored keys", RUN_TOGGLE_DATA, 0, screen->shows_data);
    if (run_screen_has_terminal(screen))
        content_add_switch(content, "Addresses", RUN_TOGGLE_COMMANDS, 0,
                           screen->figure.terminal != NULL);
    if (is_narrow(screen)) add_editors(screen, content);
}

/* --- the transport --- */

static bool has_zones(const Model *model)
{
    const HostState *hosts = model->state.hosts.items;
    for (uint32_t host = 1; host < model->hosts.count; host++) {
        if (hosts[host].status != PROCESS_NEVER && strcmp(hosts[host].zone, hosts[0].zone) != 0)
            return true;
    }
    return false;
}

void controls_add_cut(const RunScreen *screen, Content *content)
{
    bool is_ready = cut_is_ready(&screen->cut, model_of(screen));
    content_add_button(content, "Cancel", RUN_CUT_MODE, CUT_CANCEL);
    content_add_switch(content, "One direction", RUN_CUT_ONE_WAY, 0, screen->cut.is_one_way);
    if (has_zones(model_of(screen))) add_menu(content, "Zone", MENU_ZONES);
    content_add_button(content, "Cut now", is_ready ? RUN_CUT : 0, 0)->mark =
        is_ready ? CONTENT_PRIMARY : CONTENT_UNMARKED;
}

bool run_screen_offers_next_lesson(const RunScreen *screen)
{
    return run_screen_is_end(screen) && !screen->is_paused_lesson && screen->has_next_lesson;
}

FigureText run_speed_name(int64_t permille)
{
    FigureText name = {"Auto"};
    if (permille == 1000) return (FigureText){"Real time"};
    if (permille > 1000) snprintf(name.chars, sizeof(name.chars), "×%d", (int)(permille / 1000));
    else if (permille > 0) snprintf(name.chars, sizeof(name.chars), "1/%d", (int)(1000 / permille));
    return name;
}

/* The steps of one slot's migration, and a step without duration, are still pictures that follow each other. */
static bool shows_stills(const RunScreen *screen)
{
    if (screen->lab) return false;
    return run_screen_slot(screen) ||
           (!screen->is_endless && screen->step + 1 < screen->steps.count &&
            walk_step_is_instant(&screen->steps.items[screen->step]));
}

FigureText controls_speed(const RunScreen *screen)
{
    const UiState *ui = screen->ui;
    FigureText text = run_speed_name(ui->speed_permille);
    double limit = screen->cpu_limit;
    if (ui->paused || ui->question_open) return text;
    if (shows_stills(screen))
        return figure_text(trace_text(is_narrow(screen) ? "Steps" : "Step by step"));
    if (limit > 0 && is_narrow(screen)) return (FigureText){"CPU limit"};
    if (limit >= 1) snprintf(text.chars, sizeof(text.chars), "CPU limit: ×%.0f", limit);
    else if (limit > 0)
        snprintf(text.chars, sizeof(text.chars), "CPU limit: 1/%.*f", limit > 0.5, 1 / limit);
    else if (ui->speed_permille == 0 && screen->speed > 0 && screen->speed < 0.8)
        return figure_text(trace_text(is_narrow(screen) ? "Slow" : "Slow motion"));
    return text;
}

void controls_add_speed(const UiState *ui, const char *label, Content *content)
{
    if (!ui->is_served) add_menu(content, label, MENU_SPEED);
}

void controls_add_steps(const RunScreen *screen, Content *content)
{
    ContentItem *next = NULL;
    if (screen->is_paused_lesson) {
        next = content_add_button(content,
                                  screen->is_paused_lab ? "Back to the lab" : "Back to the lesson",
                                  LESSON_ALL_LESSONS, 0);
    } else if (screen->ui->is_simplified) {
        next = content_add_button(
            content, screen->has_next_lesson ? "Take the tour" : "Start the course", RUN_LEAVE, 0);
    } else if (screen->is_endless || screen->setup[0]) {
        bool is_past = model_of(screen)->time + (screen->ui->paused ? 0 : RUN_TRAIL_MAX) <
                       screen->ui->known_to;
        content_add_button(content, "Go to now", is_past ? LESSON_GO_TO : 0, -1);
        return;
    } else {
        content_add_button(content, "Back", LESSON_BACK, 0)->kind = CONTENT_BACK;
        const char *label = screen->ui->question_open ? "Skip" : "Next";
        if (run_screen_offers_next_lesson(screen))
            next = content_add_button(content, "Next lesson", LESSON_NEXT, 0);
        else if (run_screen_is_end(screen))
            next = content_add_button(content, "Replay", RUN_REPLAY, 0);
        else next = content_add_button(content, label, LESSON_NEXT, 0);
    }
    next->kind = CONTENT_NEXT;
    next->mark = CONTENT_PRIMARY;
}

FigureText controls_clock(const RunScreen *screen)
{
    const WalkStep *step = &screen->steps.items[screen->step];
    int64_t speed = screen->ui->speed_permille;
    bool is_short = step->end.time - step->begin.time < SIM_SEC / 2 &&
                    screen->step + 1 < screen->steps.count && !screen->is_endless;
    bool is_crawling =
        screen->is_endless && !screen->ui->paused && screen->speed > 0 && screen->speed <= 0.1;
    bool is_exact =
        is_short || is_crawling || run_screen_slot(screen) || (speed > 0 && speed <= 100);
    bool is_slowed = screen->protocol.model && protocol_is_in_wave(&screen->protocol);
    FigureText text;
    snprintf(text.chars, sizeof(text.chars), "%.*f s",
             run_screen_is_upright(screen) ? 1
             : is_slowed                   ? 4
             : is_exact                    ? 3
                                           : 1,
             (double)model_of(screen)->time / 1e9);
    return text;
}
