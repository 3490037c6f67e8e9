/* record.c -- see record.h. */
#include "lua/classroom/exam/record.h"

#include "lua/classroom/exam/causes.h"
#include "sim/base/text/scan.h"

#include <inttypes.h>
#include <string.h>

#define HEAD_SIZE     4096
#define NAME_SIZE_MAX 200
#define PREAMBLE_MAX  5 /* the most non-comment lines allowed before a saved exam's "seed" line */

/* --- a line --- */

static const char *skip_spaces(const char *at)
{
    for (;;) {
        at += strspn(at, " \t\r");
        if (strncmp(at, "\xc2\xa0", 2) != 0) return at;
        at += 2;
    }
}

/* Parses an unsigned integer. Returns false if it overflows or if anything but spaces follows it. */
static bool read_number(const char *at, uint64_t *number)
{
    uint32_t size = 0;
    return scan_number(slice_of(at), &size, UINT64_MAX, number) && *skip_spaces(at + size) == '\0';
}

/* Appends the first word in lower case, and returns what follows it. */
static const char *split(const char *at, Text *word)
{
    for (at = skip_spaces(at); *at && skip_spaces(at) == at; at++)
        text_append(word, "%c", *at >= 'A' && *at <= 'Z' ? *at + 32 : *at);
    return skip_spaces(at);
}

/* Returns the index of the cause with this name, or EXAM_CAUSES. */
static uint32_t find_cause(const char *word)
{
    uint32_t cause = 0;
    while (cause < EXAM_CAUSES && strcmp(exam_causes[cause].word, word) != 0) cause++;
    return cause;
}

static bool read_command(const char *word, ExamLine *line, Error *err)
{
    static const char *const words[] = {"info",   "nodes",  "log",  "cause", "try",
                                        "repair", "points", "help", "quit",  "exit",
                                        "name",   "seed",   "seed:"};
    static const ExamLineKind kinds[ARRAY_LENGTH(words)] = {
        EXAM_LINE_LOOK,   EXAM_LINE_LOOK,   EXAM_LINE_LOOK, EXAM_LINE_CAUSE, EXAM_LINE_TRY,
        EXAM_LINE_REPAIR, EXAM_LINE_POINTS, EXAM_LINE_HELP, EXAM_LINE_QUIT,  EXAM_LINE_QUIT,
        EXAM_LINE_NAME,   EXAM_LINE_SEED,   EXAM_LINE_SEED};
    for (uint32_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strcmp(words[i], word) != 0) continue;
        line->kind = kinds[i];
        if (i < EXAM_LOOKS) line->look = (ExamLook)i;
        return true;
    }
    if ((word[0] >= '1' && word[0] < '1' + EXAM_OFFERED && word[1] == '\0') ||
        find_cause(word) < EXAM_CAUSES)
        return error_set(err, "there is no command \"%s\"; to select a diagnosis, type cause %s",
                         word, word);
    const char *near =
        strlen(word) < 20 ? text_nearest(word, words, ARRAY_LENGTH(words) - 2) : NULL;
    return near ? error_set(err, "there is no command \"%s\"; did you mean %s?", word, near)
                : error_set(err, "there is no command \"%s\"; help lists the commands", word);
}

static bool read_host(const char *at, uint64_t *host)
{
    if ((*at != 'n' && *at != 'N') || !read_number(at + 1, host)) return false;
    return --*host < EXAM_HOSTS;
}

/* Parses a diagnosis: a cause and a node, as in "frozen n2", or under EXAM_RULES_1 a number, as in "3". */
static bool read_choice(const char *rest, ExamLine *line, Error *err)
{
    line->rules = EXAM_RULES_1;
    if (read_number(rest + (*rest == '+'), &line->number) && line->number >= 1 &&
        line->number <= EXAM_OFFERED)
        return true;
    Text word = {0};
    uint64_t host;
    rest = split(rest, &word);
    uint64_t cause = find_cause(text_chars(&word));
    text_deinit(&word);
    if (cause == EXAM_CAUSES)
        return error_set(err, "there is no such cause; cause alone lists them");
    if (!read_host(rest, &host))
        return error_set(err, "expected a node from n1 to n%d, as in cause %s n1", EXAM_HOSTS,
                         exam_causes[cause].word);
    line->rules = EXAM_RULES_2;
    line->number = cause * EXAM_HOSTS + host + 1;
    return true;
}

static bool read_name(const char *rest, Slice *name, Error *err)
{
    *name = slice_of(rest);
    while (name->size > 0 && strchr(" \t\r", rest[name->size - 1])) name->size--;
    bool ok = name->size > 0 && name->size <= NAME_SIZE_MAX;
    for (uint32_t i = 0; i < name->size; i++) ok &= (uint8_t)rest[i] >= ' ';
    return ok || error_set(err, "expected a name of 1 to %d bytes, without control characters",
                           NAME_SIZE_MAX);
}

/* Reads "LABEL NUMBER", or a number alone if the label is "", and advances *at. */
static bool read_field(const char **at, const char *label, uint64_t *number)
{
    Text word = {0}, digits = {0};
    *at = split(*label ? split(*at, &word) : *at, &digits);
    bool ok = strcmp(text_chars(&word), label) == 0 && read_number(text_chars(&digits), number);
    text_deinit(&word);
    text_deinit(&digits);
    return ok;
}

