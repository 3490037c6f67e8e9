/* test_clients_view.c -- where clients stand on the stage, and what the Requests tab lists of them. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/story.h"
#include "viz/panels/dock/dock.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_clients_view_suite(void);

static Story served(uint32_t nodes)
{
    Story story = story_open(nodes, 5000);
    story_three_primaries(&story);
    for (uint32_t i = 3; i < nodes; i++) story_replica(&story, (NodeId)i, (NodeId)(i % 3));
    story_states(&story, STATE_OK);
    return story;
}

/* After a second a client asks a node of this cluster. */
static HostId shop_asks(Story *story, HostId to, const char *command, const char *reply)
{
    story_at(story, 1000);
    HostId shop = story_client(story, "shop", "");
    story_request(story, shop, to, command, reply);
    return shop;
}

/* A client has no table of its own: there is no view as it believes. */
static void client_has_no_belief_to_look_through(void)
{
    Story story = served(6);
    StoryView view;
    HostId shop = story_client(&story, "shop", "");
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.selected = shop;
    view.ui.lens = LENS_NODE;
    story_view_stage(&view, 0);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, " sees it"), 0);
    CU_ASSERT_EQUAL(still_count(&view.screen.figure.still, OBJECT_NODE), 6);
    story_view_close(&view);
    story_close(&story);
}

/* Boxes stand on the stage, cover no node and no other box; clicking one finds it. */
static void boxes_cover_nothing_in_any_form(void)
{
    static const struct {
        uint32_t nodes;
        float width, height;
    } rows[] = {{6, 1920, 1080}, {12, 1920, 1080}, {60, 1920, 1080}, {300, 1920, 1080},
                {6, 853, 480},   {60, 853, 480},   {300, 853, 480}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = story_open_plain(rows[i].nodes, 5000);
        StoryView view;
        for (int k = 0; k < 4; k++) story_client(&story, "shop", "");
        story_view_open(&view, story.trace, rows[i].width, rows[i].height);
        story_view_frame(&view, 0);
        const HitList *hits = &view.lesson.surface.hits;
        Rect stage = transform_rect(view.screen.to_window, view.screen.stage);
        for (uint32_t client = rows[i].nodes; client < rows[i].nodes + 4; client++) {
            const Hit *box = hit_find(hits, RUN_SELECT, client);
            CU_ASSERT_PTR_NOT_NULL_FATAL(box);
            CU_ASSERT(rect_contains(stage, (Point){box->rect.x, box->rect.y}) &&
                      rect_contains(stage, (Point){rect_right(box->rect), rect_bottom(box->rect)}));
            for (uint32_t k = 0; k < hits->items.count; k++)
                CU_ASSERT(&hits->items.items[k] == box ||
                          !rect_meets(box->rect, hits->items.items[k].rect));
        }
        story_view_close(&view);
        story_close(&story);
    }
}

/* The console of a client shows what it asked; that of a node who asked. */
static void console_shows_the_talk_from_both_sides(void)
{
    Story story = served(3);
    StoryView view;
    HostId shop = shop_asks(&story, 1, "GET a", "-MOVED 15495 10.0.0.3:6379");
    story_request(&story, shop, 2, "GET a", "$blue");
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.selected = shop;
    story_view_tab(&view, DOCK_COMMANDS, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"shop at n2>\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"MOVED 15495 10.0.0.3:6379\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"\"blue\"\""), 1);

    view.ui.selected = 2;
    story_view_tab(&view, DOCK_COMMANDS, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"shop at n3>\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "MOVED"), 0);
    story_view_close(&view);
    story_close(&story);
}

/* A client that was there before a node stands above all nodes, as the others do, and no node makes room
 * for it. */
static void clients_have_no_seat_among_nodes(void)
{
    static const char script[] = "local c = cluster { primaries = 3, formed = true }\n"
                                 "%s"
                                 "c:add_node(node { name = 'late' })\n"
                                 "%s"
                                 "wait '5s'\n";
    static const char clients[] = "client { name = 'a' } client { name = 'b' }\n";
    static const struct {
        int width, height;
        float scale;
    } sizes[] = {{1920, 1080, 1}, {1280, 720, 1.5f}};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        Bench first, last;
        char before[400], after[400];
        snprintf(before, sizeof(before), script, clients, "");
        snprintf(after, sizeof(after), script, "", clients);
        bench_open(&first, before);
        bench_open(&last, after);
        app_resize(&first.app, sizes[i].width, sizes[i].height, sizes[i].scale);
        app_resize(&last.app, sizes[i].width, sizes[i].height, sizes[i].scale);
        go(&first, 4 * SIM_SEC);
        go(&last, 4 * SIM_SEC);

        static const HostId same[][2] = {{0, 0}, {1, 1}, {2, 2}, {5, 3}, {3, 4}, {4, 5}};
        for (size_t k = 0; k < ARRAY_LENGTH(same); k++) {
            Point a = place(&first, same[k][0]), b = place(&last, same[k][1]);
            CU_ASSERT_DOUBLE_EQUAL(a.x, b.x, 0.01);
            CU_ASSERT_DOUBLE_EQUAL(a.y, b.y, 0.01);
        }
        CU_ASSERT_TRUE(place(&first, 3).y < place(&first, 5).y);
        bench_close(&first);
        bench_close(&last);
    }
}

void test_clients_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("clients: view", NULL, NULL);
    CU_add_test(suite, "no belief of a client", client_has_no_belief_to_look_through);
    CU_add_test(suite, "boxes cover nothing", boxes_cover_nothing_in_any_form);
    CU_add_test(suite, "no seat among nodes", clients_have_no_seat_among_nodes);
    CU_add_test(suite, "console", console_shows_the_talk_from_both_sides);
}
