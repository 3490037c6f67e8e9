/* read.c -- twin_read: offers each line of a text to the readers (reading.h). */
#include "sim/twin/reading.h"
#include "sim/twin/scan.h"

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

static bool read_other_text(Reading *reading)
{
    reading_cite(reading, TWIN_UNUSED, reading->at, reading->at, "text that was not recognised");
    return true;
}

static void read_line(Reading *reading)
{
    /* In this order: JSON can resemble a node line, and a node line can stand in a comment. */
    static bool (*const readers[])(Reading *) = {read_punctuation,
                                                 reading_topology,
                                                 reading_check,
                                                 reading_node_line,
                                                 reading_prompt,
                                                 reading_info,
                                                 reading_heading,
                                                 read_comment,
                                                 reading_error,
                                                 reading_config,
                                                 reading_dbsize,
                                                 reading_damaged_line,
                                                 reading_unknown_directive,
                                                 read_other_text};
    reading_follow_origin(reading);
    for (size_t i = 0; i < ARRAY_LENGTH(readers); i++) {
        line_split(paste_line(&reading->paste, reading->at), &reading->words);
        if (reading->words.count == 0 || readers[i](reading)) return;
    }
}

/* Shows what the text begins with. */
static bool refuse_text(const Reading *reading)
{
    uint32_t i = 0;
    while (i < reading->paste.lines.count && reading->paste.lines.items[i].size == 0) i++;
    if (i == reading->paste.lines.count)
        return error_set(reading->err, "%s is empty; %s", file_name(reading), WANTED);
    Slice line = paste_line(&reading->paste, i);
    return error_set(reading->err, "%s, line %" PRIu32 ": \"%.*s\" does not describe a cluster; %s",
                     file_name(reading), reading->paste.lines.items[i].number,
                     line.size < 40 ? (int)line.size : 40, line.chars, WANTED);
}

static bool has_one_line(const Paste *paste)
{
    uint32_t filled = 0;
    for (uint32_t i = 0; i < paste->lines.count; i++) filled += paste->lines.items[i].size > 0;
    return filled == 1;
}

/* *is_damaged: the text was refused because of a node in it. */
static bool read_text(Twin *twin, const char *file, Slice text, Error *err, bool *is_damaged)
{
    Reading reading = {.twin = twin, .file = twin->files.count, .err = err};
    Text name = {0};
    text_append(&name, "%s", file);
    array_push(NULL, &twin->files, name);
    paste_read(text, &reading.paste);
    reading.is_one_line = has_one_line(&reading.paste);
    reading.is_conf = reading_is_conf(&reading);
    reading.breaks = reading_find_break(&reading);
    reading_section_begin(&reading);
    for (; !reading.has_failed && reading.at < reading.paste.lines.count; reading.at++) {
        if (reading.paste.lines.items[reading.at].size > 0) read_line(&reading);
    }
    reading_section_end(&reading);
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

/* A scenario contains the lines of nodes only as the value of `like` or for write_nodes. */
static bool is_scenario(Slice text)
{
    for (uint32_t at = scan_find(text, 0, "like"); at < text.size;
         at = scan_find(text, at + 1, "like")) {
        if (scan_at(text, scan_over(text, at + 4, " "), "=")) return true;
    }
    return scan_has(text, "write_nodes");
}

bool twin_text_has_nodes(Slice text)
{
    if (is_scenario(text)) return false;
    Twin *twin = twin_create();
    bool is_damaged;
    read_text(twin, "", text, NULL, &is_damaged);
    bool has_nodes = twin->nodes.count > 0 || is_damaged;
    twin_destroy(twin);
    return has_nodes;
}
