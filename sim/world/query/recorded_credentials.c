/* recorded_credentials.c -- This file searches the commands stored in a trace for passwords. */
#include "sim/world/query/recorded_credentials.h"

#include "sim/base/text/password_search.h"
#include "sim/base/text/redact_typed.h"
#include "sim/base/resp/resp.h"
#include "sim/trace/record.h"
#include "sim/world/command.h"

/* A request of which only the beginning has arrived. */
typedef struct PartialRequest {
    uint32_t conn;
    Text bytes;
} PartialRequest;

typedef struct Search {
    ARRAY_OF(PartialRequest) partial;
    Slices words;
    Text scratch;
} Search;

static bool search_line(Search *search, Slice line)
{
    return resp_split_line(line, &search->words, &search->scratch, NULL) &&
           password_in_arguments(search->words.items, search->words.count);
}

static Text take_partial(Search *search, uint32_t conn)
{
    for (uint32_t i = 0; i < search->partial.count; i++) {
        PartialRequest partial = search->partial.items[i];
        if (partial.conn != conn) continue;
        search->partial.items[i] = search->partial.items[--search->partial.count];
        return partial.bytes;
    }
    return (Text){0};
}

static bool search_stream(Search *search, uint32_t conn, Slice received)
{
    PartialRequest rest = {conn, take_partial(search, conn)};
    RespStatus status = RESP_DONE;
    Error err;
    uint32_t at = 0, used = 0;
    bool found = false;
    text_append_bytes(&rest.bytes, received.chars, received.size);
    for (; at < rest.bytes.size; at += used) {
        status = resp_take_request((Slice){rest.bytes.chars + at, rest.bytes.size - at},
                                   &search->words, &search->scratch, &used, &err, NULL);
        if (status != RESP_DONE) break;
        found = found || password_in_arguments(search->words.items, search->words.count);
    }
    if (status == RESP_DONE || status == RESP_BAD) {
        text_deinit(&rest.bytes);
        return found;
    }
    if (at > 0) memmove(rest.bytes.chars, rest.bytes.chars + at, rest.bytes.size - at);
    text_cut(&rest.bytes, rest.bytes.size - at);
    array_push(NULL, &search->partial, rest);
    return found;
}

static bool search_command(Search *search, const Command *command)
{
    CommandKind kind = command->kind;
    if (kind == CMD_HOST_ADD || kind == CMD_WRITE_CONF) return password_in_text(command->text);
    if (kind == CMD_NOTE && command->u.note.type == TRACE_TERMINAL) {
        text_clear(&search->scratch);
        return slice_is(command->text, "input") &&
               redact_typed(&search->scratch, slice_of(""), command->text2);
    }
    if (kind == CMD_NOTE)
        return password_in_text(command->text) || password_in_text(command->text2);
    if (kind == CMD_GATE_SEND) return search_stream(search, command->u.number, command->text);
    return (kind == CMD_CALL || kind == CMD_CONN_CALL || kind == CMD_CLIENT_CALL) &&
           search_line(search, command->text);
}

bool recorded_credentials_exist(const Trace *trace)
{
    Search search = {0};
    Text texts = {0};
    bool found = false;
    for (uint32_t i = 0; i < trace_command_count(trace) && !found; i++) {
        Command command;
        found = command_read(trace, i, &command, &texts, NULL) && search_command(&search, &command);
    }
    for (uint32_t i = 0; i < search.partial.count; i++) text_deinit(&search.partial.items[i].bytes);
    array_deinit(NULL, &search.partial);
    array_deinit(NULL, &search.words);
    text_deinit(&search.scratch);
    text_deinit(&texts);
    return found;
}
