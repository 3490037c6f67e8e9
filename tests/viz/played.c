/* played.c -- see played.h. */
#include "tests/viz/played.h"

#include <CUnit/CUnit.h>

void script_view_open(ScriptView *played, const char *script)
{
    played->run = script_run_whole(script, 1);
    story_view_open(&played->view, sim_trace(script_sim(played->run.script)), 1920, 1080);
    played->view.ui.speed_permille = 1000;
    story_view_seek(&played->view, trace_end(played->view.trace));
}

void script_view_follow(ScriptView *played, const char *script)
{
    script_view_open(played, script);
    played->view.ui.known_to = trace_end(played->view.trace);
}

void script_view_close(ScriptView *played)
{
    story_view_close(&played->view);
    script_run_close(&played->run);
}

void cluster_view_open(ClusterView *played)
{
    FixtureConfig config = fixture_config(7, 3, 1, 2000);
    played->fixture = fixture_open(&config);
    fixture_create(&played->fixture, 60 * SIM_SEC);
    story_view_open(&played->view, sim_trace(played->fixture.sim), 1920, 1080);
}

void cluster_view_close(ClusterView *played)
{
    story_view_close(&played->view);
    fixture_close(&played->fixture);
}

void cluster_view_draw(ClusterView *played, DockTab tab)
{
    story_view_tab(&played->view, tab, sim_now(played->fixture.sim));
}
