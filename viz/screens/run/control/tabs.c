/* tabs.c -- see tabs.h. */
#include "viz/app/app.h"

#include "viz/screens/run/control/lab.h"

#include <stdlib.h>

#define WHEEL_ROWS 3

bool tabs_is_shown(const App *app, DockTab tab)
{
    return run_is_shown(app) && app->ui.has_panel && app->ui.dock == tab &&
           !app->run.pending.action && !app->run.screen.is_loading;
}

uint64_t tabs_last_record(const App *app)
{
    uint64_t now = app->model.state.seq;
    if (app->ui.question_open) return now;
    if (app->run.screen.is_endless) return trace_count(app->source.trace);
    for (uint32_t i = 0; i < app->index.questions.count; i++) {
        const IndexQuestion *question = &app->index.questions.items[i];
        if (question->seq > now && question_answered(app, question->seq) == 0) return question->seq;
    }
    return trace_count(app->source.trace);
}

void tabs_frame(App *app)
{
    if (tabs_is_shown(app, DOCK_SEQUENCE)) tab_sequence_frame(app);
    if (tabs_is_shown(app, DOCK_LOG)) tab_log_frame(app);
    if (tabs_is_shown(app, DOCK_EVENTS)) tab_events_frame(app);
    else app->tabs.ui.events.has_focus = false;
}

bool tabs_are_busy(const App *app)
{
    const TabsUi *ui = &app->tabs.ui;
    return (ui->log.status == LOG_TAB_PENDING && tabs_is_shown(app, DOCK_LOG)) ||
           (ui->sequence.search.is_pending && tabs_is_shown(app, DOCK_SEQUENCE)) ||
           (ui->events.search.is_pending && tabs_is_shown(app, DOCK_EVENTS));
}

static void forget_searches(Tabs *tabs)
{
    record_search_clear(&tabs->ui.sequence.search);
    record_search_clear(&tabs->ui.events.search);
}

void tabs_forget_run(App *app)
{
    Tabs *tabs = &app->tabs;
    forget_searches(tabs);
    tab_why_forget(app);
    tab_log_forget(app);
    tabs->ui.events.top = tabs->clicked = 0;
    if (tabs->names) state_deinit(tabs->names);
    mem_free(NULL, tabs->names, sizeof(*tabs->names));
    tabs->names = NULL;
    tabs->ui.events.names = &app->model.state;
}

/* The next frame limits the position to the end of the script. */
static void scroll_script(App *app, int lines)
{
    uint32_t *top = &app->run.screen.script.top;
    app->ui.dock_first = *top = (int)*top + lines > 1 ? (uint32_t)((int)*top + lines) : 1;
}

/* Scrolls the open tab. A positive direction is down, or later in time. */
static void scroll(App *app, int direction)
{
    UiState *ui = &app->ui;
    Content content = {0};
    bool is_content = details_content(&app->run.screen, &content);
    bool is_newest_last = ui->dock == DOCK_COMMANDS || ui->dock == DOCK_LOG;
    uint32_t rows = is_content ? 1 : WHEEL_ROWS,
             end = is_content ? content.items.count : UINT32_MAX;
    if (ui->dock == DOCK_SOURCE) scroll_script(app, WHEEL_ROWS * direction);
    else if (ui->dock == DOCK_SEQUENCE) tab_sequence_step(app, direction);
    else if (ui->dock == DOCK_EVENTS) tab_events_scroll(app, WHEEL_ROWS * direction);
    else if ((direction > 0) == is_newest_last)
        ui->dock_first -= ui->dock_first < rows ? ui->dock_first : rows;
    else if (ui->dock_first + rows < end) ui->dock_first += rows;
    content_deinit(&content);
}

void tabs_turn_wheel(App *app, int notches)
{
    for (int i = 0; i < abs(notches) && tabs_is_shown(app, app->ui.dock); i++)
        scroll(app, notches > 0 ? -1 : 1);
}

bool tabs_act(App *app, Hit hit)
{
    TabsUi *ui = &app->tabs.ui;
    if (hit.action < DOCK_ACTION_TAB) return false;
    ui->events.has_focus = hit.action == DOCK_ACTION_FILTER;
    switch (hit.action) {
    case DOCK_ACTION_TAB:
        if (!lab_conceals(app)) run_show_panel(app, (DockTab)hit.argument);
        break;
    case DOCK_ACTION_ROUTINE:
        if (app->ui.dock == DOCK_EVENTS) ui->events.shows_routine = !ui->events.shows_routine;
        else ui->sequence.hides_routine = !ui->sequence.hides_routine;
        forget_searches(&app->tabs);
        break;
    case DOCK_ACTION_HOST: tab_sequence_toggle(app, (HostId)hit.argument); break;
    case DOCK_ACTION_MESSAGE:
        app->ui.paused = true;
        app->ui.chosen_message = (uint64_t)hit.argument;
        break;
    case DOCK_ACTION_STEP: tab_sequence_step(app, (int)hit.argument); break;
    case DOCK_ACTION_EVENT: tab_events_choose(app, (uint64_t)hit.argument); break;
    case DOCK_ACTION_FOLLOW: tab_events_follow(app); break;
    case DOCK_ACTION_TEST: tab_why_test(app); break;
    case DOCK_ACTION_SCROLL: tabs_turn_wheel(app, -(int)hit.argument); break;
    case DOCK_ACTION_FIRST: app->ui.dock_first = (uint32_t)hit.argument; break;
    case DOCK_ACTION_HEAT:
        app->ui.heat_chosen = true;
        app->ui.heat = (uint8_t)hit.argument;
        break;
    case DOCK_ACTION_MOMENT:
        app->ui.paused = true;
        if (!lab_is_shown(app)) run_scrub(app, (SimTime)hit.argument);
        run_leave_end_card(app);
        break;
    default: break;
    }
    return true;
}
