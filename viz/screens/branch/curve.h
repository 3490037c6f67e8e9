/* curve.h -- the point of no return: how likely an end was by each moment of a run, and where that jumped
 * (docs/internals/view.md §21).
 *
 *   curve.c       the run and its steps, in words; which one is chosen
 *   curve_draw.c  the curve, the steps, and below them the run on the same scale */
#ifndef SCREENS_BRANCH_CURVE_H
#define SCREENS_BRANCH_CURVE_H

#include "sim/analysis/branch/odds_file.h"
#include "viz/scene/scene.h"
#include "viz/ui/ui.h"

enum { /* what can be clicked */
       CURVE_OPEN = 1,
       CURVE_WITHOUT,
       CURVE_SMALLER,
       CURVE_STEP /* argument: which one */
};

#define CURVE_LANES 4u

typedef struct CurveStep {
    SimTime time;
    uint64_t record;
    uint32_t from, to; /* percent, before and after */
    char what[120];    /* "n1 is killed (kill -9)" */
    char after[120];   /* what led to it; "" */
    bool is_fault;     /* it came from outside, and the run can be played without it */
} CurveStep;

typedef struct Curve {
    OddsFile file;
    Trace *trace;
    Model model; /* at the chosen step */
    RunIndex index;
    ARRAY_OF(CurveStep) steps; /* the largest first */
    uint32_t chosen;           /* of them */
    SimTime end;
    Lane lanes[CURVE_LANES];
    uint32_t lane_count;
    float width, height;
    bool projector;
    ThemeName theme;
    Point mouse; /* outside: far away */
    char message[600];
    DrawList list;
    HitList hits;
    bool dirty;
} Curve;

/* Takes both over. */
void curve_open(Curve *curve, OddsFile *file, Trace *trace);
void curve_close(Curve *curve);
void curve_resize(Curve *curve, float width, float height, bool projector);
void curve_step(Curve *curve, int direction); /* to the next one in time */
void curve_choose(Curve *curve, uint32_t step);
const CurveStep *curve_chosen(const Curve *curve); /* NULL: the share never jumps */
/* "slotscope run x.lua --seed 88" */
void curve_command(const Curve *curve, Text *out);
void curve_frame(Curve *curve, const TextMetrics *metrics);

/* --- for curve_draw.c --- */

uint32_t curve_percent(const Curve *curve, uint32_t moment);

#endif
