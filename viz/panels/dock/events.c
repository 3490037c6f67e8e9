/* events.c -- the Events tab: a text filter, and the matching trace records around the moment shown. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"

#include <math.h>
#include <string.h>

#define TIME_WIDTH 92.0F

void dock_event_text(const TraceRecord *record, const TraceState *names, const RunIndex *index,
                     Text *out)
{
    /* To describe the end of a network fault, make a copy of the state with the network rule that was just removed. */
    TraceState state = *names;
    for (uint32_t i = 0;
         record->type == TRACE_NET_RULE_REMOVED && i < index->facts->faults.all.count; i++) {
        const Fault *fault = &index->facts->faults.all.items[i];
        if (fault->end_seq != record->seq || !fault->rule) continue;
        state.rules.items = fault->rule;
        state.rules.count = 1;
    }
    text_clear(out);
    PlannedStop stop = faults_planned(&index->facts->faults, record->seq);
    if (stop != PLANNED_NONE && record->host < state.hosts.count) {
        text_append(out, "%s %s", state.hosts.items[record->host].name,
                    planned_stop_sentence(stop, 1));
        return;
    }
    trace_record_text(record, &state, out);
    uint32_t time = (uint32_t)strcspn(out->chars, " ") + 1;
    out->size -= time;
    memmove(out->chars, out->chars + time, out->size + 1);
}

static void draw_toolbar(const Scene *scene, Rect bar)
{
    const EventsUi *events = &scene->ui->tabs->events;
    dock_routine_button(scene, &bar, !events->shows_routine);
    ContentItem field = {.kind = CONTENT_FIELD,
                         .action = DOCK_ACTION_FILTER,
                         .number = events->has_focus ? events->filter.cursor + 1 : 0};
    text_append(&field.value, "%s", events->filter.chars);
    content_draw_button(scene->surface, &field, bar);
    text_deinit(&field.value);
    if (events->filter.size == 0)
        diagram_text(&scene->surface->page, (Point){bar.x + 14, rect_center(bar).y},
                     (TextStyle){.size = TEXT_SIZE_DENSE,
                                 .color = dock_colors(scene)->text3,
                                 .width = bar.w - 20},
                     "Filter, such as: n2 vote -denies");
}

/* Writes the text of listed event `index`. Returns where its second row begins, or 0 if it fits into `columns`. */
static uint32_t read_event(const Scene *scene, uint32_t index, uint32_t columns,
                           TraceRecord *record, Text *out)
{
    const EventsUi *events = &scene->ui->tabs->events;
    trace_get(scene->model->trace, events->search.found.items[index], record);
    dock_event_text(record, events->names, scene->ui->index, out);
    uint32_t end = out->size > columns ? columns : 0;
    while (end > 0 && out->chars[end] != ' ') end--;
    return end > 0 ? end + 1 : 0;
}

/* Returns the first event from which those before `end` fill at most `rows` rows. */
static uint32_t go_back(const Scene *scene, uint32_t end, uint32_t rows, uint32_t columns)
{
    TraceRecord record;
    Text text = {0};
    for (uint32_t used = 0; end > 0; end--) {
        used += read_event(scene, end - 1, columns, &record, &text) > 0 ? 2 : 1;
        if (used > rows) break;
    }
    text_deinit(&text);
    return end;
}

/* Returns the first listed event's index. If the list follows the moment shown, its last third has later events. */
static uint32_t first_event(const Scene *scene, uint32_t rows, uint32_t columns)
{
    const EventsUi *events = &scene->ui->tabs->events;
    const RecordNumbers *found = &events->search.found;
    uint32_t first = array_until(found, events->top ? events->top - 1 : scene->model->state.seq);
    uint32_t latest = go_back(scene, found->count, rows, columns);
    if (!events->top) first = go_back(scene, first, rows - rows / 3, columns);
    return first < latest ? first : latest;
}

/* `second` is where the second row of the text begins, or 0. */
static void draw_event(const Scene *scene, Rect rect, const TraceRecord *record, Text *text,
                       uint32_t second)
{
    const Theme *colors = dock_colors(scene);
    uint64_t now = scene->model->state.seq;
    bool is_fault = fault_started_by(record) != FAULT_NONE &&
                    faults_planned(&scene->ui->index->facts->faults, record->seq) == PLANNED_NONE;
    Color color = is_fault ? colors->danger_text : colors->text;
    char time[32];
    panel_time(record->time, 3, time, sizeof(time));
    hit_add(&scene->surface->hits, rect, DOCK_ACTION_EVENT, (int64_t)record->seq);
    if (record->seq == now) dock_highlight(scene, rect);
    if (record->seq > now) color = colors->text3;
    Rect times = rect_take_left(&rect, TIME_WIDTH);
    dock_write(scene, rect_take_top(&times, DOCK_LINE), record->seq > now ? color : colors->text2,
               time);
    if (second > 0) text->chars[second - 1] = '\0';
    dock_write(scene, rect_take_top(&rect, DOCK_LINE), color, text_chars(text));
    if (second > 0) dock_write(scene, rect, color, text->chars + second);
}

/* Draws the list of events. Those after the moment shown are dimmed, and a line separates them from earlier ones. */
static void draw_rows(const Scene *scene, Rect room)
{
    const RecordNumbers *found = &scene->ui->tabs->events.search.found;
    uint32_t rows = (uint32_t)fminf(room.h / DOCK_LINE, EVENT_ROWS_MAX);
    uint32_t columns = (uint32_t)fmaxf((room.w - TIME_WIDTH) / dock_text_width(scene, "0"), 1);
    uint32_t next = array_until(found, scene->model->state.seq);
    Text text = {0};
    for (uint32_t i = first_event(scene, rows, columns);; i++) {
        TraceRecord record;
        if (i == next)
            draw_line(&scene->surface->page.list, (Point){room.x - 10, room.y},
                      (Point){rect_right(room) + 10, room.y},
                      stroke_solid(dock_colors(scene)->text2, 1));
        if (i == found->count) break;
        uint32_t second = read_event(scene, i, columns, &record, &text),
                 needed = second > 0 ? 2 : 1;
        if (needed > rows) break;
        rows -= needed;
        draw_event(scene, rect_take_top(&room, (float)needed * DOCK_LINE), &record, &text, second);
    }
    text_deinit(&text);
}

void dock_events(const Scene *scene, Rect rect)
{
    const RecordSearch *search = &scene->ui->tabs->events.search;
    draw_toolbar(scene, dock_take_toolbar(&rect));
    Rect bar = dock_message_bar(scene, &rect, search,
                                "Click an event to go to it, or a message to drop it.");
    dock_button(scene, &bar, "Follow the cursor", !scene->ui->tabs->events.top, DOCK_ACTION_FOLLOW,
                0);
    if (search->found.count > 0) draw_rows(scene, rect_inset(rect, 15, 2));
    else if (!search->is_pending) dock_sentence(scene, rect, "No event matches the filter.");
}
