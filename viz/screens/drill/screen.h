/* screen.h -- a drill as a picture (docs/internals/view.md §18): the shards in their zones, the weak places
 * with what helps, what was tried, and every pair of nodes.
 *
 *   screen.c         what is on it and where, and what is chosen
 *   stage.c   zones, shards and nodes
 *   findings.c  the cards of weak places
 *   trials.c   the table, and the pairs */
#ifndef SCREENS_DRILL_SCREEN_H
#define SCREENS_DRILL_SCREEN_H

#include "sim/analysis/drill/drill.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/ui.h"

enum {
    DRILL_SCREEN_PLACE = 1, /* argument: the weak place */
    DRILL_SCREEN_ROW,       /* the kind of failure */
    DRILL_SCREEN_ZONE,      /* the zone */
    DRILL_SCREEN_PAIRS,     /* the whole triangle: drill_screen_pair_at tells which */
    DRILL_SCREEN_OPEN,
    DRILL_SCREEN_REPAIR
};

typedef struct DrillScreenZone {
    char name[24];
    Rect band;
    uint32_t fault; /* the failure of this zone; DRILL_NONE: it was not tried */
} DrillScreenZone;

typedef struct DrillScreen {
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
    ARRAY_OF(DrillScreenZone) zones;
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
} DrillScreen;

/* Takes plan, results and cluster over. */
void drill_screen_open(DrillScreen *board, SweepPlan *plan, SweepResults *results,
                       DrillCluster *cluster);
/* The drill of the repaired twin, to stand beside the first. */
void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster);
void drill_screen_close(DrillScreen *board);
void drill_screen_resize(DrillScreen *board, float width, float height, bool projector);
/* Takes a newer one over, which then shows what this one has shown. */
void drill_screen_replace(DrillScreen *board, DrillScreen *newer);
void drill_screen_frame(DrillScreen *board, const TextMetrics *metrics);

/* The mouse is there: what lies under it is marked. */
void drill_screen_point(DrillScreen *board, Point at);
void drill_screen_step(DrillScreen *board, int direction); /* to another weak place */
/* The failure whose run is opened; DRILL_NONE when all is survived. */
uint32_t drill_screen_chosen(const DrillScreen *board);
/* "slotscope run x.lua --seed 3 --set 'fault=n6'" */
void drill_screen_command(const DrillScreen *board, Text *out);

/* --- for the files of viz/screens/drill --- */

bool drill_screen_is_marked(const DrillScreen *board,
                            uint32_t node);                        /* belongs to what is chosen */
uint32_t drill_screen_pair_at(const DrillScreen *board, Point at); /* the failure; DRILL_NONE */
uint32_t drill_screen_find_pair(const DrillScreen *board, uint32_t a, uint32_t b);
/* Numbers in a disc: "1" of a weak place. */
void drill_screen_number(const Ui *ui, Point center, float radius, uint32_t place);
void drill_screen_draw_stage(const DrillScreen *board, const Ui *ui);
/* How many weak places have a card; the others are only counted. */
uint32_t drill_screen_card_count(const DrillScreen *board);
void drill_screen_draw_cards(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_tried(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_pairs(const DrillScreen *board, const Ui *ui);

#endif
