/* test_profile.c -- These tests cover the names of profiles, and pin the rules of the released ones. */
#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/config/rule.h"
#include "sim/rdb/rdb_version.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

#define PINNED "tests/released/profiles.txt"

void test_profile_suite(void);

static void a_name_selects_its_release(void)
{
    static const struct {
        const char *name;
        const char *release, *note; /* without a release, `note` is a part of the error */
    } rows[] = {
        {"redis-7.2", "redis-7.2.17", NULL},
        {"redis-7.2.4", "redis-7.2.4", NULL},
        {"redis-8.10", "redis-8.10.5", NULL},
        {"valkey-9.2.7", "valkey-9.2.7", "valkey-9.2.7 follows the rules of Valkey 9.2.2"},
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
        Release release;
        Error text = {{0}};
        bool is_found = release_find(rows[i].name, &release, &text);
        CU_ASSERT_EQUAL(is_found, rows[i].release != NULL);
        if (is_found && rows[i].release) {
            CU_ASSERT_STRING_EQUAL(release_name(release).chars, rows[i].release);
            CU_ASSERT_EQUAL(release_is_unknown_patch(rows[i].name, &text), rows[i].note != NULL);
        }
        if (rows[i].note) CU_ASSERT_PTR_NOT_NULL(strstr(text.text, rows[i].note));
    }
}

static void a_backport_counts_only_in_its_line(void)
{
    static const struct {
        const char *name;
        bool has_rule;
    } rows[] = {{"valkey-7.2", false},  {"valkey-8.0.12", false}, {"valkey-8.0.13", true},
                {"valkey-8.0", true},   {"valkey-8.1", false},    {"valkey-9.0.4", false},
                {"valkey-9.0.5", true}, {"valkey-9.1.0", true},   {"valkey-9.2", true},
                {"redis-8.12", false}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Rules rules;
        CU_ASSERT_TRUE(rules_profile(rows[i].name, &rules, NULL) &&
                       rule_on(&rules, RULE_STALE_BY_OWN_EPOCH) == rows[i].has_rule);
    }
}

static void a_switched_family_changes_the_reported_release(void)
{
    Rules rules = rules_of_release(profile_row(PROFILE_REDIS_7_4)->release);
    rule_toggle(&rules, RULE_RANK_DELAY);
    CU_ASSERT_EQUAL(profile_nearest(rules_release(&rules)), PROFILE_REDIS_7_4);
    rule_toggle(&rules, RULE_REPLIES_OF_VALKEY);
    CU_ASSERT_EQUAL(profile_nearest(rules_release(&rules)), PROFILE_VALKEY_9_1);
}

/* Formats a line of PINNED: the name, the RDB version, and the rules that differ from redis-7.0, or all of its own. */
static void describe(const char *name, char line[RULES_TEXT_SIZE])
{
    Rules rules, base = {0};
    CU_ASSERT_TRUE_FATAL(rules_of_text(name, &rules, NULL));
    if (strcmp(name, "redis-7.0") != 0) SIM_ASSERT(rules_of_text("redis-7.0", &base, NULL));
    int size = snprintf(line, RULES_TEXT_SIZE, "%s %u", name, rdb_version_of(&rules));
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        if (rule_on(&rules, rule) == rule_on(&base, rule)) continue;
        size += snprintf(line + size, (size_t)(RULES_TEXT_SIZE - size), " %c%s",
                         rule_on(&rules, rule) ? '+' : '-', rule_name(rule));
    }
}

/* A trace stores only the rules that differ from its release, so a change of a release would change stored runs. */
static void names_in_traces_keep_their_rules(void)
{
    static char pinned[RULES_TEXT_SIZE], present[RULES_TEXT_SIZE];
    char name[RELEASE_TEXT_SIZE];
    uint32_t count = 0;
    FILE *file = fopen(PINNED, "r");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Stream): the assertion ends the test */
    while (fgets(pinned, sizeof(pinned), file)) {
        if (pinned[0] == '#') continue;
        pinned[strcspn(pinned, "\n")] = '\0';
        snprintf(name, sizeof(name), "%.*s", (int)strcspn(pinned, " "), pinned);
        describe(name, present);
        if (strcmp(pinned, present) != 0) printf("\n" PINNED " lacks this line:\n%s\n", present);
        CU_ASSERT_STRING_EQUAL(pinned, present);
        count++;
    }
    CU_ASSERT_TRUE(count >= 13); /* the names of the first edition */
    fclose(file);
}

void test_profile_suite(void)
{
    CU_pSuite suite = CU_add_suite("profile names", NULL, NULL);
    CU_add_test(suite, "a name selects its release", a_name_selects_its_release);
    CU_add_test(suite, "a backport counts only in its line", a_backport_counts_only_in_its_line);
    CU_add_test(suite, "a switched family changes the reported release",
                a_switched_family_changes_the_reported_release);
    CU_add_test(suite, "names in traces keep their rules", names_in_traces_keep_their_rules);
}
