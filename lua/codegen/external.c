/* external.c -- what clients outside have sent, request by request: node:call, or a connection where MULTI, ASKING
 * and the like have a meaning. */
#include "lua/codegen/writer.h"

#include "sim/base/bitset.h"

#include <string.h>

/* --- words --- */

#define VALUE_SHOWN 200u

typedef struct Word {
    Slice shown;
    uint32_t size; /* that it had */
} Word;

typedef ARRAY_OF(Word) Words;

static void read_words(const ScriptWriter *writer, const Request *request, Words *words)
{
    for (uint32_t at = request->words; at < request->words + request->size;) {
        Word word;
        word.shown = request_take_word(&writer->recording.words, &at, &word.size);
        array_push(NULL, words, word);
    }
}

/* Letters that mean themselves in a command line. */
static bool is_plain(const Word *word)
{
    for (uint32_t i = 0; i < word->shown.size; i++) {
        char c = word->shown.chars[i];
        if (c <= ' ' || c >= 127 || c == '"' || c == '\'' || c == '\\') return false;
    }
    return word->size > 0 && word->size <= VALUE_SHOWN;
}

static void append_word(const ScriptWriter *writer, const Request *request, const Word *word,
                        Text *text)
{
    HostId host = writer_host_with_id(writer, word->shown);
    bool is_value = request->matter == MATTER_DATA && !(request->row->flags & CF_MOVABLE);
    if (host != HOST_NONE) {
        line_host(&writer->names, host, text);
        text_append(text, ":id()");
    } else if (word->size > word->shown.size || (is_value && word->size > VALUE_SHOWN)) {
        text_append(text, "(\"x\"):rep(%u)", word->size);
    } else quote_lua(text, word->shown);
}

/* redis-cli --cluster create names each slot. The same slots as ranges: "0 5460" */
static bool append_slots(const Request *request, const Words *words, Text *text)
{
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {0};
    bool adds = strcmp(request->row->name, "cluster|addslots") == 0;
    if (!adds && strcmp(request->row->name, "cluster|delslots") != 0) return false;
    for (uint32_t i = 2; i < words->count; i++) {
        int64_t slot;
        if (!slice_integer(words->items[i].shown, &slot) || slot < 0 || slot >= SLOT_COUNT)
            return false;
        bitset_add(slots, (uint32_t)slot);
    }
    text_append(text, "call \"CLUSTER %sSLOTSRANGE", adds ? "ADD" : "DEL");
    for (uint32_t first = bitset_next(slots, SLOT_COUNT, 0); first < SLOT_COUNT;) {
        uint32_t end = bitset_next_clear(slots, SLOT_COUNT, first);
        text_append(text, " %u %u", first, end - 1);
        first = end < SLOT_COUNT ? bitset_next(slots, SLOT_COUNT, end) : end;
    }
    text_append(text, "\"");
    return true;
}

static void append_request(const ScriptWriter *writer, const Request *request, Text *text)
{
    Words words = {0};
    bool is_line = true;
    read_words(writer, request, &words);
    for (uint32_t i = 0; i < words.count && is_line; i++)
        is_line = is_plain(&words.items[i]) &&
                  writer_host_with_id(writer, words.items[i].shown) == HOST_NONE;
    if (!append_slots(request, &words, text)) {
        text_append(text, is_line ? "call \"" : "call(");
        for (uint32_t i = 0; i < words.count; i++) {
            if (i > 0) text_append(text, is_line ? " " : ", ");
            if (is_line)
                text_append_bytes(text, words.items[i].shown.chars, words.items[i].shown.size);
            else append_word(writer, request, &words.items[i], text);
        }
        text_append(text, is_line ? "\"" : ")");
    }
    array_deinit(NULL, &words);
}

/* --- requests --- */

/* Some milliseconds do not matter for what a client outside does. */
static void begin_asked(ScriptWriter *writer, SimTime time, SimTime ended)
{
    writer_begin(writer, time, ended);
    writer->lines.items[writer->lines.count - 1].is_asked = true;
}

static bool gives_password(const Request *request)
{
    return request->matter == MATTER_STATE &&
           (strcmp(request->row->name, "auth") == 0 || strcmp(request->row->name, "hello") == 0);
}

/* A connection of its own. Whoever gave a password gives it again. */
static void open_caller(ScriptWriter *writer, uint32_t conn, SimTime time)
{
    Caller *caller = &writer->recording.callers.items[conn];
    if (caller->is_open) return;
    caller->is_open = true;
    begin_asked(writer, time, time);
    text_append(&writer->text, "conn%u = ", conn);
    line_host(&writer->names, caller->host, &writer->text);
    text_append(&writer->text, ":connect()");
    if (caller->password > 0) {
        text_append(&writer->text, "\nconn%u:", conn);
        append_request(writer, &writer->recording.asked.items[caller->password - 1].request,
                       &writer->text);
    }
    writer_end(writer);
}

/* Whether nothing is left to say of it, which the head tells then. */
static bool is_left_out(ScriptWriter *writer, const Asked *asked, bool has_state)
{
    Matter matter = asked->request.matter;
    if (matter == MATTER_NOTHING) writer->quiet++;
    else if (asked->answer == ANSWER_ELSEWHERE) writer->elsewhere++;
    else if (asked->answer == ANSWER_ERROR && !has_state) writer->refused++;
    else return writer->is_summed && matter != MATTER_SERVERS;
    return true;
}

static void tell_asked(ScriptWriter *writer, const Asked *asked, SimTime time)
{
    const Caller *caller = &writer->recording.callers.items[asked->conn];
    bool has_state = caller->password > 0 || (caller->has_state && !writer->is_summed);
    if (asked->is_told || gives_password(&asked->request) || is_left_out(writer, asked, has_state))
        return;
    if (has_state) open_caller(writer, asked->conn, time);
    begin_asked(writer, time, asked->ended);
    if (has_state) text_append(&writer->text, "conn%u", asked->conn);
    else line_host(&writer->names, caller->host, &writer->text);
    text_append(&writer->text, ":");
    append_request(writer, &asked->request, &writer->text);
    writer_end(writer);
}

void external_plan(ScriptWriter *writer)
{
    Recording *recording = &writer->recording;
    writer->by_clock = recording->callers.count > 0;
    for (uint32_t i = 0; i < recording->asked.count; i++) {
        const Asked *asked = &recording->asked.items[i];
        Caller *caller = &recording->callers.items[asked->conn];
        if (asked->request.matter != MATTER_STATE || asked->answer != ANSWER_FINE) continue;
        if (gives_password(&asked->request)) caller->password = i + 1;
        else caller->has_state = true;
    }
}

void emit_external(ScriptWriter *writer, uint32_t index, const Command *command)
{
    const Recording *recording = &writer->recording;
    for (; writer->next_asked < recording->asked.count; writer->next_asked++) {
        const Asked *asked = &recording->asked.items[writer->next_asked];
        if (asked->command != index) break;
        tell_asked(writer, asked, command->time);
    }
    bool ends = command->kind == CMD_GATE_FINISH || command->kind == CMD_GATE_CLOSE;
    if (!ends || !recording->callers.items[command->u.number].is_open) return;
    recording->callers.items[command->u.number].is_open = false;
    begin_asked(writer, command->time, command->time);
    text_append(&writer->text, "conn%u:close()", command->u.number);
    writer_end(writer);
}
