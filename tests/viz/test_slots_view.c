/* test_slots_view.c -- the Slots tab: where a slot lies, who it belongs to, and how it looks. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "tests/viz/played.h"
#include "tests/viz/view_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>

void test_slots_view_suite(void);

#define KILLED ((SimTime)2 * SIM_SEC)
#define END    ((SimTime)10 * SIM_SEC)

static const Point windows[] = {{1920, 1080}, {1600, 900}, {1280, 720}, {960, 600}};
static ScriptView play;
static StoryView *const view = &play.view;

static void open_crash(uint32_t primaries, uint32_t replicas)
{
    char script[200];
    snprintf(
        script, sizeof(script),
        "local c = cluster { primaries = %u, replicas = %u, node_timeout = '2s', formed = true }\n"
        "wait '2s' c.n1:kill() wait '8s'",
        primaries, replicas);
    script_view_open(&play, script);
}

static void draw_in(Point window)
{
    view->ui.width = window.x;
    view->ui.height = window.y;
    story_view_tab(view, DOCK_SLOTS, END);
}

static const DrawItem *cells_of(const DrawList *list)
{
    uint32_t at = 0;
    while (at < list->items.count && list->items.items[at].kind != DRAW_CELLS) at++;
    CU_ASSERT_FATAL(at < list->items.count);
    return &list->items.items[at];
}

static Color color_at(SimTime time, uint32_t slot)
{
    story_view_tab(view, DOCK_SLOTS, time);
    return view->list.colors.items[cells_of(&view->list)->first + slot];
}

static void slot_at_finds_what_is_drawn(void)
{
    open_crash(3, 1);
    for (size_t i = 0; i < ARRAY_LENGTH(windows); i++) {
        draw_in(windows[i]);
        story_view_frame(view, END);
        Rect map = cells_of(&view->list)->rect;
        float cell = map.w / 128;
        for (int slot = 0; slot < (int)SLOT_COUNT; slot += 7) {
            int row = slot / 128;
            Point at = {map.x + cell * ((float)(slot % 128) + 0.5F),
                        map.y + cell * ((float)row + 0.5F)};
            CU_ASSERT_EQUAL_FATAL(run_screen_slot_at(&view->screen, at), slot);
        }
        Point outside[] = {
            {map.x - 1, map.y + 5}, {map.x + 5, map.y - 1}, {map.x + map.w + 1, map.y + 5}};
        for (size_t k = 0; k < ARRAY_LENGTH(outside); k++)
            CU_ASSERT_EQUAL(run_screen_slot_at(&view->screen, outside[k]), -1);
    }
    script_view_close(&play);
}

static void shard_keeps_its_hue_through_a_failover(void)
{
    const Theme *theme = theme_get(THEME_DARK);
    open_crash(3, 1);
    CU_ASSERT_EQUAL(color_at(KILLED - SIM_MS, 0), theme->shard[0]);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, "\"n1: 5,461 slots\""), 1);
    CU_ASSERT_EQUAL(color_at(KILLED + SIM_MS, 0), theme->danger);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, "\"n1: 5,461 slots, down\""), 1);
    CU_ASSERT_EQUAL(color_at(END, 0), theme->shard[0]);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, "\"n1: "), 0);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, " slots\""), 3);
    script_view_close(&play);
}

static void contested_slots_show_both_owners(void)
{
    uint32_t striped = 0;
    script_view_open(&play,
                     "local c = cluster { primaries = 3, replicas = 1, formed = true }\n"
                     "wait '3s' isolate(c.n1) c.n5:call 'CLUSTER FAILOVER TAKEOVER' wait '1s'");
    for (uint32_t slot = 0; slot < 4; slot++)
        striped += color_at(4 * SIM_SEC, slot) == theme_get(THEME_DARK)->danger;
    CU_ASSERT_EQUAL(striped, 2);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, " slots: both n5 and n1\""), 1);
    script_view_close(&play);
}

static void neighbours_differ_when_shards_have_no_hues(void)
{
    open_crash(12, 0);
    for (uint32_t shard = 1; shard < 12; shard++) {
        uint32_t border = shard * SLOT_COUNT / 12;
        CU_ASSERT_NOT_EQUAL(color_at(SIM_SEC, border - 10), color_at(SIM_SEC, border + 10));
    }
    script_view_close(&play);
}

/* n2 does not know yet that n1 is down. */
static void one_nodes_map_is_what_it_believes(void)
{
    open_crash(3, 1);
    view->ui.lens = LENS_NODE;
    view->ui.selected = 1;
    CU_ASSERT_EQUAL(color_at(KILLED + SIM_MS, 0), theme_get(THEME_DARK)->shard[0]);
    CU_ASSERT_EQUAL(draw_occurs(&view->list, "\"n1: 5,461 slots\""), 1);
    script_view_close(&play);
}

static void words_never_lie_on_each_other(void)
{
    static const uint32_t primaries[] = {3, 12, 40};
    for (size_t i = 0; i < ARRAY_LENGTH(primaries); i++) {
        open_crash(primaries[i], i == 0);
        view->ui.selected = 1;
        for (size_t k = 0; k < 2 * ARRAY_LENGTH(windows); k++) {
            view->ui.lens = k % 2 ? LENS_NODE : LENS_TRUTH;
            draw_in(windows[k / 2]);
            Rect tab = {0, 0, view->screen.canvas.size.x, view->screen.canvas.size.y};
            CU_ASSERT_EQUAL(texts_overlapping(&view->list, &view->metrics, "slots"), 0);
            CU_ASSERT_EQUAL(texts_outside(&view->list, &view->metrics, tab, "slots"), 0);
            CU_ASSERT_EQUAL(legible_cut(&(Legible){
                                .row = "slots", .list = &view->list, .metrics = &view->metrics}),
                            0);
        }
        script_view_close(&play);
    }
}

void test_slots_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("scene: slot map", NULL, NULL);
    CU_ADD_TEST(suite, slot_at_finds_what_is_drawn);
    CU_ADD_TEST(suite, shard_keeps_its_hue_through_a_failover);
    CU_ADD_TEST(suite, contested_slots_show_both_owners);
    CU_ADD_TEST(suite, neighbours_differ_when_shards_have_no_hues);
    CU_ADD_TEST(suite, one_nodes_map_is_what_it_believes);
    CU_ADD_TEST(suite, words_never_lie_on_each_other);
}
