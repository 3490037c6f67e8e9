/* test_lesson_claims.c -- what the lessons say is true, whatever the seed.
 *
 * tests/scenarios/claims has a file for each lesson, a table of what it says and how to see that it is so. Each
 * lesson runs with some seeds; CLAIMS_SEEDS=200 tries more. A claim that no run makes fails, too:
 * its words have changed. */
#include "tests/support/files.h"
#include "tests/support/script_run.h"

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/record.h"
#include "tests/support/depth.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_lesson_claims_suite(void);

#define FOLDER     "tests/scenarios/claims"
#define SEEDS      test_depth(2, 3)
#define CLAIMS_MAX 64

typedef struct Claims {
    struct {
        char words[256];
        bool made;
    } items[CLAIMS_MAX];
    uint32_t count;
} Claims;

static uint32_t seed_count(void)
{
    const char *wanted = getenv("CLAIMS_SEEDS");
    return wanted ? (uint32_t)strtoul(wanted, NULL, 10) : SEEDS;
}

static void add_file(Text *source, const char *path)
{
    size_t size = 0;
    char *text = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(text);
    text_append(source, "%s\n", text);
    free(text);
}

static void note_claim(Claims *claims, TraceText text, bool made)
{
    uint32_t i = 0;
    while (i < claims->count && (strlen(claims->items[i].words) != text.size ||
                                 memcmp(claims->items[i].words, text.chars, text.size) != 0))
        i++;
    if (i == claims->count) {
        CU_ASSERT_FATAL(claims->count < CLAIMS_MAX && text.size < sizeof(claims->items[i].words));
        memcpy(claims->items[i].words, text.chars, text.size);
        claims->count++;
    }
    claims->items[i].made |= made;
}

/* A claim is reported when the run begins, and an expect each time when it is made. */
static void note_claims(const Trace *trace, Claims *claims)
{
    static const char made[] = "claim: ";
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (record.type == TRACE_REPORT && record.u.REPORT.name.size == 5 &&
            memcmp(record.u.REPORT.name.chars, "claim", 5) == 0)
            note_claim(claims, record.u.REPORT.value, false);
        TraceText text = record.u.EXPECT.text;
        if (record.type != TRACE_EXPECT || text.size < strlen(made) ||
            memcmp(text.chars, made, strlen(made)) != 0)
            continue;
        text.chars += strlen(made);
        text.size -= (uint32_t)strlen(made);
        note_claim(claims, text, true);
    }
}

static void compare_lesson(const char *path, void *state)
{
    (void)state;
    const char *name = strrchr(path, '/') + 1;
    char lesson[512];
    Text source = {0};
    Claims claims = {.count = 0};
    if (strcmp(name, "claims.lua") == 0) return;
    snprintf(lesson, sizeof(lesson), "scenarios/lessons/%s", name);
    if (test_skips_scenario(lesson)) return;
    add_file(&source, FOLDER "/claims.lua");
    add_file(&source, path);
    add_file(&source, lesson);
    for (uint32_t seed = 1; seed <= seed_count(); seed++) {
        ScriptRun run = script_run_bytes(name, text_chars(&source), source.size, seed);
        bool good = run.status == SCRIPT_FINISHED && script_expects(&run, false) == 0;
        if (!good) fprintf(stderr, "  %s, seed %u: not so. %s\n", name, seed, run.err.text);
        CU_ASSERT_TRUE(good);
        if (run.script) note_claims(sim_trace(script_sim(run.script)), &claims);
        script_run_close(&run);
    }
    for (uint32_t i = 0; i < claims.count; i++) {
        if (!claims.items[i].made)
            fprintf(stderr, "  %s: never said: %s\n", name, claims.items[i].words);
        CU_ASSERT_TRUE(claims.items[i].made);
    }
    text_deinit(&source);
}

static void lessons_say_what_their_runs_show(void)
{
    CU_ASSERT_TRUE(files_each(FOLDER, ".lua", compare_lesson, NULL) > 1);
}

void test_lesson_claims_suite(void)
{
    CU_pSuite suite = CU_add_suite("claims", NULL, NULL);
    CU_add_test(suite, "lessons say what their runs show", lessons_say_what_their_runs_show);
}
