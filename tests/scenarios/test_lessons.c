/* test_lessons.c -- lessons with other settings, seeds and answers than those of their transcripts,
 * and how answers to exercises are graded. */
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include "sim/base/array.h"
#include "sim/trace/record.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_lessons_suite(void);

#define SETTINGS_MAX 2

/* Runs a script with settings; the caller closes the run. */
static ScriptRun run_with(const char *name, const char *source, uint64_t seed,
                          const ScriptSetting *settings)
{
    ScriptRun run = {.status = SCRIPT_FAILED};
    uint32_t count = 0;
    while (count < SETTINGS_MAX && settings[count].name) count++;
    ScriptOptions options = {
        .seed = seed, .reproduce = name, .settings = settings, .setting_count = count};
    run.script = script_create(name, source, strlen(source), &options, &run.err);
    if (run.script) run.status = script_run(run.script, SIM_TIME_MAX, &run.err);
    return run;
}

static uint32_t count_expects(const ScriptRun *run, bool held)
{
    TraceRecord record;
    uint32_t count = 0;
    for (uint32_t at = 1; script_find_record(run, TRACE_EXPECT, at, &record); at++)
        count += record.u.EXPECT.held == held;
    return count;
}

/* What is said must be true for whoever tries something else, and a wrong answer must be told. */
static void lessons_hold_with_other_settings(void)
{
    static const struct {
        const char *lesson;
        uint64_t seed;
        ScriptSetting settings[SETTINGS_MAX];
        uint32_t want_failed;
    } rows[] = {
        {"lessons/01-one-box-many-boxes", 2, {{"T", "1s"}}, 0},
        {"lessons/01-one-box-many-boxes", 3, {{"T", "15s"}}, 0},
        {"lessons/02-up-or-out", 2, {{"speed", "1"}, {"nodes", "8"}}, 0},
        {"lessons/03-sharding", 2, {{"keys", "150"}}, 0},
        {"lessons/19-millions-and-the-bill", 2, {{"T", "15s"}}, 0},
        {"lessons/06-the-mesh-and-the-rumour", 2, {{"N", "7"}}, 0},
        {"lessons/06-the-mesh-and-the-rumour", 3, {{"N", "30"}, {"loss", "2%"}}, 0},
        {"lessons/06-the-mesh-and-the-rumour", 4, {{"T", "1s"}}, 0},
        {"lessons/06-the-mesh-and-the-rumour", 5, {{"gossip", "false"}}, 0},
        {"lessons/08-primaries-and-replicas", 2, {{"lag", "300ms"}, {"confirm", "true"}}, 0},
        {"lessons/08-primaries-and-replicas", 3, {{"lag", "5ms"}, {"cut", "70s"}}, 0},
        {"lessons/08-primaries-and-replicas", 5, {{"reads", "ffss"}}, 0},
        {"lessons/08-primaries-and-replicas", 2, {{"reads", "fsfs"}}, 1},
        {"lessons/09-anatomy-of-a-failover", 2, {{"profile", "valkey-9.1"}}, 0},
        {"lessons/09-anatomy-of-a-failover", 3, {{"profile", "redis-8.6"}, {"T", "15s"}}, 0},
        {"lessons/10-who-may-vote", 3, {{"profile", "valkey-9.1"}}, 0},
        {"lessons/12-healing-epochs-factions", 3, {{"profile", "valkey-9.1"}}, 0},
        {"lessons/14-a-dead-tool", 2, {{"profile", "valkey-9.2"}, {"keys", "500"}}, 0},
        {"lessons/15-add-and-remove-nodes", 2, {{"profile", "valkey-9.1"}}, 0},
        {"lessons/10-who-may-vote", 34, {{"answers", "nnynyyny"}}, 0},
        {"lessons/10-who-may-vote", 2, {{"T", "5s"}, {"answers", "yynnyynn"}}, 1},
        {"lessons/12-healing-epochs-factions", 2, {{"T", "2s"}}, 0},
        {"lessons/12-healing-epochs-factions", 15, {{"T", "15s"}}, 0},
        {"lessons/12-healing-epochs-factions", 3, {{"lost", "1-14"}}, 1},
        {"lessons/15-add-and-remove-nodes", 2, {{"T", "15s"}}, 0},
        {"lessons/15-add-and-remove-nodes", 3, {{"T", "1s"}}, 0},
        {"lessons/16-rolling-restart", 2, {{"pause", "3s"}}, 0},
        {"lessons/16-rolling-restart", 3, {{"steps", "abcd"}}, 1},
        {"lessons/18-the-operator", 2, {{"operator", "hasty"}}, 2},
        {"lessons/17-zones", 2, {{"T", "15s"}}, 0},
        {"lessons/17-zones", 3, {{"T", "1s"}}, 0},
        {"drills/night", 3, {{"solve", "true"}}, 0}, /* each of its five faults */
        {"drills/night", 5, {{"solve", "true"}}, 0},
        {"drills/night", 10, {{"solve", "true"}}, 0},
        {"drills/night", 11, {{"solve", "true"}}, 0},
        {"drills/night", 13, {{"solve", "true"}}, 0},
        {"drills/night", 13, {{"minutes", "1"}}, 1}, /* nobody repairs it */
        {"incidents/new-addresses", 2, {{"T", "15s"}}, 0},
        {"incidents/closed-bus-port", 3, {{"T", "1s"}}, 0},
        {"incidents/big-key", 2, {{"T", "2s"}}, 0},
        {"incidents/full-memory", 3, {{"policy", "allkeys-lru"}}, 0},
        {"incidents/two-in-one-zone", 2, {{"T", "15s"}}, 0},
        {"incidents/forgotten-node", 3, {{"T", "1s"}}, 0},
        {"incidents/missing-slot", 3, {{"T", "15s"}}, 0},
        {"incidents/ten-seconds", 2, {{"T", "2s"}}, 0},
        {"incidents/lost-on-healing", 3, {{"rate", "20"}}, 0},
        {"drills/upgrade", 2, {{"to", "redis-8.6"}}, 0},
        {"lessons/20-hash-tags-and-limits", 2, {{"trips", "500"}, {"answers", "cocomceo"}}, 0},
        {"lessons/20-hash-tags-and-limits", 3, {{"schema", "trip:{ID}:FIELD"}}, 0},
        {"lessons/20-hash-tags-and-limits",
         4,
         {{"schema", "trip:ID:FIELD"}, {"answers", "oooooooo"}},
         2},
        {"lessons/20-hash-tags-and-limits", 5, {{"schema", "{app}:trip:ID:FIELD"}}, 1},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char path[100];
        size_t size = 0;
        snprintf(path, sizeof(path), "scenarios/%s.lua", rows[i].lesson);
        if (test_skips_scenario(path)) continue;
        char *source = script_read_file(path, &size);
        CU_ASSERT_PTR_NOT_NULL_FATAL(source);

        ScriptRun run = run_with(path, source, rows[i].seed, rows[i].settings);

        bool good = run.status == SCRIPT_FINISHED &&
                    count_expects(&run, false) == rows[i].want_failed &&
                    script_unused_setting(run.script) == NULL;
        if (!good)
            fprintf(stderr, "%s, row %zu: status %d, %s\n", path, i, (int)run.status, run.err.text);
        CU_ASSERT_TRUE(good);
        if (!good && run.script) script_expects(&run, false);
        script_run_close(&run);
        free(source);
    }
}

