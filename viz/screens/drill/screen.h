/* screen.h -- A DrillScreen shows the results of a drill: a table of the failures that were tried, and the weak places
 * with their remedies.
 *
 * Its figure is the map of the shards in their zones, with the result for every pair of nodes. For a drill during an
 * operation, it is the cluster of the selected run at the moment of its failure. */
#ifndef SCREENS_DRILL_SCREEN_H
#define SCREENS_DRILL_SCREEN_H

#include "sim/analysis/drill/drill.h"
#include "viz/screens/results/page.h"

typedef enum DrillAction {
    /* These three select something, or open its run if it is selected already. */
    DRILL_SCREEN_PLACE = RESULTS_ACTION_END, /* argument: an index in Drill.places */
    DRILL_SCREEN_ROW,                        /* argument: a DrillKind */
    DRILL_SCREEN_FAULT,                      /* argument: an index in Drill.faults */
    DRILL_SCREEN_PAIRS, /* the matrix of node pairs; drill_screen_pair_at finds the cell */
    DRILL_SCREEN_REPAIR
} DrillAction;

typedef struct DrillSelection {
    DrillAction action; /* the one that selects it; 0 if nothing is selected */
    uint32_t index;
} DrillSelection;

typedef struct DrillScreenZone {
    char name[24];
    Rect band;
    uint32_t fault; /* index of the simulated failure of this whole zone, or DRILL_NONE */
} DrillScreenZone;

typedef struct DrillScreen {
    SweepPlan plan;
    SweepResults results;
    DrillCluster cluster;
    Drill drill, repaired; /* the results before and after the weaknesses were repaired */
    DrillCluster better;   /* the cluster with its weaknesses repaired */
    /* Whether the cluster with its weaknesses repaired has drill results, and whether that drill is still running. */
    bool has_repaired, is_repairing;
    DrillSelection selection;

    /* The layout of the last frame's map. */
    ARRAY_OF(DrillScreenZone) zones;
    ARRAY_OF(Point) nodes; /* the position of each node */
    float radius, pitch;   /* the radius of a node, and the distance between columns */
    Rect map, cells;       /* `cells` is the triangular matrix of node pairs, or empty */
    float cell;
} DrillScreen;

/* The selected run of a drill during an operation, which the caller simulates. */
typedef struct DrillStage {
    const Model *model; /* at the moment to show; NULL until the run has got there */
    const RunIndex *index;
    bool is_loading; /* if neither this nor `model` is set, the map is shown instead */
} DrillStage;

/* Opens the screen, and takes ownership of plan, results and cluster. */
void drill_screen_open(DrillScreen *board, SweepPlan *plan, SweepResults *results,
                       DrillCluster *cluster);
/* Adds the results of the same drill on the repaired cluster, which are shown beside the original results. */
void drill_screen_add_repaired(DrillScreen *board, const SweepPlan *plan,
                               const SweepResults *results, DrillCluster *cluster);
void drill_screen_close(DrillScreen *board);
/* Moves the contents of `newer` into `board`, but keeps the selection. */
void drill_screen_replace(DrillScreen *board, DrillScreen *newer);
/* Fills a page that has begun. */
void drill_screen_frame(DrillScreen *board, DrillStage stage, ResultsPage *page);

bool drill_screen_selects(const DrillScreen *board, DrillAction action, uint32_t index);
/* Selects the next or the previous row of the table or weak place. */
void drill_screen_step(DrillScreen *board, int direction);
/* Returns the failure whose cell in the matrix of node pairs lies under a point of the figure, or DRILL_NONE. */
uint32_t drill_screen_pair_at(const DrillScreen *board, Point at);
/* Returns the selected failure, whose run the user can open, or DRILL_NONE. */
uint32_t drill_screen_chosen(const DrillScreen *board);
const DrillExample *drill_screen_example(const DrillScreen *board);
/* Whether the selection is an outage that lasts, which only the end of its run shows. */
bool drill_screen_shows_end(const DrillScreen *board); /* the run of that failure */
/* Appends the command that repeats the chosen run, such as "slotscope run x.lua --seed 3 --set 'fault=n6'". */
void drill_screen_command(const DrillScreen *board, Text *out);
bool drill_screen_can_repair(const DrillScreen *board);

/* --- for the files of viz/screens/drill --- */

#define DRILL_ZONE_NAMES 96.0F /* the room at the left of the map */

/* Lays out the map and the matrix of node pairs. */
void drill_screen_place(DrillScreen *board, Rect area);
/* Returns true if `node` is one of the nodes that crash in the selected pair. */
bool drill_screen_is_marked(const DrillScreen *board, uint32_t node);
uint32_t drill_screen_find_pair(const DrillScreen *board, uint32_t a, uint32_t b);
bool drill_screen_has_weak_place(const DrillScreen *board, const DrillFault *fault);
/* Returns what a failure has led to, such as "recovers in 2.5 s". */
FigureText drill_screen_outcome(const DrillFault *fault);
void drill_screen_draw_map(const DrillScreen *board, ResultsPage *page);
void drill_screen_add_content(const DrillScreen *board, ResultsPage *page);

#endif
