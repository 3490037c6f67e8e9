/* read.c -- twin_read: which line of a text is what (twin.h).
 *
 * A file may hold the output of many commands. It falls into sections: the words of one node. Whose
 * words they are is said by the prompt of redis-cli, by a command line with -h and -p, by the line
 * of `myself`, or by the port in INFO. */
#include "sim/trace/state.h"
#include "sim/twin/lines.h"
#include "sim/twin/merge.h"
#include "sim/twin/paste.h"
#include "sim/twin/settings.h"
#include "sim/twin/view.h"

#include <inttypes.h>
#include <string.h>

static const char WANTED[] = "expected the output of CLUSTER NODES, a nodes.conf, or the output of "
                             "redis-cli --cluster check";

/* How a program has broken long lines: between words, or wherever the row was full. */
typedef enum Break { BREAK_WORDS, BREAK_ANYWHERE } Break;

typedef struct Reading {
    Twin *twin;
    Paste paste;
    uint32_t file;
    Words words, more;
    Error *err;
    uint32_t understood; /* lines that said something */
    bool is_one_line;
    Break breaks;

    /* of the section */
    TwinView view;
    TwinNodes nodes;
    uint64_t epoch;
    TwinKeys keys;
    bool has_keys, has_info, asks_dbsize;
    const char *setting; /* the value of this directive comes in the next line */
} Reading;

static bool refuse(Reading *reading, uint32_t i, const char *what)
{
    return error_set(reading->err, "%s, line %" PRIu32 ": %s",
                     text_chars(&reading->twin->files.items[reading->file]),
                     reading->paste.lines.items[i].number, what);
}

/* --- sections --- */

static void end_section(Reading *reading)
{
    merge_text(reading->twin, &reading->nodes, reading->epoch);
    if (reading->has_keys) array_push(NULL, &reading->twin->keys, reading->keys);
    TwinView *view = &reading->view;
    memcpy(view->id, reading->keys.id, sizeof(view->id));
    memcpy(view->address, reading->keys.address, sizeof(view->address));
    view->port = reading->keys.port;
    view->file = reading->file;
    if (view->rows.count > 0) view->line = view->rows.items[0].line;
    if (view->rows.count > 0 || view->fields.size > 0)
        array_push(NULL, &reading->twin->views, *view);
    *view = (TwinView){0};
    array_clear(&reading->nodes);
    reading->keys = (TwinKeys){.file = reading->file};
    reading->epoch = 0;
    reading->has_keys = reading->has_info = reading->asks_dbsize = false;
    reading->setting = NULL;
}

static void set_keys(Reading *reading, uint64_t keys, uint32_t i)
{
    reading->has_keys = true;
    reading->keys.keys = keys;
    reading->keys.line = reading->paste.lines.items[i].number;
    reading->understood++;
}

static bool has_word(const Words *words, const char *word)
{
    for (uint32_t i = 0; i < words->count; i++) {
        if (slice_is(words->items[i], word)) return true;
    }
    return false;
}

/* A command is sent to this address: what follows are the words of the node there. */
static void speak_to(Reading *reading, const char *address)
{
    if (strcmp(reading->keys.address, address) != 0) end_section(reading);
    line_copy(slice_of(address), reading->keys.address, sizeof(reading->keys.address));
    reading->asks_dbsize = has_word(&reading->words, "dbsize");
    reading->understood += reading->asks_dbsize;
}

/* "10.0.0.1:6379> cluster nodes" */
static bool read_prompt(Reading *reading)
{
    char address[TWIN_NAME_SIZE];
    Slice first = reading->words.items[0];
    const char *end = memchr(first.chars, '>', first.size);
    const char *colon = memchr(first.chars, ':', first.size);
    if (!end || !colon || colon > end || end == first.chars) return false;
    if (end != first.chars + first.size - 1) return false;
    const char *number = memchr(first.chars, '[', first.size); /* of a database */
    if (number && number < end) end = number;
    line_copy((Slice){first.chars, (uint32_t)(end - first.chars)}, address, sizeof(address));
    speak_to(reading, address);
    return true;
}

