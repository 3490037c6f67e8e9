/* draw.h -- This header has what the generators of random story steps (steps*.c) share: a Guess, which tracks the
 * likely roles and slot owners so that most steps make sense, and functions for random choices. */
#ifndef REAL_HISTORIES_REAL_DRAW_H
#define REAL_HISTORIES_REAL_DRAW_H

#include "sim/base/keyslot.h"
#include "tests/real/histories/real/real.h"

#define TAGS 6 /* {a} to {f}: keys of a tag share a slot */

typedef struct Guess {
    Story *story;
    Rng rng;
    uint32_t nodes;
    bool down[STORY_NODES_MAX], stopped[STORY_NODES_MAX], replica[STORY_NODES_MAX];
    uint32_t primary[STORY_NODES_MAX];
    uint32_t owner[TAGS];
} Guess;

static inline uint32_t draw(Guess *guess, uint32_t below)
{
    return rng_below(&guess->rng, below);
}

static inline uint32_t any(Guess *guess)
{
    return draw(guess, guess->nodes);
}

static inline uint32_t running(Guess *guess)
{
    uint32_t node = any(guess);
    for (int i = 0; i < 20 && (guess->down[node] || guess->stopped[node]); i++) node = any(guess);
    return node;
}

/* Returns a random node that probably runs and has this role; it gives up after 20 attempts. */
static inline uint32_t with_role(Guess *guess, bool replica)
{
    uint32_t node = running(guess);
    for (int i = 0; i < 20 && guess->replica[node] != replica; i++) node = running(guess);
    return node;
}

static inline uint32_t slot_of(uint32_t tag)
{
    char key = (char)('a' + tag);
    return keyslot_of(&key, 1);
}

static inline char name(uint32_t node)
{
    return (char)('A' + node);
}

static inline const char *pick(Guess *guess, const char *const *texts, uint32_t count)
{
    return texts[draw(guess, count)];
}
#define PICK(guess, ...)                                                                           \
    pick(guess, (const char *const[]){__VA_ARGS__},                                                \
         (uint32_t)(sizeof((const char *const[]){__VA_ARGS__}) / sizeof(const char *)))

/* Appends the pattern, with the hash tag in place of each "$" and a random number in place of each "#". */
static inline void append_data(Guess *guess, uint32_t tag, const char *pattern, Text *out)
{
    for (; *pattern; pattern++) {
        if (*pattern == '$') text_append(out, "{%c}", 'a' + (int)tag);
        else if (*pattern == '#') text_append(out, "%u", draw(guess, 100));
        else text_append(out, "%c", *pattern);
    }
}

/* Appends one or several actions to a story step. */
typedef void StepMaker(Guess *guess, Text *out);

StepMaker step_give_slot, step_empty_primary, step_join_again, step_change_shard, step_migrate;
StepMaker step_subscribe, step_publish, step_limit_memory;

#endif
