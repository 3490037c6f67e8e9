/* test_released_beats.c -- course files and hand-in files of release 1.2 still fit the lessons
 * (tests/released/beats.txt). */
#include "lua/classroom/work/score.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"
#include "viz/course/part.h"

#include <CUnit/CUnit.h>

#include <ctype.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_released_beats_suite(void);

#define SENTENCE_MAX 2001u
#define NO_BEAT      UINT32_MAX

typedef ARRAY_OF(const char *) Sentences;

/* Compares as a course file does: without markup, spaces and case. */
static bool begins_with(const char *text, const char *words)
{
    static const char ignored[] = "*`\\ \n";
    for (;; text++, words++) {
        text += strspn(text, ignored);
        words += strspn(words, ignored);
        if (*words == '\0') return true;
        if (tolower((unsigned char)*text) != tolower((unsigned char)*words)) return false;
    }
}

/* Returns a trace that has only the first record of each beat, so that thousands of searches are fast. */
static Trace *beats_of(const Trace *trace)
{
    Trace *beats = trace_create(NULL, trace_header(trace));
    BeatScan scan = {0};
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        if (beat_scan_take(&scan, trace, &record) && scan.open > 0 && record.type != TRACE_OUTCOME)
            trace_append(beats, &record);
    }
    return beats;
}

/* Returns the first beat from `first` on that has exactly this sentence, or the number of beats. */
static uint32_t find_unchanged(const Trace *beats, uint32_t first, const char *sentence)
{
    for (; first < trace_count(beats); first++) {
        TraceRecord record;
        char text[SENTENCE_MAX];
        trace_get(beats, first + 1, &record);
        TraceText now = record.type == TRACE_SAY       ? record.u.SAY.text
                        : record.type == TRACE_PREDICT ? record.u.PREDICT.question
                                                       : record.u.TURN.goal;
        snprintf(text, sizeof(text), "%.*s", (int)now.size, now.chars);
        if (begins_with(text, sentence) && begins_with(sentence, text)) break;
    }
    return first;
}

/* Returns the beat that the words select both as `from` and as `to`, or NO_BEAT. */
static uint32_t selected_beat(const Trace *beats, const char *words)
{
    Part from = {.from = words, .to = ""}, to = {.from = "", .to = words};
    Error err;
    bool is_found = part_finish(&from, beats, &err) && part_finish(&to, beats, &err);
    return is_found && from.first == to.last ? from.first : NO_BEAT;
}

/* Finds the fewest opening words that only this sentence has. Returns false if another one begins with all of them. */
static bool shortest_quotation(const Sentences *released, uint32_t index, char words[SENTENCE_MAX])
{
    const char *sentence = released->items[index];
    for (size_t size = 0; sentence[size] != '\0';) {
        uint32_t matches = 0;
        size += 1 + strcspn(sentence + size + 1, " ,.:");
        snprintf(words, SENTENCE_MAX, "%.*s", (int)size, sentence);
        for (uint32_t i = 0; i < released->count; i++)
            matches += begins_with(released->items[i], words);
        if (matches == 1) return true;
    }
    return false;
}

/* A changed sentence selects a beat between its unchanged neighbours. That may not be a question, which would add
 * points to a part. */
static bool is_successor(const Trace *beats, const Sentences *released, uint32_t index,
                         uint32_t first, uint32_t beat)
{
    uint32_t count = (uint32_t)trace_count(beats), last = count;
    TraceRecord record;
    while (last == count && ++index < released->count)
        last = find_unchanged(beats, first, released->items[index]);
    if (beat < first || beat > last) return false;
    trace_get(beats, beat + 1, &record);
    return record.type == TRACE_SAY;
}

/* What the shortest quotation and the whole sentence both select, every quotation between them selects too. */
static void check_quotations(const char *path, const Trace *beats, const Sentences *released)
{
    uint32_t first = 0; /* the earliest beat that keeps the released order */
    for (uint32_t i = 0; i < released->count; i++) {
        char words[SENTENCE_MAX];
        uint32_t unchanged = find_unchanged(beats, first, released->items[i]);
        bool is_changed = unchanged == trace_count(beats);
        if (shortest_quotation(released, i, words)) {
            uint32_t beat = selected_beat(beats, words);
            bool is_right =
                beat == selected_beat(beats, released->items[i]) &&
                (is_changed ? is_successor(beats, released, i, first, beat) : beat == unchanged);
            if (!is_right)
                fprintf(stderr, "%s: \"%s\" has lost its beat; see viz/course/aliases.def\n", path,
                        words);
            CU_ASSERT_TRUE(is_right);
            if (is_right) first = beat;
        }
        if (!is_changed) first = unchanged + 1;
    }
}

/* `heading` is the scenario's path, and the hash by which stored work identifies its questions. */
static void check_scenario(char *heading, const Sentences *released)
{
    char *hash = strchr(heading, ' ');
    *hash++ = '\0';
    if (test_skips_scenario(heading)) return;
    ScriptRun run = script_run_file(heading, 1, NULL, 0);
    CU_ASSERT_EQUAL_FATAL(run.status, SCRIPT_FINISHED);
    WorkQuestions questions = {0};
    work_questions_read(&questions, run.script);
    Trace *beats = beats_of(sim_trace(script_sim(run.script)));

    check_quotations(heading, beats, released);
    bool is_same = questions.hash == strtoull(hash, NULL, 16);
    if (!is_same) fprintf(stderr, "%s: a question has changed, so stored work is lost\n", heading);
    CU_ASSERT_TRUE(is_same);

    trace_destroy(beats);
    work_questions_deinit(&questions);
    script_run_close(&run);
}

static void released_quotations_and_questions_still_fit(void)
{
    size_t size = 0;
    char *file = script_read_file("tests/released/beats.txt", &size), *heading = NULL;
    Sentences released = {0};
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    for (char *line = file, *end; line && (end = strchr(line, '\n')) != NULL; line = end + 1) {
        *end = '\0';
        if (strncmp(line, "== ", 3) != 0) {
            array_push(NULL, &released, line);
            continue;
        }
        if (heading) check_scenario(heading, &released);
        heading = line + 3;
        array_clear(&released);
    }
    CU_ASSERT_PTR_NOT_NULL(heading);
    if (heading) check_scenario(heading, &released);
    array_deinit(NULL, &released);
    free(file);
}

void test_released_beats_suite(void)
{
    CU_pSuite suite = CU_add_suite("released_beats", NULL, NULL);
    CU_ADD_TEST(suite, released_quotations_and_questions_still_fit);
}
