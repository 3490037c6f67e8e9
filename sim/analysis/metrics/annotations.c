/* annotations.c -- what happened to the cluster while it was measured: faults, takeovers, operations. */
#include "sim/analysis/metrics/metrics_inside.h"
#include "sim/base/bitset.h"
#include "sim/trace/netrule.h"
#include "sim/trace/record.h"

#include <stdarg.h>
#include <stdio.h>
#include <string.h>

/* A process that starts and stops a million times is drawn by nobody. */
#define MARKS_MAX 100000u

static void begin(Metrics *measure, const TraceRecord *record, AnnotationKind kind, uint64_t of,
                  const char *format, ...) __attribute__((format(printf, 5, 6)));
static void begin(Metrics *measure, const TraceRecord *record, AnnotationKind kind, uint64_t of,
                  const char *format, ...)
{
    va_list args;
    bool lasts = kind != ANNOTATION_FAILOVER;
    Annotation mark = {.from = record->time,
                       .to = lasts ? SIM_TIME_NEVER : record->time,
                       .kind = kind,
                       .host = record->host};
    if (measure->marks.count >= MARKS_MAX) return;
    va_start(args, format);
    vsnprintf(mark.text, sizeof(mark.text), format, args);
    va_end(args);
    array_push(NULL, &measure->marks, mark);
    if (lasts)
        array_push(NULL, &measure->open_marks,
                   ((MarkPlace){.mark = measure->marks.count - 1, .kind = kind, .of = of}));
}

/* Who is back within a second was restarted, most likely on purpose. */
static void end(Metrics *measure, AnnotationKind kind, uint64_t of, SimTime time)
{
    for (uint32_t i = measure->open_marks.count; i-- > 0;) {
        MarkPlace place = measure->open_marks.items[i];
        if (place.kind != kind || place.of != of) continue;
        Annotation *mark = &measure->marks.items[place.mark];
        mark->to = time;
        if (place.is_down && time - mark->from < SIM_SEC)
            snprintf(mark->text, sizeof(mark->text), "%s restarts",
                     measure->machines.items[mark->host].name);
        array_remove(&measure->open_marks, i);
    }
}

/* Rules of the network are told apart from hosts. */
static uint64_t of_rule(uint32_t rule)
{
    return (uint64_t)1 << 32 | rule;
}

/* "n1", or "3 machines" */
static void append_side(const Metrics *measure, const uint64_t *hosts, Text *out)
{
    uint32_t count = bitset_count(hosts, BITSET_WORDS_HOSTS);
    uint32_t first = bitset_next(hosts, HOSTS_MAX, 0);
    if (count == 1 && first < measure->machines.count)
        text_append(out, "%s", measure->machines.items[first].name);
    else text_append(out, "%u machines", count);
}

static void take_rule(Metrics *measure, const TraceRecord *record)
{
    NetRuleState rule;
    Text words = {0};
    if (!rule_read(record, &rule, NULL)) memset(&rule, 0, sizeof(rule));
    if (rule.port != PORT_ANY) {
        append_side(measure, rule.to, &words);
        text_append(&words, ": %s port closed", rule.port == PORT_BUS ? "bus" : "client");
    } else {
        append_side(measure, rule.from, &words);
        text_append(&words, rule.oneway ? " to " : " and ");
        append_side(measure, rule.to, &words);
        text_append(&words, rule.cut ? ": cut" : ": a bad link");
    }
    begin(measure, record, ANNOTATION_FAULT, of_rule(rule.rule), "%s", text_chars(&words));
    text_deinit(&words);
}

/* "rolling_restart" is a word of Lua. */
static void begin_operation(Metrics *measure, const TraceRecord *record)
{
    TraceText name = record->u.OPERATION_BEGUN.name;
    char words[48];
    snprintf(words, sizeof(words), "%.*s", (int)name.size, name.chars);
    for (char *at = strchr(words, '_'); at; at = strchr(at, '_')) *at = ' ';
    begin(measure, record, ANNOTATION_OPERATION, record->seq, "%s", words);
}

void marks_take(Metrics *measure, const TraceRecord *record)
{
    const char *name =
        record->host < measure->machines.count ? measure->machines.items[record->host].name : "";
    switch (record->type) {
    case TRACE_PROCESS_EXITED:
        end(measure, ANNOTATION_FAULT, record->host, record->time); /* it was stopped */
        begin(measure, record, ANNOTATION_FAULT, record->host, "%s is down", name);
        if (measure->open_marks.count > 0)
            measure->open_marks.items[measure->open_marks.count - 1].is_down = true;
        break;
    case TRACE_PROCESS_FROZEN:
        begin(measure, record, ANNOTATION_FAULT, record->host, "%s is stopped", name);
        break;
    case TRACE_PROCESS_STARTED:
    case TRACE_PROCESS_THAWED: end(measure, ANNOTATION_FAULT, record->host, record->time); break;
    case TRACE_NET_RULE_ADDED:
    case TRACE_FIREWALL_ADDED: take_rule(measure, record); break;
    case TRACE_NET_RULE_REMOVED:
        end(measure, ANNOTATION_FAULT, of_rule(record->u.NET_RULE_REMOVED.rule), record->time);
        break;
    case TRACE_ROLE_CHANGED:
        if (record->u.ROLE_CHANGED.reason == ROLE_PROMOTED)
            begin(measure, record, ANNOTATION_FAILOVER, 0, "%s takes over", name);
        break;
    case TRACE_OPERATION_BEGUN: begin_operation(measure, record); break;
    case TRACE_OPERATION_ENDED:
        end(measure, ANNOTATION_OPERATION, record->u.OPERATION_ENDED.operation, record->time);
        break;
    default: break;
    }
}
