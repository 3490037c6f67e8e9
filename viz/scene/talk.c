/* talk.c -- see talk.h. */
#include "viz/scene/talk.h"

#include "sim/base/duration.h"
#include "sim/trace/record.h"
#include "viz/scene/panel.h"
#include "viz/scene/request.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#define LOOKED_AT    20000u       /* entries of the index, at most */
#define ENDS         1024u        /* replies remembered by the number of their call */
#define WAITS_FROM   (2 * SIM_MS) /* no answer for so long is news */
#define STREAM_BACK  400u         /* entries of the stream looked at for a write */
#define ANSWER_CHARS 28

/* --- finding --- */

typedef struct End {
    uint32_t call;
    ClientEnd how;
    uint64_t seq;
} End;

static void take_request(Talk *talk, const IndexEntry *entry, const End *end, SimTime now)
{
    uint64_t ended = end->call == entry->call ? end->seq : 0;
    if (ended != 0 && entry->to != HOST_NONE && end->how != CLIENT_OK) return; /* on its line */
    bool waits = ended == 0 && now - entry->time >= WAITS_FROM;
    bool is_told = talk->asked != 0 && (!waits || talk->ended == 0);
    if (is_told) return;
    talk->asked = entry->seq;
    talk->ended = ended;
    talk->since = entry->time;
    talk->is_error = ended != 0 && end->how != CLIENT_OK;
}

/* Writes without a client: the stream grows, and neither a request nor a ping is the cause. Those of
 * workloads are told at their machines. */
static void count_fed(const Model *model, const RunIndex *index, Talk *talks, uint32_t hosts)
{
    uint32_t end, workload = 0;
    SimTime from = model->time > SIM_SEC ? model->time - SIM_SEC : 0;
    for (uint32_t k = run_index_clients(index, model->state.seq, from, &end); k < end; k++)
        workload += index->clients.items[k].operation.end == CLIENT_OK &&
                    !index->clients.items[k].operation.is_read;
    if (workload > 0) return;
    uint32_t i = run_index_stream(index, model->state.seq);
    for (uint32_t n = 0; i-- > 0 && n < LOOKED_AT; n++) {
        const StreamMark *mark = &index->stream.items[i];
        if (mark->time + SIM_SEC < model->time) break;
        if (mark->host < hosts && mark->cause == 0 && mark->grown != STREAM_PING)
            talks[mark->host].fed++;
    }
}

void talks_find(const Model *model, const RunIndex *index, Talk *talks, uint32_t hosts)
{
    End ends[ENDS];
    memset(ends, 0, sizeof(ends));
    memset(talks, 0, hosts * sizeof(*talks));
    if (!index) return;
    uint32_t i = array_until(&index->calls, model->state.seq);
    for (uint32_t n = 0; i-- > 0 && n < LOOKED_AT; n++) {
        const IndexEntry *entry = &index->calls.items[i];
        HostId host = entry->to != HOST_NONE ? entry->to : entry->host;
        if (entry->time + TALK_LASTS < model->time) break;
        if (entry->call == 0 || host >= hosts) continue;
        Talk *talk = &talks[host];
        End *end = &ends[entry->call % ENDS];
        if (entry->is_end) {
            *end = (End){entry->call, entry->end, entry->seq};
            bool is_counted =
                entry->seq >= model->state.step_seq; /* a step is a thing of its own */
            talk->requests += is_counted;
            talk->errors += is_counted && entry->end != CLIENT_OK;
        } else {
            take_request(talk, entry, end, model->time);
        }
    }
    count_fed(model, index, talks, hosts);
}

/* --- words --- */

static TraceText command_of(const TraceRecord *record)
{
    if (record->type == TRACE_REQUEST_SENT) return record->u.REQUEST_SENT.command;
    if (record->type == TRACE_CALL_SENT) return record->u.CALL_SENT.command;
    if (record->type == TRACE_REAL_CLIENTS) return record->u.REAL_CLIENTS.question;
    return (TraceText){"", 0};
}

void talk_question(const Model *model, const Talk *talk, Text *out)
{
    TraceRecord record;
    trace_get(model->trace, talk->asked, &record);
    TraceText command = command_of(&record);
    if (record.type == TRACE_REQUEST_SENT) text_append(out, "%s: ", panel_host(model, record.host));
    if (record.type == TRACE_REAL_CLIENTS && record.u.REAL_CLIENTS.from.size > 0)
        text_append(out, "%.*s: ", (int)record.u.REAL_CLIENTS.from.size,
                    record.u.REAL_CLIENTS.from.chars);
    text_append_bytes(out, command.chars, command.size);
}

/* The node that has the address behind a redirection; "another node". */
static const char *node_at(const Model *model, const char *address)
{
    for (uint32_t i = 0; i < model->state.hosts.count; i++) {
        Text text = {0};
        panel_address(model, (HostId)i, &text);
        bool is_it = strcmp(text_chars(&text), address) == 0;
        text_deinit(&text);
        if (is_it) return model->state.hosts.items[i].name;
    }
    return "another node";
}

static void error_words(const Model *model, const char *words, Text *out)
{
    bool is_moved = strncmp(words, "MOVED ", 6) == 0, is_ask = strncmp(words, "ASK ", 4) == 0;
    const char *last = strrchr(words, ' ');
    if ((is_moved || is_ask) && last)
        text_append(out, "%s %s", is_moved ? "MOVED to" : "ASK", node_at(model, last + 1));
    else text_append(out, "%.*s", (int)strcspn(words, " "), words);
}