/* "$ redis-cli -h 10.0.0.1 -p 7000 dbsize" */
static bool read_command(Reading *reading)
{
    const Words *words = &reading->words;
    Slice host = slice_of("127.0.0.1"), port = slice_of("6379");
    bool is_one = false;
    for (uint32_t i = 0; i < words->count; i++) {
        Slice word = words->items[i];
        bool has_tail = word.size >= 4 && memcmp(word.chars + word.size - 4, "-cli", 4) == 0;
        is_one = is_one || has_tail;
        if (i + 1 == words->count || !is_one) continue;
        if (slice_is(word, "-h") && word.chars[1] == 'h') host = words->items[i + 1];
        if (slice_is(word, "-p") && word.chars[1] == 'p') port = words->items[i + 1];
    }
    if (!is_one) return false;
    Text address = {0};
    text_append(&address, "%.*s:%.*s", (int)host.size, host.chars, (int)port.size, port.chars);
    if (has_word(words, "--cluster")) end_section(reading);
    else speak_to(reading, text_chars(&address));
    text_deinit(&address);
    return true;
}

/* --- CLUSTER NODES and nodes.conf --- */

static bool knows(const Reading *reading, Slice id)
{
    for (uint32_t i = 0; i < reading->nodes.count; i++) {
        if (memcmp(reading->nodes.items[i].id, id.chars, NODE_ID_SIZE) == 0) return true;
    }
    return false;
}

static bool are_parts(const Words *words)
{
    for (uint32_t i = 0; i < words->count; i++) {
        if (!line_is_part(words->items[i])) return false;
    }
    return words->count > 0;
}

/* A row that ends with an ID whose address has slipped into the next one: a record begins. */
static bool is_split_start(Reading *reading, uint32_t i)
{
    Slice id;
    TwinNode place = {.line = 0};
    Words *words = &reading->more;
    if (i + 1 >= reading->paste.lines.count) return false;
    line_split(paste_line(&reading->paste, i), words);
    if (words->count == 0 || words->count > 2 || !line_id(words->items[words->count - 1], &id))
        return false;
    line_split(paste_line(&reading->paste, i + 1), words);
    return words->count > 1 && line_read_address(words->items[0], &place, NULL);
}

/* Whether the row says something of its own, and does not go on with the record above it. */
static bool stands_alone(Reading *reading, uint32_t i)
{
    if (is_split_start(reading, i)) return true;
    Slice line = paste_line(&reading->paste, i);
    line_split(line, &reading->more);
    const Words *more = &reading->more;
    if (more->count == 0 || line_node_start(more) < more->count) return true;
    const char *prompt = memchr(more->items[0].chars, '>', more->items[0].size);
    bool is_command = prompt && more->items[0].chars[0] != '[';
    return is_command || slice_is(more->items[0], "vars") ||
           slice_is(more->items[0], "(integer)") || slice_is(more->items[0], "```");
}

/* Rows that a terminal has cut are all equally long, but for a blank at their end. */
static Break find_break(Reading *reading)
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

/* A row of numbers below a whole record may be slots, or an answer to DBSIZE: the latter is alone. */
static bool goes_on(Reading *reading, uint32_t i, const Text *text, Break how)
{
    int64_t number;
    if (stands_alone(reading, i)) return false;
    line_split((Slice){text_chars(text), text->size}, &reading->words);
    uint32_t start = line_node_start(&reading->words);
    bool is_short = reading->words.count < start + LINE_FIELDS;
    if (is_short || how == BREAK_ANYWHERE) return true;
    return are_parts(&reading->more) &&
           (reading->more.count > 1 || !slice_integer(reading->more.items[0], &number));
}

