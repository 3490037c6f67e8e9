/* played.h -- These helpers pair a simulated run with a screen of 1920x1080, on which tests draw its panels. */
#ifndef TESTS_PLAYED_H
#define TESTS_PLAYED_H

#include "tests/support/fixture.h"
#include "tests/support/script_run.h"
#include "tests/viz/story.h"

/* A script that has run to its end with seed 1, and a view of its last moment. */
typedef struct ScriptView {
    ScriptRun run;
    StoryView view;
} ScriptView;

void script_view_open(ScriptView *played, const char *script);
/* Opens the script with a timeline that spans all of the run. */
void script_view_follow(ScriptView *played, const char *script);
void script_view_close(ScriptView *played);

/* A converged cluster of three primaries with a replica each, which can run on, and a view of it. */
typedef struct ClusterView {
    Fixture fixture;
    StoryView view;
} ClusterView;

void cluster_view_open(ClusterView *played);
void cluster_view_close(ClusterView *played);
/* Draws the tab at the simulator's current time. */
void cluster_view_draw(ClusterView *played, DockTab tab);

#endif
