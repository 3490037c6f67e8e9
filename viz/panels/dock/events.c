/* events.c -- the Events tab: a text filter, and the matching trace records around the moment shown. */
#include "viz/panels/dock/dock.h"

#include "sim/trace/record.h"
#include "viz/ui/control.h"
#include "viz/ui/field.h"
#include "viz/ui/label.h"

#include <math.h>
#include <string.h>

#define TABLE_MARGINS 16.0F
#define TIME_WIDTH    72.0f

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
    uint32_t width = (uint32_t)fmaxf(
        (rect.w - TIME_WIDTH - TABLE_MARGINS) / label_width(draw, TYPE_TABLE, "0"), 1);
    uint32_t first = first_event(scene, rows, width), count = 0, passed_rows = 0;
    uint64_t now = scene->model->state.seq;
    float line = type_style(TYPE_TABLE, draw->projector).line;
    for (; table.row_count < rows && first + count < events->search.found.count; count++) {
        TraceRecord record;
        size_t row = table.row_count;
        uint32_t second = read_event(scene, first + count, width, &record, &words[count]);
        if (second > 0 && row + 1 == rows) break;
        panel_time(record.time, 3, times[count], sizeof(times[count]));
        bool is_fault =
            fault_started_by(&record) != FAULT_NONE &&
            faults_planned(&scene->ui->index->facts->faults, record.seq) == PLANNED_NONE;
        TableTone tone = record.seq > now ? TABLE_FAINT : is_fault ? TABLE_DANGER : TABLE_PLAIN;
        cells[2 * row] = (TableCell){times[count], record.seq > now ? TABLE_FAINT : TABLE_PLAIN};
        cells[2 * row + 1] = (TableCell){text_chars(&words[count]), tone};
        table.row_count += second > 0 ? 2 : 1;
        if (second > 0) {
            words[count].chars[second - 1] = '\0';
            cells[2 * row + 2] = (TableCell){"", tone};
            cells[2 * row + 3] = (TableCell){words[count].chars + second, tone};
        }
        ui_hit(draw,
               (Rect){rect.x, rect.y + (float)row * line, rect.w, second > 0 ? 2 * line : line},
               (Action){DOCK_ACTION_EVENT, (int64_t)record.seq});
        if (record.seq == now) table.chosen_row = (int64_t)row;
        passed += record.seq <= now;
        if (record.seq <= now) passed_rows = table.row_count;
    }
    table_draw(draw, rect, &table);
    if (array_until(&events->search.found, now) == first + passed) {
        float y = rect.y + (float)passed_rows * line;
        draw_line(draw->list, (Point){rect.x - 10, y}, (Point){rect_right(rect) + 10, y},
                  stroke_solid(draw->theme->text2, 1));
    }
    for (uint32_t i = 0; i < rows; i++) text_deinit(&words[i]);
}

void dock_events(const Scene *scene, Rect rect)
{
    const RecordSearch *search = &scene->ui->tabs->events.search;
    draw_toolbar(scene, dock_take_toolbar(&rect));
    Rect bar = dock_message_bar(scene, &rect, search,
                                "Click an event to go to it, or a message to drop it.");
    dock_button(scene, &bar, "Follow the cursor",
                scene->ui->tabs->events.top ? CONTROL_NORMAL : CONTROL_CHOSEN,
                (Action){DOCK_ACTION_FOLLOW, 0});
    if (search->found.count > 0) draw_rows(scene, rect_inset(rect, 12, 2));
    else if (!search->is_pending) dock_sentence(scene, rect, "No event matches the filter.");
}
