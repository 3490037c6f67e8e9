/* tabs.c -- see tabs.h. */
#include "viz/app/app.h"

#include "viz/app/actions.h"
#include "viz/app/terminal.h"
#include "viz/panels/dock/dock.h"

#define WHEEL_ROWS 3

bool tabs_is_shown(const App *app, DockTab tab)
{
    Layout layout = app_layout(app);
    return !app->lesson.is_shown && !app->branches && scene_dock_rect(&app->ui, &layout).w > 0 &&
           scene_dock_tab(&app->model, &app->ui) == tab;
}

uint64_t tabs_last_record(const App *app)
{
    uint64_t now = app->model.state.seq;
    if (app->ui.question_open) return now;
    for (uint32_t i = 0; i < app->index.questions.count; i++) {
        const IndexQuestion *question = &app->index.questions.items[i];
        if (question->seq > now && question_answered(app, question->seq) == 0) return question->seq;
    }
    return trace_count(app->source.trace);
}

void tabs_frame(App *app)
{
    app->ui.tabs = &app->tabs.ui;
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

/* Scrolls the Why? tab by up to `steps` rows. It can scroll as long as it shows a button for that direction. */
static void scroll_why(App *app, int direction, uint32_t steps)
{
    for (bool can_scroll = true; can_scroll && steps > 0; steps--) {
        HitList hits = {0};
        tabs_hits(app, &hits);
        can_scroll = hit_find(&hits, DOCK_ACTION_SCROLL, direction) != NULL;
        if (can_scroll) app->ui.dock_first += (uint32_t)direction;
        hit_deinit(&hits);
    }
}

static void act(App *app, Hit hit)
{
    TabsUi *ui = &app->tabs.ui;
    switch ((DockAction)hit.action) {
    case DOCK_ACTION_TAB: break; /* mouse.c handles it */
    case DOCK_ACTION_TERMINAL: app_terminal_open_tab(app, false); break;
    case DOCK_ACTION_ROUTINE:
        ui->hides_routine = !ui->hides_routine;
        forget_searches(&app->tabs);
        break;
    case DOCK_ACTION_HOST: tab_sequence_toggle(app, (HostId)hit.argument); break;
    case DOCK_ACTION_MESSAGE:
        app->ui.paused = true;
        app->ui.chosen_message = (uint64_t)hit.argument;
        break;
    case DOCK_ACTION_STEP: tab_sequence_step(app, (int)hit.argument); break;
    case DOCK_ACTION_FILTER: ui->events.has_focus = true; break;
    case DOCK_ACTION_EVENT: tab_events_choose(app, (uint64_t)hit.argument); break;
    case DOCK_ACTION_FOLLOW: tab_events_follow(app); break;
    case DOCK_ACTION_TEST: tab_why_test(app); break;
    case DOCK_ACTION_SCROLL: scroll_why(app, (int)hit.argument, 3 * WHEEL_ROWS); break;
    case DOCK_ACTION_FAULT: fault_message(app, (SimSpan)hit.argument); break;
    }
}

void tabs_click(App *app, Point at)
{
    HitList hits = {0};
    tabs_hits(app, &hits);
    const Hit *hit = hit_at(&hits, at);
    if (hit) act(app, *hit);
    hit_deinit(&hits);
}

/* Lists the clickable areas of the tabbed panel. It updates the tabs first, in case input has changed them. */
void tabs_hits(App *app, HitList *hits)
{
    Layout layout = app_layout(app);
    run_index_update(&app->index, app->source.trace);
    app->ui.index = &app->index;
    tabs_frame(app);
    scene_dock_hits(&app->model, &app->ui, &layout, &app->metrics, hits);
}

bool tabs_wheel(App *app, int direction)
{
    if (app->ui.dock == DOCK_SEQUENCE) tab_sequence_step(app, direction);
    else if (app->ui.dock == DOCK_EVENTS) tab_events_scroll(app, WHEEL_ROWS * direction);
    else if (app->ui.dock == DOCK_WHY) scroll_why(app, direction, WHEEL_ROWS);
    else return false;
    return true;
}
