/* read_config.c -- finds directives: lines of a redis.conf, replies to CONFIG GET, and options of redis-server
 * (reading.h). What they mean is decided in settings.c. */
#include "sim/base/text/scan.h"
#include "sim/twin/read/reading.h"
#include "sim/twin/settings.h"
#include "sim/twin/read/tokens.h"

#define NAME_CHARACTERS SCAN_LOWER SCAN_DIGITS "-_."
#define PROBED_TOKENS   8

static Slice first_word(Slice line)
{
    return (Slice){line.chars, scan_until(line, 0, " \t")};
}

bool reading_is_conf(Reading *reading)
{
    uint32_t directives = 0, others = 0;
    for (uint32_t i = 0; i < reading->paste.lines.count && directives + others < 200; i++) {
        Slice line = paste_line(&reading->paste, i);
        if (line.size == 0 || scan_starts(line, "#")) continue;
        bool is_directive = first_word(line).size < line.size && settings_knows(first_word(line));
        directives += is_directive;
        others += !is_directive;
    }
    return directives > 0 && directives >= others;
}

/* Reports an unknown directive to the user. Its name is shown only if it is unlikely to be a stray password. */
static void cite_unknown(Reading *reading, Slice name, uint32_t first, uint32_t last)
{
    Text shown = {0};
    bool is_shown = scan_is_all(name, NAME_CHARACTERS) && name.size < 64 &&
                    scan_at(name, 0, SCAN_LOWER) &&
                    (first == 0 || first != reading->after_secret) &&
                    (scan_until(name, 0, "-_.") < name.size || scan_is_all(name, SCAN_LOWER));
    text_append(&shown, TWIN_PRIVATE("%.*s"), (int)name.size, name.chars);
    account_cite(reading->twin, TWIN_UNUSED, reading_place(reading, first, last),
                 "unknown directives", is_shown ? text_chars(&shown) : NULL);
    text_deinit(&shown);
}

/* Adds a name and value from CONFIG GET. A reply has each directive once, so a second cluster-node-timeout is taken to
 * begin the reply of another node, unless the pasted text includes the CONFIG GET command itself. */
static void add_pair(Reading *reading, Slice name, Slice value, uint32_t first, uint32_t last)
{
    if (!settings_knows(name)) {
        cite_unknown(reading, name, first, last);
        return;
    }
    if (slice_is(name, "cluster-node-timeout") && reading->asked != ASKED_CONFIG &&
        settings_has(reading->twin, reading->view, SOURCE_REPLY, name))
        reading_section_next(reading);
    settings_add_pair(reading->twin, reading->view, SOURCE_REPLY,
                      reading_place(reading, first, last), name, value);
    reading->after_secret = settings_is_secret(name) && value.size == 0 ? last + 1 : 0;
    reading->is_understood = true;
}

/* Returns whether `text` can be the value of directive `name`. If it is itself a directive, the value is missing. */
static bool can_be_value(Slice name, Slice text)
{
    return !settings_knows(text) || (scan_starts(name, "shutdown-on") && slice_is(text, "save"));
}

/* --- CONFIG GET with quotes: numbered, RESP3 map, CSV, JSON --- */

/* Consumes the next token if it continues a CONFIG GET reply: a quoted string, or as a JSON value a bare number. */
static bool take_quoted(Tokens *tokens, Token *token, bool is_value)
{
    Tokens ahead = *tokens;
    if (!tokens_next(&ahead, token)) return false;
    bool is_number = is_value && token->line == tokens->line &&
                     scan_is_all(slice_of(token->text), SCAN_DIGITS "-");
    if (!token->is_quoted && !is_number) return false;
    *tokens = ahead;
    return true;
}

static bool has_quoted_directive(Tokens tokens)
{
    Token token;
    if (tokens_at_line_end(tokens)) return false;
    for (int i = 0; i < PROBED_TOKENS && take_quoted(&tokens, &token, false); i++) {
        if (settings_knows(slice_of(token.text))) return true;
    }
    return false;
}

static bool read_quoted_pairs(Reading *reading)
{
    Token name, value;
    Tokens tokens = {&reading->paste, reading->at, 0};
    if (!has_quoted_directive(tokens)) return false;
    while (take_quoted(&tokens, &name, false)) {
        Tokens ahead = tokens;
        Slice word = slice_of(name.text);
        bool has_value =
            take_quoted(&ahead, &value, true) && can_be_value(word, slice_of(value.text));
        if (has_value) tokens = ahead;
        if (has_value) add_pair(reading, word, slice_of(value.text), name.line, tokens.line);
        else
            reading_cite(reading, TWIN_UNUSED, name.line, tokens.line,
                         "parts of CONFIG GET that form no pair");
    }
    reading->at = tokens.line;
    if (!tokens_at_line_end(tokens))
        reading_cite(reading, TWIN_UNUSED, reading->at, reading->at,
                     "remarks at the end of a line");
    return true;
}

/* --- CONFIG GET in raw form: the name in one line, the value in the next --- */