/* The record that begins in row `first`; returns the last of its rows. */
static uint32_t gather(Reading *reading, uint32_t first, Break how, Text *text)
{
    const PasteLine *lines = reading->paste.lines.items;
    Slice line = paste_line(&reading->paste, first);
    uint32_t i = first;
    text_append_bytes(text, line.chars, line.size);
    while (i + 1 < reading->paste.lines.count && goes_on(reading, i + 1, text, how)) {
        bool is_full = how == BREAK_ANYWHERE && lines[i].width >= lines[first].width;
        if (how == BREAK_ANYWHERE && !is_full) break;
        Slice more = paste_line(&reading->paste, ++i);
        bool has_blank = lines[i].begins_blank || lines[i - 1].ends_blank;
        if (how == BREAK_WORDS || has_blank) text_append(text, " ");
        text_append_bytes(text, more.chars, more.size);
    }
    return i;
}

static bool parse(Reading *reading, uint32_t first, const Text *text, TwinNode *node, Error *why)
{
    line_split((Slice){text_chars(text), text->size}, &reading->words);
    uint32_t start = line_node_start(&reading->words);
    *node = (TwinNode){.file = reading->file, .line = reading->paste.lines.items[first].number};
    if (start == reading->words.count) return error_set(why, "a node ID has no address");
    uint32_t moves = reading->twin->moves.count;
    bool fine = line_read_node(reading->words.items + start, reading->words.count - start, node,
                               reading->twin, why);
    if (!fine) reading->twin->moves.count = moves;
    return fine;
}

/* Whether the prompt of this section, if there was one, is that of a node with this port. */
static bool speaks_at(const Reading *reading, uint16_t port)
{
    const char *colon = strrchr(reading->keys.address, ':');
    int64_t number;
    return !colon || (slice_integer(slice_of(colon + 1), &number) && number == port);
}

/* The record that begins in row *i, which becomes its last one. */
static bool read_record(Reading *reading, uint32_t *i)
{
    uint32_t first = *i, moves = reading->twin->moves.count;
    TwinNode node;
    Error why = {{0}}, other = {{0}};
    Text text = {0}, again = {0};
    *i = gather(reading, first, reading->breaks, &text);
    bool fine = parse(reading, first, &text, &node, &why);
    if (!fine) { /* one broken line alone does not tell how */
        uint32_t last = gather(
            reading, first, reading->breaks == BREAK_WORDS ? BREAK_ANYWHERE : BREAK_WORDS, &again);
        fine = parse(reading, first, &again, &node, &other);
        if (fine) *i = last;
    }
    char address[TWIN_NAME_SIZE] = "";
    int64_t ping = 0, pong = 0;
    bool is_connected = false;
    if (fine) {
        const Slice *words = reading->words.items + line_node_start(&reading->words);
        line_copy(words[1], address, sizeof(address));
        slice_integer(words[4], &ping);
        slice_integer(words[5], &pong);
        is_connected = slice_is(words[7], "connected");
    }
    text_deinit(&text);
    text_deinit(&again);
    reading->understood++;
    if (!fine) return refuse(reading, first, why.text);
    bool is_other = node.flags & FLAG_MYSELF && reading->has_keys && !speaks_at(reading, node.port);
    if (is_other || knows(reading, (Slice){node.id, NODE_ID_SIZE}))
        end_section(reading); /* the text of another node begins */
    array_push(NULL, &reading->nodes, node);
    TwinRow *row = twin_view_add(&reading->view, &node, slice_of(address));
    row->is_connected = is_connected;
    row->ping_sent_ms = (uint64_t)ping;
    row->pong_received_ms = (uint64_t)pong;
    reading->view.list = LIST_NODES;
    for (; moves < reading->twin->moves.count; moves++)
        array_push(NULL, &reading->view.moves, reading->twin->moves.items[moves]);
    if (node.flags & FLAG_MYSELF) memcpy(reading->keys.id, node.id, sizeof(reading->keys.id));
    return true;
}

/* "vars currentEpoch 7 lastVoteEpoch 7" */
static void read_vars(Reading *reading)
{
    int64_t epoch;
    const Words *words = &reading->words;
    for (uint32_t i = 1; i + 1 < words->count; i += 2) {
        if (slice_is(words->items[i], "currentepoch") && slice_integer(words->items[i + 1], &epoch))
            reading->epoch = (uint64_t)epoch;
    }
    if (reading->view.list == LIST_NODES) reading->view.list = LIST_NODES_CONF;
    reading->understood++;
}

