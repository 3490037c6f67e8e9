/* shard.h -- A ShardPalette gives each shard its name and colour, so that the stage, the slot map and the lists agree.
 *
 * Up to six shards have a hue each. More are all blue, except that faulty and selected shards
 * ("pinned") are sky blue. During a shard-by-shard operation, only the current shard and faulty ones have hues. Shards
 * are named by letters, or by numbers if there are more than 26. */
#ifndef SCENE_SHARD_H
#define SCENE_SHARD_H

#include "viz/scene/scene.h"

#include <stddef.h>

#define SHARD_PINS_MAX 3u
#define HUE_PLAIN      0 /* index of blue, the default colour of a shard */
#define HUE_AFFECTED   5 /* index of sky blue, the colour of a faulty or selected shard */

typedef struct ShardPalette {
    const Theme *theme;
    uint32_t count; /* number of shards */
    bool all_have_hues;
    uint16_t pins[SHARD_PINS_MAX]; /* the shards that are highlighted with their own colour */
    uint32_t pin_count;
    bool by_position; /* too many shards for a colour each, so only highlighted ones differ */
    uint64_t affected[BITSET_WORDS_HOSTS];
    /* Once slots move, `side_hues` has the hue of each shard instead. With `by_position`, that is HUE_PLAIN, except for
     * the targets. */
    bool has_side_hues;
    uint8_t side_hues[HOSTS_MAX];
} ShardPalette;

ShardPalette shard_palette(const Model *model, const UiState *ui);
/* Highlights a shard: gives it a colour that sets it apart from the others, if a colour is left. */
void shard_pin(ShardPalette *palette, uint16_t shard);

/* Gets a shard's hue, and the colour of text on it. If the shard has no hue, this gets grey and returns false. */
bool shard_hue(const ShardPalette *palette, uint16_t shard, Color *fill, Color *ink);

#endif
