/* rules.h -- A Rules value says which rules are in force: those of a release such as redis-7.0.15, with single rules
 * switched on or off.
 *
 * Each host has rules of its own, so nodes of several releases can form one cluster. */
#ifndef CONFIG_RULES_H
#define CONFIG_RULES_H

#include "sim/base/error.h"
#include "sim/base/slice.h"
#include "sim/config/profile.h"

#include <stdint.h>

#define RULES_MAX 256

/* The set of version-dependent rules that are on, a bit for each Rule. Its size does not depend on rules.def, so a new
 * rule rebuilds only the files that include rule.h. */
typedef struct Rules {
    uint64_t bits[RULES_MAX / 64];
    Release release; /* from which they were derived */
} Rules;

/* What the names of releases mean. A saved run stores its edition; without one, it has the first. */
typedef enum RulesEdition {
    RULES_EDITION_FIRST = 1, /* up to Slotscope 1.4: all names of a line mean one patch release */
    RULES_EDITION = 2
} RulesEdition;

/* Gets the rules of a name such as "redis-7.0". Returns false and sets *err as release_find does. */
[[nodiscard]] bool rules_profile(const char *name, Rules *rules, Error *err);
[[nodiscard]] bool rules_of_name(const char *name, RulesEdition edition, Rules *rules, Error *err);
Rules rules_of_release(Release release);
Family rules_family(const Rules *rules);
Family release_family(Release release);
/* The release that a node with these rules reports. It is Rules.release, unless a switched rule changes the family. */
Release rules_release(const Rules *rules);
/* The release whose commands, options and directives a node with these rules has. */
Release rules_commands(const Rules *rules);
/* Returns whether a node with these rules has an option of a command that begins with these releases (release.h). */
bool rules_have_option(const Rules *rules, const char *redis, const char *valkey);
/* Returns whether each slot with keys has histograms of their sizes (protocol.md §13.3). */
bool rules_have_slot_histograms(const Rules *rules);
bool rules_equal(const Rules *a, const Rules *b);
/* The buffer size for a set of rules as traces write it: the name of the release, then each rule that differs from it,
 * with + for on and - for off: "redis-7.0.15 -rank-delay +light-publish". */
#define RULES_TEXT_SIZE 8192
void rules_text(Release release, const Rules *rules, char text[RULES_TEXT_SIZE]);
/* Parses what rules_text writes. Older traces have a name of the first edition, and perhaps the rules that differ as
 * hexadecimal bits: "redis-7.0 ~80". Returns false and sets *err (which may be NULL) if a name is unknown. */
[[nodiscard]] bool rules_of_text(const char *text, Rules *rules, Error *err);
/* The same for the text of a record or a command. */
[[nodiscard]] bool rules_of_slice(Slice text, Rules *rules);
RulesEdition rules_text_edition(const char *text);
/* Switches one rule on or off. For an unknown name, returns false and suggests the most similar name in *err. */
[[nodiscard]] bool rules_set(Rules *rules, const char *name, bool on, Error *err);

#endif
