/* test_histories.c -- what real redis-servers did in the recorded stories, virtual nodes do, too.
 *
 * tests/real/histories/recorded has what `make stories` kept (`build/stories --keep FOLDER`). */
#include "tests/real/histories/histories.h"
#include "tests/support/files.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_histories_suite(void);

#define FOLDER  "tests/real/histories/recorded"
#define CHANCES 160 /* what depends on random numbers comes out right in one of so many runs */

static void compare(const char *path, void *state)
{
    Story story;
    Text why = {0};
    (void)state;
    bool same = story_read(&story, path) && follow(&story, CHANCES, &why);
    if (!same) printf("\n    %s\n%s", path, text_chars(&why));
    CU_ASSERT_TRUE(same);
    story_deinit(&story);
    text_deinit(&why);
}

static void as_real_servers_did(void)
{
    CU_ASSERT_TRUE(files_each(FOLDER, ".story", compare, NULL) > 0);
}

/* Those of Valkey are faults of tests/real/fidelity/oracle/valkey9/atomic_faults.json:
 * kill-target and cut-target after the grant. */
static bool is_of_valkey(const char *name)
{
    return strcmp(name, "ten-seconds.lua") == 0 || strcmp(name, "lost-on-healing.lua") == 0;
}

/* Each incident was played on real servers, too: a story of the same name. */
static void incidents_stand_beside_real_servers(void)
{
    glob_t incidents;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/incidents/*.lua", 0, NULL, &incidents), 0);
    for (size_t i = 0; i < incidents.gl_pathc; i++) {
        char path[300];
        Story story;
        const char *name = strrchr(incidents.gl_pathv[i], '/') + 1;
        if (is_of_valkey(name)) continue;
        snprintf(path, sizeof(path), FOLDER "/%.*s.story", (int)strcspn(name, "."), name);
        bool recorded = story_read(&story, path) && story.steps.items[0].played;
        if (!recorded) printf("\n    %s has no record of real servers\n", name);
        CU_ASSERT_TRUE(recorded);
        story_deinit(&story);
    }
    globfree(&incidents);
}

/* The comparison sees a reply and a key that are not as told. */
static void what_differs_is_found(void)
{
    Story story = {.seed = 1, .profile = PROFILE_DEFAULT, .primaries = 1};
    Virtual cluster;
    Text why = {0}, replies = {0}, state = {0};
    story_add(&story, "begin");
    story_add(&story, "A SET k 1");
    virtual_open(&cluster, &story, 0);
    for (uint32_t i = 0; i < story.steps.count; i++) {
        text_clear(&replies);
        side_play(&cluster.side, story.steps.items[i].acts, &replies);
        fixture_run(&cluster.fixture, 3 * SIM_SEC);
        rest_read(&cluster.side, LOOK_WHOLE, &state);
        step_record(&story.steps.items[i], 3000, &replies, &state);
    }
    virtual_close(&cluster);
    CU_ASSERT_TRUE(follow(&story, 1, &why));
    char *value = strstr(story.steps.items[1].state, "k=$1");
    CU_ASSERT_PTR_NOT_NULL_FATAL(value);
    value[3] = '2';
    CU_ASSERT_FALSE(follow(&story, 1, &why));
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&why), "k=$2"));
    value[3] = '1';
    story.steps.items[1].replies[0] = '-';
    CU_ASSERT_FALSE(follow(&story, 1, &why));
    story_deinit(&story);
    text_deinit(&why);
    text_deinit(&replies);
    text_deinit(&state);
}

/* A story written and read again is the same. */
static void a_story_is_a_text(void)
{
    static const char path[] = "build/test.story";
    static const char told[] =
        "story 7\nnodes 1 1\nconf save 3600 1\nbegin\n  took 20\n  A sees x\n"
        "  A is y\nA PING ; A GET k\n  = +PONG\n  = _\n  took 30\n  A is z\n";
    Story story;
    Text text = {0};
    FILE *file = fopen(path, "w");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    fputs(told, file);
    fclose(file);
    CU_ASSERT_TRUE_FATAL(story_read(&story, path));
    CU_ASSERT_STRING_EQUAL(story.steps.items[1].state, "A sees x\nA is z\n");
    story_write(&story, &text);
    CU_ASSERT_STRING_EQUAL(text_chars(&text), told);
    remove(path);
    story_deinit(&story);
    text_deinit(&text);
}

void test_histories_suite(void)
{
    CU_pSuite suite = CU_add_suite("stories", NULL, NULL);
    CU_add_test(suite, "a story is a text", a_story_is_a_text);
    CU_add_test(suite, "what differs is found", what_differs_is_found);
    CU_add_test(suite, "incidents beside real servers", incidents_stand_beside_real_servers);
    CU_add_test(suite, "virtual nodes do as real servers did", as_real_servers_did);
}
