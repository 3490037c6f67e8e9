/* tile.h -- A TileSet paints textures by repeating small cached pictures.
 *
 * A tile is rendered once per (pattern, period, weight, colour) at the current scale. It holds a whole number of
 * periods, for which the period is adjusted by less than 2%. Tiles are aligned to the corner of the screen, so that
 * adjacent areas with the same texture join without a seam. */
#ifndef SDL_TILE_H
#define SDL_TILE_H

#include "viz/sdl/canvas.h"

typedef struct TileSet TileSet;

TileSet *tile_set_create(void);
void tile_set_destroy(TileSet *tiles); /* NULL is allowed */

/* Fills the rect of a DRAW_PATTERN item with the item's repeating texture. */
void tile_paint(Canvas *canvas, TileSet *tiles, const DrawItem *item);

#endif
