/* played.h -- runs that have been played, each with a screen of 1920x1080 to look at it on. */
#ifndef TESTS_PLAYED_H
#define TESTS_PLAYED_H

#include "tests/support/fixture.h"
#include "tests/support/script_run.h"
#include "tests/viz/story.h"

/* A script, run to its end with seed 1; the view stands there. */
typedef struct ScriptView {
    ScriptRun run;
    StoryView view;
} ScriptView;

void script_view_open(ScriptView *played, const char *script);
/* The same as the app shows it: the dock follows the run, and the timeline spans all of it. */
void script_view_follow(ScriptView *played, const char *script);
void script_view_close(ScriptView *played);

/* Three primaries with a replica each, created and agreed; the run can go on. */
typedef struct ClusterView {
    Fixture fixture;
    StoryView view;
} ClusterView;

void cluster_view_open(ClusterView *played);
void cluster_view_close(ClusterView *played);
/* As it is now. */
void cluster_view_draw(ClusterView *played, ScenePanel *panel);

#endif
