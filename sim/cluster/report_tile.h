/* report_tile.h -- the times of one reporter's failure reports, for a range of columns (report_table.h).
 *
 * When a third of 2,000 nodes crash, the others hold 300 million reports. A reporter names hundreds of nodes in one
 * message, so its reports have few different times. A tile keeps each time once, and one byte for each report. */
#ifndef CLUSTER_REPORT_TILE_H
#define CLUSTER_REPORT_TILE_H

#include "sim/cluster/effect.h"

#define TILE_COLUMNS 128

typedef struct ReportTile {
    uint8_t count; /* cells with a report; a tile without any is freed */
    uint8_t time_count, time_capacity;
    uint8_t cells[TILE_COLUMNS]; /* 1 + the place in `times`; 0: no report */
    NodeMs times[];              /* some may be unused */
} ReportTile;

/* Appends a time. The tile may move, and may be NULL before. */
ReportTile *tile_add_time(ReportTile *tile, NodeMs time_ms, Mem *mem);
void tile_free(ReportTile *tile, Mem *mem); /* NULL is allowed */

/* The time of a report; 0 if there is none. */
static inline NodeMs tile_time(const ReportTile *tile, uint32_t cell)
{
    return tile && tile->cells[cell] ? tile->times[tile->cells[cell] - 1] : 0;
}

/* Returns whether the cell had no report before. */
static inline bool tile_set(ReportTile **place, uint32_t cell, NodeMs time_ms, Mem *mem)
{
    ReportTile *tile = *place;
    if (!tile || tile->times[tile->time_count - 1] != time_ms)
        *place = tile = tile_add_time(tile, time_ms, mem);
    bool is_new = tile->cells[cell] == 0;
    tile->cells[cell] = tile->time_count;
    tile->count = (uint8_t)(tile->count + is_new);
    return is_new;
}

/* The cell must have a report. */
static inline void tile_clear(ReportTile **place, uint32_t cell, Mem *mem)
{
    (*place)->cells[cell] = 0;
    if (--(*place)->count > 0) return;
    tile_free(*place, mem);
    *place = NULL;
}

#endif
