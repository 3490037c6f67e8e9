/* rules.h -- A Rules value says which rules are in force: a profile such as redis-7.0, with single rules switched on or
 * off.
 *
 * Each host has rules of its own, so nodes of several releases can form one cluster. */
#ifndef CONFIG_RULES_H
#define CONFIG_RULES_H

#include "sim/base/error.h"
#include "sim/config/profile.h"

#include <stdint.h>

#define RULES_MAX 256

/* The set of version-dependent rules that are on, a bit for each Rule. Its size does not depend on rules.def, so a new
 * rule rebuilds only the files that include rule.h. */
typedef struct Rules {
    uint64_t bits[RULES_MAX / 64];
    uint64_t profile; /* the Profile that they were derived from; its width avoids padding */
} Rules;

/* Gets the rules of a profile such as "redis-7.0". Returns false and sets *err as profile_find does. */
bool rules_profile(const char *name, Rules *rules, Error *err);
Rules rules_of_profile(Profile profile);
/* The family of a node with these rules. It decides which directives the node has, and their defaults. */
Family rules_family(const Rules *rules);
Family rules_family_of(Profile profile);
/* The release that a node with these rules reports. It is Rules.profile, unless a switched rule changes the family. */
Profile rules_release(const Rules *rules);
bool rules_equal(const Rules *a, const Rules *b);
/* The buffer size for a set of rules as traces write it: the name of the profile, then each rule that differs from it,
 * with + for on and - for off: "redis-7.0 -rank-delay +light-publish". */
#define RULES_TEXT_SIZE 8192
void rules_text(Profile profile, const Rules *rules, char text[RULES_TEXT_SIZE]);
/* Parses what rules_text writes, or the form of older traces, "redis-7.0 ~80", which has the rules that differ as
 * hexadecimal bits. Returns false and sets *err (which may be NULL) if the profile or a rule is unknown. */
bool rules_of_text(const char *text, Rules *rules, Error *err);
/* Switches one rule on or off. For an unknown name, returns false and suggests the most similar name in *err. */
bool rules_set(Rules *rules, const char *name, bool on, Error *err);

#endif
