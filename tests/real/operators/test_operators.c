/* test_operators.c -- operators send and print what redis-cli --cluster did when the cases were recorded. */
#include "tests/real/operators/operators.h"
#include "tests/support/files.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_operators_suite(void);

static void show_first_difference(const char *path, const char *step, const char *want,
                                  const char *got)
{
    uint32_t line = 1;
    while (*want && *want == *got) {
        if (*want == '\n') line++;
        want++;
        got++;
    }
    fprintf(stderr, "%s: %s: line %u: redis-cli has \"%.*s\" where ours has \"%.*s\"\n", path, step,
            line, (int)strcspn(want, "\n"), want, (int)strcspn(got, "\n"), got);
}

static void compare(const char *path, void *state)
{
    (void)state;
    Case recorded, ours;
    CU_ASSERT_TRUE_FATAL(case_read(&recorded, path) && case_read(&ours, path));
    CU_ASSERT_TRUE(case_play(&ours));
    uint32_t compared = 0;
    for (uint32_t i = 0; i < recorded.steps.count; i++) {
        const CaseStep *step = &recorded.steps.items[i];
        if (!step->script) continue;
        const char *want = text_chars(&step->seen), *got = text_chars(&ours.steps.items[i].seen);
        bool same = strcmp(want, got) == 0;
        CU_ASSERT_TRUE(same);
        if (!same) show_first_difference(path, step->line, want, got);
        compared += step->seen.size > 0;
    }
    CU_ASSERT_TRUE(compared > 0);
    case_deinit(&recorded);
    case_deinit(&ours);
}

static void as_redis_cli_did(void)
{
    CU_ASSERT_TRUE(files_each(CASE_FOLDER, ".txt", compare, NULL) > 0);
}

void test_operators_suite(void)
{
    CU_pSuite suite = CU_add_suite("operators: redis-cli --cluster", NULL, NULL);
    CU_add_test(suite, "as redis-cli did", as_redis_cli_did);
}
