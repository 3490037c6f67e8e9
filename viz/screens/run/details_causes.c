/* details_causes.c -- lists the chain of recorded causes that led to a decision or to the selected message. */
#include "viz/screens/run/parts.h"

#include "sim/trace/record.h"
#include "viz/scene/markup.h"
#include "viz/scene/panel.h"

#include <string.h>

#define LINKS_MAX 24U

static void add_record(const Model *model, const TraceRecord *record, Content *content)
{
    Text text = {0};
    ContentItem *row = content_add(content, CONTENT_ROW, trace_text(""));
    if (record->type == TRACE_MSG_SENT)
        text_append(&text, " %s sends %s to %s", panel_host(model, record->host),
                    msg_word(record->u.MSG_SENT.kind), panel_host(model, record->u.MSG_SENT.to));
    else trace_record_text(record, &model->state, &text);
    const char *space = strchr(text_chars(&text), ' '); /* the record's time comes before it */
    markup_escape(space ? space + 1 : text_chars(&text), &row->text);
    text_append(&row->value, "%.4f s", (double)record->time / 1e9);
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

void details_add_causes(const RunScreen *screen, Content *content)
{
    const Model *model = screen->source->model;
    const UiState *ui = screen->ui;
    const IndexEntry *decision =
        run_index_last(&ui->index->reasons, model->state.seq, ui->selected);
    bool is_message = ui->chosen_message && ui->chosen_message <= model->state.seq;
    uint64_t seq = is_message ? ui->chosen_message : decision ? decision->seq : 0;
    if (seq == 0) return;
    content_format(content, CONTENT_HEADING, "The %s, and what led to it",
                   is_message ? "selected message" : "latest decision");
    for (uint32_t count = 0; seq != 0 && count < LINKS_MAX;) {
        TraceRecord record;
        trace_get(model->trace, seq, &record);
        if (!is_arrival(model, &record)) {
            add_record(model, &record, content);
            count++;
        }
        seq = cause_of(model, &record);
    }
    if (seq != 0) content_format(content, CONTENT_NOTE, "Earlier causes are omitted.");
}
