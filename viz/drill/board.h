/* board.h -- a drill as a picture (docs/internals/view.md §18): the shards in their zones, the weak places
 * with what helps, what was tried, and every pair of nodes.
 *
 *   board.c         what is on it and where, and what is chosen
 *   board_stage.c   zones, shards and nodes
 *   board_places.c  the cards of weak places
 *   board_tried.c   the table, and the pairs */
#ifndef DRILL_BOARD_H
#define DRILL_BOARD_H

#include "sim/sweep/drill.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/ui.h"

#define BOARD_CARDS 5u /* weak places with a card; the others are counted */

enum {
    BOARD_PLACE = 1, /* argument: the weak place */
    BOARD_ROW,       /* the kind of failure */
    BOARD_ZONE,      /* the zone */
    BOARD_PAIRS,     /* the whole triangle: board_pair_at tells which */
    BOARD_OPEN,
    BOARD_REPAIR
};

typedef struct BoardZone {
    char name[24];
    Rect band;
    uint32_t fault; /* the failure of this zone; DRILL_NONE: it was not tried */
} BoardZone;

typedef struct Board {
    SweepPlan plan;
    SweepResults results;
    size_t read_size; /* of their file; the caller keeps it */
    DrillCluster cluster;
    Drill drill, repaired; /* repaired: the same failures, after the weak places were mended */
    DrillCluster better;   /* its cluster */
    bool has_repaired, is_repairing; /* the second: it runs; the caller keeps it */

    uint32_t repaired_runs; /* so far */

    float width, height;
    bool projector; /* large type: stage and cards only */
    ThemeName theme;
    ARRAY_OF(BoardZone) zones;
    ARRAY_OF(Point) nodes; /* where each stands */
    float radius, pitch;   /* of a node; from column to column */
    Rect stage, cards, tried, pairs;
    Rect cells; /* the triangle itself */
    float cell;

    uint32_t place; /* the chosen weak place; DRILL_NONE */
    uint32_t
        fault; /* the failure under the mouse, or chosen by key; DRILL_NONE: that of the place */
    int kind;  /* the row under the mouse; -1 */
    DrawList list;
    HitList hits;
    bool dirty;
} Board;

/* Takes plan, results and cluster over. */
void board_open(Board *board, SweepPlan *plan, SweepResults *results, DrillCluster *cluster);
/* The drill of the repaired twin, to stand beside the first. */
void board_add_repaired(Board *board, const SweepPlan *plan, const SweepResults *results,
                        DrillCluster *cluster);
void board_close(Board *board);
void board_resize(Board *board, float width, float height, bool projector);
/* Takes a newer one over, which then shows what this one has shown. */
void board_replace(Board *board, Board *newer);
void board_frame(Board *board, const TextMetrics *metrics);

/* The mouse is there: what lies under it is marked. */
void board_point(Board *board, Point at);
void board_step(Board *board, int direction); /* to another weak place */
/* The failure whose run is opened; DRILL_NONE when all is survived. */
uint32_t board_chosen(const Board *board);
/* "slotscope run x.lua --seed 3 --set 'fault=n6'" */
void board_command(const Board *board, Text *out);

/* --- for the files of viz/drill --- */

bool board_is_marked(const Board *board, uint32_t node); /* belongs to what is chosen */
uint32_t board_pair_at(const Board *board, Point at);    /* the failure; DRILL_NONE */
uint32_t board_find_pair(const Board *board, uint32_t a, uint32_t b);
/* Numbers in a disc: "1" of a weak place. */
void board_number(const Ui *ui, Point center, float radius, uint32_t place);
void board_draw_stage(const Board *board, const Ui *ui);
void board_draw_cards(const Board *board, const Ui *ui);
void board_draw_tried(const Board *board, const Ui *ui);
void board_draw_pairs(const Board *board, const Ui *ui);

#endif