static void check_profiles(const char *path)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    size_t size = 0;
    char *source = script_read_file(path, &size);
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    /* The transcript of a script that names no profile is its run under the first. */
    for (size_t i = strstr(source, "profile") ? 0 : 1; i < ARRAY_LENGTH(profiles); i++) {
        ScriptSetting settings[SETTINGS_MAX] = {{"profile", profiles[i]}};

        ScriptRun run = run_with(path, source, 1, settings);

        bool good = run.status == SCRIPT_FINISHED && count_expects(&run, false) == 0;
        if (!good) fprintf(stderr, "%s fails under %s. %s\n", path, profiles[i], run.err.text);
        CU_ASSERT_TRUE(good);
        if (!good && run.script) script_expects(&run, false);
        script_run_close(&run);
    }
    free(source);
}

/* A script that needs one version selects it with `profile`, and `run` then refuses --profile. */
static void lessons_and_incidents_hold_under_every_profile(void)
{
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/lessons/*.lua", 0, NULL, &found), 0);
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/incidents/*.lua", GLOB_APPEND, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        if (!test_skips_scenario(found.gl_pathv[i])) check_profiles(found.gl_pathv[i]);
    }
    globfree(&found);
}

static void an_answer_is_graded(void)
{
    static const struct {
        const char *given;
        const char *options; /* of exercise "x" */
        uint32_t held, failed;
        const char *refused; /* a part of the sentence */
    } rows[] = {
        {"3", "answer = 3", 1, 0, NULL},
        {"4", "answer = 3", 0, 1, NULL},
        {"many", "answer = 3", 0, 0, "expected a number"},
        {"2s", "low = duration '1s', high = duration '2s'", 1, 0, NULL},
        {"2.1s", "low = duration '1s', high = duration '2s'", 0, 1, NULL},
        {"2", "low = duration '1s', high = duration '2s'", 0, 0, "not a duration"},
        {"Y, n N", "answer = 'ynn'", 1, 0, NULL},
        {"ynn", "answer = 'yny', why = { 'a', 'b', 'c' }", 0, 1, NULL},
        {"yn", "answer = 'yny'", 0, 1, NULL},
        {"yno", "answer = 'yny'", 0, 0, "expected 3 answers, each y or n"},
        {"no; Yes; yes.", "answer = 'nyy'", 1, 0, NULL},
        {"1. n 2. y", "answer = 'ny'", 1, 0, NULL},
        {"b > d > c > a", "answer = 'bdca'", 1, 0, NULL},
        {"yny", "answer = 'yyy'", 0, 1, NULL},
        {"ffsf", "answer = 'ffff'", 0, 1, NULL},
        {"vt", "answer = 'va', question = 'A letter each: v, a or t.'", 0, 1, NULL},
        {"33 %", "answer = 33", 1, 0, NULL},
        {"33,3%", "low = 33, high = 34", 1, 0, NULL},
        {"33%", "low = 0.3, high = 0.4", 1, 0, NULL},
        {"33%", "low = 0.3, high = 0.4, question = 'How many percent?'", 0, 1, NULL},
        {"about 33.", "answer = 33", 1, 0, NULL},
        {"2,731", "answer = 2731", 1, 0, NULL},
        {"2.731", "answer = 2731", 1, 0, NULL},
        {"2.731", "low = 2.7, high = 2.8", 1, 0, NULL},
        {"27,31", "answer = 2731", 0, 1, NULL},
        {"0,033", "answer = 33", 0, 1, NULL},
        {"2\xc2\xa0"
         "731",
         "answer = 2731", 1, 0, NULL},
        {"1'234'567.5", "answer = 1234567.5", 1, 0, NULL},
        {"1.234,5", "answer = 1234.5", 1, 0, NULL},
        {"2,73E+03", "answer = 2730", 1, 0, NULL},
        {"\xe2\x88\x92"
         "3",
         "answer = -3", 1, 0, NULL},
        {"2731 Slots", "answer = 2731, question = 'How many slots?'", 1, 0, NULL},
        {"5 s", "answer = 5, question = 'How many seconds?'", 1, 0, NULL},
        {"5 ms", "answer = 5, question = 'How many seconds?'", 0, 0, "expected a number"},
        {"5 million", "answer = 5, question = 'Of a million?'", 0, 0, "expected a number"},
        {"33 34", "answer = 33", 0, 0, "expected a number"},
        {"33 or 34", "answer = 33", 0, 0, "expected a number"},
        {"lessons/33-34", "answer = 33", 0, 0, "expected a number"},
        {"1,5 Sekunden", "answer = duration '1.5s'", 1, 0, NULL},
        {"1,500 ms", "answer = duration '1.5s'", 1, 0, NULL},
        {"3 \xe2\x80\x93 7", "answer = '3-7'", 1, 0, NULL},
        {"3 to 7", "answer = '3-7'", 1, 0, NULL},
        {"lessons/07-Mar", "answer = '3-7'", 0, 0, "format the column as text"},
        {"2026-03-07", "answer = '3-7'", 0, 0, "format the column as text"},
        {"3-7", "answer = '3-7'", 1, 0, NULL},
        {"3-8", "answer = '3-7', why = 'seven was the last'", 0, 1, NULL},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char source[200];
        ScriptSetting settings[SETTINGS_MAX] = {{"x", rows[i].given}};
        snprintf(source, sizeof(source), "exercise { 'x', question = 'What?', %s }",
                 rows[i].options);

        ScriptRun run = run_with("test.lua", source, 1, settings);

        bool refused = rows[i].refused && strstr(run.err.text, rows[i].refused);
        CU_ASSERT_EQUAL(refused, run.status == SCRIPT_FAILED);
        CU_ASSERT_EQUAL(refused, rows[i].refused != NULL);
        CU_ASSERT_EQUAL(count_expects(&run, true), rows[i].held);
        CU_ASSERT_EQUAL(count_expects(&run, false), rows[i].failed);
        script_run_close(&run);
    }
}

