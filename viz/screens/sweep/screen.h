/* screen.h -- A SweepScreen shows the results of a sweep with one dot for each run, so that the user sees the
 * distribution of a measure and can open any run.
 *
 * Each group of settings has a row, and all rows share one scale. Runs without the measure are shown apart. */
#ifndef SCREENS_SWEEP_SCREEN_H
#define SCREENS_SWEEP_SCREEN_H

#include "sim/analysis/sweep/plan.h"
#include "sim/analysis/sweep/series.h"
#include "viz/screens/results/page.h"
#include "viz/ui/axis.h"

#define SWEEP_SCREEN_PITCH    6.0f /* the distance between two dots */
#define SWEEP_SCREEN_MEASURES 8u   /* the most measures among which the user can choose */

typedef enum SweepAction {
    SWEEP_SCREEN_MEASURE = RESULTS_ACTION_END, /* argument: an index in SweepScreen.measures */
    SWEEP_SCREEN_NEXT_MEASURE,
    SWEEP_SCREEN_NEXT_FAILED
} SweepAction;

typedef struct SweepScreenRun {
    uint32_t group;
    uint64_t seed;
    double value, at; /* `at`: the moment of the run that is worth opening, in seconds */
    bool has_value, held;
    Point dot; /* the position of the run's dot, which several runs may share */
} SweepScreenRun;

typedef struct SweepScreenRow {
    float base;               /* the y of the row's baseline */
    float top;                /* the y of the row's highest dot */
    double median, low, high; /* 80% of the runs lie between low and high */
    uint32_t count, missing, failed;
} SweepScreenRow;

typedef struct SweepScreen {
    SweepPlan plan;
    SweepResults results;
    size_t read_size; /* the size of the results file when it was read; maintained by the caller */
    SeriesList series;
    uint32_t measures[SWEEP_SCREEN_MEASURES], measure_count,
        measure; /* the measures offered, their number, and the index of the selected one */
    ARRAY_OF(SweepScreenRun) runs;
    ARRAY_OF(SweepScreenRow) rows;
    Rect area, plot; /* the room of the figure, and the part of it that has the dots */
    Axis axis;
    uint32_t runs_a_dot;
    uint32_t chosen; /* index in runs */
    char why[400];   /* why the selected run failed, or "" */
    bool has_range; /* the table of statistics covers only the values from range_from to range_to */
    double range_from, range_to;
} SweepScreen;

/* Opens the screen, and takes ownership of plan and results. Returns false if no run has a number to show. */
bool sweep_screen_open(SweepScreen *cloud, SweepPlan *plan, SweepResults *results);
void sweep_screen_close(SweepScreen *cloud);
/* Places the dots. All points below are in the px of this area. */
void sweep_screen_resize(SweepScreen *cloud, Rect area);
/* Chooses the run whose dot is nearest to a point. Returns false, and keeps the choice, if no dot is near. */
bool sweep_screen_point(SweepScreen *cloud, Point at);
/* Restricts the table of statistics to the values between the ends of a mouse drag; a very short drag resets it. */
void sweep_screen_choose_range(SweepScreen *cloud, Point a, Point b);
/* Returns the sorted values of a row's runs, restricted to the range that the user has dragged, if any. */
const double *sweep_screen_values(const SweepScreen *cloud, uint32_t row, uint32_t *count);
/* Copies the user's selections (measure, run, range and size) from the screen that this one replaces. */
void sweep_screen_follow(SweepScreen *cloud, const SweepScreen *before);
/* Chooses the run with the next higher value if `direction` is positive, or else with the next lower one. */
void sweep_screen_step(SweepScreen *cloud, int direction);
void sweep_screen_next_failed(SweepScreen *cloud);
void sweep_screen_next_measure(SweepScreen *cloud);
void sweep_screen_choose_measure(SweepScreen *cloud, uint32_t measure);
/* Appends the command that repeats the chosen run, such as "slotscope run x.lua --seed 417 --set T=5s". */
void sweep_screen_command(const SweepScreen *cloud, Text *out);
float sweep_screen_x(const SweepScreen *cloud, double value); /* the x of a value on the scale */

/* Fills a page that has begun. */
void sweep_screen_frame(SweepScreen *cloud, ResultsPage *page);

#endif