void talk_reply(const Model *model, TraceText reply, Text *out)
{
    char words[120];
    bool has_kind = reply.size > 0 && strchr("+-:$_*", reply.chars[0]) != NULL;
    char kind = '\0';
    if (has_kind) kind = reply.chars[0];
    snprintf(words, sizeof(words), "%.*s", (int)reply.size - has_kind, reply.chars + has_kind);
    words[strcspn(words, "\n")] = '\0';
    bool is_long = strlen(words) > ANSWER_CHARS;
    if (kind == '-') error_words(model, words, out);
    else if (kind == '$') text_append(out, "\"%.*s%s\"", ANSWER_CHARS, words, is_long ? "…" : "");
    else if (kind == '_') text_append(out, "(nil)");
    else if (kind == '*') text_append(out, "%s values", words);
    else text_append(out, "%.*s%s", ANSWER_CHARS, words, is_long ? "…" : "");
}

void talk_answer(const Model *model, const Talk *talk, Text *out)
{
    TraceRecord record;
    if (talk->ended == 0) {
        text_append(out, "waiting %s",
                    duration_text(model->time - talk->since, DURATION_MEASURED).chars);
        return;
    }
    trace_get(model->trace, talk->ended, &record);
    if (record.type == TRACE_REQUEST_ENDED) talk_reply(model, record.u.REQUEST_ENDED.reply, out);
    else if (record.type == TRACE_REAL_CLIENTS) talk_reply(model, record.u.REAL_CLIENTS.reply, out);
    else talk_reply(model, record.u.CALL_REPLIED.reply, out);
}

/* --- remarks --- */

/* The offset of a host right before a record. */
static uint64_t offset_before(const RunIndex *index, HostId host, uint64_t seq)
{
    uint32_t i = run_index_stream(index, seq - 1);
    for (uint32_t n = 0; i-- > 0 && n < LOOKED_AT; n++) {
        if (index->stream.items[i].host == host) return index->stream.items[i].offset;
    }
    return 0;
}

static bool is_same(TraceText a, TraceText b)
{
    return a.size == b.size && memcmp(a.chars, b.chars, a.size) == 0;
}

/* The last write of the key at that host before the record; false when none is found. */
static bool find_write(const Model *model, const RunIndex *index, HostId host, TraceText key,
                       uint64_t seq, TraceRecord *write, uint64_t *offset)
{
    uint32_t i = run_index_stream(index, seq - 1);
    for (uint32_t n = 0; i-- > 0 && n < STREAM_BACK; n++) {
        const StreamMark *mark = &index->stream.items[i];
        if (mark->host != host || mark->cause == 0) continue;
        trace_get(model->trace, mark->cause, write);
        *offset = mark->offset;
        if (is_same(request_key(command_of(write)), key)) return true;
    }
    return false;
}

/* A value read from a replica is old when its primary has said OK to a later write of the key. */
static void say_old(const Model *model, const RunIndex *index, HostId host, const Talk *talk,
                    Text *out)
{
    TraceRecord asked, write;
    uint64_t offset;
    NodeId primary = model->state.hosts.items[host].repl_primary;
    if (primary >= model->state.nodes.count || talk->ended == 0) return;
    HostId owner = model->state.nodes.items[primary].host;
    trace_get(model->trace, talk->asked, &asked);
    char key[200];
    TraceText name = request_key(command_of(&asked));
    snprintf(key, sizeof(key), "%.*s", (int)name.size, name.chars);
    if (name.size == 0 || name.size >= sizeof(key)) return;
    name = (TraceText){key, name.size}; /* the record's text is gone with the next one */
    if (!find_write(model, index, owner, name, talk->asked, &write, &offset)) return;
    if (offset_before(index, host, talk->ended) >= offset) return;
    TraceText line = command_of(&write), command = request_word(line, 0);
    bool is_set = command.size == 3 && strncasecmp(command.chars, "set", 3) == 0;
    TraceText value = request_word(line, 2);
    if (is_set && value.size > 0 && value.size <= ANSWER_CHARS)
        text_append(out, "stale: %s has \"%.*s\"", panel_host(model, owner), (int)value.size,
                    value.chars);
    else text_append(out, "stale: %s has a newer value", panel_host(model, owner));
}

/* WAIT asks for copies of all that was written before it. */
static void say_copies(const Model *model, const RunIndex *index, HostId host, const Talk *talk,
                       Text *out)
{
    const TraceState *state = &model->state;
    uint64_t wanted = offset_before(index, host, talk->asked);
    uint32_t replicas = 0, have = 0;
    HostId last = HOST_NONE;
    for (uint32_t i = 0; i < state->hosts.count; i++) {
        const HostState *replica = &state->hosts.items[i];
        if (replica->repl_primary != state->hosts.items[host].node) continue;
        if (replica->status != PROCESS_RUNNING) continue;
        replicas++;
        have += replica->repl_offset >= wanted;
        last = (HostId)i;
    }
    if (replicas == 0) text_append(out, "no replica is running");
    else if (replicas > 1) text_append(out, "%u of %u replicas have it", have, replicas);
    else if (have == 1) text_append(out, "%s has it, ACK pending", panel_host(model, last));
    else text_append(out, "%s does not have it yet", panel_host(model, last));
}

void talk_remark(const Model *model, const RunIndex *index, HostId host, const Talk *talk,
                 Text *out)
{
    TraceRecord asked;
    if (trace_header(model->trace)->level < 2) return; /* no offsets */
    trace_get(model->trace, talk->asked, &asked);
    TraceText word = request_word(command_of(&asked), 0);
    bool is_wait = word.size == 4 && strncasecmp(word.chars, "wait", 4) == 0;
    if (is_wait && talk->ended == 0) say_copies(model, index, host, talk, out);
    else if (!is_wait) say_old(model, index, host, talk, out);
}
