/* test_fidelity_doc.c -- docs/reference/fidelity.md gives the status of every section of docs/protocol. */
#include "sim/base/array.h"

#include <CUnit/CUnit.h>
#include <glob.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <string.h>

#define FILE_MAX  (256 * 1024)
#define NAMES_MAX 256
#define NAME_SIZE 64

void test_fidelity_doc_suite(void);

typedef struct Names {
    char items[NAMES_MAX][NAME_SIZE];
    uint32_t count;
} Names;

static void add_name(Names *names, const char *chars, size_t size)
{
    if (names->count == NAMES_MAX || size >= NAME_SIZE) {
        CU_FAIL("more or longer names than the test has room for");
        return;
    }
    snprintf(names->items[names->count++], NAME_SIZE, "%.*s", (int)size, chars);
}

static bool has_name(const Names *names, const char *name)
{
    for (uint32_t i = 0; i < names->count; i++) {
        if (strcmp(names->items[i], name) == 0) return true;
    }
    return false;
}

static void expect(bool ok, const char *name, const char *what)
{
    if (!ok) printf("\n    %s: %s", name, what);
    CU_ASSERT(ok);
}

static const char *read_doc(const char *path, char *text)
{
    FILE *file = fopen(path, "rb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    size_t size = fread(text, 1, FILE_MAX - 1, file);
    CU_ASSERT_FATAL(size > 0 && size < FILE_MAX - 1);
    text[size] = '\0';
    fclose(file);
    return text;
}

static const char *fidelity(void)
{
    static char text[FILE_MAX];
    return read_doc("docs/reference/fidelity.md", text);
}

/* --- sections --- */

/* "## 7. Manual failover", "### 5.10 Measured": the number. */
static size_t heading_number(const char *line)
{
    const char *at = line + strspn(line, "#");
    if (at == line || *at != ' ') return 0;
    return strspn(at + 1, "0123456789.");
}

/* Adds the sections of a chapter, or the chapter itself if it has none. */
static void read_chapter(const char *path, Names *names)
{
    static char text[FILE_MAX];
    for (const char *line = read_doc(path, text); *line;) {
        size_t size = heading_number(line), length = strcspn(line, "\n");
        const char *number = line + strspn(line, "#") + 1;
        while (size > 0 && number[size - 1] == '.') size--;
        bool section = size > 0 && memchr(number, '.', size);
        if (section && names->count > 0) { /* its chapter is none any more */
            const char *last = names->items[names->count - 1];
            size_t chapter = strlen(last);
            if (!strchr(last, '.') && strncmp(last, number, chapter) == 0 && number[chapter] == '.')
                names->count--;
        }
        if (size > 0) add_name(names, number, size);
        line += length + (line[length] == '\n');
    }
}

static void read_sections(Names *names)
{
    glob_t chapters;
    CU_ASSERT_EQUAL_FATAL(glob("docs/protocol/[0-9][0-9]-*.md", 0, NULL, &chapters), 0);
    for (size_t i = 0; i < chapters.gl_pathc; i++) read_chapter(chapters.gl_pathv[i], names);
    globfree(&chapters);
}

typedef struct DocRow {
    const char *sections_end;
    char state[NAME_SIZE];
    bool says_something;
} DocRow;

/* "| §1.1, §1.2 | topic | state | what |" */
static bool read_row(const char *line, DocRow *row)
{
    static const char start[] = "| \xc2\xa7";
    const char *end = line + strcspn(line, "\n"), *at = line, *cells[5];
    if (strncmp(line, start, sizeof(start) - 1) != 0) return false;
    for (int i = 0; i < 5; i++) {
        cells[i] = at = memchr(at, '|', (size_t)(end - at));
        if (!at) return false;
        at++;
    }
    row->sections_end = cells[1];
    snprintf(row->state, NAME_SIZE, "%.*s", (int)(cells[3] - cells[2] - 3), cells[2] + 2);
    row->says_something = cells[4] - cells[3] > 3;
    return true;
}

static bool is_state(const char *word)
{
    static const char *const words[] = {"modelled", "simplified", "absent"};
    for (size_t i = 0; i < ARRAY_LENGTH(words); i++) {
        if (strcmp(word, words[i]) == 0) return true;
    }
    return false;
}

/* Adds the sections that are cited between `at` and `end`. Returns the last one. */
static const char *add_cited(Names *listed, const char *at, const char *end)
{
    while ((at = strstr(at, "§")) != NULL && at < end) {
        char name[NAME_SIZE];
        at += strlen("§");
        size_t size = strspn(at, "0123456789.");
        if (size > 0 && at[size - 1] == '.') size--;
        snprintf(name, sizeof(name), "%.*s", (int)size, at);
        expect(!has_name(listed, name), name, "is listed twice");
        add_name(listed, at, size);
    }
    return listed->count > 0 ? listed->items[listed->count - 1] : "";
}

/* A section has a row of the table, or is in one of the lists that end the page. */
static void every_section_has_one_status(void)
{
    static Names sections, listed;
    const char *text = fidelity(), *lists = strstr(text, "\nThese sections are modelled");
    sections.count = listed.count = 0;
    read_sections(&sections);
    CU_ASSERT(sections.count > 90);
    for (const char *line = text; *line;) {
        DocRow row;
        if (read_row(line, &row)) {
            const char *section = add_cited(&listed, line, row.sections_end);
            expect(is_state(row.state), section, "is modelled, simplified or absent");
            expect(strcmp(row.state, "simplified") != 0 || row.says_something, section,
                   "is simplified, and the row does not say how");
        }
        line += strcspn(line, "\n");
        line += *line == '\n';
    }
    if (lists) add_cited(&listed, lists, lists + strlen(lists));
    for (uint32_t i = 0; i < listed.count; i++)
        expect(has_name(&sections, listed.items[i]), listed.items[i], "is not in the protocol");
    for (uint32_t i = 0; i < sections.count; i++)
        expect(has_name(&listed, sections.items[i]), sections.items[i], "has no status");
}

void test_fidelity_doc_suite(void)
{
    CU_pSuite suite = CU_add_suite("docs/reference/fidelity.md", NULL, NULL);
    CU_add_test(suite, "every section has one status", every_section_has_one_status);
}
