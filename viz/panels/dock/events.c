/* events.c -- the Events tab: a text filter, and the matching trace records around the moment shown. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"
#include "viz/ui/control.h"
#include "viz/ui/field.h"
#include "viz/ui/label.h"

#include <string.h>

#define TIME_WIDTH 72.0f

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
    field_draw(&scene->draw, bar, &events->filter, events->has_focus,
               "Filter, such as: n2 vote -denies");
    ui_hit(&scene->draw, bar, (Action){DOCK_ACTION_FILTER, 0});
}

/* Returns the first listed event's index. If the list follows the moment shown, its last third has later events. */
static uint32_t first_row(const Scene *scene, uint32_t rows)
{
    const EventsUi *events = &scene->ui->tabs->events;
    const RecordNumbers *found = &events->search.found;
    uint32_t first = array_until(found, events->top ? events->top - 1 : scene->model->state.seq);
    uint32_t above = events->top ? 0 : rows - rows / 3;
    first = first > above ? first - above : 0;
    if (first + rows > found->count) first = found->count > rows ? found->count - rows : 0;
    return first;
}

/* Draws the list of events. Those after the moment shown are dimmed, and a line separates them from earlier ones. */
static void draw_rows(const Scene *scene, Rect rect)
{
    static const TableColumn columns[] = {{.width = TIME_WIDTH, .align = ALIGN_RIGHT},
                                          {.is_strong = true}};
    const EventsUi *events = &scene->ui->tabs->events;
    const Ui *draw = &scene->draw;
    TableCell cells[EVENT_ROWS_MAX * 2];
    Text words[EVENT_ROWS_MAX] = {{0}};
    char times[EVENT_ROWS_MAX][32];
    Table table = {.columns = columns, .column_count = 2, .cells = cells, .chosen_row = -1};
    uint32_t rows = table_rows_visible(draw, rect, &table), passed = 0;
    if (rows > EVENT_ROWS_MAX) rows = EVENT_ROWS_MAX;
    uint32_t first = first_row(scene, rows);
    uint64_t now = scene->model->state.seq;
    float line = type_style(TYPE_TABLE, draw->projector).line;
    for (uint32_t i = 0; i < rows && first + i < events->search.found.count; i++) {
        TraceRecord record;
        trace_get(scene->model->trace, events->search.found.items[first + i], &record);
        panel_time(record.time, 3, times[i], sizeof(times[i]));
        dock_event_text(&record, events->names, scene->ui->index, &words[i]);
        bool is_fault =
            fault_started_by(&record) != FAULT_NONE &&
            faults_planned(&scene->ui->index->facts->faults, record.seq) == PLANNED_NONE;
        TableTone tone = is_fault ? TABLE_DANGER : TABLE_PLAIN;
        cells[(size_t)2 * i] = (TableCell){times[i], record.seq > now ? TABLE_FAINT : TABLE_PLAIN};
        cells[(size_t)2 * i + 1] =
            (TableCell){text_chars(&words[i]), record.seq > now ? TABLE_FAINT : tone};
        ui_hit(draw, (Rect){rect.x, rect.y + (float)i * line, rect.w, line},
               (Action){DOCK_ACTION_EVENT, (int64_t)record.seq});
        if (record.seq == now) table.chosen_row = i;
        passed += record.seq <= now;
        table.row_count++;
    }
    table_draw(draw, rect, &table);
    if (array_until(&events->search.found, now) == first + passed) {
        float y = rect.y + (float)passed * line;
        draw_line(draw->list, (Point){rect.x - 10, y}, (Point){rect_right(rect) + 10, y},
                  stroke_solid(draw->theme->text2, 1));
    }
    for (uint32_t i = 0; i < table.row_count; i++) text_deinit(&words[i]);
}

void dock_events(const Scene *scene, Rect rect)
{
    const RecordSearch *search = &scene->ui->tabs->events.search;
    draw_toolbar(scene, dock_take_toolbar(&rect));
    Rect bar =
        dock_message_bar(scene, &rect, search,
                         "Click an event to go to it. A message can then be dropped or delayed.");
    dock_button(scene, &bar, "Follow the cursor",
                scene->ui->tabs->events.top ? CONTROL_NORMAL : CONTROL_CHOSEN,
                (Action){DOCK_ACTION_FOLLOW, 0});
    if (search->found.count > 0) draw_rows(scene, rect_inset(rect, 12, 2));
    else if (!search->is_pending) dock_sentence(scene, rect, "No event matches the filter.");
}
