/* mask.h -- A MaskCache stores coverage masks, so that a text or a small shape is rasterized once and then painted in
 * any colour.
 *
 * A mask's key is a few bytes that encode all its parameters. When the cache is over its budget, mask_cache_trim evicts
 * the masks not used in this or the previous frame. That call invalidates all pointers to masks. */
#ifndef SDL_MASK_H
#define SDL_MASK_H

#include <stdint.h>

typedef struct Mask {
    int32_t left, top;     /* offset of the pixels from the point at which the mask is painted */
    int32_t width, height; /* 0 if there is nothing to paint */
    float advance;         /* for a text: its width in fractional px */
    uint8_t *coverage;     /* the opacity of each of width x height pixels, from 0 to 255 */
    /* Premultiplied ARGB pixels (width x height) for parts with colours of their own; NULL if there are none. */
    uint32_t *colors;
} Mask;

typedef struct MaskCache MaskCache;

MaskCache *mask_cache_create(uint32_t bytes_max);
void mask_cache_destroy(MaskCache *cache); /* NULL is allowed */

/* The mask with that key, or NULL. */
const Mask *mask_cache_find(MaskCache *cache, const void *key, uint32_t key_size);
/* Adds an empty mask (a bitmap of opacities) to the cache under `key`. mask_cache_fill then allocates its pixels. */
Mask *mask_cache_add(MaskCache *cache, const void *key, uint32_t key_size);
/* Gives `mask` room for width x height coverage bytes, all 0. */
void mask_cache_fill(MaskCache *cache, Mask *mask, int32_t width, int32_t height);
/* Allocates mask->colors, all 0. The mask's coverage bytes must already be allocated. */
void mask_cache_color(MaskCache *cache, Mask *mask);

/* Begins a new frame, and evicts old masks if the cache is over its budget. */
void mask_cache_trim(MaskCache *cache);

#endif
