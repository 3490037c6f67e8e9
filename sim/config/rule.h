/* rule.h -- This header names the individual rules of rules.def, for the code that tests whether one is on.
 *
 * It is separate because every file that includes it is rebuilt when a rule is added. Headers include rules.h
 * instead. */
#ifndef CONFIG_RULE_H
#define CONFIG_RULE_H

#include "sim/config/rules.h"

typedef enum Rule {
#define RULE(NAME, ...) RULE_##NAME,
#include "sim/config/rules.def"
#undef RULE
    RULE_COUNT
} Rule;

static inline bool rule_on(const Rules *rules, Rule rule)
{
    return (rules->bits[rule / 64] >> rule % 64) & 1;
}

static inline void rule_toggle(Rules *rules, Rule rule)
{
    rules->bits[rule / 64] ^= UINT64_C(1) << rule % 64;
}

const char *rule_name(Rule rule);
/* Returns whether a release has the rule, unless a scenario switches it. */
bool rule_is_standard(Rule rule, Release release);

#endif
