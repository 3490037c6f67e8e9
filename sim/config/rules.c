/* rules.c -- the table of rules.def as data: profiles and names. */
#include "sim/config/rules.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/text.h"
#include "sim/config/rule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct RuleRow {
    const char *name;
    bool on[PROFILE_COUNT];
} RuleRow;

static const RuleRow ROWS[] = {
#define RULE(NAME, name, redis_7_0, redis_8_6, valkey_9_1, section, what)                          \
    {name, {redis_7_0, redis_8_6, valkey_9_1}},
#include "sim/config/rules.def"
#undef RULE
};

_Static_assert(ARRAY_LENGTH(ROWS) == RULE_COUNT, "one row a rule");

static const char *const PROFILES[] = {
    [PROFILE_REDIS_7_0] = PROFILE_DEFAULT,
    [PROFILE_REDIS_8_6] = "redis-8.6",
    [PROFILE_VALKEY_9_1] = "valkey-9.1",
};

_Static_assert(RULE_COUNT <= RULES_MAX, "raise RULES_MAX");

/* The longest result of rules_text(): all rules are switched. */
typedef struct LongestText {
    char profile[PROFILE_NAME_SIZE];
#define RULE(NAME, name, redis_7_0, redis_8_6, valkey_9_1, section, what)                          \
    char NAME[sizeof(name) + 1];
#include "sim/config/rules.def"
#undef RULE
} LongestText;

_Static_assert(sizeof(LongestText) <= RULES_TEXT_SIZE, "raise RULES_TEXT_SIZE");

/* Older traces number the rules that existed when they were written. */
#define HEX_RULE_COUNT (RULE_SAVE_RENAMES + 1)
_Static_assert(HEX_RULE_COUNT == 58, "add rules at the end of rules.def");

static const RuleRow *row_of(Rule rule)
{
    SIM_ASSERT(rule < RULE_COUNT);
    return &ROWS[rule];
}

const char *rule_name(Rule rule)
{
    return row_of(rule)->name;
}

const char *profile_name(Profile profile)
{
    SIM_ASSERT(profile < PROFILE_COUNT);
    return PROFILES[profile];
}

static bool no_such_profile(const char *name, Error *err)
{
    Text known = {0};
    for (uint32_t i = 0; i < PROFILE_COUNT; i++)
        text_append(&known, "%s%s", i == 0 ? "" : ", ", PROFILES[i]);
    error_set(err, "there is no profile '%s'; known: %s", name, text_chars(&known));
    text_deinit(&known);
    return false;
}

bool rules_profile(const char *name, Rules *rules, Error *err)
{
    uint32_t profile = 0;
    while (profile < PROFILE_COUNT && strcmp(name, PROFILES[profile]) != 0) profile++;
    if (profile == PROFILE_COUNT) return no_such_profile(name, err);
    *rules = (Rules){{0}};
    for (Rule rule = 0; rule < RULE_COUNT; rule++) {
        if (ROWS[rule].on[profile]) rule_toggle(rules, rule);
    }
    return true;
}

Profile rules_version(const Rules *rules)
{
    if (rule_on(rules, RULE_REPLIES_OF_VALKEY)) return PROFILE_VALKEY_9_1;
    return rule_on(rules, RULE_REPLIES_OF_REDIS) ? PROFILE_REDIS_8_6 : PROFILE_REDIS_7_0;
}

bool rules_equal(const Rules *a, const Rules *b)
{
    return memcmp(a->bits, b->bits, sizeof(a->bits)) == 0;
}

void rules_text(const char *profile, const Rules *rules, char text[RULES_TEXT_SIZE])
{
    Rules standard;
    size_t used = (size_t)snprintf(text, RULES_TEXT_SIZE, "%s", profile);
    if (!rules_profile(profile, &standard, NULL)) return;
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
