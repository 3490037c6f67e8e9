/* annotations.c -- what happened to the cluster while it was measured: faults, takeovers, operations. */
#include "sim/analysis/metrics/metrics_internal.h"
#include "sim/base/text/utf8.h"
#include "sim/trace/record.h"

#include <stdio.h>
#include <string.h>

/* A process that restarts a million times cannot be drawn. */
#define MARKS_MAX 100000u

static void begin(Metrics *measure, const TraceRecord *record, AnnotationKind kind, uint64_t of,
                  const char *text)
{
    PlannedStop stop = faults_planned(&measure->facts.faults, record->seq);
    bool lasts =
        stop != PLANNED_REMOVAL && kind != ANNOTATION_FAILOVER && record->type != TRACE_MSG_FAULT;
    Annotation mark = {.from = record->time,
                       .to = lasts ? SIM_TIME_NEVER : record->time,
                       .kind = kind,
                       .host = record->host,
                       .is_planned = stop != PLANNED_NONE};
    if (measure->marks.count >= MARKS_MAX) return;
    memcpy(mark.text, text, utf8_prefix(slice_of(text), sizeof(mark.text) - 1));
    bool lost_power =
        record->type == TRACE_PROCESS_EXITED && record->u.PROCESS_EXITED.reason == EXIT_POWER;
    mark.is_kill = !mark.is_planned && record->type == TRACE_PROCESS_EXITED &&
                   record->u.PROCESS_EXITED.reason == EXIT_KILLED;
    if (lasts)
        array_push(NULL, &measure->open_marks, (MarkPlace){measure->marks.count, of, lost_power});
    array_push(NULL, &measure->marks, mark);
}

/* Ends the annotations of the faults or the operation that this record ends. */
static void end(Metrics *measure, const TraceRecord *record)
{
    for (uint32_t i = measure->open_marks.count; i-- > 0;) {
        MarkPlace place = measure->open_marks.items[i];
        Annotation *mark = &measure->marks.items[place.mark];
        const Fault *fault =
            mark->kind == ANNOTATION_FAULT ? &measure->facts.faults.all.items[place.of] : NULL;
        bool ends = fault ? fault->end_seq == record->seq
                          : record->type == TRACE_OPERATION_ENDED &&
                                record->u.OPERATION_ENDED.operation == place.of;
        if (!ends) continue;
        mark->to = record->time;
        /* A process that is back within a second was most likely restarted on purpose. */
        if (fault && fault->kind == FAULT_EXIT && !place.lost_power &&
            mark->to - mark->from < SIM_SEC) {
            mark->is_kill = false;
            snprintf(mark->text, sizeof(mark->text), "%s restarts",
                     measure->facts.outline.hosts.items[mark->host].name);
        }
        array_remove(&measure->open_marks, i);
    }
}

/* "rolling_restart" is a word of Lua. */
static void begin_operation(Metrics *measure, const TraceRecord *record)
{
    TraceText name = record->u.OPERATION_BEGUN.name;
    char words[48];
    snprintf(words, sizeof(words), "%.*s", (int)name.size, name.chars);
    for (char *at = strchr(words, '_'); at; at = strchr(at, '_')) *at = ' ';
    begin(measure, record, ANNOTATION_OPERATION, record->seq, words);
}

void marks_take(Metrics *measure, const TraceRecord *record)
{
    Text text = {0};
    if (fault_changes(record) || record->type == TRACE_OPERATION_ENDED) end(measure, record);
    if (fault_started_by(record) != FAULT_NONE) {
        PlannedStop stop = faults_planned(&measure->facts.faults, record->seq);
        if (stop == PLANNED_NONE) fault_label(record, &measure->facts.outline, &text);
        else
            text_append(&text, "%s %s", measure->facts.outline.hosts.items[record->host].name,
                        planned_stop_label(stop));
        begin(measure, record, ANNOTATION_FAULT, measure->facts.faults.all.count - 1,
              text_chars(&text));
    } else if (record->type == TRACE_ROLE_CHANGED &&
               record->u.ROLE_CHANGED.reason == ROLE_PROMOTED) {
        text_append(&text, "%s takes over",
                    record->host < measure->facts.outline.hosts.count
                        ? measure->facts.outline.hosts.items[record->host].name
                        : "");
        begin(measure, record, ANNOTATION_FAILOVER, 0, text_chars(&text));
    } else if (record->type == TRACE_OPERATION_BEGUN) {
        begin_operation(measure, record);
    }
    text_deinit(&text);
}
