/* test_fidelity_doc.c -- the sections of docs/protocol that the fidelity page and the tables of rules and causes cite
 * exist. */
#include "sim/base/array.h"

#include <CUnit/CUnit.h>
#include <glob.h>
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

/* "## 7. Manual failover", "### 5.10 Measured": the number. */
static size_t heading_number(const char *line)
{
    const char *at = line + strspn(line, "#");
    if (at == line || *at != ' ') return 0;
    return strspn(at + 1, "0123456789.");
}

/* Adds a chapter and its sections. */
static void read_chapter(const char *path, Names *names)
{
    static char text[FILE_MAX];
    for (const char *line = read_doc(path, text); *line;) {
        size_t size = heading_number(line), length = strcspn(line, "\n");
        const char *number = line + strspn(line, "#") + 1;
        while (size > 0 && number[size - 1] == '.') size--;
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

static void cited_sections_exist(void)
{
    static const char *const paths[] = {"docs/reference/fidelity.md", "sim/config/rules.def",
                                        "sim/analysis/diagnosis/causes/causes.def",
                                        "tests/search/causes.txt"};
    static Names sections;
    static char text[FILE_MAX];
    uint32_t citations = 0;
    sections.count = 0;
    read_sections(&sections);
    for (size_t i = 0; i < ARRAY_LENGTH(paths); i++) {
        for (const char *at = read_doc(paths[i], text); (at = strstr(at, "§")) != NULL;) {
            char name[NAME_SIZE];
            at += strlen("§");
            size_t size = strspn(at, "0123456789.");
            if (size > 0 && at[size - 1] == '.') size--;
            if (size == 0) continue;
            snprintf(name, sizeof(name), "%.*s", (int)size, at);
            expect(has_name(&sections, name), name, "is cited, but is not in the protocol");
            citations++;
        }
    }
    CU_ASSERT(citations > 100);
}

void test_fidelity_doc_suite(void)
{
    CU_pSuite suite = CU_add_suite("docs/reference/fidelity.md", NULL, NULL);
    CU_add_test(suite, "cited sections exist", cited_sections_exist);
}
