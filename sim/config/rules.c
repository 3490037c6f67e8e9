/* rules.c -- the table of rules.def as data. */
#include "sim/config/rules.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/text.h"
#include "sim/config/rule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define MINOR_RELEASE(major, minor) ((major)*100U + (minor))

typedef struct ReleaseRange { /* from `first` to before `end`, as values of MINOR_RELEASE */
    uint16_t first, end;
} ReleaseRange;

typedef struct RuleRow {
    const char *name;
    ReleaseRange holds[PRODUCT_COUNT];
} RuleRow;

static const RuleRow ROWS[] = {
#define ALWAYS                                         0, UINT16_MAX
#define NEVER                                          0, 0
#define SINCE(major, minor)                            MINOR_RELEASE(major, minor), UINT16_MAX
#define BEFORE(major, minor)                           0, MINOR_RELEASE(major, minor)
#define ONLY(major, minor)                             MINOR_RELEASE(major, minor), MINOR_RELEASE(major, minor) + 1
#define RULE(NAME, name, redis, valkey, section, what) {name, {{redis}, {valkey}}},
#include "sim/config/rules.def"
#undef RULE
#undef ONLY
#undef BEFORE
#undef SINCE
#undef NEVER
#undef ALWAYS
};

static_assert(ARRAY_LENGTH(ROWS) == RULE_COUNT, "one row a rule");
static_assert(RULE_COUNT <= RULES_MAX, "raise RULES_MAX");

/* The longest result of rules_text(): all rules are switched. */
typedef struct LongestText {
    char profile[PROFILE_NAME_SIZE];
#define RULE(NAME, name, ...) char NAME[sizeof(name) + 1];
#include "sim/config/rules.def"
#undef RULE
} LongestText;

static_assert(sizeof(LongestText) <= RULES_TEXT_SIZE, "raise RULES_TEXT_SIZE");

/* Older traces number the rules that existed when they were written. */
#define HEX_RULE_COUNT (RULE_SAVE_RENAMES + 1)
static_assert(HEX_RULE_COUNT == 58, "add rules at the end of rules.def");

static const RuleRow *row_of(Rule rule)
{
    SIM_ASSERT(rule < RULE_COUNT);
    return &ROWS[rule];
}

const char *rule_name(Rule rule)
{
    return row_of(rule)->name;
}

static bool holds_in(Rule rule, const Release *release)
{
    ReleaseRange range = ROWS[rule].holds[release->product];
    uint32_t number = MINOR_RELEASE(release->major, release->minor);
    return range.first <= number && number < range.end;
}

Rules rules_of_profile(Profile profile)
{
    const Release *release = &profile_row(profile)->release;
    Rules rules = {.profile = profile};
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        if (holds_in(rule, release)) rule_toggle(&rules, rule);
    }
    return rules;
}

bool rules_profile(const char *name, Rules *rules, Error *err)
{
    Profile profile;
    if (!profile_find(name, &profile, err)) return false;
    *rules = rules_of_profile(profile);
    return true;
}

Family rules_family(const Rules *rules)
{
    if (rule_on(rules, RULE_REPLIES_OF_VALKEY)) return FAMILY_VALKEY;
    return rule_on(rules, RULE_REPLIES_OF_REDIS) ? FAMILY_REDIS_8 : FAMILY_REDIS_7;
}

Family rules_family_of(Profile profile)
{
    const Release *release = &profile_row(profile)->release;
    if (holds_in(RULE_REPLIES_OF_VALKEY, release)) return FAMILY_VALKEY;
    return holds_in(RULE_REPLIES_OF_REDIS, release) ? FAMILY_REDIS_8 : FAMILY_REDIS_7;
}

Profile rules_release(const Rules *rules)
{
    Profile profile = (Profile)rules->profile;
    Family family = rules_family(rules);
    return rules_family_of(profile) == family ? profile : profile_of_family(family);
}

bool rules_equal(const Rules *a, const Rules *b)
{
    return memcmp(a, b, sizeof(*a)) == 0;
}

void rules_text(Profile profile, const Rules *rules, char text[RULES_TEXT_SIZE])
{
    Rules standard = rules_of_profile(profile);
    size_t used = (size_t)snprintf(text, RULES_TEXT_SIZE, "%s", profile_name(profile));
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        bool is_on = rule_on(rules, rule);
        if (is_on == rule_on(&standard, rule)) continue;
        used += (size_t)snprintf(text + used, RULES_TEXT_SIZE - used, " %c%s", is_on ? '+' : '-',
                                 rule_name(rule));
    }
}

/* One word after the name of the profile: "+name", "-name" or "~hex". */
static bool apply_switch(const char *word, Rules *rules, Error *err)
{
    if (word[0] == '+' || word[0] == '-') return rules_set(rules, word + 1, word[0] == '+', err);
    if (word[0] != '~') return error_set(err, "expected + or - before the rule '%s'", word);
    uint64_t switched = strtoull(word + 1, NULL, 16);
    for (Rule rule = 0; rule < HEX_RULE_COUNT; rule++) {
        if (switched >> rule & 1) rule_toggle(rules, rule);
    }
    return true;
}

bool rules_of_text(const char *text, Rules *rules, Error *err)
{
    for (const char *at = text;; at++) {
        char word[128];
        size_t size = strcspn(at, " ");
        snprintf(word, sizeof(word), "%.*s", (int)size, at);
        if (!(at == text ? rules_profile(word, rules, err) : apply_switch(word, rules, err)))
            return false;
        at += size;
        if (*at == '\0') return true;
    }
}

static bool no_such_rule(const char *name, Error *err)
{
    const char *names[RULE_COUNT];
    for (uint32_t i = 0; i < RULE_COUNT; i++) names[i] = ROWS[i].name;
    const char *nearest = text_nearest(name, names, RULE_COUNT);
    if (nearest) return error_set(err, "there is no rule '%s'; did you mean '%s'?", name, nearest);
    return error_set(err, "there is no rule '%s'; the rules are listed in docs/reference/rules.md",
                     name);
}

bool rules_set(Rules *rules, const char *name, bool on, Error *err)
{
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        if (strcmp(ROWS[rule].name, name) != 0) continue;
        if (rule_on(rules, rule) != on) rule_toggle(rules, rule);
        return true;
    }
    return no_such_rule(name, err);
}
