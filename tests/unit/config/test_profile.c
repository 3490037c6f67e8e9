/* test_profile.c -- These tests cover the names of profiles, and pin the rules of the released ones. */
#include "sim/base/array.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

#define PINNED "tests/released/profiles.txt"

void test_profile_suite(void);

static void a_name_selects_its_minor_release(void)
{
    static const struct {
        const char *name;
        const char *profile, *note; /* without a profile, `note` is a part of the error */
    } rows[] = {
        {"redis-7.2", "redis-7.2", NULL},
        {"redis-7.2.11", "redis-7.2", NULL},
        {"redis-7.2.4", "redis-7.2", "redis-7.2.4 is simulated as Redis 7.2.11"},
        {"redis-8.2.1", "redis-8.2",
         "redis-8.2.1 is simulated as Redis 8.2.0, which was never compared with a real server"},
        {"valkey-7.2.4", "valkey-7.2", "valkey-7.2.4 is simulated as Valkey 7.2.7"},
        {"redis-7.1", NULL, "the nearest is redis-7.0"},
        {"redis-6.2.6", NULL, "the nearest is redis-7.0"},
        {"valkey-8.2", NULL, "the nearest is valkey-8.1"},
        {"valkey-10.0", NULL, "the nearest is valkey-9."},
        {"redis-7.2.", NULL, "known: "},
        {"redis-7.2.4.1", NULL, "known: "},
        {"redis-7.99999999999", NULL, "known: "},
        {"", NULL, "known: "},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Profile profile;
        Error text = {{0}};
        bool is_found = profile_find(rows[i].name, &profile, &text);
        CU_ASSERT_EQUAL(is_found, rows[i].profile != NULL);
        if (is_found && rows[i].profile) {
            CU_ASSERT_STRING_EQUAL(profile_name(profile), rows[i].profile);
            CU_ASSERT_EQUAL(profile_is_other_patch(rows[i].name, &text), rows[i].note != NULL);
        }
        if (rows[i].note) CU_ASSERT_PTR_NOT_NULL(strstr(text.text, rows[i].note));
    }
}

static void a_switched_family_changes_the_reported_release(void)
{
    Rules rules = rules_of_profile(PROFILE_REDIS_7_4);
    rule_toggle(&rules, RULE_RANK_DELAY);
    CU_ASSERT_EQUAL(rules_release(&rules), PROFILE_REDIS_7_4);
    rule_toggle(&rules, RULE_REPLIES_OF_VALKEY);
    CU_ASSERT_EQUAL(rules_release(&rules), PROFILE_VALKEY_9_1);
}

/* Formats a line of PINNED: the name, the RDB version, and the rules that differ from redis-7.0, or all of its own. */
static void describe(Profile profile, char line[RULES_TEXT_SIZE])
{
    Rules rules = rules_of_profile(profile), base = {0};
    if (profile != PROFILE_REDIS_7_0) base = rules_of_profile(PROFILE_REDIS_7_0);
    int size =
        snprintf(line, RULES_TEXT_SIZE, "%s %u", profile_name(profile), rdb_version_of(&rules));
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        if (rule_on(&rules, rule) == rule_on(&base, rule)) continue;
        size += snprintf(line + size, (size_t)(RULES_TEXT_SIZE - size), " %c%s",
                         rule_on(&rules, rule) ? '+' : '-', rule_name(rule));
    }
}

/* A trace stores only the rules that differ from its profile, so a change of a profile would change stored runs. */
static void released_profiles_keep_their_rules(void)
{
    static char pinned[RULES_TEXT_SIZE], present[RULES_TEXT_SIZE];
    FILE *file = fopen(PINNED, "r");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    for (Profile profile = 0; profile < PROFILE_COUNT; profile++) {
        do {
            /* NOLINTNEXTLINE(clang-analyzer-unix.Stream): the assertion ends the test */
            if (!fgets(pinned, sizeof(pinned), file)) pinned[0] = '\0';
        } while (pinned[0] == '#');
        pinned[strcspn(pinned, "\n")] = '\0';
        describe(profile, present);
        if (strcmp(pinned, present) != 0) printf("\n" PINNED " lacks this line:\n%s\n", present);
        CU_ASSERT_STRING_EQUAL(pinned, present);
    }
    fclose(file);
}

void test_profile_suite(void)
{
    CU_pSuite suite = CU_add_suite("profile names", NULL, NULL);
    CU_add_test(suite, "a name selects its minor release", a_name_selects_its_minor_release);
    CU_add_test(suite, "a switched family changes the reported release",
                a_switched_family_changes_the_reported_release);
    CU_add_test(suite, "released profiles keep their rules", released_profiles_keep_their_rules);
}
