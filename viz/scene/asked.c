/* asked.c -- see asked.h. */
#include "viz/scene/asked.h"

#include "sim/trace/record.h"
#include "viz/scene/talk.h"

static void append_key(Text *out, const char *command, TraceText key, uint32_t more)
{
    text_append(out, "%s %.*s", command, (int)key.size, key.chars);
    if (more > 0) text_append(out, " and %u more", more);
}

/* An MSET or DEL: its first key stands in the next record. */
static void append_several(const Model *model, const TraceRecord *record, Text *out)
{
    TraceRecord first;
    uint32_t keys = record->u.WRITES_ENDED.keys;
    if (keys > 0 && record->seq < trace_count(model->trace)) {
        trace_get(model->trace, record->seq + 1, &first);
        if (first.type == TRACE_WRITE_ENDED) {
            const char *command = first.u.WRITE_ENDED.value == 0 ? "DEL" : "MSET";
            append_key(out, command, first.u.WRITE_ENDED.key, keys - 1);
            return;
        }
    }
    text_append(out, "a multi-key write");
}

void asked_question(const Model *model, const ClientEvent *event, Text *out)
{
    TraceRecord ended, sent;
    trace_get(model->trace, event->seq, &ended);
    if (ended.type == TRACE_WRITE_ENDED) {
        const TraceWRITE_ENDED *write = &ended.u.WRITE_ENDED;
        append_key(out, write->value == 0 ? "DEL" : "SET", write->key, 0);
    } else if (ended.type == TRACE_READ_ENDED) {
        const TraceREAD_ENDED *read = &ended.u.READ_ENDED;
        append_key(out, read->more > 0 ? "MGET" : "GET", read->key, read->more);
    } else if (ended.type == TRACE_WRITES_ENDED) {
        append_several(model, &ended, out);
    } else if (ended.cause != 0) {
        trace_get(model->trace, ended.cause, &sent);
        if (sent.type != TRACE_REQUEST_SENT) return;
        TraceText command = sent.u.REQUEST_SENT.command;
        text_append(out, "%.*s", (int)command.size, command.chars);
    }
}

static const char *write_answer(WriteEnd end)
{
    return end == WRITE_ACKED      ? "OK"
           : end == WRITE_REPEATED ? "OK after retries"
           : end == WRITE_UNKNOWN  ? "no reply"
                                   : write_word(end);
}

void asked_answer(const Model *model, const ClientEvent *event, Text *out)
{
    TraceRecord ended;
    trace_get(model->trace, event->seq, &ended);
    if (ended.type == TRACE_WRITE_ENDED) {
        text_append(out, "%s", write_answer(ended.u.WRITE_ENDED.end));
    } else if (ended.type == TRACE_WRITES_ENDED) {
        text_append(out, "%s", write_answer(ended.u.WRITES_ENDED.end));
    } else if (ended.type == TRACE_READ_ENDED) {
        TraceText value = ended.u.READ_ENDED.value;
        if (value.size > 0) text_append(out, "\"%.*s\"", (int)value.size, value.chars);
        else text_append(out, "%s", read_end_word(ended.u.READ_ENDED.end));
    } else {
        talk_reply(model, ended.u.REQUEST_ENDED.reply, out);
    }
}

SimSpan asked_took(const Model *model, const ClientEvent *event)
{
    TraceRecord ended, sent;
    if (event->operation.is_workload) return event->operation.took;
    trace_get(model->trace, event->seq, &ended);
    if (ended.cause == 0) return 0;
    trace_get(model->trace, ended.cause, &sent);
    return sent.type == TRACE_REQUEST_SENT ? ended.time - sent.time : 0;
}
