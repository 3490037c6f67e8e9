/* curve.h -- A Curve is the screen of `slotscope odds`. It shows how likely an outcome was at each moment of a run, and
 * the steps at which that probability jumped, so that the user finds the point of no return.
 *
 * The curve is not smoothed, because its jumps mark the events that decided the outcome. */
#ifndef SCREENS_ODDS_CURVE_H
#define SCREENS_ODDS_CURVE_H

#include "sim/analysis/branch/odds_file.h"
#include "sim/world/injection.h"
#include "viz/scene/scene.h"
#include "viz/screens/results/page.h"

enum {
    CURVE_WITHOUT =
        RESULTS_ACTION_END, /* opens the run beside a branch without the selected fault */
    CURVE_SHRINK,
    CURVE_CHOOSE /* argument: an index into Curve.steps */
};

#define CURVE_LANES 3u

typedef struct LaneSpan {
    SimTime from, to;
    char text[96];
    bool danger;
    uint16_t shard; /* the shard whose colour the bar has; SHARD_NONE for a neutral colour */
} LaneSpan;

typedef struct Lane { /* a row of the run below the curve */
    char label[24];
    ARRAY_OF(LaneSpan) spans; /* sorted by time */
} Lane;

typedef struct CurveStep {
    SimTime time;
    uint64_t record;
    uint32_t from, to; /* the outcome's probability in percent, before and after the event */
    char what[120];    /* the event, such as "n1 is killed (kill -9)" */
    char cause[120];   /* what led to the event; may be "" */
    /* Its `fault` is NULL unless the event was injected, so that the run can be replayed without it. */
    FaultInjection injection;
} CurveStep;

typedef struct Curve {
    OddsFile file;
    Trace *trace;
    Model model; /* the cluster at the end of the run */
    RunIndex index;
    ARRAY_OF(CurveStep) steps; /* events that changed the outcome's odds, largest change first */
    uint32_t chosen;           /* the index of the event that the user has selected */
    SimTime end;
    Lane lanes[CURVE_LANES];
    uint32_t lane_count;
    Text shrink; /* the command that reduces the run to what the outcome needs */
} Curve;

/* Opens the screen, and takes ownership of `file` and `trace`. */
void curve_open(Curve *curve, OddsFile *file, Trace *trace, const char *trace_path);
void curve_close(Curve *curve);
void curve_step(Curve *curve, int direction);      /* selects the next or previous event */
const CurveStep *curve_chosen(const Curve *curve); /* the selected event; NULL if none */
/* Appends the command that repeats the run, such as "slotscope run x.lua --seed 88". */
void curve_command(const Curve *curve, Text *out);
uint32_t curve_percent(const Curve *curve, uint32_t moment);
void curve_frame(const Curve *curve, ResultsPage *page);

#endif