static bool read_header(const char *rest, ExamHeader *header, Error *err)
{
    uint64_t rules = EXAM_RULES_1;
    header->attempt = 1;
    if (!read_field(&rest, "", &header->seed) || (*rest && !read_field(&rest, "rules", &rules)) ||
        (*rest && !read_field(&rest, "attempt", &header->attempt)) || *rest ||
        rules < EXAM_RULES_1 || rules > EXAM_RULES_2 || header->attempt == 0 ||
        header->attempt > UINT32_MAX)
        return error_set(err, "expected a seed, as in " EXAM_HEADER_EXAMPLE);
    header->rules = (ExamRules)rules;
    return true;
}

void exam_header_write(const ExamHeader *header, Text *out)
{
    text_append(out, "seed %" PRIu64, header->seed);
    if (header->rules != EXAM_RULES_1)
        text_append(out, " rules %d attempt %" PRIu64, (int)header->rules, header->attempt);
    text_append(out, "\n");
}

static bool read_argument(const char *rest, ExamLine *line, Error *err)
{
    line->script = rest;
    if (line->kind == EXAM_LINE_LOOK)
        return read_host(rest, &line->number) ||
               error_set(err, "expected a node from n1 to n%d, as in info n1", EXAM_HOSTS);
    if (line->kind == EXAM_LINE_CAUSE && *rest != '\0') return read_choice(rest, line, err);
    if (line->kind == EXAM_LINE_NAME) return read_name(rest, &line->name, err);
    return line->kind != EXAM_LINE_SEED || read_header(rest, &line->header, err);
}

bool exam_line_read(const char *text, ExamLine *line, Error *err)
{
    Text word = {0};
    *line = (ExamLine){.kind = EXAM_LINE_EMPTY, .script = ""};
    const char *rest = split(text, &word), *sign = strchr(text_chars(&word), '<');
    if (sign && sign > word.chars) { /* no space before the "<", as in "try<repair.lua" */
        text_cut(&word, (uint32_t)(sign - word.chars));
        rest = strchr(text, '<');
    }
    bool ok = word.size == 0 || word.chars[0] == '#' ||
              (read_command(text_chars(&word), line, err) && read_argument(rest, line, err));
    text_deinit(&word);
    return ok;
}

bool exam_name_line(const char *name, Text *line, Error *err)
{
    Slice trimmed;
    if (!read_name(skip_spaces(name), &trimmed, err)) return false;
    text_append(line, "name %.*s", (int)trimmed.size, trimmed.chars);
    return true;
}

bool exam_line_ends_script(const char *text)
{
    text = skip_spaces(text);
    return *text == '.' && *skip_spaces(text + 1) == '\0';
}

/* --- a record --- */

static void clear_lines(ExamRecord *record)
{
    for (uint32_t i = 0; i < record->lines.count; i++) text_deinit(&record->lines.items[i].text);
    array_clear(&record->lines);
}

void exam_record_read(ExamRecord *record, const char *text)
{
    uint32_t preamble = 0;
    bool is_in_script = false, has_begun = false;
    *record = (ExamRecord){.header = {.rules = EXAM_RULES_1, .attempt = 1}};
    for (uint32_t number = 1; *text != '\0'; number++) {
        RecordLine line = {.number = number};
        ExamLine read;
        size_t size = strcspn(text, "\n");
        text_append_bytes(&line.text, text, (uint32_t)size);
        text += size + (text[size] == '\n');
        array_push(NULL, &record->lines, line);
        if (is_in_script) {
            is_in_script = !exam_line_ends_script(text_chars(&line.text));
        } else if (!exam_line_read(text_chars(&line.text), &read, NULL) ||
                   (read.kind == EXAM_LINE_NAME && !has_begun)) {
            has_begun |= ++preamble > PREAMBLE_MAX;
        } else if (read.kind == EXAM_LINE_QUIT) {
            break;
        } else if (read.kind == EXAM_LINE_SEED && !has_begun) {
            clear_lines(record);
            record->header = read.header;
            record->seed_line = number;
            has_begun = true;
        } else if (read.kind == EXAM_LINE_NAME) {
            text_clear(&record->name);
            text_append_bytes(&record->name, read.name.chars, read.name.size);
        } else if (read.kind != EXAM_LINE_EMPTY) {
            bool is_script = read.kind == EXAM_LINE_TRY || read.kind == EXAM_LINE_REPAIR;
            record->scripts += is_script;
            is_in_script = is_script && *read.script == '\0';
            has_begun = true;
        }
    }
}

void exam_record_deinit(ExamRecord *record)
{
    clear_lines(record);
    array_deinit(NULL, &record->lines);
    text_deinit(&record->name);
}

uint64_t exam_next_attempt(const char *earlier, uint64_t seed)
{
    ExamRecord record;
    exam_record_read(&record, earlier);
    bool is_same = record.header.rules == EXAM_RULES_2 && record.header.seed == seed;
    uint64_t attempt = is_same ? record.header.attempt + 1 : 1;
    exam_record_deinit(&record);
    return attempt < UINT32_MAX ? attempt : UINT32_MAX;
}

ExamHeader exam_new_header(uint64_t seed, ExamRules rules, const char *path,
                           bool (*read_head)(const char *path, uint32_t max, Text *head))
{
    Text earlier = {0};
    if (path) read_head(path, HEAD_SIZE, &earlier);
    ExamHeader header = {seed, rules, exam_next_attempt(text_chars(&earlier), seed)};
    text_deinit(&earlier);
    return header;
}
