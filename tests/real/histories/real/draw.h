/* draw.h -- what the parts that draw the steps of a story share.
 *
 *   steps.c          the cluster; data, failovers, restarts, slots, membership; the choice of a step
 *   steps_shards.c   empty primaries, nodes that join again, atomic migrations
 *   steps_clients.c  subscribers, and maxmemory */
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

/* A running node of this role, mostly. */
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

/* "$" in a pattern is a tag, "#" a number. */
static inline void append_data(Guess *guess, uint32_t tag, const char *pattern, Text *out)
{
    for (; *pattern; pattern++) {
        if (*pattern == '$') text_append(out, "{%c}", 'a' + (int)tag);
        else if (*pattern == '#') text_append(out, "%u", draw(guess, 100));
        else text_append(out, "%c", *pattern);
    }
}

/* Each appends one or several acts. */
typedef void StepMaker(Guess *guess, Text *out);

StepMaker step_give_slot, step_empty_primary, step_join_again, step_change_shard, step_migrate;
StepMaker step_subscribe, step_publish, step_limit_memory;

#endif
