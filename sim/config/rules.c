/* rules.c -- the table of rules.def as data. */
#include "sim/config/rules.h"

#include "sim/base/array.h"
#include "sim/base/assert.h"
#include "sim/base/text/text.h"
#include "sim/config/release_ranges.h"
#include "sim/config/rule.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

typedef struct RuleRow {
    const char *name;
    ReleaseRange holds[PRODUCT_COUNT];
} RuleRow;

static const RuleRow ROWS[] = {
#define RULE(NAME, name, redis, valkey, section, what) {name, {redis, valkey}},
#include "sim/config/rules.def"
#undef RULE
};

static_assert(ARRAY_LENGTH(ROWS) == RULE_COUNT, "one row a rule");
static_assert(RULE_COUNT <= RULES_MAX, "raise RULES_MAX");

/* The longest result of rules_text(): all rules are switched. */
typedef struct LongestText {
    char profile[RELEASE_TEXT_SIZE];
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

static void set_rule(Rules *rules, Rule rule, bool on)
{
    if (rule_on(rules, rule) != on) rule_toggle(rules, rule);
}

bool rule_is_standard(Rule rule, Release release)
{
    return release_is_in(release, row_of(rule)->holds);
}

Rules rules_of_release(Release release)
{
    Rules rules = {.release = release};
    for (Rule rule = 0; rule < RULE_COUNT; rule++)
        set_rule(&rules, rule, rule_is_standard(rule, release));
    return rules;
}

/* The first edition simulated one patch release of each line. */
static Rules rules_of_first_edition(Release release)
{
    static const Release simulated[] = {
        {PRODUCT_REDIS, 7, 0, 15}, {PRODUCT_REDIS, 7, 2, 11}, {PRODUCT_REDIS, 7, 4, 7},
        {PRODUCT_REDIS, 8, 0, 2},  {PRODUCT_REDIS, 8, 2, 0},  {PRODUCT_REDIS, 8, 4, 0},
        {PRODUCT_REDIS, 8, 6, 2},  {PRODUCT_REDIS, 8, 8, 0},  {PRODUCT_VALKEY, 7, 2, 7},
        {PRODUCT_VALKEY, 8, 0, 1}, {PRODUCT_VALKEY, 8, 1, 1}, {PRODUCT_VALKEY, 9, 0, 3},
        {PRODUCT_VALKEY, 9, 1, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(simulated); i++) {
        if (!release_same_line(release, simulated[i])) continue;
        Rules rules = rules_of_release(simulated[i]);
        set_rule(&rules, RULE_OWN_COMMANDS, false);
        set_rule(&rules, RULE_BUS_AFTER_REPLIES, false);
        set_rule(&rules, RULE_AOF_RESTORES_OFFSET, false);
        set_rule(&rules, RULE_OWN_SLOT_TABLES, false);
        if (profile_nearest(release) != PROFILE_REDIS_8_4) return rules;
        set_rule(&rules, RULE_ROLE_TOLD, true);
        set_rule(&rules, RULE_EPOCH_BROADCAST, true);
        return rules;
    }
    return rules_of_release(release);
}

bool rules_of_name(const char *name, RulesEdition edition, Rules *rules, Error *err)
{
    Release release;
    if (!release_find(name, &release, err)) return false;
    *rules = edition == RULES_EDITION_FIRST ? rules_of_first_edition(release)
                                            : rules_of_release(release);
    return true;
}

bool rules_profile(const char *name, Rules *rules, Error *err)
{
    return rules_of_name(name, RULES_EDITION, rules, err);
}

Family rules_family(const Rules *rules)
{
    if (rule_on(rules, RULE_REPLIES_OF_VALKEY)) return FAMILY_VALKEY;
    return rule_on(rules, RULE_REPLIES_OF_REDIS) ? FAMILY_REDIS_8 : FAMILY_REDIS_7;
}

Family release_family(Release release)
{
    if (rule_is_standard(RULE_REPLIES_OF_VALKEY, release)) return FAMILY_VALKEY;
    return rule_is_standard(RULE_REPLIES_OF_REDIS, release) ? FAMILY_REDIS_8 : FAMILY_REDIS_7;
}

Release rules_release(const Rules *rules)
{
    Family family = rules_family(rules);
    return release_family(rules->release) == family ? rules->release : release_of_family(family);
}

Release rules_commands(const Rules *rules)
{
    return rule_on(rules, RULE_OWN_COMMANDS) ? rules_release(rules)
                                             : release_of_family(rules_family(rules));
}

bool rules_have_option(const Rules *rules, const char *redis, const char *valkey)
{
    return release_is_in(rules_commands(rules), (ReleaseRange[]){SINCE(redis), SINCE(valkey)});
}

bool rules_have_slot_histograms(const Rules *rules)
{
    if (!rule_on(rules, RULE_OWN_SLOT_TABLES)) return rules_family(rules) == FAMILY_REDIS_8;
    return release_is_in(rules_release(rules), (ReleaseRange[]){BETWEEN("8.0", "8.8"), NEVER});
}

bool rules_equal(const Rules *a, const Rules *b)
{
    return memcmp(a, b, sizeof(*a)) == 0;
}

void rules_text(Release release, const Rules *rules, char text[RULES_TEXT_SIZE])
{
    Rules standard = rules_of_release(release);
    size_t used = (size_t)snprintf(text, RULES_TEXT_SIZE, "%s", release_name(release).chars);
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

/* Only the first edition wrote a release without its patch. */
RulesEdition rules_text_edition(const char *text)
{
    char name[RELEASE_TEXT_SIZE];
    Release release;
    snprintf(name, sizeof(name), "%.*s", (int)strcspn(text, " "), text);
    bool is_first = release_parse(name, &release) && release.patch == RELEASE_ANY_PATCH;
    return is_first ? RULES_EDITION_FIRST : RULES_EDITION;
}

bool rules_of_text(const char *text, Rules *rules, Error *err)
{
    for (const char *at = text;; at++) {
        char word[128];
        size_t size = strcspn(at, " ");
        snprintf(word, sizeof(word), "%.*s", (int)size, at);
        if (!(at == text ? rules_of_name(word, rules_text_edition(word), rules, err)
                         : apply_switch(word, rules, err)))
            return false;
        at += size;
        if (*at == '\0') return true;
    }
}

bool rules_of_slice(Slice text, Rules *rules)
{
    char chars[RULES_TEXT_SIZE];
    snprintf(chars, sizeof(chars), "%.*s", (int)text.size, text.chars);
    return rules_of_text(chars, rules, NULL);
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
        set_rule(rules, rule, on);
        return true;
    }
    return no_such_rule(name, err);
}
