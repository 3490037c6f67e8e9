/* syllabus.c -- see syllabus.h. */
#include "viz/course/syllabus.h"

#include "sim/base/text/utf8.h"

#include <string.h>

#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
/* Word processors and input methods write all of these. */
#define SPACES        " \t\u00a0\u2002\u2003\u2009\u200b\u202f\u3000\ufeff"
#define SINGLE_QUOTES "'‘’‚"
#define DOUBLE_QUOTES "\"“”„«»「」＂"
#define QUOTES        SINGLE_QUOTES DOUBLE_QUOTES

typedef struct Reader {
    Syllabus *syllabus;
    uint32_t line, chapter_line;
    Error problem;
} Reader;

/* Returns the size in bytes of the character at `at` if the string `set` contains it, and otherwise 0. */
static size_t size_among(const char *at, const char *set)
{
    for (uint32_t size; *set != '\0'; set += size) {
        size = utf8_size_at(slice_of(set), 0);
        if (strncmp(at, set, size) == 0) return size;
    }
    return 0;
}

static char *skip_spaces(char *at)
{
    while (size_among(at, SPACES) > 0) at += size_among(at, SPACES);
    return at;
}

/* Returns what follows the lower-case `keyword` and any spaces, or NULL if the text does not begin with it. */
static char *skip_keyword(char *at, const char *keyword)
{
    for (; *keyword != '\0'; keyword++, at++) {
        if ((*at | 32) != *keyword) return NULL;
    }
    return skip_spaces(at);
}

static char *trim(char *text)
{
    char *start = skip_spaces(text), *end = start;
    for (char *at = start; *at != '\0'; at = skip_spaces(at)) end = ++at;
    *end = '\0';
    return start;
}

bool syllabus_check_language(const char *language, Error *err)
{
    size_t size = strspn(language, LETTERS);
    const char *at = language + size;
    bool is_valid = size == 2 || size == 3;
    for (; is_valid && *at == '-'; at += 1 + size) {
        size = strspn(at + 1, LETTERS "0123456789");
        is_valid = size >= 1 && size <= 8;
    }
    return (is_valid && *at == '\0') ||
           error_set(err, "\"%s\" is not a language code; use one such as de or pt-BR", language);
}

static bool read_title(Reader *reader, const char *title)
{
    if (*reader->syllabus->title != '\0')
        return error_set(
            &reader->problem,
            "the course already has a title; begin a chapter with ##, or a comment with --");
    reader->syllabus->title = title;
    return true;
}

static bool close_chapter(Reader *reader)
{
    const Syllabus *syllabus = reader->syllabus;
    if (syllabus->chapters.count == 0) return true;
    const CourseChapter *last = &syllabus->chapters.items[syllabus->chapters.count - 1];
    if (last->count > 0) return true;
    reader->line = reader->chapter_line;
    return error_set(&reader->problem,
                     "the chapter \"%s\" is empty; list a lesson below it, or remove it",
                     last->title);
}

static bool open_chapter(Reader *reader, const char *title)
{
    Syllabus *syllabus = reader->syllabus;
    if (!close_chapter(reader)) return false;
    reader->chapter_line = reader->line;
    array_push(NULL, &syllabus->chapters,
               (CourseChapter){.title = title, .first = syllabus->entries.count});
    return true;
}

static bool read_heading(Reader *reader, char *line)
{
    size_t level = strspn(line, "#");
    if (level == 1 && line[1] >= '0' && line[1] <= '9')
        return error_set(&reader->problem,
                         "write a lesson's number without #, or a title with a space after #");
    const char *title = trim(line + level);
    if (*title == '\0' || level > 2)
        return error_set(&reader->problem, "a heading must be \"# Title\" or \"## Chapter\"");
    return level == 1 ? read_title(reader, title) : open_chapter(reader, title);
}

/* Returns the value of a line such as "language: de"; NULL for any other line. */
static const char *language_of(char *line)
{
    char *at = skip_keyword(line, "language");
    return at && (*at == ':' || *at == '=') ? trim(at + 1) : NULL;
}

static bool read_language(Reader *reader, const char *language)
{
    if (*reader->syllabus->language != '\0')
        return error_set(&reader->problem, "the course already has a language; remove this line");
    reader->syllabus->language = language;
    return syllabus_check_language(language, &reader->problem);
}

/* If a clause such as `to "words"` begins at `at`, returns where its words begin; otherwise NULL. */
static char *open_clause(char *at, const char *keyword)
{
    char *quote = skip_keyword(at, keyword);
    return quote && size_among(quote, QUOTES) > 0 ? quote + size_among(quote, QUOTES) : NULL;
}

