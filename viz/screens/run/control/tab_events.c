/* tab_events.c -- the filter, the search and the input of the Events tab; see tabs.h. */
#include "viz/app/app.h"

#include "viz/app/shell/bindings.h"
#include "sim/trace/record.h"
#include "viz/scene/traffic.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define BUDGET      60000u /* the records searched per frame */
#define TEXT_BUDGET 4096u  /* the records searched per frame if a filter needs their text */
#define PAGE_ROWS   10

/* --- the filter --- */

/* Does `text` contain `word`, ignoring case? "n1" does not match "n10". */
static bool has_word(const char *text, const char *word, size_t size)
{
    bool ends_in_digit = isdigit((unsigned char)word[size - 1]);
    for (; *text; text++) {
        if (strncasecmp(text, word, size) == 0 &&
            !(ends_in_digit && isdigit((unsigned char)text[size])))
            return true;
    }
    return false;
}

/* Returns whether `text` contains every word of the filter, and none of those that are written as "-word". */
static bool passes_filter(const char *text, const char *filter)
{
    while (*(filter += strspn(filter, " "))) {
        size_t size = strcspn(filter, " "), sign = *filter == '-';
        if (size > sign && has_word(text, filter + sign, size - sign) == (sign > 0)) return false;
        filter += size;
    }
    return true;
}

/* Does the Events tab list this record? It hides definitions, and the records of a lesson that can reveal answers. */
static bool is_event(const TraceRecord *record)
{
    switch ((int)record->type) {
    case TRACE_ADDR_DEFINED:
    case TRACE_ADDR_EXTENDED:
    case TRACE_SLOTS_DEFINED:
    case TRACE_PREDICT:
    case TRACE_TURN:
    case TRACE_OUTCOME:
    case TRACE_REASONS:
    case TRACE_PICTURE:
    case TRACE_PACE:
    case TRACE_BEAT:
    case TRACE_BACKSTAGE:
    case TRACE_FIGURE:
    case TRACE_SETTINGS:
    case TRACE_TERMINAL:
    case TRACE_LAB:
    case TRACE_TAKEAWAY: return false;
    default: return true;
    }
}

typedef struct Matcher {
    const App *app;
    Text text;
} Matcher;

static bool matches(const TraceRecord *record, void *context)
{
    Matcher *matcher = context;
    const App *app = matcher->app;
    const TabsUi *ui = &app->tabs.ui;
    if (!is_event(record) ||
        (!ui->events.shows_routine && traffic_is_routine(app->source.trace, record)))
        return false;
    if (ui->events.filter.size == 0) return true;
    dock_event_text(record, ui->events.names, &app->index, &matcher->text);
    return passes_filter(text_chars(&matcher->text), ui->events.filter.chars);
}

/* --- frames --- */

static bool defines_after(const App *app, uint64_t seq)
{
    static const TraceType types[] = {TRACE_HOST_ADDED,   TRACE_CLIENT_ADDED,  TRACE_NODE_DEFINED,
                                      TRACE_ADDR_DEFINED, TRACE_ADDR_EXTENDED, TRACE_SLOTS_DEFINED};
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        if (records_between(&app->index.records, (int)types[i], seq, UINT64_MAX).count > 0)
            return true;
    }
    return false;
}

static const TraceState *find_names(App *app)
{
    Tabs *tabs = &app->tabs;
    if (!defines_after(app, app->model.state.seq)) return &app->model.state;
    if (!tabs->names) {
        tabs->names = mem_alloc(NULL, sizeof(*tabs->names));
        state_init(tabs->names, NULL);
    }
    if (defines_after(app, tabs->names->seq))
        trace_state_at(app->source.trace, trace_count(app->source.trace), tabs->names);
    return tabs->names;
}

void tab_events_frame(App *app)
{
    Tabs *tabs = &app->tabs;
    EventsUi *events = &tabs->ui.events;
    uint64_t now = app->model.state.seq, last = tabs_last_record(app);
    bool is_new = strcmp(events->filter.chars, tabs->filtered.chars) != 0;
    if (is_new) {
        tabs->filtered = events->filter;
        record_search_clear(&events->search);
    }
    if (is_new || events->top > last || (tabs->clicked && tabs->clicked != now))
        events->top = tabs->clicked = 0;
    events->names = find_names(app);
    Matcher matcher = {.app = app};
    RecordQuery query = {.trace = app->source.trace,
                         .around = events->top ? events->top : now,
                         .last = last,
                         .before = EVENT_ROWS_MAX,
                         .after = EVENT_ROWS_MAX,
                         .budget = events->filter.size > 0 ? TEXT_BUDGET : BUDGET,
                         .matches = matches,
                         .context = &matcher};
    record_search_continue(&events->search, &query);
    text_deinit(&matcher.text);
}

