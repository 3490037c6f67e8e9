/* screen.h -- a sweep as dots, one a run: who stands where, which one is chosen, what a key does.
 *
 * Each group of settings has a row; all rows have one scale. Runs without the measure stand apart. */
#ifndef SCREENS_SWEEP_SCREEN_H
#define SCREENS_SWEEP_SCREEN_H

#include "sim/analysis/sweep/plan.h"
#include "sim/analysis/sweep/series.h"
#include "viz/draw/draw.h"
#include "viz/draw/theme.h"
#include "viz/ui/axis.h"
#include "viz/ui/hit.h"

#define SWEEP_SCREEN_MEASURES 8u /* that can be chosen */

enum { SWEEP_SCREEN_MEASURE = 1 };

typedef struct SweepScreenRun {
    uint32_t group;
    uint64_t seed;
    double value, at; /* at: the moment worth a look, in seconds */
    bool has_value, held;
    Point dot; /* where it stands; several runs may share a dot */
} SweepScreenRun;

typedef struct SweepScreenRow {
    float base;               /* y */
    float top;                /* of its hill */
    double median, low, high; /* low to high: 8 of 10 runs */
    float median_x, left;     /* left: where its dots begin */
    uint32_t count, missing, failed;
} SweepScreenRow;

typedef struct SweepScreen {
    SweepPlan plan;
    SweepResults results; /* sorted */
    size_t read_size;     /* of their file; the caller keeps it */
    SeriesList series;
    uint32_t measures[SWEEP_SCREEN_MEASURES], measure_count,
        measure; /* indices in series; the chosen one */
    ARRAY_OF(SweepScreenRun) runs;
    ARRAY_OF(SweepScreenRow) rows;
    float width, height;
    bool projector;
    ThemeName theme;
    Rect plot;
    Axis axis;
    uint32_t runs_a_dot;
    float pitch;
    uint32_t chosen; /* index in runs */
    char why[400];   /* of the chosen one */
    bool has_range;  /* the table is about these values only */
    double range_from, range_to;
    DrawList list;
    HitList hits; /* SWEEP_SCREEN_MEASURE with the number of one */
    bool dirty;
} SweepScreen;

/* Takes plan and results over. False: no run has a number to show. */
bool sweep_screen_open(SweepScreen *cloud, SweepPlan *plan, SweepResults *results);
void sweep_screen_close(SweepScreen *cloud);
void sweep_screen_resize(SweepScreen *cloud, float width, float height, bool projector);
/* The one nearest to a point, if it is near; else the chosen one stays, and false. */
bool sweep_screen_point(SweepScreen *cloud, Point at);
/* Only what lies between the two points counts in the table; nothing between them: all. */
void sweep_screen_choose_range(SweepScreen *cloud, Point a, Point b);
/* The values of a row that count, sorted. */
const double *sweep_screen_values(const SweepScreen *cloud, uint32_t row, uint32_t *count);
/* Shows what another one showed: measure, run, colours, size. */
void sweep_screen_follow(SweepScreen *cloud, const SweepScreen *before);
/* The next one by value, or the one before; the next one that did not hold; another measure. */
void sweep_screen_step(SweepScreen *cloud, int direction);
void sweep_screen_next_failed(SweepScreen *cloud);
void sweep_screen_next_measure(SweepScreen *cloud);
void sweep_screen_choose_measure(SweepScreen *cloud, uint32_t measure);
/* "slotscope run x.lua --seed 417 --set T=5s" */
void sweep_screen_command(const SweepScreen *cloud, Text *out);
Rect sweep_screen_card(
    const SweepScreen *cloud); /* the card about the chosen run: no hill under it */
float sweep_screen_x(const SweepScreen *cloud, double value); /* on the scale */

void sweep_screen_frame(SweepScreen *cloud,
                        const TextMetrics *metrics); /* draw.c: into cloud->list */

#endif
