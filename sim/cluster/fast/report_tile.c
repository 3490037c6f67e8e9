/* report_tile.c -- This file compresses the times of failure reports, by storing equal times once (report_tile.h). */
#include "sim/cluster/fast/report_tile.h"

#include "sim/base/bitset.h"

#include <string.h>

static uint32_t last_code(uint32_t plane_count)
{
    return (1u << plane_count) - 1;
}

static size_t size_with(uint32_t plane_count)
{
    return sizeof(ReportTile) + plane_count * sizeof(TileCells) +
           last_code(plane_count) * sizeof(NodeMs);
}

static const NodeMs *times_of(const ReportTile *tile)
{
    return (const NodeMs *)(const void *)&tile->planes[tile->plane_count];
}

void tile_free(ReportTile *tile, Mem *mem)
{
    if (tile) mem_free(mem, tile, size_with(tile->plane_count));
}

/* --- sets of cells --- */

static bool is_empty(const TileCells *cells)
{
    uint64_t any = 0;
    for (uint32_t i = 0; i < TILE_WORDS; i++) any |= cells->words[i];
    return any == 0;
}

static void add_cells(TileCells *restrict to, const TileCells *restrict cells)
{
    for (uint32_t i = 0; i < TILE_WORDS; i++) to->words[i] |= cells->words[i];
}

static void remove_cells(TileCells *restrict from, const TileCells *restrict cells)
{
    for (uint32_t i = 0; i < TILE_WORDS; i++) from->words[i] &= ~cells->words[i];
}

/* --- reading --- */

static TileCells cells_with(const ReportTile *tile, uint32_t code)
{
    TileCells cells;
    memset(&cells, 0xFF, sizeof(cells));
    for (uint32_t plane = 0; plane < tile->plane_count; plane++) {
        uint64_t inverted = (uint64_t)(code >> plane & 1) - 1;
        for (uint32_t i = 0; i < TILE_WORDS; i++)
            cells.words[i] &= tile->planes[plane].words[i] ^ inverted;
    }
    return cells;
}

TileCells tile_cells(const ReportTile *tile)
{
    TileCells cells = {{0}};
    for (uint32_t i = 0; tile && i < tile->plane_count; i++) add_cells(&cells, &tile->planes[i]);
    return cells;
}

NodeMs tile_time(const ReportTile *tile, uint32_t cell)
{
    uint32_t code = 0;
    if (!tile) return 0;
    for (uint32_t i = 0; i < tile->plane_count; i++)
        code |= (uint32_t)bitset_has(tile->planes[i].words, cell) << i;
    return code == 0 ? 0 : times_of(tile)[code - 1];
}

TileCells tile_cells_before(const ReportTile *tile, NodeMs limit_ms, NodeMs *oldest_ms)
{
    TileCells before = {{0}};
    for (uint32_t code = 1; tile && code <= last_code(tile->plane_count); code++) {
        NodeMs time_ms = times_of(tile)[code - 1];
        bool is_later = time_ms >= limit_ms && *oldest_ms != 0 && time_ms >= *oldest_ms;
        if (time_ms == 0 || is_later) continue;
        TileCells cells = cells_with(tile, code);
        if (time_ms < limit_ms) add_cells(&before, &cells);
        else if (!is_empty(&cells)) report_lower_oldest(oldest_ms, time_ms);
    }
    return before;
}

/* --- writing --- */

/* Finds an entry of the tile's array of times that no failure report uses, and sets tile->latest to it; else false. */
static bool reuse_code(ReportTile *tile)
{
    uint32_t last = last_code(tile->plane_count);
    for (uint32_t i = 0; i < last; i++) {
        tile->latest = tile->latest == last ? 1 : tile->latest + 1;
        TileCells cells = cells_with(tile, tile->latest);
        if (is_empty(&cells)) return true;
    }
    return false;
}

/* Makes room for about twice as many distinct times of failure reports, by widening each report's index into the array
 * of times by one bit. Returns the reallocated tile, whose `latest` refers to the first added entry of that array. */
static ReportTile *add_plane(ReportTile *old, Mem *mem)
{
    uint32_t count = old ? old->plane_count : 0;
    ReportTile *tile = mem_alloc(mem, size_with(count + 1));
    tile->plane_count = count + 1;
    tile->latest = last_code(count) + 1;
    if (!old) return tile;
    memcpy(tile->planes, old->planes, count * sizeof(TileCells));
    memcpy(&tile->planes[count + 1], times_of(old), last_code(count) * sizeof(NodeMs));
    tile_free(old, mem);
    return tile;
}

/* Adds a failure report's time to the tile's array of times, and sets tile->latest to it. Can reallocate the tile. */
static ReportTile *with_time(ReportTile *tile, NodeMs time_ms, Mem *mem)
{
    if (tile && times_of(tile)[tile->latest - 1] == time_ms) return tile;
    if (!tile || !reuse_code(tile)) tile = add_plane(tile, mem);
    NodeMs *times = (NodeMs *)(void *)&tile->planes[tile->plane_count];
    times[tile->latest - 1] = time_ms;
    return tile;
}

void tile_set(ReportTile **place, uint32_t cell, NodeMs time_ms, Mem *mem)
{
    ReportTile *tile = *place;
    for (uint32_t i = 0; tile && i < tile->plane_count; i++)
        bitset_remove(tile->planes[i].words, cell);
    *place = tile = with_time(tile, time_ms, mem);
    for (uint32_t i = 0; i < tile->plane_count; i++)
        tile->planes[i].words[cell / 64] |= (uint64_t)(tile->latest >> i & 1) << cell % 64;
}

void tile_set_all(ReportTile **place, const TileCells *cells, NodeMs time_ms, Mem *mem)
{
    if (is_empty(cells)) return;
    tile_clear_all(place, cells, mem);
    ReportTile *tile = *place = with_time(*place, time_ms, mem);
    for (uint32_t i = 0; i < tile->plane_count; i++) {
        if (tile->latest >> i & 1) add_cells(&tile->planes[i], cells);
    }
}

static void free_if_empty(ReportTile **place, Mem *mem)
{
    for (uint32_t i = 0; i < (*place)->plane_count; i++) {
        if (!is_empty(&(*place)->planes[i])) return;
    }
    tile_free(*place, mem);
    *place = NULL;
}

void tile_clear(ReportTile **place, uint32_t cell, Mem *mem)
{
    if (!*place) return;
    for (uint32_t i = 0; i < (*place)->plane_count; i++)
        bitset_remove((*place)->planes[i].words, cell);
    free_if_empty(place, mem);
}

void tile_clear_all(ReportTile **place, const TileCells *cells, Mem *mem)
{
    if (!*place || is_empty(cells)) return;
    for (uint32_t i = 0; i < (*place)->plane_count; i++) remove_cells(&(*place)->planes[i], cells);
    free_if_empty(place, mem);
}