/* --- redis-cli --cluster check --- */

/* "M: ID 10.0.0.1:6379", and the lines below it */
static bool read_checked(Reading *reading, uint32_t i)
{
    const Words *words = &reading->words;
    uint32_t start = line_node_start(words);
    Slice id = {0};
    TwinNode node = {.file = reading->file, .line = reading->paste.lines.items[i].number};
    Error why = {{0}};
    line_id(words->items[start], &id);
    line_copy(id, node.id, sizeof(node.id));
    node.flags = slice_is(words->items[start - 1], "s:") ? FLAG_REPLICA : FLAG_PRIMARY;
    if (!line_read_address(words->items[start + 1], &node, &why))
        return refuse(reading, i, why.text);
    if (knows(reading, id)) end_section(reading);
    array_push(NULL, &reading->nodes, node);
    reading->understood++;
    return true;
}

/* "slots:[0-5460],[7000] (5462 slots) master" */
static bool read_checked_slots(Reading *reading, uint32_t i)
{
    Error why = {{0}};
    Slice word = reading->words.items[0];
    word = (Slice){word.chars + 6, word.size - 6};
    TwinNode *node = &reading->nodes.items[reading->nodes.count - 1];
    while (word.size > 0) {
        uint32_t size = 0;
        while (size < word.size && !strchr(",[]", word.chars[size])) size++;
        if (size > 0 && !line_read_slots((Slice){word.chars, size}, node->slots, &why))
            return refuse(reading, i, why.text);
        size += size < word.size;
        word = (Slice){word.chars + size, word.size - size};
    }
    return true;
}

/* "[WARNING] Node 10.0.0.1:6379 has slots in migrating state 100,101." */
static void read_warning(Reading *reading)
{
    const Words *words = &reading->words;
    TwinNode place = {0};
    int64_t slot;
    if (words->count < 9 || !slice_is(words->items[1], "node")) return;
    if (!line_read_address(words->items[2], &place, NULL)) return;
    TwinMove move = {.importing = slice_is(words->items[6], "importing")};
    for (uint32_t i = 0; i < reading->nodes.count; i++) {
        const TwinNode *node = &reading->nodes.items[i];
        if (strcmp(node->ip, place.ip) == 0 && node->port == place.port)
            memcpy(move.id, node->id, sizeof(move.id));
    }
    for (uint32_t i = 8; move.id[0] && i < words->count; i++) {
        for (Slice rest = words->items[i]; rest.size > 0;) {
            uint32_t size = 0;
            while (size < rest.size && !strchr(",.", rest.chars[size])) size++;
            bool is_slot =
                slice_integer((Slice){rest.chars, size}, &slot) && slot >= 0 && slot < SLOT_COUNT;
            move.slot = (uint16_t)slot;
            if (is_slot) array_push(NULL, &reading->twin->moves, move);
            size += size < rest.size;
            rest = (Slice){rest.chars + size, rest.size - size};
        }
    }
}

/* "10.0.0.1:6379 (1033f9af...) -> 18 keys | 5461 slots | 1 slaves." */
static bool read_sum(Reading *reading, uint32_t i)
{
    const Words *words = &reading->words;
    int64_t keys;
    if (words->count < 5 || !slice_is(words->items[2], "->") || !slice_is(words->items[4], "keys"))
        return false;
    if (!slice_integer(words->items[3], &keys) || keys < 0) return false;
    TwinKeys sum = {.keys = (uint64_t)keys,
                    .file = reading->file,
                    .line = reading->paste.lines.items[i].number};
    line_copy(words->items[0], sum.address, sizeof(sum.address));
    array_push(NULL, &reading->twin->keys, sum);
    reading->understood++;
    return true;
}

static bool starts(Slice word, const char *with)
{
    size_t size = strlen(with);
    return word.size >= size && memcmp(word.chars, with, size) == 0;
}

