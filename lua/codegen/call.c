/* call.c -- command lines that a script sent: node:call, conn:call, node:cli, and methods such as node:meet. */
#include "lua/codegen/writer.h"
#include "sim/trace/record.h"

#include <string.h>

/* --- IDs of nodes --- */

HostId writer_host_with_id(const ScriptWriter *writer, Slice id)
{
    return recording_host_with_id(&writer->recording, id, writer->now);
}

/* The next word of a line that has no quotes; false at its end. */
static bool next_word(Slice *line, Slice *word)
{
    while (line->size > 0 && line->chars[0] == ' ') line->chars++, line->size--;
    const char *end = line->size > 0 ? memchr(line->chars, ' ', line->size) : NULL;
    *word = (Slice){line->chars, end ? (uint32_t)(end - line->chars) : line->size};
    line->chars += word->size;
    line->size -= word->size;
    return word->size > 0;
}

static bool has_id(const ScriptWriter *writer, Slice line)
{
    Slice word;
    bool found = false;
    if (line.size == 0 || memchr(line.chars, '"', line.size) || memchr(line.chars, '\'', line.size))
        return false;
    while (next_word(&line, &word)) found = found || writer_host_with_id(writer, word) != HOST_NONE;
    return found;
}

void line_call(const ScriptWriter *writer, Slice line, Text *text)
{
    const char *separator = "call(";
    Slice word;
    if (!has_id(writer, line)) {
        text_append(text, "call ");
        quote_lua(text, line);
        return;
    }
    while (next_word(&line, &word)) {
        HostId host = writer_host_with_id(writer, word);
        text_append(text, "%s", separator);
        if (host == HOST_NONE) quote_lua(text, word);
        else line_host(&writer->names, host, text);
        if (host != HOST_NONE) text_append(text, ":id()");
        separator = ", ";
    }
    text_append(text, ")");
}

/* --- methods: their commands come from somebody who knows the password --- */

typedef enum Takes { TAKES_NUMBERS, TAKES_ID, TAKES_ADDRESS, TAKES_WORD } Takes;

typedef struct Method {
    const char *command, *name;
    Takes takes;
} Method;

static const Method methods[] = {
    {"CLUSTER MEET ", "meet", TAKES_ADDRESS},
    {"CLUSTER FORGET ", "forget", TAKES_ID},
    {"CLUSTER REPLICATE ", "replicate", TAKES_ID},
    {"CLUSTER ADDSLOTS ", "addslots", TAKES_NUMBERS},
    {"CLUSTER ADDSLOTSRANGE ", "addslotsrange", TAKES_NUMBERS},
    {"CLUSTER DELSLOTS ", "delslots", TAKES_NUMBERS},
    {"CLUSTER DELSLOTSRANGE ", "delslotsrange", TAKES_NUMBERS},
    {"CLUSTER SET-CONFIG-EPOCH ", "set_config_epoch", TAKES_NUMBERS},
    {"CLUSTER FAILOVER", "failover", TAKES_WORD},
};

static HostId host_at(const ScriptWriter *writer, Slice line)
{
    Slice ip, port;
    AddrState wanted = {0};
    int64_t number;
    if (!next_word(&line, &ip) || !next_word(&line, &port)) return HOST_NONE;
    if (addr_set_ip(&wanted, ip) == IP_INVALID || !slice_integer(port, &number)) return HOST_NONE;
    const TraceState *state = &writer->recording.state;
    for (uint32_t i = 0; i < writer->machines; i++) {
        const HostState *host = &state->hosts.items[i];
        const AddrState *addr = &state->addrs.items[host->addr];
        if (host->status != PROCESS_NEVER && addr_same_ip(addr, &wanted) && addr->port == number)
            return (HostId)i;
    }
    return HOST_NONE;
}

static void append_numbers(Slice rest, Text *text)
{
    const char *separator = "";
    Slice word;
    while (next_word(&rest, &word)) {
        text_append(text, "%s", separator);
        line_number(word, text);
        separator = ", ";
    }
}

/* "{ force = true }" */
static void append_option(Slice rest, Text *text)
{
    Slice word;
    if (!next_word(&rest, &word)) return;
    text_append(text, "{ %s = true }", slice_is(word, "force") ? "force" : "takeover");
}

/* An error that such a method is answered would end the scenario, but for failover. */
static bool append_method(const ScriptWriter *writer, Slice line, bool is_error, Text *text)
{
    for (size_t i = 0; i < ARRAY_LENGTH(methods); i++) {
        const Method *method = &methods[i];
        size_t size = strlen(method->command);
        if (line.size < size || memcmp(line.chars, method->command, size) != 0) continue;
        Slice rest = {line.chars + size, line.size - (uint32_t)size};
        HostId host = method->takes == TAKES_ID        ? writer_host_with_id(writer, rest)
                      : method->takes == TAKES_ADDRESS ? host_at(writer, rest)
                                                       : HOST_NONE;
        if (is_error && method->takes != TAKES_WORD) return false;
        bool needs_host = method->takes == TAKES_ID || method->takes == TAKES_ADDRESS;
        if (needs_host && host == HOST_NONE) return false;
        text_append(text, "%s(", method->name);
        if (needs_host) line_host(&writer->names, host, text);
        else if (method->takes == TAKES_NUMBERS) append_numbers(rest, text);
        else append_option(rest, text);
        text_append(text, ")");
        return true;
    }
    return false;
}

