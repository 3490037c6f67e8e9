/* read_nodes.c -- This file parses lines of CLUSTER NODES and nodes.conf, even if wrapped or annotated (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/trace/state/state.h"
#include "sim/twin/read/reading.h"

#define WRAP_WIDTH_MIN 60

/* One attempt to parse a line of CLUSTER NODES, which may be wrapped over several lines of the pasted text. */
typedef struct Record {
    Text text;
    uint32_t last; /* the index of the last pasted line that belongs to this node */
    TwinNode node;
    /* the words of the node's line from its ID on; points into reading->words */
    const Slice *words;
    bool has_remark;
    Error why;
} Record;

/* --- which lines belong together --- */

static bool are_parts(const Words *words)
{
    for (uint32_t i = 0; i < words->count; i++) {
        if (!line_is_part(words->items[i])) return i > 0 && scan_at(words->items[i], 0, "<#");
    }
    return words->count > 0;
}

/* Returns whether line `i` ends with a node ID, and the next line begins with an address. */
static bool is_split_start(Reading *reading, uint32_t i)
{
    Slice id;
    Words *words = &reading->more;
    line_split(paste_line(&reading->paste, i), words);
    if (words->count == 0 || words->count > 2 || !line_id(words->items[words->count - 1], &id))
        return false;
    if (scan_has(words->items[words->count - 1], "_")) return false; /* "run_id:..." of INFO */
    TwinNode place = {.line = 0};
    line_split(paste_line(&reading->paste, i + 1), words);
    return words->count > 0 && line_read_address(words->items[0], &place, NULL);
}

static bool begins_record(Reading *reading, uint32_t i)
{
    if (is_split_start(reading, i)) return true;
    line_split(paste_line(&reading->paste, i), &reading->more);
    return line_node_start(&reading->more) < reading->more.count;
}

/* Whether line `i` cannot continue a wrapped CLUSTER NODES line above it. Leaves its words in reading->more. */
static bool stands_alone(Reading *reading, uint32_t i)
{
    if (begins_record(reading, i) || reading->more.count == 0) return true;
    Slice first = reading->more.items[0];
    return scan_ends(first, ">") || scan_is_one_of(first, "vars (integer) $ #");
}

/* Guesses whether lines were wrapped between words or anywhere. If the wrapped lines are equally long (except for a
 * final blank), a terminal has cut them at its width. */
Break reading_find_break(Reading *reading)
{
    uint32_t widest = 0, least = UINT32_MAX, count = 0;
    const PasteLine *lines = reading->paste.lines.items;
    for (uint32_t i = 0; i + 1 < reading->paste.lines.count; i++) {
        line_split(paste_line(&reading->paste, i), &reading->words);
        bool begins = line_node_start(&reading->words) < reading->words.count;
        if (!begins || stands_alone(reading, i + 1)) continue;
        count++;
        if (lines[i].width > widest) widest = lines[i].width;
        if (lines[i].width < least) least = lines[i].width;
    }
    return count > 1 && widest - least <= 1 ? BREAK_ANYWHERE : BREAK_WORDS;
}

/* A lone number below a complete line of CLUSTER NODES is either a wrapped slot or the reply to DBSIZE. Returns true (a
 * slot) if the line above is long enough to have been wrapped, and the node list continues below. */
static bool is_wrapped_slot(Reading *reading, uint32_t i)
{
    return reading->paste.lines.items[i - 1].width >= WRAP_WIDTH_MIN &&
           (begins_record(reading, i + 1) || are_parts(&reading->more));
}

static bool continues(Reading *reading, uint32_t i, const Text *text, Break how)
{
    if (stands_alone(reading, i)) return false;
    if (how == BREAK_ANYWHERE) return true;
    line_split((Slice){text_chars(text), text->size}, &reading->words);
    if (reading->words.count < line_node_start(&reading->words) + LINE_FIELDS) return true;
    if (reading->words.count < LINE_FIELDS) return true; /* only the node ID has been read so far */
    if (!are_parts(&reading->more) || !scan_at(reading->more.items[0], 0, SCAN_DIGITS "["))
        return false;
    bool is_number = reading->more.count == 1 && scan_is_all(reading->more.items[0], SCAN_DIGITS);
    return !is_number || is_wrapped_slot(reading, i);
}

static void gather(Reading *reading, Break how, Record *record)
{
    const PasteLine *lines = reading->paste.lines.items;
    Slice line = paste_line(&reading->paste, reading->at);
    uint32_t i = reading->at;
    text_clear(&record->text);
    text_append_bytes(&record->text, line.chars, line.size);
    while (continues(reading, i + 1, &record->text, how)) {
        if (how == BREAK_ANYWHERE && lines[i].width < lines[reading->at].width) break;
        Slice more = paste_line(&reading->paste, ++i);
        bool has_blank = lines[i].begins_blank || lines[i - 1].ends_blank;
        if (how == BREAK_WORDS || has_blank) text_append(&record->text, " ");
        text_append_bytes(&record->text, more.chars, more.size);
    }
    record->last = i;
}

/* --- records --- */

/* Returns whether the word looks like slots, even if damaged. Any other word begins a remark that a user has added. */
static bool is_meant_as_slots(Slice word)
{
    uint32_t dash = scan_until(word, 1, "-");
    return scan_at(word, scan_starts(word, "["), SCAN_DIGITS) ||
           (scan_at(word, dash + 1, SCAN_DIGITS) && scan_at(word, 0, "OolI"));
}

