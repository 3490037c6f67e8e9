/* figure_bench.h -- These functions give tests the stills of figures, from a script that a Bench (app_bench.h) has
 * opened. Each result is valid until the next call. */
#ifndef TESTS_FIGURE_BENCH_H
#define TESTS_FIGURE_BENCH_H

#include "tests/viz/app_bench.h"

/* The final still of a beat, counted from 1. */
const Diagram *still_of_beat(Bench *bench, uint32_t beat);
/* Draws a figure of all hosts at `time`, outside a lesson. What happened in the last second counts as new. */
const Diagram *still_at(Bench *bench, FigureKind kind, SimTime time);
const Diagram *still_in(Bench *bench, FigureKind kind, SimTime time, Rect area);

uint32_t still_count(const Diagram *still, ObjectKind kind);
bool still_has_text(const Diagram *still, const char *part);

#endif
