/* outside.c -- what clients outside have sent, request by request: node:call, or a connection where MULTI, ASKING
 * and the like have a meaning. */
#include "sim/retell/draft.h"

#include "sim/base/bitset.h"

#include <string.h>

/* --- words --- */

#define VALUE_SHOWN 200u

typedef struct Word {
    Slice shown;
    uint32_t size; /* that it had */
} Word;

typedef ARRAY_OF(Word) Words;

static void read_words(const Draft *draft, const Request *request, Words *words)
{
    for (uint32_t at = request->words; at < request->words + request->size;) {
        Word word;
        word.shown = request_take_word(&draft->recording.words, &at, &word.size);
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

static void append_word(const Draft *draft, const Request *request, const Word *word, Text *text)
{
    HostId host = draft_host_with_id(draft, word->shown);
    bool is_value = request->matter == MATTER_DATA && !(request->row->flags & CF_MOVABLE);
    if (host != HOST_NONE) {
        line_host(&draft->names, host, text);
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

static void append_request(const Draft *draft, const Request *request, Text *text)
{
    Words words = {0};
    bool is_line = true;
    read_words(draft, request, &words);
    for (uint32_t i = 0; i < words.count && is_line; i++)
        is_line = is_plain(&words.items[i]) &&
                  draft_host_with_id(draft, words.items[i].shown) == HOST_NONE;
    if (!append_slots(request, &words, text)) {
        text_append(text, is_line ? "call \"" : "call(");
        for (uint32_t i = 0; i < words.count; i++) {
            if (i > 0) text_append(text, is_line ? " " : ", ");
            if (is_line)
                text_append_bytes(text, words.items[i].shown.chars, words.items[i].shown.size);
            else append_word(draft, request, &words.items[i], text);
        }
        text_append(text, is_line ? "\"" : ")");
    }
    array_deinit(NULL, &words);
}

/* --- requests --- */

/* Some milliseconds do not matter for what a client outside does. */
static void begin_asked(Draft *draft, SimTime time, SimTime ended)
{
    draft_begin(draft, time, ended);
    draft->lines.items[draft->lines.count - 1].is_asked = true;
}

static bool gives_password(const Request *request)
{
    return request->matter == MATTER_STATE &&
           (strcmp(request->row->name, "auth") == 0 || strcmp(request->row->name, "hello") == 0);
}

/* A connection of its own. Whoever gave a password gives it again. */
static void open_caller(Draft *draft, uint32_t conn, SimTime time)
{
    Caller *caller = &draft->recording.callers.items[conn];
    if (caller->is_open) return;
    caller->is_open = true;
    begin_asked(draft, time, time);
    text_append(&draft->text, "conn%u = ", conn);
    line_host(&draft->names, caller->host, &draft->text);
    text_append(&draft->text, ":connect()");
    if (caller->password > 0) {
        text_append(&draft->text, "\nconn%u:", conn);
        append_request(draft, &draft->recording.asked.items[caller->password - 1].request,
                       &draft->text);
    }
    draft_end(draft);
}

/* Whether nothing is left to say of it, which the head tells then. */
static bool is_left_out(Draft *draft, const Asked *asked, bool has_state)
{
    Matter matter = asked->request.matter;
    if (matter == MATTER_NOTHING) draft->quiet++;
    else if (asked->answer == ANSWER_ELSEWHERE) draft->elsewhere++;
    else if (asked->answer == ANSWER_ERROR && !has_state) draft->refused++;
    else return draft->is_summed && matter != MATTER_SERVERS;
    return true;
}

static void tell_asked(Draft *draft, const Asked *asked, SimTime time)
{
    const Caller *caller = &draft->recording.callers.items[asked->conn];
    bool has_state = caller->password > 0 || (caller->has_state && !draft->is_summed);
    if (asked->is_told || gives_password(&asked->request) || is_left_out(draft, asked, has_state))
        return;
    if (has_state) open_caller(draft, asked->conn, time);
    begin_asked(draft, time, asked->ended);
    if (has_state) text_append(&draft->text, "conn%u", asked->conn);
    else line_host(&draft->names, caller->host, &draft->text);
    text_append(&draft->text, ":");
    append_request(draft, &asked->request, &draft->text);
    draft_end(draft);
}

void outside_plan(Draft *draft)
{
    Recording *recording = &draft->recording;
    draft->by_clock = recording->callers.count > 0;
    for (uint32_t i = 0; i < recording->asked.count; i++) {
        const Asked *asked = &recording->asked.items[i];
        Caller *caller = &recording->callers.items[asked->conn];
        if (asked->request.matter != MATTER_STATE || asked->answer != ANSWER_FINE) continue;
        if (gives_password(&asked->request)) caller->password = i + 1;
        else caller->has_state = true;
    }
}

void tell_outside(Draft *draft, uint32_t index, const Command *command)
{
    const Recording *recording = &draft->recording;
    for (; draft->next_asked < recording->asked.count; draft->next_asked++) {
        const Asked *asked = &recording->asked.items[draft->next_asked];
        if (asked->command != index) break;
        tell_asked(draft, asked, command->time);
    }
    bool ends = command->kind == CMD_GATE_FINISH || command->kind == CMD_GATE_CLOSE;
    if (!ends || !recording->callers.items[command->u.number].is_open) return;
    recording->callers.items[command->u.number].is_open = false;
    begin_asked(draft, command->time, command->time);
    text_append(&draft->text, "conn%u:close()", command->u.number);
    draft_end(draft);
}
