/* rules.h -- A Rules value says which rules are in force: a profile such as redis-7.0, with single rules switched on or
 * off.
 *
 * A profile is the version of a server: a column of rules.def. Each host has rules of its own, so nodes of several
 * versions can form one cluster. */
#ifndef CONFIG_RULES_H
#define CONFIG_RULES_H

#include "sim/base/error.h"

#include <stdbool.h>
#include <stdint.h>

#define RULES_MAX 256

/* The set of version-dependent rules that are on, a bit for each Rule. Its size does not depend on rules.def, so a new
 * rule rebuilds only the files that include rule.h. */
typedef struct Rules {
    uint64_t bits[RULES_MAX / 64];
} Rules;

#define PROFILE_NAME_SIZE 32
#define PROFILE_DEFAULT   "redis-7.0"

typedef enum Profile {
    PROFILE_REDIS_7_0,
    PROFILE_REDIS_8_6,
    PROFILE_VALKEY_9_1,
    PROFILE_COUNT
} Profile;

const char *profile_name(Profile profile);
/* Gets the rules of a server version such as "redis-7.0". If it is unknown, returns false and lists all in *err. */
bool rules_profile(const char *name, Rules *rules, Error *err);
/* The version that a node with these rules reports. It decides which directives the node has, and their defaults. */
Profile rules_version(const Rules *rules);
bool rules_equal(const Rules *a, const Rules *b);
/* The buffer size for a set of rules as traces write it: the name of the profile, then each rule that differs from it,
 * with + for on and - for off: "redis-7.0 -rank-delay +light-publish". */
#define RULES_TEXT_SIZE 8192
void rules_text(const char *profile, const Rules *rules, char text[RULES_TEXT_SIZE]);
/* Parses what rules_text writes, or the form of older traces, "redis-7.0 ~80", which has the rules that differ as
 * hexadecimal bits. Returns false and sets *err (which may be NULL) if the profile or a rule is unknown. */
bool rules_of_text(const char *text, Rules *rules, Error *err);
/* Switches one rule on or off. For an unknown name, returns false and suggests the most similar name in *err. */
bool rules_set(Rules *rules, const char *name, bool on, Error *err);

#endif
