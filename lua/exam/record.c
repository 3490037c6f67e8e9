/* record.c -- see record.h. */
#include "lua/exam/record.h"

#include <string.h>

#define PREAMBLE_MAX 5 /* lines before the seed that are no comments */

/* --- a line --- */

static const char *skip_spaces(const char *at)
{
    for (;;) {
        at += strspn(at, " \t\r");
        if (strncmp(at, "\xc2\xa0", 2) != 0) return at;
        at += 2;
    }
}

/* A whole number, and nothing after it. */
static bool read_number(const char *at, uint64_t *number)
{
    const char *start = at;
    for (*number = 0; *at >= '0' && *at <= '9'; at++) {
        uint64_t digit = (uint64_t)(*at - '0');
        if (*number > (UINT64_MAX - digit) / 10) return false;
        *number = *number * 10 + digit;
    }
    return at > start && *skip_spaces(at) == '\0';
}

/* Appends the first word in lower case, and returns what follows it. */
static const char *split(const char *at, Text *word)
{
    for (at = skip_spaces(at); *at && skip_spaces(at) == at; at++)
        text_append(word, "%c", *at >= 'A' && *at <= 'Z' ? *at + 32 : *at);
    return skip_spaces(at);
}

static bool read_command(const char *word, ExamLine *line, Error *err)
{
    static const char *const words[] = {"info",   "nodes", "log",  "cause", "try",  "repair",
                                        "points", "help",  "quit", "exit",  "seed", "seed:"};
    static const ExamLineKind kinds[ARRAY_LENGTH(words)] = {
        EXAM_LINE_LOOK, EXAM_LINE_LOOK,   EXAM_LINE_LOOK,   EXAM_LINE_CAUSE,
        EXAM_LINE_TRY,  EXAM_LINE_REPAIR, EXAM_LINE_POINTS, EXAM_LINE_HELP,
        EXAM_LINE_QUIT, EXAM_LINE_QUIT,   EXAM_LINE_SEED,   EXAM_LINE_SEED};
    for (uint32_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strcmp(words[i], word) != 0) continue;
        line->kind = kinds[i];
        if (i < EXAM_LOOKS) line->look = (ExamLook)i;
        return true;
    }
    if (word[0] >= '1' && word[0] < '1' + EXAM_CAUSES && word[1] == '\0')
        return error_set(err, "there is no command \"%s\"; to select a diagnosis, type cause %s",
                         word, word);
    const char *near =
        strlen(word) < 20 ? text_nearest(word, words, ARRAY_LENGTH(words) - 2) : NULL;
    return near ? error_set(err, "there is no command \"%s\"; did you mean %s?", word, near)
                : error_set(err, "there is no command \"%s\"; help lists the commands", word);
}

static bool read_argument(const char *rest, ExamLine *line, Error *err)
{
    line->script = rest;
    if (line->kind == EXAM_LINE_LOOK) {
        bool ok = (*rest == 'n' || *rest == 'N') && read_number(rest + 1, &line->number) &&
                  line->number >= 1 && line->number <= EXAM_HOSTS;
        line->number--;
        return ok || error_set(err, "expected a node from n1 to n%d, as in info n1", EXAM_HOSTS);
    }
    if (line->kind == EXAM_LINE_CAUSE && *rest != '\0')
        return (read_number(rest + (*rest == '+'), &line->number) && line->number >= 1 &&
                line->number <= EXAM_CAUSES) ||
               error_set(err, "expected a number from 1 to %d, as in cause 1", EXAM_CAUSES);
    return line->kind != EXAM_LINE_SEED || read_number(rest, &line->number) ||
           error_set(err, "expected a number, as in seed 7");
}

bool exam_line_read(const char *text, ExamLine *line, Error *err)
{
    Text word = {0};
    *line = (ExamLine){.kind = EXAM_LINE_EMPTY, .script = ""};
    const char *rest = split(text, &word), *sign = strchr(text_chars(&word), '<');
    if (sign && sign > word.chars) { /* "try<repair.lua" */
        text_cut(&word, (uint32_t)(sign - word.chars));
        rest = strchr(text, '<');
    }
    bool ok = word.size == 0 || word.chars[0] == '#' ||
              (read_command(text_chars(&word), line, err) && read_argument(rest, line, err));
    text_deinit(&word);
    return ok;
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
    *record = (ExamRecord){0};
    for (uint32_t number = 1; *text != '\0'; number++) {
        RecordLine line = {.number = number};
        ExamLine read;
        size_t size = strcspn(text, "\n");
        text_append_bytes(&line.text, text, (uint32_t)size);
        text += size + (text[size] == '\n');
        array_push(NULL, &record->lines, line);
        if (is_in_script) {
            is_in_script = !exam_line_ends_script(text_chars(&line.text));
        } else if (!exam_line_read(text_chars(&line.text), &read, NULL)) {
            has_begun |= ++preamble > PREAMBLE_MAX;
        } else if (read.kind == EXAM_LINE_QUIT) {
            break;
        } else if (read.kind == EXAM_LINE_SEED && !has_begun) {
            clear_lines(record);
            record->seed = read.number;
            record->seed_line = number;
            has_begun = true;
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
}
