/* report_tile.c -- see report_tile.h. */
#include "sim/cluster/report_tile.h"

#define TIMES_FIRST 7 /* with them a tile fills a block of 160 bytes */

_Static_assert(2 * TILE_COLUMNS - 1 <= UINT8_MAX, "a cell can name each time of the largest tile");

static size_t size_with(uint32_t times)
{
    return sizeof(ReportTile) + times * sizeof(NodeMs);
}

void tile_free(ReportTile *tile, Mem *mem)
{
    if (tile) mem_free(mem, tile, size_with(tile->time_capacity));
}

static void drop_unused_times(ReportTile *tile)
{
    uint8_t renumbered[UINT8_MAX + 1] = {0}, kept = 0;
    for (uint32_t i = 0; i < TILE_COLUMNS; i++) renumbered[tile->cells[i]] = 1;
    renumbered[0] = 0;
    for (uint32_t i = 1; i <= tile->time_count; i++) {
        if (!renumbered[i]) continue;
        tile->times[kept++] = tile->times[i - 1];
        renumbered[i] = kept;
    }
    for (uint32_t i = 0; i < TILE_COLUMNS; i++) tile->cells[i] = renumbered[tile->cells[i]];
    tile->time_count = kept;
}

/* At most TILE_COLUMNS times are in use, so the largest tile always has room afterwards. */
static ReportTile *make_room(ReportTile *tile, Mem *mem)
{
    uint32_t capacity = tile->time_capacity;
    drop_unused_times(tile);
    if (2u * tile->time_count <= capacity || capacity == UINT8_MAX) return tile;
    tile = mem_resize(mem, tile, size_with(capacity), size_with(2 * capacity + 1));
    tile->time_capacity = (uint8_t)(2 * capacity + 1);
    return tile;
}

ReportTile *tile_add_time(ReportTile *tile, NodeMs time_ms, Mem *mem)
{
    if (!tile) {
        tile = mem_alloc(mem, size_with(TIMES_FIRST));
        tile->time_capacity = TIMES_FIRST;
    }
    if (tile->time_count == tile->time_capacity) tile = make_room(tile, mem);
    tile->times[tile->time_count++] = time_ms;
    return tile;
}
