/* chain.c -- the part of the Why? tab that lists the chain of causes of an event. Every record names its cause
 * (sim/trace/trace.h), so the chain is read backwards, usually from the last decision of a node. */
#include "viz/panels/dock/dock.h"

#include "sim/base/text/duration.h"
#include "sim/trace/record.h"
#include "viz/ui/label.h"
#include "viz/ui/rich.h"
#include "viz/ui/table.h"

#include <stdio.h>
#include <string.h>

#define LINKS_MAX 24u
#define LINK_SIZE 200

typedef struct Chain {
    char times[LINKS_MAX][24], gaps[LINKS_MAX][24], words[LINKS_MAX][LINK_SIZE];
    uint32_t count;
    bool is_cut; /* the chain has earlier causes, which did not fit into the arrays */
} Chain;

/* Writes the text of a record without its time. For a message, it gives only the sender, the type and the receiver. */
static void describe_record(const Model *model, const TraceRecord *record, char *words)
{
    if (record->type == TRACE_MSG_SENT) {
        snprintf(words, LINK_SIZE, "%s sends %s to %s", panel_host(model, record->host),
                 msg_word(record->u.MSG_SENT.kind), panel_host(model, record->u.MSG_SENT.to));
        return;
    }
    Text text = {0};
    trace_record_text(record, &model->state, &text);
    const char *space = strchr(text_chars(&text), ' ');
    snprintf(words, LINK_SIZE, "%s", space ? space + 1 : text_chars(&text));
    text_deinit(&text);
}

/* Returns true for the arrival of a message. The list of causes omits it, and shows the sending and its effect. */
static bool is_arrival(const Model *model, const TraceRecord *record)
{
    TraceRecord before;
    if (record->type != TRACE_MSG_RECEIVED || record->cause == 0) return false;
    trace_get(model->trace, record->cause, &before);
    return before.type == TRACE_MSG_SENT;
}

/* Returns the record that caused this one, or 0. A PFAIL has no recorded cause, so the fault behind it is used. */
static uint64_t cause_of(const Model *model, const TraceRecord *record)
{
    if (record->cause == 0 && record->type == TRACE_SUSPECTED)
        return model_fault_behind(model, record);
    return record->cause < record->seq ? record->cause : 0;
}

static void follow(const Model *model, uint64_t seq, Chain *chain)
{
    TraceRecord record;
    SimTime later = 0;
    chain->count = 0;
    while (seq != 0 && seq <= trace_count(model->trace)) {
        if (chain->count == LINKS_MAX) {
            chain->is_cut = true;
            return;
        }
        trace_get(model->trace, seq, &record);
        if (is_arrival(model, &record)) {
            seq = record.cause;
            continue;
        }
        uint32_t at = chain->count++;
        snprintf(chain->times[at], sizeof(chain->times[at]), "%.6f", (double)record.time / 1e9);
        if (at > 0 && later > record.time)
            snprintf(chain->gaps[at - 1], sizeof(chain->gaps[0]), "%.23s",
                     duration_text(later - record.time, DURATION_EXACT).chars);
        chain->gaps[at][0] = '\0';
        describe_record(model, &record, chain->words[at]);
        later = record.time;
        seq = cause_of(model, &record);
    }
}

/* Returns the record to explain: the selected message, or else the last decision of the selected node (or any node). */
static uint64_t subject(const Scene *scene)
{
    const UiState *ui = scene->ui;
    if (ui->chosen_message && ui->chosen_message <= scene->model->state.seq)
        return ui->chosen_message;
    if (!ui->index) return model_last_interesting(scene->model);
    const IndexEntry *entry =
        run_index_last(&ui->index->reasons, scene->model->state.seq, ui->selected);
    return entry ? entry->seq : 0;
}

static float draw_chain(const Scene *scene, Rect rect, const Chain *chain)
{
    static const TableColumn columns[] = {
        {.title = "time", .width = 96}, {.title = "earlier by", .width = 108}, {.title = "cause"}};
    TableCell cells[(LINKS_MAX + 1) * 3];
    uint32_t rows = chain->count - 1;
    for (uint32_t i = 0; i < rows; i++) {
        cells[i * 3] = (TableCell){chain->times[i + 1], TABLE_PLAIN};
        cells[i * 3 + 1] = (TableCell){chain->gaps[i], TABLE_FAINT};
        cells[i * 3 + 2] = (TableCell){chain->words[i + 1], TABLE_PLAIN};
    }
    if (chain->is_cut) {
        cells[rows * 3] = cells[rows * 3 + 1] = (TableCell){NULL, TABLE_FAINT};
        cells[rows * 3 + 2] = (TableCell){"(earlier causes omitted)", TABLE_FAINT};
        rows++;
    }
    return table_draw(&scene->draw, rect,
                      &(Table){.columns = columns,
                               .column_count = 3,
                               .cells = cells,
                               .row_count = rows,
                               .chosen_row = -1});
}

float dock_chain(const Scene *scene, Rect rect)
{
    uint64_t seq = subject(scene);
    if (seq == 0) {
        dock_sentence(scene, rect,
                      "No decision has been made yet.\n\nSelect a node to see the causes of its "
                      "latest decision.");
        return rect.y + 90;
    }
    const Theme *theme = scene->draw.theme;
    Chain *chain = mem_alloc(NULL, sizeof(*chain));
    follow(scene->model, seq, chain);
    Rect inside = rect_inset(rect, 24, 0);
    float x = inside.x, y = rect.y + 28;
    x += label_draw(&scene->draw, (Point){x, y}, ALIGN_LEFT, TYPE_TABLE, theme->text3,
                    chain->times[0]) +
         16;
    label_cut(&scene->draw, (Point){x, y}, rect_right(inside) - x, TYPE_TITLE, theme->text,
              chain->words[0]);
    Rect below = {inside.x, rect.y + 44, inside.w, rect.h - 44 - 6};
    float end = rect.y + 70;
    if (chain->count > 1) {
        end = draw_chain(scene, below, chain);
    } else {
        label_draw(&scene->draw, (Point){inside.x, rect.y + 60}, ALIGN_LEFT, TYPE_BODY,
                   theme->text2,
                   "No recorded cause: an external command or a timer triggered this event.");
    }
    mem_free(NULL, chain, sizeof(*chain));
    return end;
}