/* Lines that only this command prints; false in *fine after a refusal. */
static bool read_check_line(Reading *reading, uint32_t i, bool *fine)
{
    Slice first = reading->words.items[0], id;
    if (starts(first, "[WARNING]")) {
        read_warning(reading);
        return true;
    }
    if (read_sum(reading, i)) return true;
    if (reading->nodes.count == 0) return false;
    TwinNode *node = &reading->nodes.items[reading->nodes.count - 1];
    if (slice_is(first, "replicates") && reading->words.count == 2 &&
        line_id(reading->words.items[1], &id)) {
        line_copy(id, node->primary, sizeof(node->primary));
        return true;
    }
    if (!starts(first, "slots:")) return false;
    *fine = read_checked_slots(reading, i);
    return true;
}

/* --- INFO, DBSIZE --- */

/* "db0:keys=18,expires=0,avg_ttl=0", "tcp_port:7000", "cluster_current_epoch:6" */
static bool read_info(Reading *reading, uint32_t i)
{
    Slice line = paste_line(&reading->paste, i);
    const char *colon = memchr(line.chars, ':', line.size);
    uint64_t number = 0;
    if (!colon || reading->words.count != 1) return false;
    Slice name = {line.chars, (uint32_t)(colon - line.chars)};
    Slice value = {colon + 1, line.size - name.size - 1};
    bool has_keys = slice_is(name, "db0") && starts(value, "keys=");
    if (has_keys) value = (Slice){value.chars + 5, value.size - 5};
    for (uint32_t c = 0; c < value.size && value.chars[c] >= '0' && value.chars[c] <= '9'; c++) {
        if (number < UINT64_MAX / 100) number = number * 10 + (uint64_t)(value.chars[c] - '0');
    }
    if (slice_is(name, "redis_version") || slice_is(name, "valkey_version")) {
        if (reading->has_info && slice_is(name, "redis_version")) end_section(reading);
        reading->has_info = true;
        uint64_t *version =
            slice_is(name, "redis_version") ? &reading->twin->redis : &reading->twin->valkey;
        if (number > *version) *version = number;
        if (!reading->has_keys) set_keys(reading, 0, i); /* no line db0: no keys */
    } else if (has_keys) {
        set_keys(reading, number, i);
    } else if (slice_is(name, "tcp_port") && number <= UINT16_MAX) {
        reading->keys.port = (uint16_t)number;
    } else if (slice_is(name, "cluster_current_epoch")) {
        reading->epoch = number;
        reading->understood++;
    }
    text_append(&reading->view.fields, "%.*s\n", (int)line.size, line.chars);
    return true;
}

/* "(integer) 18", or "18" behind the command; "10.0.0.1:6379: 18" of --cluster call */
static bool read_dbsize(Reading *reading, uint32_t i)
{
    const Words *words = &reading->words;
    Slice last = words->items[words->count - 1], first = words->items[0];
    int64_t number;
    if (words->count > 3 || !slice_integer(last, &number) || number < 0) return false;
    bool is_named = first.size > 2 && first.chars[first.size - 1] == ':';
    bool is_typed = words->count > 1 && slice_is(words->items[words->count - 2], "(integer)");
    if (is_named && words->count > 1) {
        TwinKeys keys = {.keys = (uint64_t)number,
                         .file = reading->file,
                         .line = reading->paste.lines.items[i].number};
        line_copy((Slice){first.chars, first.size - 1}, keys.address, sizeof(keys.address));
        array_push(NULL, &reading->twin->keys, keys);
        reading->understood++;
        return true;
    }
    bool is_alone = words->count == 1 && (reading->asks_dbsize || reading->is_one_line);
    if (!is_alone && !(is_typed && words->count == 2)) return false;
    set_keys(reading, (uint64_t)number, i);
    return true;
}

/* --- lines --- */

/* A line of CLUSTER NODES that has lost something: to leave it out would be a silent mistake. */
static bool is_damaged(const Words *words)
{
    Slice first = words->items[0];
    uint32_t letters = 0;
    while (letters < first.size && strchr("0123456789abcdef", first.chars[letters])) letters++;
    bool has_state = has_word(words, "connected") || has_word(words, "disconnected");
    return (words->count >= 4 && has_state) || (words->count >= 3 && letters >= 20);
}

