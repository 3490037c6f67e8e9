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

void controls_add_setup(const RunScreen *screen, Content *content)
{
    bool is_narrow = run_screen_is_upright(screen) && !surface_is_bare(screen->surface);
    if (screen->setup[0] && !screen->ui->is_simplified)
        add_menu(content, is_narrow ? "Setup" : screen->setup, MENU_SETUP);
    if (screen->setup[0] && screen->is_restored && !run_screen_is_upright(screen))
        content_add_button(content, "Start over", RUN_SETUP_START, SETUP_UNCHANGED);
}

void controls_add_panels(const RunScreen *screen, Content *content)
{
    const UiState *ui = screen->ui;
    if (ui->is_simplified) {
        content_add_switch(content, "All controls", RUN_SHOW_ALL, 0, false);
        return;
    }
    if (screen->script.has_script && !screen->lab)
        content_add_switch(content, "Script", RUN_TOGGLE_SCRIPT, 0,
                           ui->has_panel && ui->dock == DOCK_SOURCE);
    if (!screen->lab)
        content_add_switch(content, "Terminal", RUN_TOGGLE_TERMINAL, 0,
                           run_screen_has_terminal(screen));
    content_add_switch(content, "Details", RUN_TOGGLE_DETAILS, 0,
                       ui->has_panel && details_is_tab(ui->dock));
}

FigureText controls_step_title(const RunScreen *screen)
{
    TraceRecord record;
    const Model *model = model_of(screen);
    if (model->state.step_seq == 0 || screen->is_endless) return (FigureText){""};
    trace_get(model->trace, model->state.step_seq, &record);
    return figure_text(record.u.STEP.text);
}

/* --- the stage --- */

/* A window has a row of its whole width for the buttons. A page has only that of the stage. */
static bool has_wide_row(const RunScreen *screen)
{
    return !run_screen_is_upright(screen) &&
           !(screen->ui->has_panel && surface_is_bare(screen->surface));
}

/* The meter needs the room of some buttons, which the menu More has too. A page has the meter as text. */
static bool has_meter_line(const RunScreen *screen)
{
    return screen->protocol.meter.kind != METER_NONE && !surface_is_bare(screen->surface);
}

void controls_add_views(const RunScreen *screen, Content *content)
{
    const Diagram *still = &screen->figure.still;
    uint32_t zoom;
    if (cut_is_active(&screen->cut) || run_screen_is_end(screen)) return;
    if (screen->ui->is_simplified && screen->followed.count == 0 && !cluster_zoom_title(still)) {
        bool has_tour = screen->has_next_lesson;
        content_add_button(content, has_tour ? "Take the tour" : "Start the course", RUN_LEAVE, 0)
            ->mark = CONTENT_PRIMARY;
        return;
    }
    if (has_wide_row(screen) && !screen->ui->question_open)
        content_add_switch(content, "Messages", RUN_TOGGLE_MESSAGES, 0, !screen->hides_protocol);
    if (live_figure_observer(model_of(screen), screen->ui) != HOST_NONE)
        content_add_button(content, "Back to the truth", RUN_TRUTH, 0)->mark = CONTENT_PRIMARY;
    else if (screen->followed.count > 0 || cluster_zoom_title(still))
        content_add_button(content, "Zoom out", RUN_ZOOM, 0)->mark = CONTENT_PRIMARY;
    else if (cluster_zoom_default(still, &zoom))
        content_add_button(content, "Zoom in", RUN_ZOOM, 0);
    else if (screen->is_endless && !screen->ui->has_panel &&
             (screen->shows_data || !has_meter_line(screen)))
        content_add_switch(content, "Stored keys", RUN_TOGGLE_DATA, 0, screen->shows_data);
    else if (run_screen_has_terminal(screen))
        content_add_switch(content, "Addresses", RUN_TOGGLE_COMMANDS, 0,
                           screen->figure.terminal != NULL);
    bool can_fix = user_action_is_enabled(RUN_FIX, model_of(screen), screen->ui, HOST_NONE);
    if ((screen->caption.is_harmful || can_fix) && !screen->ui->has_panel &&
        !screen->ui->question_open && !run_screen_is_upright(screen))
        content_add_button(content, "Why?", DOCK_ACTION_TAB, DOCK_WHY);
}

static bool has_zones(const Model *model)
{
    const HostState *hosts = model->state.hosts.items;
    for (uint32_t host = 1; host < model->hosts.count; host++) {
        if (hosts[host].status != PROCESS_NEVER && strcmp(hosts[host].zone, hosts[0].zone) != 0)
            return true;
    }
    return false;
}

static void add_cut_buttons(const RunScreen *screen, Content *content)
{
    bool is_ready = cut_is_ready(&screen->cut, model_of(screen));
    content_add_button(content, "Cancel", RUN_CUT_MODE, 0);
    content_add_switch(content, "One direction", RUN_CUT_ONE_WAY, 0, screen->cut.is_one_way);
    if (has_zones(model_of(screen))) add_menu(content, "Zone", MENU_ZONES);
    content_add_button(content, "Cut now", is_ready ? RUN_CUT : 0, 0)->mark =
        is_ready ? CONTENT_PRIMARY : CONTENT_UNMARKED;
}

bool run_screen_offers_next_lesson(const RunScreen *screen)
{
    return run_screen_is_end(screen) && !screen->is_paused_lesson && screen->has_next_lesson;
}

