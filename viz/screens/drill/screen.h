/* screen.h -- A DrillScreen shows the results of a drill: the shards in their zones, the
 * weak places with their remedies, the failures that were tried, and the result for every pair of nodes. */
#ifndef SCREENS_DRILL_SCREEN_H
#define SCREENS_DRILL_SCREEN_H

#include "sim/analysis/drill/drill.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/ui.h"

enum {
    DRILL_SCREEN_PLACE = 1, /* a weakness's card or node in the drill; argument: its index */
    DRILL_SCREEN_ROW,  /* a row in the table of simulated failures; argument: the kind of failure */
    DRILL_SCREEN_ZONE, /* an availability zone; argument: its index in DrillScreen.zones */
    DRILL_SCREEN_PAIRS, /* the triangular matrix of node pairs; drill_screen_pair_at finds the cell */
    DRILL_SCREEN_OPEN,
    DRILL_SCREEN_REPAIR
};

typedef struct DrillScreenZone {
    char name[24];
    Rect band;
    uint32_t fault; /* index of the simulated failure of this whole zone, or DRILL_NONE */
} DrillScreenZone;

typedef struct DrillScreen {
    SweepPlan plan;
    SweepResults results;
    size_t read_size; /* the size of the results file when it was read; maintained by the caller */
    DrillCluster cluster;
    Drill drill, repaired; /* the results before and after the weaknesses were repaired */
    DrillCluster better;   /* the cluster with its weaknesses repaired */
    /* Whether the cluster with its weaknesses repaired has drill results, and whether that drill is still running. */
    bool has_repaired, is_repairing;

    uint32_t repaired_runs; /* runs of the repaired cluster's drill that have finished */

    float width, height;
    bool projector; /* large text; only the cluster and its weaknesses are shown */
    ThemeName theme;
    ARRAY_OF(DrillScreenZone) zones;
    ARRAY_OF(Point) nodes; /* the position of each node */
    float radius, pitch;   /* the radius of a node, and the distance between columns */
    Rect stage, cards, tried, pairs;
    Rect cells; /* the area of the triangular matrix of node pairs */
    float cell;

    uint32_t place; /* the index of the selected weakness, or DRILL_NONE */
    /* The index of the simulated failure that the user has highlighted with the mouse or keyboard, or DRILL_NONE. */
    uint32_t fault;
    int kind; /* the kind of failure whose table row is under the mouse, or -1 */
    DrawList list;
    HitList hits;
    bool dirty;
} DrillScreen;

/* Opens the screen, and takes ownership of plan, results and cluster. */
void drill_screen_open(DrillScreen *board, SweepPlan *plan, SweepResults *results,
                       DrillCluster *cluster);
/* Adds the results of the same drill on the repaired cluster, which are shown beside the original results. */
void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster);
void drill_screen_close(DrillScreen *board);
void drill_screen_resize(DrillScreen *board, float width, float height, bool projector);
/* Moves the contents of `newer` into `board`, but keeps the theme, the size and the selected weakness. */
void drill_screen_replace(DrillScreen *board, DrillScreen *newer);
void drill_screen_frame(DrillScreen *board, const TextMetrics *metrics);

/* Handles a move of the mouse: marks what lies under it. */
void drill_screen_point(DrillScreen *board, Point at);
void drill_screen_step(DrillScreen *board, int direction); /* selects another weakness */
/* Returns the selected failure, whose run the user can open; DRILL_NONE if the cluster has survived all failures. */
uint32_t drill_screen_chosen(const DrillScreen *board);
const DrillExample *drill_screen_example(const DrillScreen *board); /* the run of that failure */
/* Appends the command that repeats the chosen run, such as "slotscope run x.lua --seed 3 --set 'fault=n6'". */
void drill_screen_command(const DrillScreen *board, Text *out);

/* --- for the files of viz/screens/drill --- */

/* Returns true if `node` is one of the nodes that fail in the simulated failure which the user has highlighted. */
bool drill_screen_is_marked(const DrillScreen *board, uint32_t node);
/* Returns the failure whose cell in the matrix of node pairs lies under a point, or DRILL_NONE. */
uint32_t drill_screen_pair_at(const DrillScreen *board, Point at);
uint32_t drill_screen_find_pair(const DrillScreen *board, uint32_t a, uint32_t b);
/* Draws a disc with the number of a weakness that the drill found. */
void drill_screen_number(const Ui *ui, Point center, float radius, uint32_t place);
void drill_screen_draw_stage(const DrillScreen *board, const Ui *ui);
/* Returns how many of the drill's weaknesses are described on cards; for the others, only a count is shown. */
uint32_t drill_screen_card_count(const DrillScreen *board);
void drill_screen_draw_cards(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_tried(const DrillScreen *board, const Ui *ui);
void drill_screen_draw_pairs(const DrillScreen *board, const Ui *ui);

#endif
