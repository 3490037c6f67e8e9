/* test_readable.c -- every lesson on every usual screen: no text is too small, none is cut though
 * there is room, none lies on another or under a shape.
 *
 * Looks at whole frames at many moments, from the first to the last of a run. */
#include "tests/support/depth.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"

#include "viz/ui/rect.h"
#include "viz/ui/type.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_readable_suite(void);

#define MOMENTS test_depth(10, 30) /* of a run */

typedef struct Display {
    int width, height;
    bool has_panel;
} Display;

/* The screen is scaled to the window, so other sizes have the same layout. */
static const Display screens[] = {{1280, 720, false}, {1920, 1080, true}};

static void look_at(App *app, const char *name, const Display *screen)
{
    int width = screen->width, height = screen->height;
    float scale = app_natural_scale(width, height);
    char row[160];
    TextMetrics metrics = draw_metrics_plain();
    app_resize(app, width, height, scale);
    app->ui.has_panel = screen->has_panel;
    app_frame(app, &metrics);
    snprintf(row, sizeof(row), "%s at %.3f s, %dx%d at %.2g", name, (double)app->time / 1e9, width,
             height, (double)scale);
    /* The whole screen is scaled to the window. */
    Legible frame = {.row = row,
                     .list = &app->list,
                     .metrics = &metrics,
                     .size_least = type_least(false) * app->run.screen.to_window.scale};
    CU_ASSERT_EQUAL(legible_small(&frame), 0);
    CU_ASSERT_EQUAL(legible_cut(&frame), 0);
    CU_ASSERT_EQUAL(legible_covered(&frame), 0);
}

static void look_through(const char *path, Lens lens)
{
    static const AppOptions options = {.source.seed = 1};
    App app;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(app_open(&app, path, &options, &err));
    SimTime end = source_reach(&app.source, SIM_TIME_MAX);
    run_open(&app);
    run_complete(&app);
    app.ui.paused = app.shell->is_still = true;
    app.ui.lens = lens;
    for (uint32_t i = 0; i <= MOMENTS; i++) {
        run_seek(&app, end * i / MOMENTS);
        app.ui.dock = i % 2 ? DOCK_SLOTS : DOCK_INSPECTOR;
        for (size_t k = 0; k < ARRAY_LENGTH(screens); k++) look_at(&app, path, &screens[k]);
    }
    app_close(&app);
}

static void look_through_all(const char *pattern)
{
    glob_t files;
    CU_ASSERT_EQUAL_FATAL(glob(pattern, 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        if (!test_skips_scenario(files.gl_pathv[i])) look_through(files.gl_pathv[i], LENS_TRUTH);
    }
    globfree(&files);
}

static void lessons_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/lessons/*.lua");
}

static void incidents_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/incidents/*.lua");
}

static void sixty_nodes_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/drills/zones-60.lua");
}

static void narrow_zones_and_slots_that_move_can_be_read(void)
{
    look_through_all("tests/scenarios/scripts/good/zones.lua");
    look_through_all("tests/scenarios/scripts/good/network.lua");
    look_through_all("tests/scenarios/scripts/good/moves.lua");
}

static void operations_in_steps_can_be_read(void)
{
    look_through_all("tests/scenarios/scripts/good/restart_and_scale.lua");
    look_through_all("scenarios/drills/upgrade.lua");
}

/* The same runs by the slot map of a client: before it has one, while it is old, and afterwards. */
static void the_view_of_a_client_can_be_read(void)
{
    static const char *const paths[] = {
        "scenarios/lessons/07-smart-clients.lua", "tests/viz/scenarios/split-brain.lua",
        "tests/viz/scenarios/slot-migration.lua", "tests/viz/scenarios/interrupted-migration.lua"};
    for (size_t i = 0; i < ARRAY_LENGTH(paths); i++) {
        if (!test_skips_scenario(paths[i])) look_through(paths[i], LENS_CLIENT);
    }
}

/* ---- after a cut ---- */

static const char cut_script[] =
    "title 'Cut'\n"
    "local c = cluster { primaries = setting('primaries', 3), replicas = 1,\n"
    "                    zones = setting('zones', 2), node_timeout = '2s', formed = true }\n"
    "wait '1s'\n"
    "local some = {}\n"
    "for _, each in ipairs(c.nodes) do\n"
    "  if each.zone == c.nodes[1].zone then some[#some + 1] = each end\n"
    "end\n"
    "isolate(some)\n"
    "wait '20s'\n";

/* ---- lines ---- */

static void a_small_stage_shows_a_large_partition(void)
{
    static const Display small[] = {{1280, 720, false}, {1024, 768, true}};
    AppOptions options = {.source.seed = 1, .source.setting_count = 2};
    App app = {0};
    Error err = {{0}};
    options.source.settings[0] = (ScriptSetting){"primaries", "100"};
    options.source.settings[1] = (ScriptSetting){"zones", "4"};
    CU_ASSERT_TRUE_FATAL(source_open_script(&app.source, "cut.lua", cut_script,
                                            sizeof(cut_script) - 1, &options.source, &err));
    app_start(&app, &options);
    run_open(&app);
    play_jump(&app, source_reach(&app.source, 8 * SIM_SEC));
    for (size_t i = 0; i < ARRAY_LENGTH(small); i++) {
        look_at(&app, "cut.lua", &small[i]);
        CU_ASSERT_PTR_NOT_NULL(diagram_find(app_still(&app), OBJECT_PARTITION, HOST_NONE, NULL));
        CU_ASSERT(still_has_text(app_still(&app), "cut off"));
    }
    app_close(&app);
}

void test_readable_suite(void)
{
    CU_pSuite suite = CU_add_suite("readable", NULL, NULL);
    CU_add_test(suite, "the view of a client", the_view_of_a_client_can_be_read);
    CU_add_test(suite, "lessons", lessons_can_be_read_on_every_screen);
    CU_add_test(suite, "incidents", incidents_can_be_read_on_every_screen);
    CU_add_test(suite, "sixty nodes", sixty_nodes_can_be_read_on_every_screen);
    CU_add_test(suite, "zones and moves", narrow_zones_and_slots_that_move_can_be_read);
    CU_add_test(suite, "operations in steps", operations_in_steps_can_be_read);
    if (test_selects_scenario()) return;
    CU_add_test(suite, "a large partition", a_small_stage_shows_a_large_partition);
}