/* --- input --- */

/* Returns the record in the first visible row, or 0 if the list is empty. Input may have changed it since the frame. */
static uint64_t first_shown(App *app)
{
    const PanelCanvas *canvas = &app->run.screen.canvas;
    tab_events_frame(app);
    details_draw_canvas(&app->run.screen, canvas->size.x, canvas->size.y);
    for (uint32_t i = 0; i < canvas->surface.hits.items.count; i++) {
        const Hit *hit = &canvas->surface.hits.items.items[i];
        if (hit->action == DOCK_ACTION_EVENT) return (uint64_t)hit->argument;
    }
    return 0;
}

/* Jumps to a clicked event. The list does not scroll until the shown time changes, so the row stays under the mouse. */
void tab_events_choose(App *app, uint64_t seq)
{
    Tabs *tabs = &app->tabs;
    TraceRecord record;
    Hop hop = {0};
    uint64_t top = first_shown(app);
    if (tabs->ui.events.top == 0 || tabs->clicked) tabs->clicked = seq;
    tabs->ui.events.top = top;
    trace_get(app->source.trace, seq, &record);
    traffic_hop(app->source.trace, &record, &hop);
    app->ui.chosen_message = record.type == TRACE_MSG_FAULT ? record.cause : hop.message;
    app->ui.paused = true;
    run_seek_record(app, seq);
}

void tab_events_scroll(App *app, int rows)
{
    EventsUi *events = &app->tabs.ui.events;
    uint64_t top = first_shown(app);
    if (top == 0) return;
    int64_t at = (int64_t)array_until(&events->search.found, top) - 1 + rows;
    if (at >= events->search.found.count) at = events->search.found.count - 1;
    events->top = events->search.found.items[at < 0 ? 0 : at];
    app->tabs.clicked = 0;
}

void tab_events_follow(App *app)
{
    app->tabs.ui.events.top = app->tabs.ui.events.top ? 0 : first_shown(app);
    app->tabs.clicked = 0;
}

/* Jumps to the previous (direction < 0) or the next event that matches the filter, for the keys Up and Down. */
static void step(App *app, int direction)
{
    EventsUi *events = &app->tabs.ui.events;
    const RecordNumbers *found = &events->search.found;
    uint64_t now = app->model.state.seq;
    events->top = 0;
    first_shown(app); /* called for its side effect: it finds the matches around the shown time */
    uint32_t at = array_until(found, direction > 0 ? now : now - (now > 0));
    if (direction > 0 ? at == found->count : at == 0) return;
    tab_events_choose(app, found->items[direction > 0 ? at : at - 1]);
    events->top = app->tabs.clicked = 0;
}

bool tab_events_input(App *app, const Input *input)
{
    EventsUi *events = &app->tabs.ui.events;
    EditOp op;
    uint32_t key = input->kind == INPUT_KEY ? input->key : KEY_NONE;
    if (input->kind == INPUT_MOUSE_DOWN) events->has_focus = false;
    if (!events->has_focus || !tabs_is_shown(app, DOCK_EVENTS)) return false;
    if (input->kind == INPUT_TEXT) edit_insert(&events->filter, input->text);
    else if (key == KEY_PASTE) app_paste_line(app, &events->filter, input->pasted);
    else if (key == KEY_ESCAPE || key == KEY_RETURN || key == KEY_TAB) events->has_focus = false;
    else if (key == KEY_UP || key == KEY_DOWN) step(app, key == KEY_UP ? -1 : 1);
    else if (key == KEY_PAGE_UP || key == KEY_PAGE_DOWN)
        tab_events_scroll(app, key == KEY_PAGE_UP ? -PAGE_ROWS : PAGE_ROWS);
    else if (key != KEY_NONE && keys_edit_op(input, &op)) edit_do(&events->filter, op);
    else return false;
    return true;
}