/* Returns whether the line is a node line, prompt, comment or directive, and so no value of a CONFIG GET reply. */
static bool begins_other_text(Reading *reading, Slice line)
{
    Slice first = first_word(line);
    line_split(line, &reading->more);
    return line_node_start(&reading->more) < reading->more.count || scan_ends(first, ">") ||
           slice_is(first, "$") || slice_is(first, "#") ||
           (first.size < line.size && settings_knows(first) && !slice_is(first, "save"));
}

static bool read_raw_pair(Reading *reading)
{
    Slice name = paste_line(&reading->paste, reading->at);
    Slice value = paste_line(&reading->paste, reading->at + 1);
    if (!scan_is_all(name, NAME_CHARACTERS SCAN_UPPER) || scan_at(name, 0, SCAN_DIGITS))
        return false;
    bool has_value = reading->at + 1 < reading->paste.lines.count && can_be_value(name, value) &&
                     !begins_other_text(reading, value) && !reading->is_conf;
    bool is_expected =
        reading->asked == ASKED_CONFIG || (reading->at > 0 && reading->at == reading->after_pair);
    bool is_followed = has_value && settings_knows(paste_line(&reading->paste, reading->at + 2));
    bool is_unknown_name =
        has_value && scan_until(name, 0, "-_.") < name.size && (is_expected || is_followed);
    if (!settings_knows(name) && !is_unknown_name) return false;
    add_pair(reading, name, has_value ? value : slice_of(""), reading->at, reading->at + has_value);
    reading->at += has_value;
    reading->after_pair = reading->at + 1;
    return true;
}

/* --- lines of a file --- */

/* Parses a directive as deployment files write it: "cluster-node-timeout: 5000", "maxmemory=1gb". Names such as
 * `timeout` and `port` are too common in those files to be taken for directives. */
static bool read_assignment(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    Slice name = {line.chars, scan_over(line, 0, NAME_CHARACTERS)};
    uint32_t mark = scan_over(line, name.size, " ");
    bool is_distinct =
        scan_has(name, "-") || scan_is_one_of(name, "appendonly appendfsync maxmemory");
    if (!scan_at(line, mark, ":=") || !is_distinct || !settings_knows(name)) return false;
    Text directive = {0};
    Slice value = scan_from(line, mark + 1);
    text_append(&directive, "%.*s %.*s", (int)name.size, name.chars, (int)value.size, value.chars);
    settings_add_line(reading->twin, reading->view,
                      reading_place(reading, reading->at, reading->at),
                      slice_of(text_chars(&directive)));
    text_deinit(&directive);
    reading->is_understood = true;
    return true;
}

/* Parses the directives in a command line such as "redis-server --cluster-enabled yes --save 60 1". */
static bool read_server_options(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at);
    bool is_read = false;
    if (!scan_has(line, "-server ") && !scan_starts(line, "--")) return false;
    if (scan_ends(line, " \\")) line.size -= 2;
    for (uint32_t at = scan_find(line, 0, "--"), end; at < line.size; at = end + 1) {
        end = scan_find(line, at, " --");
        Slice option = {line.chars + at + 2, end - at - 2};
        TwinPlace place = reading_place(reading, reading->at, reading->at);
        bool is_known = settings_knows(first_word(option));
        if (is_known) settings_add_line(reading->twin, reading->view, place, option);
        else if (is_read)
            account_cite(reading->twin, TWIN_UNUSED, place, "unknown directives", NULL);
        is_read = is_read || is_known;
    }
    reading->is_understood = reading->is_understood || is_read;
    return is_read;
}

static bool read_directive(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at), name = first_word(line);
    if (!settings_knows(name)) return false;
    /* In reply to CONFIG GET, an unquoted line is a name and its value, as RESP3 prints them. */
    if (reading->asked == ASKED_CONFIG && !scan_has(line, "\"")) {
        add_pair(reading, name, scan_from(line, name.size + 1), reading->at, reading->at);
        return true;
    }
    settings_add_line(reading->twin, reading->view,
                      reading_place(reading, reading->at, reading->at), line);
    if (slice_is(line, "cluster-enabled no")) reading_add_problem(reading, PROBLEM_NO_CLUSTER_MODE);
    bool may_continue = scan_has(line, "\"") || reading->paste.lines.items[reading->at].width > 60;
    reading->after_secret = settings_is_secret(name) && may_continue ? reading->at + 1 : 0;
    reading->is_understood = true;
    return true;
}

bool reading_config(Reading *reading)
{
    return read_quoted_pairs(reading) || read_raw_pair(reading) || read_assignment(reading) ||
           read_directive(reading) || read_server_options(reading);
}

bool reading_unknown_directive(Reading *reading)
{
    Slice line = paste_line(&reading->paste, reading->at), name = first_word(line);
    bool is_in_conf =
        reading->is_conf || reading->asked == ASKED_CONFIG ||
        scan_ends(slice_of(text_chars(&reading->twin->files.items[reading->file])), ".conf");
    if (!is_in_conf || name.size == line.size || !scan_is_all(name, NAME_CHARACTERS)) return false;
    cite_unknown(reading, name, reading->at, reading->at);
    return true;
}
