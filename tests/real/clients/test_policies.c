/* test_policies.c -- our clients with the habits of real libraries do what these did: the stories of
 * tests/real/clients/cases, with their transcripts (make compare-clients; protocol.md §12.2). */
#include "tests/real/clients/policies.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_policies_suite(void);

static const char *const libraries[] = {"redis-cli", "ioredis", "redis-py", "jedis", "go-redis"};

static PolicyId policy_called(const char *name)
{
    PolicyId policy = POLICY_PLAIN;
    CU_ASSERT_TRUE(policy_named(name, &policy));
    return policy;
}

/* Each recorded course of each story is one that ours can take, too. */
static void ours_do_what_real_libraries_did(void)
{
    Paths paths = {0};
    uint32_t played[ARRAY_LENGTH(libraries)] = {0};
    CU_ASSERT_TRUE_FATAL(habits_list(&paths));
    for (uint32_t i = 0; i < paths.count; i++) {
        Story story;
        CU_ASSERT_TRUE_FATAL(habit_read(&story, paths.items[i]));
        for (uint32_t each = 0; each < story.recorded.count; each++) {
            const Recorded *recorded = &story.recorded.items[each];
            const char *wanted = text_chars(&recorded->text);
            Text ours = {0};
            bool same = ours_can_do(&story, policy_called(recorded->library), wanted, &ours);
            if (!same)
                fprintf(stderr, "%s: %s %s did\n%sours\n%s", story.path, recorded->library,
                        recorded->version, wanted, text_chars(&ours));
            CU_ASSERT_TRUE(same);
            text_deinit(&ours);
            for (size_t library = 0; library < ARRAY_LENGTH(libraries); library++)
                played[library] += strcmp(libraries[library], recorded->library) == 0;
        }
        habit_free(&story);
    }
    for (size_t library = 0; library < ARRAY_LENGTH(libraries); library++)
        CU_ASSERT_TRUE(played[library] >= 15);
    habits_unlist(&paths);
}

/* In trouble the libraries differ: else the comparison would show nothing. */
static void libraries_differ(void)
{
    static const char *const stories[] = {"tryagain", "clusterdown", "closed", "moved-for-ever"};
    for (size_t i = 0; i < ARRAY_LENGTH(stories); i++) {
        Story story;
        char path[80];
        snprintf(path, sizeof(path), "tests/real/clients/cases/%s.txt", stories[i]);
        CU_ASSERT_TRUE_FATAL(habit_read(&story, path));
        for (int a = 0; a < POLICY_COUNT; a++) {
            Text first = {0};
            ours_play(&story, (PolicyId)a, 1, &first);
            for (int b = 0; b < a; b++) {
                Text second = {0};
                bool compared = b >= POLICY_REDIS_CLI && a <= POLICY_REDIS_PY;
                ours_play(&story, (PolicyId)b, 1, &second);
                if (compared)
                    CU_ASSERT_FALSE(transcript_equal(text_chars(&first), text_chars(&second)));
                text_deinit(&second);
            }
            text_deinit(&first);
        }
        habit_free(&story);
    }
}

static void transcripts_are_alike_when_waits_are_about_the_same(void)
{
    static const struct {
        const char *real, *ours;
        bool want;
    } rows[] = {
        {"GET a\n  n1 gets GET a\n  ok\n", "GET a\n  n1 gets GET a\n  ok\n", true},
        {"  +107 ms n1 gets GET a\n", "  +100 ms n1 gets GET a\n", true},
        {"  +99 ms n1 gets GET a\n", "  +100 ms n1 gets GET a\n", true},
        {"  +160 ms n1 gets GET a\n", "  +100 ms n1 gets GET a\n", false},
        {"  +90 ms n1 gets GET a\n", "  +100 ms n1 gets GET a\n", false},
        {"  n1 gets GET a\n", "  +100 ms n1 gets GET a\n", false},
        {"  n1 gets GET a\n", "  n2 gets GET a\n", false},
        {"  ok\n", "  ok\n  ok\n", false},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        if (transcript_equal(rows[i].real, rows[i].ours) != rows[i].want)
            fprintf(stderr, "row %zu\n", i);
        CU_ASSERT_EQUAL(transcript_equal(rows[i].real, rows[i].ours), rows[i].want);
    }
}

void test_policies_suite(void)
{
    CU_pSuite suite = CU_add_suite("clients with the habits of libraries (§12.2)", NULL, NULL);
    CU_add_test(suite, "ours do what real libraries did", ours_do_what_real_libraries_did);
    CU_add_test(suite, "libraries differ", libraries_differ);
    CU_add_test(suite, "transcripts are alike when waits are about the same",
                transcripts_are_alike_when_waits_are_about_the_same);
}
