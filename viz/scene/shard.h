/* shard.h -- A ShardPalette gives each shard its name and colour, so that the stage, the slot map and the lists agree.
 *
 * Up to six shards have a hue each (view tokens §2). More are all blue, except that faulty and selected shards
 * ("pinned") are sky blue. During a shard-by-shard operation, only the current shard and faulty ones have hues. Shards
 * are named by letters, or by numbers if there are more than 26. */
#ifndef SCENE_SHARD_H
#define SCENE_SHARD_H

#include "viz/scene/scene.h"

#include <stddef.h>

#define SHARD_PINS_MAX    3u
#define SHARD_TARGETS_MAX 4U
#define SHARD_NAME_SIZE   8u
#define HUE_PLAIN         0 /* blue */
#define HUE_AFFECTED      5 /* sky blue */

typedef struct ShardPalette {
    const Theme *theme;
    uint32_t count; /* number of shards */
    bool all_have_hues;
    /* Unless this is 0, the shards from this index on are being emptied by a migration, and are grey. */
    uint16_t first_drained;
    uint16_t pins[SHARD_PINS_MAX]; /* shards with a hue of their own, unless all have one */
    uint32_t pin_count;
    bool by_position; /* shards in `affected` have HUE_AFFECTED, the others HUE_PLAIN */
    uint64_t affected[BITSET_WORDS_HOSTS];
    /* A migration's target shards, which are green, sky blue, yellow and purple. */
    uint16_t targets[SHARD_TARGETS_MAX];
    /* With more than SHARD_TARGETS_MAX targets, all affected shards are green. */
    uint32_t target_count;
} ShardPalette;

ShardPalette shard_palette(const Model *model, const UiState *ui);
/* Gives a shard a hue of its own, if one is left. */
void shard_pin(ShardPalette *palette, uint16_t shard);

/* Gets a shard's hue, and the colour of text on it. If the shard has no hue, this gets grey and returns false. */
bool shard_hue(const ShardPalette *palette, uint16_t shard, Color *fill, Color *ink);
/* Writes a shard's name: "A", or a number such as "27" if there are more than 26 shards; "-" for SHARD_NONE. */
void shard_name(const ShardPalette *palette, uint16_t shard, char out[SHARD_NAME_SIZE]);

#endif
