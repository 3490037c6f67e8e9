/* report_tile.h -- A ReportTile compresses the times of one reporter's failure reports, for a range of columns
 * (report_table.h).
 *
 * When a third of 2,000 nodes crash, the others hold 300 million reports. A reporter names hundreds of nodes in one
 * message, so its reports have few different times. A tile keeps each time once, and a code for each cell: 0 without a
 * report, otherwise 1 + the index of its time. Plane i has bit i of all codes, so sets of cells change word by word. */
#ifndef CLUSTER_REPORT_TILE_H
#define CLUSTER_REPORT_TILE_H

#include "sim/cluster/effect.h"

#define TILE_COLUMNS 512
#define TILE_WORDS   (TILE_COLUMNS / 64)

typedef struct TileCells {
    uint64_t words[TILE_WORDS];
} TileCells;

/* The times of one reporter's failure reports about up to TILE_COLUMNS peers. A tile without reports is NULL. */
typedef struct ReportTile {
    uint32_t plane_count;
    uint32_t latest; /* 1 + the index of the newest entry in the array of report times */
    /* Each report's 1-based index into the array of times that follows; planes[i] has bit i of all these indexes. */
    TileCells planes[];
} ReportTile;

void tile_free(ReportTile *tile, Mem *mem);

/* Returns the peers about which `tile`, a block of one reporter's failure reports, holds a report: a bit for each. */
TileCells tile_cells(const ReportTile *tile);
/* Returns the time of the failure report about peer number `cell` within this block of reports; 0 if there is none. */
NodeMs tile_time(const ReportTile *tile, uint32_t cell);
/* Returns the set of peers whose failure reports in this block are older than `limit_ms`. Lowers *oldest_ms (0: not set
 * yet) to the time of the oldest report that is not in that set. */
TileCells tile_cells_before(const ReportTile *tile, NodeMs limit_ms, NodeMs *oldest_ms);

void tile_set(ReportTile **place, uint32_t cell, NodeMs time_ms, Mem *mem);
void tile_set_all(ReportTile **place, const TileCells *cells, NodeMs time_ms, Mem *mem);
void tile_clear(ReportTile **place, uint32_t cell, Mem *mem);
void tile_clear_all(ReportTile **place, const TileCells *cells, Mem *mem);

static inline bool tile_has(const ReportTile *tile, uint32_t cell)
{
    uint64_t word = 0;
    for (uint32_t i = 0; tile && i < tile->plane_count; i++)
        word |= tile->planes[i].words[cell / 64];
    return word >> cell % 64 & 1;
}

/* Lowers *oldest_ms to `time_ms`. A value of 0 in *oldest_ms means that there is no time yet. */
static inline void report_lower_oldest(NodeMs *oldest_ms, NodeMs time_ms)
{
    if (*oldest_ms == 0 || *oldest_ms > time_ms) *oldest_ms = time_ms;
}

#endif
