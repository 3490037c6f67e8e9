/* test_script_docs.c -- the pages about scenarios: every example runs, and every listed event exists. */
#include "tests/support/script_run.h"

#include "sim/base/array.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_script_docs_suite(void);

static const char *const pages[] = {
    "docs/reference/lua.md",     "docs/reference/lua-lessons.md",
    "docs/reference/metrics.md", "docs/howto/twin.md",
    "docs/howto/sweeps.md",      "tests/scenarios/scripts/api_cases.md"};
#define EVENTS_PAGE "docs/reference/lua.md"

/* What the pages say `c` is where an example does not make it. */
static const char setup[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' } c:create() wait '10s' ";

static char *read_text(const char *path)
{
    size_t size = 0;
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    return text;
}

/* --- examples --- */

static bool makes_c(const char *source)
{
    return strstr(source, "local c = ") || !strstr(source, "c");
}

/* Does the example name `c` as a word: "c.", "c:", "(c)", "#c"? */
static bool uses_c(const char *source)
{
    for (const char *at = strchr(source, 'c'); at; at = strchr(at + 1, 'c')) {
        char before = at > source ? at[-1] : ' ';
        bool word =
            !(before == '_' || before == '.' || before == '"' || (before >= '0' && before <= '9') ||
              ((before | 32) >= 'a' && (before | 32) <= 'z'));
        if (word && (at[1] == '.' || at[1] == ':' || at[1] == ',' || at[1] == ')')) return true;
    }
    return false;
}

static void run_example(const char *page, const char *source, int line)
{
    Text whole = {0};
    char name[64];
    if (uses_c(source) && !makes_c(source)) text_append(&whole, "%s", setup);
    text_append(&whole, "%s", source);
    snprintf(name, sizeof(name), "%s@%d", page, line);

    ScriptRun run = script_run_bytes(name, text_chars(&whole), whole.size, 1);

    bool good = run.script && run.status == SCRIPT_FINISHED && script_expects(&run, false) == 0;
    if (!good) fprintf(stderr, "%s: example: status %d, %s\n", name, (int)run.status, run.err.text);
    CU_ASSERT_TRUE(good);
    script_run_close(&run);
    text_deinit(&whole);
}

static int line_of(const char *page, const char *at)
{
    int line = 1;
    for (const char *each = page; each < at; each++) line += *each == '\n';
    return line;
}

static int run_examples(const char *path)
{
    int count = 0;
    char *page = read_text(path);
    char *at = page;
    while ((at = strstr(at, "\n```lua\n")) != NULL) {
        char *start = at + strlen("\n```lua\n"), *end = strstr(start, "\n```");
        CU_ASSERT_PTR_NOT_NULL_FATAL(end);
        int line = line_of(page, start);
        *end = '\0';
        run_example(path, start, line);
        *end = '\n';
        at = end + 1;
        count++;
    }
    free(page);
    return count;
}

static void every_example_runs(void)
{
    int count = 0;
    for (size_t i = 0; i < ARRAY_LENGTH(pages); i++) count += run_examples(pages[i]);
    CU_ASSERT(count > 80);
    CU_ASSERT_EQUAL(run_examples("docs/howto/lessons.md"), 4);
}

/* --- events --- */

static size_t word_size(const char *word)
{
    return strspn(word, "abcdefghijklmnopqrstuvwxyz_");
}

/* The events in the page's table are events. */
static void every_event_of_the_page_exists(void)
{
    char *page = read_text(EVENTS_PAGE);
    char *at = strstr(page, "| Event |"), *end = at ? strstr(at, "\n\n") : NULL;
    int count = 0;
    CU_ASSERT_PTR_NOT_NULL_FATAL(end);
    if (!at || !end) return;
    *end = '\0';
    while ((at = strstr(at, "\n| `")) != NULL) {
        const char *stop = strchr(at + 3, '|');
        for (const char *tick = strchr(at, '`'); tick && tick < stop;
             tick = strchr(tick + 1, '`')) {
            size_t size = word_size(tick + 1);
            if (size < 3) continue;
            char source[120];
            snprintf(source, sizeof(source), "on('%.*s', function() end)", (int)size, tick + 1);
            ScriptRun run = script_run_whole(source, 1);
            script_run_close(&run);
            count++;
        }
        at++;
    }
    CU_ASSERT(count > 30);
    free(page);
}

void test_script_docs_suite(void)
{
    CU_pSuite suite = CU_add_suite("script: its page", NULL, NULL);
    CU_add_test(suite, "every example runs", every_example_runs);
    CU_add_test(suite, "every event of the page exists", every_event_of_the_page_exists);
}
