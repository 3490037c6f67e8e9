/* read_info.c -- This file parses INFO, CLUSTER INFO, DBSIZE and the output of `redis-server --version` (reading.h). */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"
#include "sim/twin/settings.h"

#define FIELD_CHARACTERS SCAN_ALNUM "_.|-"

/* The fields of INFO that report the value of a configuration directive, each with the name of that directive. */
static const struct {
    const char *field, *directive;
} reported[] = {{"maxmemory", "maxmemory"},
                {"maxmemory_policy", "maxmemory-policy"},
                {"maxclients", "maxclients"},
                {"repl_backlog_size", "repl-backlog-size"},
                {"aof_enabled", "appendonly"}};

/* Strips the quotes of a reply that was printed as a string, and the "txt:" of a RESP3 verbatim string. */
static Slice unquoted(Slice line)
{
    line = scan_from(line, scan_starts(line, "\""));
    line = scan_from(line, scan_starts(line, "txt:") ? 4 : 0);
    line.size -= scan_ends(line, "\"");
    return line;
}

/* Splits an INFO field, "name:value". It rejects prose and YAML, which have a blank after the colon, and addresses,
 * which have a dot or hyphen before it. */
static bool split_field(Slice line, Slice *name, Slice *value)
{
    uint32_t colon = scan_over(line, 0, FIELD_CHARACTERS);
    if (!scan_at(line, 0, SCAN_LOWER) || !scan_at(line, colon, ":")) return false;
    *name = (Slice){line.chars, colon};
    *value = scan_from(line, colon + 1);
    if (scan_starts(*value, " ") || scan_starts(*value, "//") || scan_ends(*value, ">"))
        return false;
    return scan_has(*name, "_") || (value->size > 0 && scan_is_all(*name, SCAN_ALNUM));
}

static bool is_field(const Reading *reading, uint32_t i)
{
    Slice name, value;
    return split_field(unquoted(paste_line(&reading->paste, i)), &name, &value);
}

/* Recognises a section title of INFO, such as "# Server". Headings in a redis.conf have more words or "#" signs. */
static bool is_title(const Reading *reading, uint32_t i)
{
    Slice line = unquoted(paste_line(&reading->paste, i)), word = scan_from(line, 2);
    if (!scan_starts(line, "# ") || !scan_is_all(word, SCAN_ALNUM "_")) return false;
    return is_field(reading, i + 1) ||
           scan_is_one_of(word,
                          "keyspace modules errorstats commandstats latencystats keysizes hotkeys");
}

static uint64_t leading_number(Slice text)
{
    int64_t number = 0;
    text.size = scan_over(text, 0, SCAN_DIGITS);
    return slice_integer(text, &number) ? (uint64_t)number : 0;
}

static void set_keys(Reading *reading, uint64_t keys, uint32_t i)
{
    TwinView *view = reading_view(reading);
    view->has_data = true;
    view->keys = keys;
    view->keys_line = reading->paste.lines.items[i].number;
    reading->is_understood = true;
}

static void take_field(Reading *reading, Slice name, Slice value, uint32_t i)
{
    TwinView *view = reading_view(reading);
    uint64_t number = leading_number(value);
    view->has_data = true;
    text_append(&view->fields, "%.*s:%.*s\n", (int)name.size, name.chars, (int)value.size,
                value.chars);
    if (scan_has(name, "_") || scan_is_one_of(name, "role loading")) reading->is_understood = true;
    if (slice_is(name, "tcp_port") && number <= UINT16_MAX) view->port = (uint16_t)number;
    if (slice_is(name, "cluster_current_epoch")) reading->epoch = number;
    if (scan_starts(name, "db") && scan_starts(value, "keys=")) {
        uint64_t keys = leading_number(scan_from(value, 5));
        if (slice_is(name, "db0")) {
            set_keys(reading, keys, i);
        } else {
            view->other_keys += keys;
            reading_cite(reading, TWIN_UNUSED, i, i, "the keys of databases other than 0");
        }
    }
    for (size_t row = 0; row < ARRAY_LENGTH(reported); row++) {
        if (!slice_is(name, reported[row].field)) continue;
        if (slice_is(name, "aof_enabled")) value = slice_of(number ? "yes" : "no");
        settings_add_pair(reading->twin, reading->view, SOURCE_INFO,
                          place_of_line(reading->file, reading->paste.lines.items[i].number),
                          slice_of(reported[row].directive), value);
        reading->is_understood = true;
    }
}

