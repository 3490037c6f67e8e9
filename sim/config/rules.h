/* rules.h -- which rules are in force: a profile such as redis-7.0 with rows switched on or off.
 *
 * A profile is the version of a server: a column of rules.def. Each host has rules of its own, so nodes of several
 * versions can form one cluster. */
#ifndef CONFIG_RULES_H
#define CONFIG_RULES_H

#include "sim/base/error.h"

#include <stdbool.h>
#include <stdint.h>

typedef enum Rule {
#define RULE(NAME, name, redis_7_0, redis_8_6, valkey_9_1, section, what) RULE_##NAME,
#include "sim/config/rules.def"
#undef RULE
    RULE_COUNT
} Rule;

typedef struct Rules {
    uint64_t on; /* bit Rule */
} Rules;

static inline bool rule_on(const Rules *rules, Rule rule)
{
    return (rules->on >> rule) & 1;
}

/* What nodes follow if nobody says anything. */
#define PROFILE_DEFAULT "redis-7.0"

typedef enum Profile {
    PROFILE_REDIS_7_0,
    PROFILE_REDIS_8_6,
    PROFILE_VALKEY_9_1,
    PROFILE_COUNT
} Profile;

const char *profile_name(Profile profile);
/* The rules of a profile by name ("redis-7.0"); false and *err with the known names otherwise. */
bool rules_profile(const char *name, Rules *rules, Error *err);
/* What a trace calls rules: the name of their profile, and, when some of them are switched, " ~" and these as bits in
 * hex: "redis-7.0 ~80". */
#define RULES_TEXT_SIZE 32
void rules_text(const char *profile, const Rules *rules, char text[RULES_TEXT_SIZE]);
/* Traces of before then have the name only. False for a profile that is not known. */
bool rules_of_text(const char *text, Rules *rules);
/* Switches one rule by its name; false and *err with the nearest name otherwise. */
bool rules_set(Rules *rules, const char *name, bool on, Error *err);
const char *rule_name(Rule rule);
const char *rule_section(Rule rule);
const char *rule_what(Rule rule);

#endif
