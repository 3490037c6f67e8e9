/* test_labs.c -- plays the labs of the course, with solutions and mistakes, from the files NAME.txt beside this one.
 *
 *   == TITLE        begins a play; one that begins with =+ runs only with THOROUGH or LABS_SEEDS
 *   =7 TITLE        begins a play only for Redis 7.0
 *   $ LINE          types it; <EXPRESSION> is replaced by its value in Lua
 *   select TEXT     offers the first line of the last output that has this text as evidence
 *   lua CODE        runs it
 *   feedback TEXT   the goal stays open, with this in its feedback
 *   silent          there is no feedback
 *   why TEXT        the goal is met, with this in its explanation
 *   failed TEXT     the goal fails, with this in its reason
 *   idle SECONDS    the goal is still open after this time
 *   met             the goal is met, and the learner continues
 *   hints, solve    the same, after typing what the third hint shows, or after lab.solve()
 *   end             the lab is over
 *
 * LABS_SEEDS=N plays N seeds under each profile; SCENARIO=26- selects a lab. */
#include "tests/scenarios/labs/learner.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_labs_suite(void);

static uint32_t seed_count(void)
{
    const char *seeds = getenv("LABS_SEEDS");
    return seeds ? (uint32_t)strtoul(seeds, NULL, 10) : test_depth(0, 2);
}

static void play_all(const char *lab, uint64_t seed, const char *profile)
{
    ScriptSetting setting = {"profile", profile};
    ScriptOptions options = {
        .seed = seed, .settings = &setting, .setting_count = 1, .skips_keyframes = true};
    Learner learner = {0};
    char path[128], step[512];
    const char *name = text_file_name(lab);
    snprintf(path, sizeof(path), "tests/scenarios/labs/%.*s.txt", (int)strcspn(name, "."), name);
    FILE *plays = fopen(path, "r");
    CU_ASSERT_PTR_NOT_NULL_FATAL(plays);
    bool is_playing = false;
    /* NOLINTNEXTLINE(clang-analyzer-unix.Stream): the assertion ends the test */
    for (int line = 1; fgets(step, sizeof(step), plays); line++) {
        step[strcspn(step, "\n")] = '\0';
        if (step[0] == '=') is_playing = step[1] == '=' || seed_count() > 0;
        if (strncmp(step, "=7", 2) == 0) is_playing = strcmp(profile, "redis-7.0") == 0;
        if (!is_playing || step[0] == '\0') continue;
        if (step[0] == '=') {
            learner_close(&learner);
            learner_open(&learner, lab, &options);
            continue;
        }
        is_playing = learner_step(&learner, step) && !learner.has_long_text;
        CU_ASSERT_TRUE(is_playing);
        if (is_playing) continue;
        const Text *output = &learner.output;
        printf("\n%s:%d: %s, seed %u: %s\n  phase %d, feedback: %s\n  output: %s\n", path, line,
               profile, (unsigned)seed,
               learner.has_long_text ? "a text is too long" : learner.err.text, (int)learner.phase,
               text_chars(&learner.feedback),
               text_chars(output) + (output->size > 300 ? output->size - 300 : 0));
    }
    learner_close(&learner);
    fclose(plays);
}

static void labs_accept_solutions_and_reject_mistakes(void)
{
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    uint32_t runs = seed_count() > 0 ? 3 * seed_count() : 1;
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/labs/*.lua", 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        if (test_skips_scenario(found.gl_pathv[i])) continue;
        for (uint32_t run = 0; run < runs; run++)
            play_all(found.gl_pathv[i], run + 1, profiles[run % 3]);
    }
    globfree(&found);
}

#define GOAL(check)                                                                                \
    "goal { 'Do it.', hints = { 'a', 'b' }, solution = 'sleep 1', why = 'So.', check = "           \
    "function(typed) " check " end } "
#define WITH(option)                                                                               \
    "goal { 'Do it.', hints = { 'a', 'b' }, solution = '', why = 'So.', check = function() "       \
    "return true end, " option " }"
#define ONE "lab { 'One' } "

static void mistakes_of_the_author_are_explained(void)
{
    static const char *const rows[][2] = {
        {GOAL("return true"), "list the names of all goals first"},
        {ONE, "a lab must call goal"},
        {ONE ONE GOAL("return true"), "called twice"},
        {ONE GOAL("return true") "beat 'x'", "cannot call beat"},
        {ONE GOAL("return true") GOAL("return true"), "no name for goal 2"},
        {"lab { 'One', 'Two' } " GOAL("return true"), "ends before that goal"},
        {ONE "goal { 'Do it.', hint = 'a' }", "\"hints\""},
        {ONE "goal { 'Do it.', check = true }", "expects a function"},
        {ONE "goal { 'Do it.', check = function() return true end }", "two hints"},
        {ONE GOAL(""), "add return"},
        {ONE WITH("keys = { 1 }"), "keys expects names"},
        {ONE WITH("keys = { 'a', 'b', 'c', 'd', 'e', 'f', 'g' }"), "room for 6 keys"},
        {ONE WITH("shows = 'vote'"), "shows must be"},
        {ONE GOAL("return 'No.'"), "lab.miss(text)"},
        {ONE GOAL("return lab.mis 'No.'"), "\"miss\""},
        {ONE GOAL("return lab.waiting 'Soon.'"), "a duration and a sentence"},
        {ONE GOAL("return typed.last.outpt"), "\"output\""},
        {ONE GOAL("return lab.miss 'Not yet.'"), "the check says: Not yet."},
        {ONE GOAL("return lab.waiting('1s', 'Soon.')"), "Waiting has not helped"},
        {ONE GOAL("return lab.failed 'Lost.'"), "own solution: Lost."}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) script_run_refused(rows[i][0], rows[i][1]);
}

static void an_action_of_the_learner_excuses_no_error(void)
{
    const char *source =
        "local c = cluster {}\n" ONE GOAL("return c.n1:status() == 'dead' and error 'a bug'");
    Error err = {{0}};
    Script *script =
        script_create("test.lua", source, strlen(source), &(ScriptOptions){.seed = 1}, &err);
    script_attach_learner(script);
    CU_ASSERT_EQUAL(script_run(script, SIM_SEC, &err), SCRIPT_RUNNING);

    CU_ASSERT_TRUE(script_do(script, "c.n1:kill()", &err));

    CU_ASSERT_EQUAL(script_run(script, 2 * SIM_SEC, &err), SCRIPT_FAILED);
    CU_ASSERT_STRING_EQUAL(err.text, "test.lua:2: a bug");
    script_destroy(script);
}

static void a_scenario_may_have_its_own_goal_and_lab(void)
{
    ScriptRun run =
        script_run_whole("lab = 2 function goal(t) return t[1] end expect(goal { lab } == 2)", 1);
    CU_ASSERT_TRUE(script_is_well(&run) && !script_is_lab(run.script));
    script_run_close(&run);
}

void test_labs_suite(void)
{
    CU_pSuite suite = CU_add_suite("labs", NULL, NULL);
    CU_ADD_TEST(suite, labs_accept_solutions_and_reject_mistakes);
    if (test_selects_scenario()) return;
    CU_ADD_TEST(suite, mistakes_of_the_author_are_explained);
    CU_ADD_TEST(suite, an_action_of_the_learner_excuses_no_error);
    CU_ADD_TEST(suite, a_scenario_may_have_its_own_goal_and_lab);
}
