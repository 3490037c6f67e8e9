/* read.c -- twin_read: offers each line of a text to the readers (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/read/lua_text.h"
#include "sim/twin/read/reading.h"

#include <inttypes.h>

static const char WANTED[] = "expected the output of CLUSTER NODES, CLUSTER SHARDS, CLUSTER SLOTS "
                             "or redis-cli --cluster check, or a nodes.conf";

static const char *file_name(const Reading *reading)
{
    return text_chars(&reading->twin->files.items[reading->file]);
}

TwinPlace reading_place(const Reading *reading, uint32_t first, uint32_t last)
{
    const PasteLines *lines = &reading->paste.lines;
    TwinPlace place = place_of_line(reading->file, lines->items[first].number);
    place.last = lines->items[last].last_number;
    uint32_t next = last + 1;
    while (next < lines->count && lines->items[next].size == 0) next++;
    if (next < lines->count && lines->items[next].number > place.last)
        place.last = lines->items[next].number - 1;
    return place;
}

void reading_cite(Reading *reading, TwinNoteKind kind, uint32_t first, uint32_t last,
                  const char *topic)
{
    account_cite(reading->twin, kind, reading_place(reading, first, last), topic, NULL);
}

bool reading_refuse(Reading *reading, uint32_t line, const char *why)
{
    error_set(reading->err, "%s, line %" PRIu32 ": %s", file_name(reading),
              reading->paste.lines.items[line].number, why);
    reading->has_failed = true;
    return true;
}

/* redis-cli --cluster prints # for each slot that it has moved, and its next message follows on the same line. */
static void skip_progress_marks(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    uint32_t marks = scan_over(line, 0, "#");
    if (marks > 0 && !reading->is_conf &&
        (scan_at(line, marks, SCAN_UPPER "[*^") ||
         scan_starts(scan_from(line, marks), "clusterManager")))
        paste_skip(&reading->paste, reading->at, marks);
}

static bool read_comment(Reading *reading)
{
    if (!scan_starts(reading->words.items[0], "#")) return false;
    account_ignore(reading->twin, reading_place(reading, reading->at, reading->at), "comments");
    return true;
}

/* Brackets of JSON, rules of tables, the end of a quoted reply */
static bool read_punctuation(Reading *reading)
{
    return scan_is_all(paste_line(&reading->paste, reading->at), " []{},\"'`|:+-");
}

/* Whether a node line precedes the next request for a node list. */
static bool has_node_line_ahead(Reading *reading)
{
    for (uint32_t i = reading->at + 1; i < reading->paste.lines.count; i++) {
        const Words *words = &reading->more;
        line_split(paste_line(&reading->paste, i), &reading->more);
        if (line_node_start(words) < words->count) return true;
        if (words->count > 0 && slice_is(words->items[words->count - 1], "nodes")) break;
    }
    return false;
}

static bool read_other_text(Reading *reading)
{
    /* Text in place of a node list is an error, unless the list follows it. */
    bool is_reply = reading->awaits_reply && !has_node_line_ahead(reading);
    if (reading_find_problem(reading, paste_line(&reading->paste, reading->at),
                             is_reply ? SEVERITY_ERROR : SEVERITY_UNKNOWN, 0))
        account_cite_diagnostic(reading->twin, reading_place(reading, reading->at, reading->at),
                                "messages of tools and clients", NULL);
    else
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at,
                     "text that was not recognised");
    return true;
}

static void read_line(Reading *reading)
{
    /* In this order: JSON can resemble a node line, and a node line can stand in a comment. */
    static bool (*const readers[])(Reading *) = {
        read_punctuation, reading_log,       reading_migrations,   reading_topology,
        reading_check,    reading_node_line, reading_pod,          reading_prompt,
        reading_info,     reading_heading,   read_comment,         reading_error,
        reading_config,   reading_dbsize,    reading_damaged_line, reading_unknown_directive,
        reading_syslog,   read_other_text};
    reading_follow_origin(reading);
    skip_progress_marks(reading);
    Slice split = {0};
    bool has_tried_nodes = false;
    for (size_t i = 0; i < ARRAY_LENGTH(readers); i++) {
        /* A reader may have skipped the start of the line, and those of nodes reuse the words. */
        Slice line = paste_line(&reading->paste, reading->at);
        if (i == 0 || has_tried_nodes || line.chars != split.chars || line.size != split.size)
            line_split(line, &reading->words);
        split = line;
        has_tried_nodes |= readers[i] == reading_node_line;
        if (reading->words.count == 0) return;
        if (!readers[i](reading)) continue;
        if (readers[i] != reading_prompt) reading->awaits_reply = false;
        /* An error message can be framed like a heading, or begin with the name of a directive. */
        if (readers[i] == reading_heading || readers[i] == reading_config ||
            readers[i] == reading_unknown_directive)
            reading_find_problem(reading, line, SEVERITY_NOTICE, 0);
        return;
    }
}