/* If a clause begins at *at, cuts it out of the line, moves *at past it, and sets *words. The words may contain quotes
 * and bars, so they end only at a quote that precedes a clause `to`, the description, or the end of the line. */
static void cut_clause(char **at, const char *keyword, const char **words)
{
    char *start = open_clause(*at, keyword);
    if (!start) return;
    bool is_single = size_among(skip_keyword(*at, keyword), SINGLE_QUOTES) > 0;
    uint32_t count = 0;
    for (char *end = start; *end != '\0'; end++) {
        size_t size = size_among(end, is_single ? SINGLE_QUOTES : DOUBLE_QUOTES);
        if (size == 0) continue;
        char *rest = skip_spaces(end + size);
        bool closes_inner = !is_single && ++count % 2 == 0;
        if (*rest != '\0' && (*rest != '|' || closes_inner) && !open_clause(rest, "to")) continue;
        **at = *end = '\0';
        *at = rest;
        *words = start;
        return;
    }
}

static bool read_entry(Reader *reader, char *line)
{
    Syllabus *syllabus = reader->syllabus;
    if ((*line == '-' || *line == '*') && size_among(line + 1, SPACES) > 0)
        line = skip_spaces(line + 1); /* Markdown bullet */
    SyllabusEntry entry = {line, .from = "", .to = "", .about = "", .line = reader->line};
    char *at = line;
    while (*at != '\0' && *at != '|') {
        bool is_space = size_among(at, SPACES) > 0;
        at = is_space ? skip_spaces(at) : at + 1;
        if (is_space) cut_clause(&at, "from", &entry.from);
        if (is_space) cut_clause(&at, "to", &entry.to);
        if (is_space && (open_clause(at, "from") || open_clause(at, "to")))
            return error_set(&reader->problem, "end the words of a beat with a quotation mark");
    }
    if (*at == '|') entry.about = trim(at + 1);
    *at = '\0';
    trim(line);
    const char *range = strchr(line, ' ');
    if ((line[strspn(line, "0123456789")] == ' ' &&
         (strstr(line, " from ") || strstr(line, " to "))) ||
        (range && strstr(range, "..") && strspn(range, " .0123456789") == strlen(range)))
        return error_set(&reader->problem,
                         "name a part by the first words of its beats, as in 9 from \"n1 crashes\" "
                         "to \"n4 takes over\"; numbers would change with a new beat");
    if (*entry.scenario == '\0')
        return error_set(&reader->problem, "write a lesson's number or a file name before the |");
    if (syllabus->entries.count == SYLLABUS_ENTRIES_MAX)
        return error_set(&reader->problem, "a course has at most %u lessons; split it in two",
                         SYLLABUS_ENTRIES_MAX);
    if (syllabus->chapters.count == 0) open_chapter(reader, "");
    entry.chapter = syllabus->chapters.count - 1;
    syllabus->chapters.items[entry.chapter].count++;
    array_push(NULL, &syllabus->entries, entry);
    return true;
}

static bool read_line(Reader *reader, char *line)
{
    if (*line == '\0' || strncmp(line, "--", 2) == 0) return true;
    if (*line == '#') return read_heading(reader, line);
    if (*line == '>') {
        const char *text = trim(line + 1);
        if (*text != '\0') array_push(NULL, &reader->syllabus->paragraphs, text);
        return true;
    }
    const char *language = language_of(line);
    return language ? read_language(reader, language) : read_entry(reader, line);
}

bool syllabus_read(Syllabus *syllabus, const char *path, const char *text, Error *err)
{
    *syllabus = (Syllabus){.title = "", .language = ""};
    Reader reader = {.syllabus = syllabus};
    bool ok = true;
    text_append(&syllabus->text, "%s\n", text);
    for (char *line = syllabus->text.chars; ok && *line != '\0';) {
        size_t size = strcspn(line, "\n");
        line[size] = '\0';
        reader.line++;
        ok = read_line(&reader, trim(line));
        line += size + 1;
    }
    if (!ok || !close_chapter(&reader))
        return error_set(err, "%s:%u: %s", path, reader.line, reader.problem.text);
    return syllabus->entries.count > 0 ||
           error_set(err, "%s lists no lesson; add a line such as 9 or mine.lua", path);
}

void syllabus_deinit(Syllabus *syllabus)
{
    array_deinit(NULL, &syllabus->paragraphs);
    array_deinit(NULL, &syllabus->chapters);
    array_deinit(NULL, &syllabus->entries);
    text_deinit(&syllabus->text);
}