/* Whether the words from `first` on include the pong time, epoch and link state of CLUSTER NODES ("0 7 connected"). */
static bool has_link_state(const Words *words, uint32_t first)
{
    for (uint32_t i = first + 2; i < words->count; i++) {
        if (scan_is_one_of(words->items[i], "connected disconnected") &&
            scan_is_all(words->items[i - 1], SCAN_DIGITS) &&
            scan_is_all(words->items[i - 2], SCAN_DIGITS))
            return true;
    }
    return false;
}

static bool parse(Reading *reading, Break how, Record *record)
{
    const Words *words = &reading->words;
    gather(reading, how, record);
    line_split((Slice){text_chars(&record->text), record->text.size}, &reading->words);
    uint32_t start = line_node_start(words), end = start + LINE_FIELDS;
    record->node =
        (TwinNode){.file = reading->file, .line = reading->paste.lines.items[reading->at].number};
    if (start == words->count) return error_set(&record->why, "a node ID has no address");
    while (end < words->count && is_meant_as_slots(words->items[end])) end++;
    if (has_link_state(words, end))
        return error_set(&record->why,
                         "the line of another node is joined to this one, and its ID is damaged");
    record->has_remark = end < words->count;
    record->words = words->items + start;
    if (end > words->count) end = words->count;
    return line_read_node(record->words, end - start, &record->node, reading->twin, &record->why);
}

/* Parses a wrapped line of CLUSTER NODES. The paste does not show whether it was wrapped between words or within them,
 * so both are tried. A result that leaves no extra words at the end is preferred. */
static bool parse_best(Reading *reading, Record *record)
{
    Break usual = reading->breaks, other = usual == BREAK_WORDS ? BREAK_ANYWHERE : BREAK_WORDS;
    const Break ways[] = {usual, other, BREAK_WORDS, BREAK_ANYWHERE};
    uint32_t moves = reading->twin->moves.count;
    Error first = {{0}};
    for (size_t i = 0; i < ARRAY_LENGTH(ways); i++) {
        if (parse(reading, ways[i], record) && (i >= 2 || !record->has_remark)) return true;
        reading->twin->moves.count = moves;
        if (i == 0) first = record->why;
    }
    if (first.text[0]) record->why = first;
    return false;
}

static void keep(Reading *reading, const Record *record, uint32_t first_move)
{
    int64_t ping = 0, pong = 0;
    TwinRow *row = reading_add_node(reading, LIST_NODES, &record->node, record->words[1],
                                    reading->at, record->last);
    slice_integer(record->words[4], &ping);
    slice_integer(record->words[5], &pong);
    row->ping_sent_ms = (uint64_t)ping;
    row->pong_received_ms = (uint64_t)pong;
    row->is_connected = slice_is(record->words[7], "connected");
    for (uint32_t i = first_move; i < reading->twin->moves.count; i++)
        array_push(NULL, &reading_view(reading)->moves, reading->twin->moves.items[i]);
    reading->at = record->last;
    if (record->has_remark)
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at,
                     "remarks at the end of a line");
}

/* Returns whether the words are prose or a log line that merely mentions a node ID and an address. */
static bool is_sentence(const Words *words)
{
    uint32_t start = line_node_start(words);
    if (start == 0 || start == words->count) return false;
    if (slice_is(words->items[start - 1], "gossip")) return true; /* a gossip line of a debug log */
    for (uint32_t i = start + 2; i < words->count; i++) {
        if (i == start + 2 && line_is_part(words->items[i])) return false;
        if (i > start + 4 && scan_ends(words->items[i], "connected")) return false;
    }
    return true;
}

/* Reads the last line of a nodes.conf: "vars currentEpoch 7 lastVoteEpoch 7". */
static bool read_vars(Reading *reading)
{
    int64_t epoch;
    const Words *words = &reading->words;
    TwinView *view = reading_view(reading);
    if (words->count < 3 || !slice_is(words->items[0], "vars")) return false;
    if (view->list != LIST_NODES || !slice_is(words->items[1], "currentepoch")) return false;
    if (!slice_integer(words->items[2], &epoch) || epoch < 0) return false;
    reading->epoch = (uint64_t)epoch;
    view->list = LIST_NODES_CONF;
    array_push(NULL, &reading->list_places, reading_place(reading, reading->at, reading->at));
    return true;
}

bool reading_node_line(Reading *reading)
{
    if (!begins_record(reading, reading->at)) return read_vars(reading);
    Record record = {.last = 0};
    uint32_t moves = reading->twin->moves.count;
    bool is_prose = reading->is_filtered || is_sentence(&reading->words);
    bool is_read = parse_best(reading, &record);
    if (is_read) keep(reading, &record, moves);
    else if (!is_prose) reading_refuse(reading, reading->at, record.why.text);
    text_deinit(&record.text);
    return is_read || !is_prose;
}

/* Refuses the input if the current line is from CLUSTER NODES but has lost its start. Ignoring it would drop a node. */
bool reading_damaged_line(Reading *reading)
{
    const Words *words = &reading->words;
    bool is_damaged = words->count >= 3 && scan_over(words->items[0], 0, SCAN_HEX) >= 20 &&
                      (scan_has(words->items[1], ":") || line_is_part(words->items[1]));
    return !reading->is_filtered && (is_damaged || has_link_state(words, 1)) &&
           reading_refuse(reading, reading->at,
                          "this node line is damaged; it must begin with an ID of 40 characters "
                          "and an address such as 10.0.0.1:6379@16379");
}
