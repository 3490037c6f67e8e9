/* view_run.h -- These helpers give the tests of the panels a run with a failover and a screen on which to draw it, and
 * check that texts do not overlap. */
#ifndef TESTS_VIEW_RUN_H
#define TESTS_VIEW_RUN_H

#include "tests/support/fixture.h"
#include "viz/scene/scene.h"

typedef struct ViewRun {
    Fixture fixture;
    SimTime killed; /* when the first primary died */
    Model model;
    DrawList list;
    TextMetrics metrics;
    UiState ui;
} ViewRun;

/* Runs a cluster with `replicas` replicas per primary, and kills the first primary. The model is at the end, 8 s later,
 * when a successor serves. The screen is 1920x1080 and dark, and shows the truth rather than one node's beliefs. */
void view_run_open(ViewRun *run, uint32_t primaries, uint32_t replicas);
void view_run_close(ViewRun *run);

/* How many pairs of texts in the list cover each other; the first one is printed. */
uint32_t texts_overlapping(const DrawList *list, const TextMetrics *metrics, const char *row);
/* How many texts reach out of the rect. */
uint32_t texts_outside(const DrawList *list, const TextMetrics *metrics, Rect rect,
                       const char *row);

#endif