void controls_add_actions(const RunScreen *screen, Content *content)
{
    const Model *model = model_of(screen);
    if (screen->cut.is_choosing) {
        add_cut_buttons(screen, content);
        return;
    }
    /* The buttons are aligned at the right, and give way from the left. So Heal and Undo never change places. */
    bool can_heal = user_action_is_enabled(RUN_HEAL, model, screen->ui, HOST_NONE);
    bool has_few =
        screen->ui->is_simplified || (run_screen_is_upright(screen) &&
                                      (surface_is_bare(screen->surface) || has_meter_line(screen)));
    for (ViewAction listed = 0; listed < VIEW_ACTION_COUNT && !run_screen_is_end(screen);
         listed++) {
        if (!user_action_is_listed(listed, IN_MENU, model, HOST_NONE)) continue;
        ViewAction action = listed;
        if (listed == RUN_REBALANCE &&
            user_action_is_enabled(RUN_FIX, model, screen->ui, HOST_NONE))
            action = RUN_FIX; /* redis-cli refuses to rebalance while a slot is open */
        bool is_enabled = user_action_is_enabled(action, model, screen->ui, HOST_NONE);
        bool stays =
            action == RUN_HEAL ? can_heal || !has_few : action == RUN_CUT_MODE && !can_heal;
        if ((has_meter_line(screen) || has_few) && !stays) continue;
        content_add_button(content, user_action_label(action, model, HOST_NONE),
                           is_enabled ? (int)action : 0, 0);
    }
    if (run_screen_is_end(screen) && screen->alternatives &&
        screen->alternatives->status == ALTERNATIVES_COSTLY)
        content_add_button(content, "Try changes", LESSON_CHOOSE, 1);
    if (run_screen_offers_next_lesson(screen))
        content_add_button(content, "Play with this cluster", LESSON_PLAY, 0);
    content_add_button(content, "Undo", screen->can_undo ? RUN_UNDO : 0, 0);
    if (!screen->ui->is_simplified) add_menu(content, "More", MENU_CLUSTER);
}

/* --- the transport --- */

FigureText run_speed_name(int64_t permille)
{
    FigureText name = {"Auto"};
    if (permille == 1000) return (FigureText){"Real time"};
    if (permille > 1000) snprintf(name.chars, sizeof(name.chars), "×%d", (int)(permille / 1000));
    else if (permille > 0) snprintf(name.chars, sizeof(name.chars), "1/%d", (int)(1000 / permille));
    return name;
}

void controls_add_speed(const UiState *ui, Content *content)
{
    int64_t speed = ui->speed_permille;
    if (!ui->is_served)
        add_menu(content, speed == 0 ? "Auto speed" : run_speed_name(speed).chars, MENU_SPEED);
}

void controls_add_steps(const RunScreen *screen, Content *content)
{
    ContentItem *next = NULL;
    if (screen->is_paused_lesson) {
        next = content_add_button(content,
                                  screen->is_paused_lab ? "Back to the lab" : "Back to the lesson",
                                  LESSON_ALL_LESSONS, 0);
    } else if (run_screen_is_end(screen)) {
        content_add_button(content, "Replay", RUN_REPLAY, 0)->kind = CONTENT_BACK;
        next = run_screen_offers_next_lesson(screen)
                   ? content_add_button(content, "Next lesson", LESSON_NEXT, 0)
                   : content_add_button(content, "Play with this cluster", LESSON_PLAY, 0);
    } else if (!screen->is_endless && !screen->setup[0]) {
        if (screen->step > 0)
            content_add_button(content, "Back", LESSON_BACK, 0)->kind = CONTENT_BACK;
        next = content_add_button(content, screen->ui->question_open ? "Skip" : "Next", LESSON_NEXT,
                                  0);
    }
    if (!next) return;
    next->kind = CONTENT_NEXT;
    next->mark = CONTENT_PRIMARY;
}

FigureText controls_clock(const RunScreen *screen)
{
    const WalkStep *step = &screen->steps.items[screen->step];
    int64_t speed = screen->ui->speed_permille;
    bool is_short = step->end.time - step->begin.time < SIM_SEC / 2 && !run_screen_is_end(screen) &&
                    !screen->is_endless;
    bool is_exact = is_short || run_screen_slot(screen) || (speed > 0 && speed <= 100);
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

FigureText controls_status(const RunScreen *screen)
{
    FigureText text = {""};
    const char *zoom = cluster_zoom_title(&screen->figure.still);
    double speed = screen->speed, chosen = (double)screen->ui->speed_permille / 1000;
    if (screen->status[0]) return figure_text(trace_text(screen->status));
    if (zoom) return figure_text(trace_text(zoom));
    if (screen->ui->paused || screen->ui->question_open) return text;
    if (screen->ui->is_simplified && run_screen_is_upright(screen)) return text;
    if (screen->ui->is_served) return (FigureText){"live"};
    if (speed <= 0 || fabs(speed / (chosen > 0 ? chosen : 1) - 1) < 0.2) return text;
    if (speed < 0.001)
        return figure_text(trace_text(!run_screen_is_upright(screen) ? "slow motion for a message"
                                                                     : "slow motion"));
    if (speed > 1) snprintf(text.chars, sizeof(text.chars), "%.*f× speed", speed < 10, speed);
    else
        snprintf(text.chars, sizeof(text.chars),
                 screen->is_lagging ? "CPU limit: 1/%.*f speed" : "slow motion, 1/%.*f",
                 speed > 0.1, 1 / speed);
    return text;
}
