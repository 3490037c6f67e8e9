/* rules.c -- the table of rules.def as data: profiles, names, sections. */
#include "sim/config/rules.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text.h"

#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct RuleRow {
    const char *name, *section, *what;
    bool on[PROFILE_COUNT];
} RuleRow;

static const RuleRow ROWS[] = {
#define RULE(NAME, name, redis_7_0, redis_8_6, valkey_9_1, section, what)                          \
    {name, section, what, {redis_7_0, redis_8_6, valkey_9_1}},
#include "sim/config/rules.def"
#undef RULE
};

_Static_assert(ARRAY_LENGTH(ROWS) == RULE_COUNT, "one row a rule");

static const char *const PROFILES[] = {
    [PROFILE_REDIS_7_0] = PROFILE_DEFAULT,
    [PROFILE_REDIS_8_6] = "redis-8.6",
    [PROFILE_VALKEY_9_1] = "valkey-9.1",
};

_Static_assert(RULE_COUNT < 64, "rules are the bits of a number");

static const RuleRow *row_of(Rule rule)
{
    SIM_ASSERT(rule < RULE_COUNT);
    return &ROWS[rule];
}

const char *rule_name(Rule rule)
{
    return row_of(rule)->name;
}

const char *rule_section(Rule rule)
{
    return row_of(rule)->section;
}

const char *rule_what(Rule rule)
{
    return row_of(rule)->what;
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
    rules->on = 0;
    for (uint32_t i = 0; i < RULE_COUNT; i++) {
        if (ROWS[i].on[profile]) rules->on |= UINT64_C(1) << i;
    }
    return true;
}

void rules_text(const char *profile, const Rules *rules, char text[RULES_TEXT_SIZE])
{
    Rules standard;
    uint64_t switched = rules_profile(profile, &standard, NULL) ? standard.on ^ rules->on : 0;
    if (switched == 0) snprintf(text, RULES_TEXT_SIZE, "%s", profile);
    else snprintf(text, RULES_TEXT_SIZE, "%s ~%" PRIx64, profile, switched);
}

bool rules_of_text(const char *text, Rules *rules)
{
    char profile[RULES_TEXT_SIZE];
    const char *mark = strstr(text, " ~");
    size_t size = mark ? (size_t)(mark - text) : strlen(text);
    snprintf(profile, sizeof(profile), "%.*s", (int)size, text);
    if (!rules_profile(profile, rules, NULL)) return false;
    uint64_t switched = mark ? strtoull(mark + 2, NULL, 16) : 0;
    rules->on ^= switched & ((UINT64_C(1) << RULE_COUNT) - 1);
    return true;
}

static bool no_such_rule(const char *name, Error *err)
{
    const char *names[RULE_COUNT];
    for (uint32_t i = 0; i < RULE_COUNT; i++) names[i] = ROWS[i].name;
    const char *nearest = text_nearest(name, names, RULE_COUNT);
    if (nearest) return error_set(err, "there is no rule '%s'; did you mean '%s'?", name, nearest);
    return error_set(err, "there is no rule '%s'; the rules are listed in docs/protocol.md", name);
}

bool rules_set(Rules *rules, const char *name, bool on, Error *err)
{
    for (uint32_t i = 0; i < RULE_COUNT; i++) {
        if (strcmp(ROWS[i].name, name) != 0) continue;
        uint64_t bit = UINT64_C(1) << i;
        rules->on = on ? rules->on | bit : rules->on & ~bit;
        return true;
    }
    return no_such_rule(name, err);
}