/* It quotes nothing, because any line can contain a password. */
static bool refuse_text(const Reading *reading)
{
    uint32_t i = 0;
    while (i < reading->paste.lines.count && reading->paste.lines.items[i].size == 0) i++;
    if (i == reading->paste.lines.count)
        return error_set(reading->err, "%s is empty; %s", file_name(reading), WANTED);
    return error_set(reading->err, "%s does not describe a cluster; %s", file_name(reading),
                     WANTED);
}

static bool has_one_line(const Paste *paste)
{
    uint32_t filled = 0;
    for (uint32_t i = 0; i < paste->lines.count; i++) filled += paste->lines.items[i].size > 0;
    return filled == 1;
}

/* The JSON outputs of this program and the record of an exam can mention errors too. */
static bool is_own_output(Slice text)
{
    if (text.size > 100) text.size = 100;
    return scan_starts(text, "seed ") || (scan_starts(text, "{") && scan_has(text, "\"format\":") &&
                                          scan_has(text, "\"slotscope"));
}

/* *is_damaged: the text was refused because of a node in it. */
static bool read_text(Twin *twin, const char *file, Slice text, Error *err, bool *is_damaged)
{
    Reading reading = {.twin = twin, .file = twin->files.count, .err = err};
    Text name = {0};
    text_append(&name, "%s", file);
    array_push(NULL, &twin->files, name);
    uint32_t earlier_nodes = twin->nodes.count;
    paste_read(text, &reading.paste);
    reading.is_one_line = has_one_line(&reading.paste);
    reading.is_conf = reading_is_conf(&reading);
    reading.breaks = reading_find_break(&reading);
    reading_section_begin(&reading);
    for (; !reading.has_failed && reading.at < reading.paste.lines.count; reading.at++) {
        if (twin->observe && reading.at % 1024 == 0)
            twin->observe(twin->observer, reading.at, reading.paste.lines.count);
        if (reading.paste.lines.items[reading.at].size > 0) read_line(&reading);
    }
    reading_end_reply(&reading);
    reading_section_end(&reading);
    if (is_own_output(text) && twin->nodes.count == earlier_nodes) reading.is_understood = false;
    bool fine = !reading.has_failed && (reading.is_understood || refuse_text(&reading));
    array_deinit(NULL, &reading.words);
    array_deinit(NULL, &reading.more);
    array_deinit(NULL, &reading.nodes);
    array_deinit(NULL, &reading.list_places);
    paste_deinit(&reading.paste);
    *is_damaged = reading.has_failed;
    return fine;
}

bool twin_read(Twin *twin, const char *file, Slice text, Error *err)
{
    bool is_damaged;
    return read_text(twin, file, text, err, &is_damaged);
}

constexpr uint32_t HEAD_SIZE = 16384; /* of a text; usually enough to find its first node */

static bool has_node(Slice text)
{
    Twin *twin = twin_create();
    bool is_damaged;
    read_text(twin, "", text, NULL, &is_damaged);
    bool found = twin->nodes.count > 0;
    twin_destroy(twin);
    return found;
}

bool twin_text_describes_cluster(Slice text)
{
    if (lua_text_embeds_nodes(text)) return false;
    if (text.size > HEAD_SIZE && has_node((Slice){text.chars, HEAD_SIZE})) return true;
    Twin *twin = twin_create();
    bool is_damaged, is_read = read_text(twin, "", text, NULL, &is_damaged);
    bool has_nodes = twin->nodes.count > 0 || is_damaged;
    twin_destroy(twin);
    return has_nodes || (is_read && !lua_text_resembles_scenario(text));
}
