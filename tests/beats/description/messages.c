/* messages.c -- finds the records of the messages that a description names; see sentence.h. */
#include "tests/beats/description/sentence.h"

#include "viz/figures/input/describe.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

static bool contains_word(TraceText text, const char *word, size_t size)
{
    for (uint32_t at = 0; at + size <= text.size; at++) {
        size_t same = 0;
        while (same < size &&
               tolower((unsigned char)text.chars[at + same]) == tolower((unsigned char)word[same]))
            same++;
        if (same == size) return true;
    }
    return false;
}

static bool is_host_name(const TraceState *state, const char *word, size_t size)
{
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const char *name = state->hosts.items[i].name;
        if (strlen(name) == size && strncmp(name, word, size) == 0) return true;
    }
    return false;
}

/* Whether each word of the label is in the message, apart from host names and from a summary such as "3 keys". */
static bool label_agrees(const TraceState *state, const char *label, TraceText message)
{
    static const char *const summaries[][2] = {
        {"(nil)", "_"},   {" value", "*"}, {" slot range", "*"}, {" keys", "KEYS"},
        {"(blank)", "$"}, {"(empty)", ""}, {"(integer) ", ":"}};
    static const char marks[] = " ,\"[]\xE2\x80\xA6";
    if (strcmp(label, "error") == 0) return message.size > 0 && message.chars[0] == '-';
    if (strncmp(label, "ASKING, ", 8) == 0) label += 8;
    for (size_t i = 0; i < ARRAY_LENGTH(summaries); i++) {
        if (strstr(label, summaries[i][0]) &&
            contains_word(message, summaries[i][1], strlen(summaries[i][1])))
            return true;
    }
    for (label += strspn(label, marks); *label; label += strspn(label, marks)) {
        size_t size = strcspn(label, marks);
        if (!contains_word(message, label, size) && !is_host_name(state, label, size)) return false;
        label += size;
    }
    return true;
}

static bool is_between(const Sentence *sentence, MessageStatement message, HostId from, HostId to)
{
    const Model *model = sentence->checker->model;
    return strcmp(describe_host(model, from), message.sender) == 0 &&
           strcmp(describe_host(model, to), message.receiver) == 0;
}

/* A client library repeats its last command at the node that a redirect names. */
static bool is_redirected_request(const Sentence *sentence, MessageStatement message,
                                  const TraceRecord *redirect)
{
    if (!is_between(sentence, message, redirect->host, redirect->u.REDIRECTED.to)) return false;
    Records requests =
        records_between(&sentence->checker->index->records, TRACE_REQUEST_SENT, 0, redirect->seq);
    TraceRecord request;
    while (records_take_last(&requests, &request)) {
        if (request.host == redirect->host &&
            label_agrees(sentence->state, message.text, request.u.REQUEST_SENT.command))
            return true;
    }
    return false;
}

/* A client library records no receiver while it loads its slot map, and may retry at another node. The receiver is
 * then the node that replies or redirects. */
static bool has_receiver(const Sentence *sentence, MessageStatement message,
                         const TraceRecord *request)
{
    const RecordLists *lists = &sentence->checker->index->records;
    if (is_between(sentence, message, request->host, request->u.REQUEST_SENT.to)) return true;
    Records ends = records_between(lists, TRACE_REQUEST_ENDED, request->seq, UINT64_MAX);
    TraceRecord end, redirect;
    while (records_take_first(&ends, &end)) {
        if (end.u.REQUEST_ENDED.call != request->u.REQUEST_SENT.call) continue;
        Records redirects = records_between(lists, TRACE_REDIRECTED, request->seq, end.seq);
        while (records_take_first(&redirects, &redirect)) {
            if (redirect.host == request->host)
                return is_between(sentence, message, request->host, redirect.u.REDIRECTED.by);
        }
        return is_between(sentence, message, request->host, end.u.REQUEST_ENDED.to);
    }
    return false;
}

static bool is_message(const Sentence *sentence, MessageStatement message,
                       const TraceRecord *record)
{
    const TraceState *state = sentence->state;
    bool is_reply = message.verb == MESSAGE_REPLIES;
    char redirect[64];
    switch (record->type) {
    case TRACE_REQUEST_SENT:
        return !is_reply && label_agrees(state, message.text, record->u.REQUEST_SENT.command) &&
               has_receiver(sentence, message, record);
    case TRACE_REQUEST_ENDED:
        return is_reply && record->u.REQUEST_ENDED.reply.size > 0 &&
               is_between(sentence, message, record->u.REQUEST_ENDED.to, record->host) &&
               label_agrees(state, message.text, record->u.REQUEST_ENDED.reply);
    case TRACE_CALL_SENT:
        return !is_reply && is_between(sentence, message, HOST_NONE, record->host) &&
               label_agrees(state, message.text, record->u.CALL_SENT.command);
    case TRACE_CALL_REPLIED:
        return is_reply && record->u.CALL_REPLIED.reply.size > 0 &&
               is_between(sentence, message, record->host, HOST_NONE) &&
               label_agrees(state, message.text, record->u.CALL_REPLIED.reply);
    case TRACE_REDIRECTED:
        if (!is_reply) return is_redirected_request(sentence, message, record);
        snprintf(redirect, sizeof(redirect), "%s %u %s", record->u.REDIRECTED.ask ? "ASK" : "MOVED",
                 record->u.REDIRECTED.slot,
                 describe_host(sentence->checker->model, record->u.REDIRECTED.to));
        return is_between(sentence, message, record->u.REDIRECTED.by, record->host) &&
               strncmp(redirect, message.text, strlen(message.text)) == 0;
    case TRACE_MSG_SENT:
        return is_between(sentence, message, record->host, record->u.MSG_SENT.to) &&
               strcmp(message.text, msg_word(record->u.MSG_SENT.kind)) == 0;
    case TRACE_HEARTBEAT:
        return is_between(sentence, message, record->u.HEARTBEAT.from, record->host) &&
               strcmp(message.text, msg_word(record->u.HEARTBEAT.kind)) == 0;
    default: return false;
    }
}

uint32_t sentence_count_messages(const Sentence *sentence, MessageStatement message)
{
    static const int types[] = {TRACE_REQUEST_SENT, TRACE_REQUEST_ENDED, TRACE_CALL_SENT,
                                TRACE_CALL_REPLIED, TRACE_REDIRECTED,    TRACE_MSG_SENT,
                                TRACE_HEARTBEAT};
    uint32_t count = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(types); i++) {
        Records records = sentence_records(sentence, types[i]);
        TraceRecord record;
        while (records_take_last(&records, &record))
            count += is_message(sentence, message, &record);
    }
    return count;
}

bool sentence_names_messages(const Sentence *sentence)
{
    const Model *model = sentence->checker->model;
    const NamedHosts *senders = &sentence->hosts[0], *receivers = &sentence->hosts[1];
    for (uint32_t i = 0; i < senders->count * receivers->count; i++) {
        MessageStatement message = {
            .verb = (MessageVerb)sentence->argument,
            .sender = describe_host(model, senders->items[i / receivers->count]),
            .receiver = describe_host(model, receivers->items[i % receivers->count]),
            .text = sentence->texts[0]};
        uint32_t count = sentence_count_messages(sentence, message);
        if (count == 0 || count < sentence->numbers[0]) return false;
    }
    return true;
}
