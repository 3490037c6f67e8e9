/* shard.h -- how a shard is called and coloured, the same on the stage, the slot map and in lists.
 *
 * View tokens §2: up to six shards have a hue each; more are blue, or sky blue if they are pinned:
 * those in trouble, and the one that is selected. While an operation works shard by shard, only the
 * one under way has its hue, and those in trouble. Letters up to 26 shards, numbers above. */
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
    uint32_t count; /* shards there are */
    bool all_have_hues;
    uint16_t
        first_drained; /* unless 0: a migration empties the shards from here on; they are grey */
    uint16_t pins[SHARD_PINS_MAX]; /* only when not all have hues */
    uint32_t pin_count;
    bool by_position; /* instead of pins: shards have HUE_AFFECTED or HUE_PLAIN */
    uint64_t affected[BITSET_WORDS_HOSTS];
    uint16_t targets[SHARD_TARGETS_MAX]; /* of a migration: green, sky blue, yellow and purple */
    uint32_t target_count; /* if there are more, they are the affected shards, and all green */
} ShardPalette;

ShardPalette shard_palette(const Model *model, const UiState *ui);
/* Gives a shard a hue of its own, if one is left. */
void shard_pin(ShardPalette *palette, uint16_t shard);

/* The hue and the ink on it; false (and the middle neutral) when the shard has none. */
bool shard_hue(const ShardPalette *palette, uint16_t shard, Color *fill, Color *ink);
/* "A", or "27" above 26 shards; "-" for SHARD_NONE. */
void shard_name(const ShardPalette *palette, uint16_t shard, char out[SHARD_NAME_SIZE]);

#endif
