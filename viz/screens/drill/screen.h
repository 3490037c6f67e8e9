/* screen.h -- A DrillScreen shows the results of a drill (docs/internals/view.md §18): the shards in their zones, the
 * weak places with their remedies, the failures that were tried, and the result for every pair of nodes. */
#ifndef SCREENS_DRILL_SCREEN_H
#define SCREENS_DRILL_SCREEN_H

#include "sim/analysis/drill/drill.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/ui.h"

enum {
    DRILL_SCREEN_PLACE = 1, /* argument: the weak place */
    DRILL_SCREEN_ROW,       /* argument: the kind of failure */
    DRILL_SCREEN_ZONE,      /* argument: the zone */
    DRILL_SCREEN_PAIRS,     /* the whole triangle; drill_screen_pair_at finds the pair */
    DRILL_SCREEN_OPEN,
    DRILL_SCREEN_REPAIR
};

typedef struct DrillScreenZone {
    char name[24];
    Rect band;
    uint32_t fault; /* the failure of this zone; DRILL_NONE if it was not tried */
} DrillScreenZone;

typedef struct DrillScreen {
    SweepPlan plan;
    SweepResults results;
    size_t read_size; /* the size of the results file when it was read; maintained by the caller */
    DrillCluster cluster;
    Drill drill, repaired; /* `repaired`: the same failures, after the weak places were repaired */
    DrillCluster better;   /* the cluster of `repaired` */
    /* `is_repairing`: the drill of the repaired twin is still running. */
    bool has_repaired, is_repairing;

    uint32_t repaired_runs; /* so far */

    float width, height;
    bool projector; /* large type: stage and cards only */
    ThemeName theme;
    ARRAY_OF(DrillScreenZone) zones;
    ARRAY_OF(Point) nodes; /* the position of each node */
    float radius, pitch;   /* the radius of a node, and the distance between columns */
    Rect stage, cards, tried, pairs;
    Rect cells; /* the triangle itself */
    float cell;

    uint32_t place; /* the chosen weak place, or DRILL_NONE */
    /* The failure under the mouse or chosen by key; DRILL_NONE for that of `place`. */
    uint32_t fault;
    int kind; /* the row under the mouse, or -1 */
    DrawList list;
    HitList hits;
    bool dirty;
} DrillScreen;

/* Opens the screen, and takes ownership of plan, results and cluster. */
void drill_screen_open(DrillScreen *board, SweepPlan *plan, SweepResults *results,
                       DrillCluster *cluster);
/* Adds the drill of the repaired twin, which is shown beside the original. */
void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster);
void drill_screen_close(DrillScreen *board);
void drill_screen_resize(DrillScreen *board, float width, float height, bool projector);
/* Moves the contents of `newer` into `board`, but keeps the theme, the size and the chosen weak place. */
void drill_screen_replace(DrillScreen *board, DrillScreen *newer);
void drill_screen_frame(DrillScreen *board, const TextMetrics *metrics);

/* Handles a move of the mouse: marks what lies under it. */
void drill_screen_point(DrillScreen *board, Point at);
void drill_screen_step(DrillScreen *board, int direction); /* chooses another weak place */
/* Returns the failure whose run would be opened; DRILL_NONE if the cluster has survived all of them. */
uint32_t drill_screen_chosen(const DrillScreen *board);
/* Appends the command that repeats the chosen run, such as "slotscope run x.lua --seed 3 --set 'fault=n6'". */
void drill_screen_command(const DrillScreen *board, Text *out);

/* --- for the files of viz/screens/drill --- */

/* Returns true if the failure DrillScreen.fault names this node in its DrillFault.nodes. */
bool drill_screen_is_marked(const DrillScreen *board, uint32_t node);
/* Returns the failure of the pair under a point, or DRILL_NONE. */
uint32_t drill_screen_pair_at(const DrillScreen *board, Point at);
uint32_t drill_screen_find_pair(const DrillScreen *board, uint32_t a, uint32_t b);
/* Draws the number of a weak place in a disc. */
void drill_screen_number(const Ui *ui, Point center, float radius, uint32_t place);
void drill_screen_draw_stage(const DrillScreen *board, const Ui *ui);
/* How many weak places have a card; the others are only counted. */
uint32_t drill_screen_card_count(const DrillScreen *board);
void drill_screen_draw_cards(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_tried(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_pairs(const DrillScreen *board, const Ui *ui);

#endif