/* "CLUSTER SETSLOT 5 NODE id" */
static bool append_setslot(const ScriptWriter *writer, const Slices *words, Text *text)
{
    const Slice *word = words->items;
    if (words->count < 4 || !slice_is(word[0], "cluster") || !slice_is(word[1], "setslot"))
        return false;
    HostId other = words->count > 4 ? writer_host_with_id(writer, word[4]) : HOST_NONE;
    if (words->count > 4 && other == HOST_NONE) return false;
    text_append(text, "setslot(");
    line_number(word[2], text);
    text_append(text, ", ");
    quote_lua(text, word[3]);
    if (other != HOST_NONE) {
        text_append(text, ", ");
        line_host(&writer->names, other, text);
    }
    text_append(text, ")");
    return true;
}

/* MIGRATE ip port "" 0 timeout [AUTH password | AUTH2 user password] KEYS key... */
static bool append_migrate(const ScriptWriter *writer, Slice line, const Slices *words, Text *text)
{
    const Slice *word = words->items;
    if (words->count < 8 || !slice_is(word[0], "migrate")) return false;
    uint32_t keys = slice_is(word[6], "auth") ? 8 : slice_is(word[6], "auth2") ? 9 : 6;
    uint32_t skipped = word[0].size + 1;
    HostId to = host_at(writer, (Slice){line.chars + skipped, line.size - skipped});
    if (to == HOST_NONE || keys + 1 >= words->count || !slice_is(word[keys], "keys")) return false;
    text_append(text, "migrate(");
    line_host(&writer->names, to, text);
    for (uint32_t i = keys + 1; i < words->count; i++) {
        text_append(text, ", ");
        quote_lua(text, word[i]);
    }
    if (keys > 6) {
        text_append(text, keys == 9 ? ", { user = " : ", { ");
        if (keys == 9) quote_lua(text, word[7]);
        text_append(text, keys == 9 ? ", password = " : "password = ");
        quote_lua(text, word[keys - 1]);
        text_append(text, " }");
    }
    text_append(text, ")");
    return true;
}

/* These methods need no password, and `call` does. */
static bool append_slot_method(const ScriptWriter *writer, Slice line, Text *text)
{
    Slices words = {0};
    Text scratch = {0};
    bool is_method =
        resp_split_line(line, &words, &scratch, NULL) &&
        (append_setslot(writer, &words, text) || append_migrate(writer, line, &words, text));
    array_deinit(NULL, &words);
    text_deinit(&scratch);
    return is_method;
}

/* --- cli: the script has shown what redis-cli prints --- */

/* "10.0.0.1:6379> GET foo" and the reply, said when the answer had come. */
static bool is_shown(const Command *note, Slice line)
{
    if (note->kind != CMD_NOTE || note->u.note.type != TRACE_SAY) return false;
    const char *prompt = memchr(note->text.chars, '>', note->text.size);
    uint32_t at = prompt ? (uint32_t)(prompt - note->text.chars) + 2 : note->text.size;
    return at + line.size < note->text.size && at < 24 &&
           memcmp(note->text.chars + at, line.chars, line.size) == 0 &&
           note->text.chars[at + line.size] == '\n';
}

static bool take_shown(ScriptWriter *writer, uint32_t index, Slice line)
{
    Text texts = {0};
    bool found = false;
    SimTime ended = writer->recording.outcomes.items[index].ended;
    for (uint32_t i = index + 1; i < writer->recording.outcomes.count && !found; i++) {
        Command note;
        recording_command(&writer->recording, i, &note, &texts);
        if (note.time > ended) break;
        found = note.time == ended && !writer->recording.outcomes.items[i].is_told &&
                is_shown(&note, line);
        if (found) writer->recording.outcomes.items[i].is_told = true;
    }
    text_deinit(&texts);
    return found;
}

void emit_call(ScriptWriter *writer, uint32_t index, const Command *command)
{
    const Outcome *outcome = &writer->recording.outcomes.items[index];
    bool is_trusted = slice_is(command->text2, CALL_TRUSTED);
    bool is_cli = take_shown(writer, index, command->text);
    if (!is_cli && emit_slot_call(writer, index, command)) return;
    writer_begin(writer, command->time, outcome->ended);
    writer->lines.items[writer->lines.count - 1].is_plain_call = command->kind == CMD_CONN_CALL;
    if (command->kind == CMD_CONN_CALL) text_append(&writer->text, "conn%u:", command->u.number);
    else {
        line_host(&writer->names, command->host, &writer->text);
        text_append(&writer->text, ":");
    }
    if (is_cli) {
        text_append(&writer->text, "cli ");
        quote_lua(&writer->text, command->text);
    } else {
        bool is_method =
            is_trusted &&
            (append_method(writer, command->text, outcome->is_error, &writer->text) ||
             (!outcome->is_error && append_slot_method(writer, command->text, &writer->text)));
        if (!is_method) line_call(writer, command->text, &writer->text);
    }
    writer_end(writer);
}