/* Returns whether this INFO field was already read for the current node, so that another node's reply begins here. */
static bool is_repeated(const Reading *reading, Slice name)
{
    char field[32];
    Slice value;
    if (!scan_is_one_of(name, "redis_version cluster_state role used_memory db0")) return false;
    line_copy(name, field, sizeof(field));
    return twin_view_field(reading_view(reading), field, &value);
}

/* Parses the output of `--version`, such as "Valkey server v=8.1.1 sha=...". */
static bool read_version(Reading *reading)
{
    const Words *words = &reading->words;
    if (words->count < 3 || !scan_is_one_of(words->items[0], "redis valkey")) return false;
    if (!slice_is(words->items[1], "server") || !scan_starts(words->items[2], "v=")) return false;
    Slice name = slice_of(slice_is(words->items[0], "redis") ? "redis_version" : "valkey_version");
    take_field(reading, name, scan_from(words->items[2], 2), reading->at);
    reading_cite(reading, TWIN_TAKEN, reading->at, reading->at, "the version of the server");
    return true;
}

bool reading_info(Reading *reading)
{
    Slice name = {0}, value = {0}, line = unquoted(paste_line(&reading->paste, reading->at));
    bool is_heading = is_title(reading, reading->at);
    if (!is_heading && !split_field(line, &name, &value)) return read_version(reading);
    if (is_heading && !is_field(reading, reading->at + 1) && reading->is_conf) return false;
    Slice next_name, next_value;
    bool has_next =
        is_heading && split_field(unquoted(paste_line(&reading->paste, reading->at + 1)),
                                  &next_name, &next_value);
    if (is_repeated(reading, has_next ? next_name : name)) {
        Asked asked = reading->asked;
        reading_section_next(reading);
        reading->asked = asked;
    }
    bool is_known = is_heading || scan_has(name, "_") || scan_starts(value, "keys=") ||
                    scan_is_one_of(name, "role loading maxmemory maxclients");
    if (!is_known && reading_view(reading)->fields.size == 0) return false;
    if (!is_heading) take_field(reading, name, value, reading->at);
    else if (slice_is(line, "# keyspace")) set_keys(reading, 0, reading->at);
    TwinPlace place = reading_place(reading, reading->at, reading->at);
    place.view = reading->view;
    reading_view(reading)->has_data = true;
    account_cite(reading->twin, TWIN_TAKEN, place,
                 "INFO (only version, zone, epoch, key count, memory and limits)", NULL);
    return true;
}

/* Reads the reply to DBSIZE: "(integer) 18", or a bare "18" if it follows that command or is the whole text. */
bool reading_dbsize(Reading *reading)
{
    const Words *words = &reading->words;
    int64_t number;
    bool is_typed = words->count == 2 && slice_is(words->items[0], "(integer)");
    bool is_asked = reading->asked == ASKED_DBSIZE || reading->is_one_line;
    if (!slice_integer(words->items[words->count - 1], &number) || number < 0) return false;
    if (is_asked ? !is_typed && words->count > 1 : !is_typed || reading->asked != ASKED_UNKNOWN)
        return false;
    if (reading_view(reading)->keys_line && !is_asked) reading_section_next(reading);
    set_keys(reading, (uint64_t)number, reading->at);
    reading->asked = ASKED_UNKNOWN;
    TwinPlace place = reading_place(reading, reading->at, reading->at);
    place.view = reading->view;
    account_cite(reading->twin, TWIN_TAKEN, place, "DBSIZE", NULL);
    return true;
}