static bool read_line(Reading *reading, uint32_t *i)
{
    bool fine = true;
    Slice line = paste_line(&reading->paste, *i);
    line_split(line, &reading->words);
    Words *words = &reading->words;
    if (reading->setting) { /* its value may be an empty line */
        const char *name = reading->setting;
        reading->setting = NULL;
        settings_take(reading->twin, name, line);
        return true;
    }
    if (words->count == 0) return true;
    uint32_t start = line_node_start(words);
    if (start < words->count) {
        bool is_checked = start > 0 && (slice_is(words->items[start - 1], "m:") ||
                                        slice_is(words->items[start - 1], "s:"));
        return is_checked ? read_checked(reading, *i) : read_record(reading, i);
    }
    if (is_split_start(reading, *i)) return read_record(reading, i);
    if (slice_is(words->items[0], "vars")) read_vars(reading);
    else if (read_prompt(reading) || read_command(reading)) return true;
    else if (read_check_line(reading, *i, &fine)) return fine;
    else if (settings_read(reading->twin, words->items, words->count, &reading->setting))
        reading->understood++;
    else if (!read_dbsize(reading, *i) && !read_info(reading, *i) && is_damaged(words))
        return refuse(reading, *i,
                      "this node line is damaged; it must begin with an ID of 40 characters and an "
                      "address such as 10.0.0.1:6379@16379");
    return true;
}

/* The first line with letters, to show what the text begins with. */
static bool refuse_text(Reading *reading)
{
    uint32_t i = 0;
    while (i + 1 < reading->paste.lines.count && reading->paste.lines.items[i].size == 0) i++;
    const char *name = text_chars(&reading->twin->files.items[reading->file]);
    if (reading->paste.lines.count == 0 || reading->paste.lines.items[i].size == 0)
        return error_set(reading->err, "%s is empty; %s", name, WANTED);
    Slice line = paste_line(&reading->paste, i);
    return error_set(reading->err, "%s, line %" PRIu32 ": \"%.*s\" does not describe a cluster; %s",
                     name, reading->paste.lines.items[i].number,
                     line.size < 40 ? (int)line.size : 40, line.chars, WANTED);
}

bool twin_read(Twin *twin, const char *file, Slice text, Error *err)
{
    Reading reading = {.twin = twin, .file = twin->files.count, .err = err};
    Text name = {0};
    bool fine = true;
    text_append(&name, "%s", file);
    array_push(NULL, &twin->files, name);
    reading.keys.file = reading.file;
    paste_read(text, &reading.paste);
    uint32_t filled = 0;
    for (uint32_t i = 0; i < reading.paste.lines.count; i++)
        filled += reading.paste.lines.items[i].size > 0;
    reading.is_one_line = filled == 1;
    reading.breaks = find_break(&reading);
    for (uint32_t i = 0; fine && i < reading.paste.lines.count; i++) fine = read_line(&reading, &i);
    end_section(&reading);
    if (fine && reading.understood == 0) fine = refuse_text(&reading);
    array_deinit(NULL, &reading.words);
    array_deinit(NULL, &reading.more);
    array_deinit(NULL, &reading.nodes);
    paste_deinit(&reading.paste);
    return fine;
}

/* A scenario contains the lines of nodes only as the value of `like` or for write_nodes. */
static bool is_scenario(Slice text)
{
    for (uint32_t i = 0; i < text.size; i++) {
        Slice rest = {text.chars + i, text.size - i};
        if (starts(rest, "write_nodes")) return true;
        if (!starts(rest, "like")) continue;
        uint32_t at = 4;
        while (at < rest.size && rest.chars[at] == ' ') at++;
        if (at < rest.size && rest.chars[at] == '=') return true;
    }
    return false;
}

bool twin_text_has_nodes(Slice text)
{
    if (is_scenario(text)) return false;
    Twin *twin = twin_create();
    twin_read(twin, "", text, NULL);
    bool has_nodes = twin->nodes.count > 0;
    twin_destroy(twin);
    return has_nodes;
}
