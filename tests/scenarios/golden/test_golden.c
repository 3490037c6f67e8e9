/* test_golden.c -- compares the run of each scenario with two golden files, which `make golden` rewrites.
 *
 * events/NAME.txt has what the simulator did, without any wording; a difference is a change of behaviour.
 * NAME.txt has the sentences that `slotscope run FILE --seed 1` prints, byte by byte. */
#include "tests/scenarios/golden/events.h"
#include "tests/support/depth.h"
#include "lua/host/script.h"
#include "viz/text/narrate.h"
#include "viz/text/summary.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_golden_suite(void);

/* The whole file; empty when it cannot be read. */
static void read_all(const char *path, Text *text)
{
    char piece[4096];
    FILE *file = fopen(path, "rb");
    if (!file) return;
    for (size_t size; (size = fread(piece, 1, sizeof(piece), file)) > 0;)
        text_append_bytes(text, piece, (uint32_t)size);
    fclose(file);
}

static bool write_all(const char *path, const Text *text)
{
    FILE *file = fopen(path, "wb");
    if (!file) return false;
    bool written = fwrite(text_chars(text), 1, text->size, file) == text->size;
    return fclose(file) == 0 && written;
}

/* A trace file holds the run as the records and as keyframes: both must say the same. */
static void read_again(const char *path, const Trace *trace)
{
    ByteWriter file = {0};
    Error err = {{0}};
    trace_write(trace, &file);
    Trace *again = trace_read(file.bytes, file.size, &err);
    if (!again) printf("\n    %s: %s\n", path, err.text);
    CU_ASSERT_PTR_NOT_NULL(again);
    trace_destroy(again);
    bytes_deinit(&file);
}

/* Runs the scenario to its end and tells it as `slotscope run` does without a terminal. */
static bool tell(const char *path, Text *events, Text *out)
{
    ScriptOptions options = {.seed = 1};
    Printer printer = {.width = PRINTER_WIDTH};
    Error err = {{0}};
    Text source = {0};
    read_all(path, &source);
    Script *script = script_create(path, text_chars(&source), source.size, &options, &err);
    text_deinit(&source);
    bool ended = script && script_run(script, SIM_TIME_MAX, &err) == SCRIPT_FINISHED;
    if (ended) {
        const Sim *sim = script_sim(script);
        Narrator *narrator = narrator_create(sim_trace(sim), &printer);
        Summary summary = {0};
        narrator_finish(narrator);
        summary_read(&summary, sim_trace(sim));
        summary.events = sim_event_count(sim);
        summary.bus_bytes = sim_bus_bytes(sim);
        Metrics *metrics = metrics_create_totals();
        metrics_read(metrics, sim_trace(sim));
        summary_print(&summary,
                      &(VerdictSubject){sim_trace(sim), script_sim(script), .metrics = metrics},
                      &printer);
        metrics_destroy(metrics);
        CU_ASSERT_EQUAL(summary.failed, 0);
        read_again(path, sim_trace(sim));
        golden_events_write(sim_trace(sim), events);
        summary_deinit(&summary);
        narrator_destroy(narrator);
    } else {
        printf("\n    %s: %s\n", path, err.text);
    }
    script_destroy(script);
    *out = printer.out;
    return ended;
}

/* Prints the first line in which the two differ. */
static void show_difference(const char *path, const Text *got, const Text *want)
{
    const char *a = text_chars(got), *b = text_chars(want);
    int line = 1;
    for (;; line++) {
        size_t a_size = strcspn(a, "\n"), b_size = strcspn(b, "\n");
        if (a_size != b_size || memcmp(a, b, a_size) != 0 || a[a_size] == '\0') {
            printf("\n    %s, line %d:\n    got  %.*s\n    want %.*s\n", path, line, (int)a_size, a,
                   (int)b_size, b);
            return;
        }
        a += a_size + 1;
        b += b_size + (b[b_size] != '\0');
    }
}

/* Compares a text with the golden file of a scenario in `folder`. Returns whether they are equal. */
static bool matches_golden(const char *folder, const char *scenario, const Text *got)
{
    const char *mode = getenv("GOLDEN"), *name = text_file_name(scenario);
    Text want = {0}, path = {0};
    text_append(&path, "%s/%.*s.txt", folder, (int)(strlen(name) - strlen(".lua")), name);
    if (mode && strcmp(mode, "write") == 0) CU_ASSERT_TRUE(write_all(text_chars(&path), got));
    read_all(text_chars(&path), &want);
    bool same =
        got->size == want.size && memcmp(text_chars(got), text_chars(&want), got->size) == 0;
    if (!same) show_difference(text_chars(&path), got, &want);
    text_deinit(&want);
    text_deinit(&path);
    return same;
}

static void compare_with_golden(const char *scenario)
{
    Text events = {0}, sentences = {0};
    CU_ASSERT_TRUE(tell(scenario, &events, &sentences));
    bool same_events = matches_golden("tests/scenarios/golden/events", scenario, &events);
    bool same_sentences = matches_golden("tests/scenarios/golden", scenario, &sentences);
    if (!same_events)
        printf("    The run has changed. If that is intended, run `make golden`, and give the "
               "reason in the commit.\n");
    else if (!same_sentences)
        printf("    Only the wording has changed. `make golden` accepts it.\n");
    CU_ASSERT_TRUE(same_events);
    CU_ASSERT_TRUE(same_sentences);
    text_deinit(&events);
    text_deinit(&sentences);
}

static void compare_all(const char *pattern)
{
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob(pattern, 0, NULL, &found), 0);
    CU_ASSERT_TRUE(found.gl_pathc > 0);
    for (size_t i = 0; i < found.gl_pathc; i++)
        if (!test_skips_scenario(found.gl_pathv[i])) compare_with_golden(found.gl_pathv[i]);
    globfree(&found);
}

static void lessons_are_told_as_before(void)
{
    compare_all("scenarios/lessons/*.lua");
}

static void labs_match_their_transcripts(void)
{
    compare_all("scenarios/labs/*.lua");
}

static void incidents_are_told_as_before(void)
{
    compare_all("scenarios/incidents/*.lua");
}

static void test_scripts_are_told_as_before(void)
{
    compare_all("tests/scenarios/scripts/narrated/*.lua");
}

void test_golden_suite(void)
{
    CU_pSuite suite = CU_add_suite("golden", NULL, NULL);
    CU_add_test(suite, "lessons_are_told_as_before", lessons_are_told_as_before);
    CU_ADD_TEST(suite, labs_match_their_transcripts);
    CU_add_test(suite, "incidents_are_told_as_before", incidents_are_told_as_before);
    CU_add_test(suite, "test_scripts_are_told_as_before", test_scripts_are_told_as_before);
}
