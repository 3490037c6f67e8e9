/* test_readable.c -- every lesson on every usual screen: no text is too small, none is cut though
 * there is room, none lies on another or under a shape.
 *
 * Looks at whole frames at many moments, from the first to the last of a run. */
#include "tests/support/depth.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/panels/timeline/timeline.h"

#include "viz/ui/rect.h"
#include "viz/ui/type.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <stdio.h>
#include <string.h>

void test_readable_suite(void);

#define MOMENTS test_depth(10, 30) /* of a run */

typedef struct Screen {
    int width, height;
    float scale; /* 0: the natural one; else by F9 */
} Screen;

/* The last ones are not for many nodes. */
static const Screen screens[] = {{1920, 1080, 0}, {1280, 720, 0},     {1024, 768, 0},
                                 {3840, 2160, 0}, {1920, 1080, 1.5f}, {1280, 720, 1},
                                 {1600, 900, 0},  {1600, 900, 1.5f}};
#define SCREENS_FOR_MANY 6u

static void look_at(App *app, const char *name, const Screen *screen)
{
    int width = screen->width, height = screen->height;
    float scale = screen->scale > 0 ? screen->scale : app_natural_scale(width, height);
    char row[160];
    TextMetrics metrics = draw_metrics_plain();
    app_resize(app, width, height, scale);
    question_settle(app);
    app_frame(app, &metrics);
    snprintf(row, sizeof(row), "%s at %.3f s, %dx%d at %.2g", name, (double)app->time / 1e9, width,
             height, (double)scale);
    Layout layout = app_layout(app);
    bool is_projector = app->ui.projector && app->ui.scale >= 1.25f;
    Legible frame = {.row = row,
                     .list = &app->list,
                     .metrics = &metrics,
                     .size_least = type_least(is_projector),
                     .may_cut = layout.timeline};
    float left, right; /* a bar is as short as what it tells of, the names of lanes are whole */
    scene_timeline_span(&layout, &app->ui, &left, &right);
    frame.may_cut.x = left;
    /* The Inspector's values need a dock as wide as on the usual screen. */
    if (layout.full && width < 1920) frame.may_leave = layout.dock;
    CU_ASSERT_EQUAL(legible_small(&frame), 0);
    CU_ASSERT_EQUAL(legible_cut(&frame), 0);
    CU_ASSERT_EQUAL(legible_covered(&frame), 0);
}

static void look_through(const char *path, size_t screen_count, Lens lens)
{
    static const AppOptions options = {.source.seed = 1};
    App app;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(app_open(&app, path, &options, &err));
    SimTime end = source_reach(&app.source, SIM_TIME_MAX);
    app.ui.paused = true;
    app.ui.lens = lens;
    for (uint32_t i = 0; i <= MOMENTS; i++) {
        play_jump(&app, end * i / MOMENTS);
        app.ui.message[0] = '\0';
        for (size_t k = 0; k < screen_count; k++) look_at(&app, path, &screens[k]);
    }
    app_close(&app);
}

static void look_through_all(const char *pattern, size_t screen_count)
{
    glob_t files;
    CU_ASSERT_EQUAL_FATAL(glob(pattern, 0, NULL, &files), 0);
    for (size_t i = 0; i < files.gl_pathc; i++) {
        if (!test_skips_scenario(files.gl_pathv[i]))
            look_through(files.gl_pathv[i], screen_count, LENS_TRUTH);
    }
    globfree(&files);
}

static void lessons_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/lessons/*.lua", ARRAY_LENGTH(screens));
}

static void incidents_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/incidents/*.lua", ARRAY_LENGTH(screens));
}

static void sixty_nodes_can_be_read_on_every_screen(void)
{
    look_through_all("scenarios/drills/zones-60.lua", SCREENS_FOR_MANY);
}

static void narrow_zones_and_slots_that_move_can_be_read(void)
{
    look_through_all("tests/scenarios/scripts/good/zones.lua", ARRAY_LENGTH(screens));
    look_through_all("tests/scenarios/scripts/good/network.lua", ARRAY_LENGTH(screens));
    look_through_all("tests/scenarios/scripts/good/moves.lua", ARRAY_LENGTH(screens));
}

static void operations_in_steps_can_be_read(void)
{
    look_through_all("tests/scenarios/scripts/good/restart_and_scale.lua", ARRAY_LENGTH(screens));
    look_through_all("scenarios/drills/upgrade.lua", ARRAY_LENGTH(screens));
}

/* The same runs by the slot map of a client: before it has one, while it is old, and afterwards. */
static void the_view_of_a_client_can_be_read(void)
{
    static const char *const paths[] = {
        "scenarios/lessons/07-smart-clients.lua", "tests/viz/scenarios/split-brain.lua",
        "tests/viz/scenarios/slot-migration.lua", "tests/viz/scenarios/interrupted-migration.lua"};
    for (size_t i = 0; i < ARRAY_LENGTH(paths); i++)
        look_through(paths[i], ARRAY_LENGTH(screens), LENS_CLIENT);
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

static float thinnest_line(const DrawList *list)
{
    float least = 1e6f;
    for (uint32_t i = 0; i < list->items.count; i++) {
        const Stroke *stroke = &list->items.items[i].stroke;
        bool is_line = stroke->width > 0 && (stroke->color & 0xFF) != 0;
        if (is_line && stroke->width < least) least = stroke->width;
    }
    return least;
}

/* In a lit room thin lines vanish: F9 makes them thicker, not only the type larger. */
static void larger_type_has_thicker_lines(void)
{
    Bench bench;
    bench_open_at(&bench, cut_script, 5 * SIM_SEC);
    float before = thinnest_line(&bench.app.list);

    app_resize(&bench.app, 1920, 1080, app_next_scale(1920, 1080, 1));
    frame(&bench);

    CU_ASSERT_TRUE(thinnest_line(&bench.app.list) >= 1.7f * before);
    bench_close(&bench);
}

static void a_small_stage_shows_a_large_partition(void)
{
    static const Screen small[] = {{1280, 720, 0}, {1024, 768, 0}};
    AppOptions options = {.source.seed = 1, .source.setting_count = 2};
    App app = {0};
    Error err = {{0}};
    options.source.settings[0] = (ScriptSetting){"primaries", "100"};
    options.source.settings[1] = (ScriptSetting){"zones", "4"};
    CU_ASSERT_TRUE_FATAL(source_open_script(&app.source, "cut.lua", cut_script,
                                            sizeof(cut_script) - 1, &options.source, &err));
    app_start(&app, &options);
    play_jump(&app, source_reach(&app.source, 8 * SIM_SEC));
    for (size_t i = 0; i < ARRAY_LENGTH(small); i++) {
        look_at(&app, "cut.lua", &small[i]);
        CU_ASSERT_PTR_NOT_NULL(diagram_find(&app.plan.still, OBJECT_PARTITION, HOST_NONE, NULL));
        CU_ASSERT(still_has_text(&app.plan.still, "cut off"));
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
    CU_add_test(suite, "a large partition", a_small_stage_shows_a_large_partition);
    CU_add_test(suite, "thicker lines", larger_type_has_thicker_lines);
}