/* Letters that are wrong are explained one by one; an exercise without an answer only asks. */
static void a_wrong_answer_is_explained(void)
{
    static const char source[] = "exercise { 'x', question = 'Which?', answer = 'yny',\n"
                                 "  why = { 'the first', 'the second', 'the third' } }\n"
                                 "exercise { 'z', question = 'Why?', answer = 1 }";
    static const ScriptSetting settings[SETTINGS_MAX] = {{"x", "nnn"}};
    TraceRecord record;

    ScriptRun run = run_with("test.lua", source, 1, settings);

    CU_ASSERT_EQUAL(run.status, SCRIPT_FINISHED);
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_SAY, 1, &record));
    CU_ASSERT_EQUAL(
        strncmp(record.u.SAY.text.chars, "1. the first\n3. the third", record.u.SAY.text.size), 0);
    CU_ASSERT_FATAL(script_find_record(&run, TRACE_SAY, 2, &record));
    CU_ASSERT_EQUAL(strncmp(record.u.SAY.text.chars, "Exercise: Why?", 14), 0);
    script_run_close(&run);
}

void test_lessons_suite(void)
{
    CU_pSuite suite = CU_add_suite("lessons", NULL, NULL);
    CU_add_test(suite, "lessons_hold_with_other_settings", lessons_hold_with_other_settings);
    CU_ADD_TEST(suite, lessons_and_incidents_hold_under_every_profile);
    if (test_selects_scenario()) return;
    CU_add_test(suite, "an_answer_is_graded", an_answer_is_graded);
    CU_add_test(suite, "a_wrong_answer_is_explained", a_wrong_answer_is_explained);
}
