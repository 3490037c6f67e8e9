/* test_lab_replay.c -- work on a lab keeps its points on an edition whose timing differs (lua/classroom/work/verify.h).
 *
 * The learner follows the hints and reacts within a second, which leaves less slack than a person does.
 * THOROUGH=1 adds seeds, and editions with another node timeout. */
#include "lua/classroom/work/evidence.h"
#include "lua/classroom/work/verify.h"
#include "tests/scenarios/labs/learner.h"
#include "tests/support/depth.h"
#include "tests/support/script_run.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_lab_replay_suite(void);

static GoalSet replay(const WorkRecord *work, const Script *lab, ReplayTiming timing)
{
    GoalSet confirmed = 0;
    Error err = {{0}};
    if (!work_replay_goals(work, lab, timing, &confirmed, &err)) printf("\n%s\n", err.text);
    return confirmed;
}

/* Replays the learner's work with its times scaled to `percent`, as if from an edition with other timing. */
static GoalSet replay_scaled(const Learner *learner, uint32_t percent, ReplayTiming timing)
{
    WorkRecord scaled = {0};
    for (uint32_t i = 0; i < learner->work.entries.count; i++) {
        WorkEntry entry = learner->work.entries.items[i];
        entry.time = entry.time * percent / 100;
        work_append(&scaled, entry);
    }
    GoalSet confirmed = replay(&scaled, learner->script, timing);
    work_deinit(&scaled);
    return confirmed;
}

/* Replays the learner's work on a copy of the lab whose node timeout is scaled to `percent`. */
static GoalSet replay_with_timeout(const Learner *learner, const char *path,
                                   const ScriptOptions *options, uint32_t percent)
{
    static const char setting[] = "node_timeout = \"5s\"";
    size_t size;
    Text changed = {0};
    Error err = {{0}};
    char *source = script_read_file(path, &size);
    const char *at = strstr(source, setting);
    CU_ASSERT_PTR_NOT_NULL_FATAL(at);
    text_append(&changed, "%.*snode_timeout = \"%ums\"%s", (int)(at - source), source, 50 * percent,
                at + strlen(setting));
    Script *lab = script_create(path, changed.chars, changed.size, options, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(lab);
    GoalSet confirmed = replay(&learner->work, lab, REPLAY_TOLERANT);
    script_destroy(lab);
    text_deinit(&changed);
    free(source);
    return confirmed;
}

static void shift_lab(const char *path, uint64_t seed)
{
    ScriptOptions options = {.seed = seed, .skips_keyframes = true};
    Learner learner;
    learner_open(&learner, path, &options);
    while (learner.phase != LEARNER_DONE) CU_ASSERT_TRUE_FATAL(learner_step(&learner, "hints"));
    GoalSet all = goal_set_of(learner.goal + 1) - 1;
    bool is_thorough = test_depth(0, 1);

    if (is_thorough) CU_ASSERT_EQUAL(replay_scaled(&learner, 100, REPLAY_EXACT), all);
    if (is_thorough) CU_ASSERT_NOT_EQUAL(replay_scaled(&learner, 90, REPLAY_EXACT), all);
    for (uint32_t percent = 90; percent <= 110; percent += 20) {
        GoalSet kept = replay_scaled(&learner, percent, REPLAY_TOLERANT);
        if (is_thorough) kept &= replay_with_timeout(&learner, path, &options, percent);
        CU_ASSERT_EQUAL(kept, all);
        if (kept != all)
            printf("\n%s, seed %u, %u%%: goals %#x\n", path, (unsigned)seed, percent, kept);
    }
    learner_close(&learner);
}

static void labs_keep_their_points_when_times_shift(void)
{
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/labs/*.lua", 0, NULL, &found), 0);
    for (size_t i = 0; i < found.gl_pathc; i++) {
        if (test_skips_scenario(found.gl_pathv[i])) continue;
        for (uint32_t seed = 1; seed <= test_depth(1, 5); seed++)
            shift_lab(found.gl_pathv[i], seed);
    }
    globfree(&found);
}

static void evidence_may_differ_only_in_numbers(void)
{
    static const char output[] = "a1 :7000 master - 0 1520 1\r\nb2 :7001 slave - 0 1530 1\r\n"
                                 "b2 :7002 slave - 0 1531 1\r\nlink:up";
    static const char *const rows[][2] = {
        {" b2 :7001 slave - 0 980 1 ", "b2 :7001 slave - 0 1530 1\r"},
        {"link:up", "link:up"},
        {"link:down", ""},
        {"link:u", ""},
        {"a1 :7000 master,fail - 0 1520 1", ""},
        {"", ""}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Text line = {0};
        CU_ASSERT_EQUAL(evidence_find_similar(output, rows[i][0], &line), rows[i][1][0] != '\0');
        CU_ASSERT_STRING_EQUAL(text_chars(&line), rows[i][1]);
        text_deinit(&line);
    }
}

void test_lab_replay_suite(void)
{
    CU_pSuite suite = CU_add_suite("lab replay", NULL, NULL);
    CU_ADD_TEST(suite, labs_keep_their_points_when_times_shift);
    if (test_selects_scenario()) return;
    CU_ADD_TEST(suite, evidence_may_differ_only_in_numbers);
}
