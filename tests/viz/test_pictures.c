/* test_pictures.c -- pictures of a script on the stage: what they say is computed by the view. */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/story.h"
#include "viz/panels/pictures/pictures.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_pictures_suite(void);

static const char script[] =
    "title 'Try'\n"
    "local c = cluster { primaries = 3, formed = true }\n"
    "picture.key { 'foo', '{foo}:1', upto = 'number' }\n"
    "wait '10s'\n"
    "picture.key 'foo'\n"
    "wait '10s'\n"
    "picture.boxes { keys = 'user:{1..100}', servers = { 'a', 'b' } }\n"
    "wait '10s'\n"
    "picture.boxes { keys = 'user:{1..100}', servers = { 'a', 'b', 'd' }, "
    "filled = 2, misses = true }\n"
    "wait '10s'\n"
    "picture.boxes { keys = 'user:{1..100}', servers = { 'n1', 'n2', 'n3' }, "
    "slots = true }\n"
    "wait '10s'\n"
    "picture.bars { title = 'Sums', unit = 'keys', { 'n1', 7 }, { 'x', 14 } }\n"
    "wait '10s'\n"
    "picture.none()\n"
    "wait '10s'\n"
    "local shop = c:client { name = 'shop', rate = 10 }\n"
    "wait '1s'\n"
    "c:move_slot(0, c.n2)\n"
    "picture.maps { shop, { 'mine', 'some words', { [0] = c.n1, [1] = c.n1 } } }\n"
    "wait '10s'\n";

static uint32_t shown(Bench *bench, SimTime time, const char *words)
{
    go(bench, time);
    return draw_occurs(&bench->app.list, words);
}

static void key_to_owner(void)
{
    Bench bench;
    bench_open(&bench, script);
    CU_ASSERT_EQUAL(shown(&bench, 5 * SIM_SEC, "\"44950\""), 2); /* only the tag is hashed */
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"12182\""), 0);
    CU_ASSERT_EQUAL(shown(&bench, 15 * SIM_SEC, "\"12182\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"slot 12182\""), 1);
    run_show_panel(&bench.app, DOCK_SLOTS);
    CU_ASSERT_EQUAL(shown(&bench, 15 * SIM_SEC, "\"foo: slot 12182\""), 1);
    bench_close(&bench);
}

/* user:1 ... user:100: their CRC16 was divided by hand, in Python. */
static void keys_in_boxes(void)
{
    Bench bench;
    bench_open(&bench, script);
    CU_ASSERT_EQUAL(shown(&bench, 25 * SIM_SEC, "\"51 keys\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"49 keys\""), 1);
    CU_ASSERT_EQUAL(shown(&bench, 35 * SIM_SEC, "\"32 not found\""), 2); /* of each */
    CU_ASSERT_EQUAL(shown(&bench, 45 * SIM_SEC, "\"28\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"35\""), 1);
    bench_close(&bench);
}

/* A picture hides the nodes, for the mouse too; a node's view and the next picture bring them back. */
static void nodes_come_back(void)
{
    Bench bench;
    bench_open(&bench, script);
    CU_ASSERT_EQUAL(shown(&bench, 55 * SIM_SEC, "\"14 keys\""), 1);
    CU_ASSERT_EQUAL(still_count(app_still(&bench.app), OBJECT_NODE), 0);
    bench.app.ui.selected = 0;
    press(&bench, 'i');
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"14 keys\""), 0);
    CU_ASSERT_EQUAL(still_count(app_still(&bench.app), OBJECT_NODE), 3);
    press(&bench, KEY_ESCAPE);
    CU_ASSERT_EQUAL(shown(&bench, 65 * SIM_SEC, "\"14 keys\""), 0);
    CU_ASSERT_EQUAL(still_count(app_still(&bench.app), OBJECT_NODE), 3);
    bench_close(&bench);
}

/* Nobody asks for slot 0, so the client does not hear that it has moved. */
static void maps_of_clients(void)
{
    Bench bench;
    bench_open(&bench, script);
    CU_ASSERT_EQUAL(shown(&bench, 75 * SIM_SEC, "\"some words\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"0 MOVED\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"1 slot out of date\""), 2);
    bench_close(&bench);
}

static void receipts_count_lost_writes(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true }\n"
                       "local shop = c:client { name = 'shop', rate = 10, keys = 'k{1..9}', "
                       "in_order = true, limit = 9 }\n"
                       "picture.receipts { shop }\n"
                       "wait '5s'\n"
                       "for _, n in ipairs(c.nodes) do n:kill() n:wipe() end\n"
                       "picture.receipts { shop, compare = true }\n"
                       "wait '5s'\n");
    CU_ASSERT_EQUAL(shown(&bench, 4 * SIM_SEC, "shop: 9 acknowledged"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"9 lost\""), 0);
    CU_ASSERT_EQUAL(shown(&bench, 8 * SIM_SEC, "\"9 lost\""), 1);
    bench_close(&bench);
}

/* Rows from a file may be anything: what is missing is not drawn. */
static void broken_rows(void)
{
    static const char *const rows[] = {"",
                                       "\t",
                                       "9\t9\t9\n\n\n",
                                       "a\tb\t5\t1\t0\t3\nx\ty",
                                       "4\n",
                                       "k\t\t0\t4000000000\t2\t2\na\tb",
                                       "0\nkey",
                                       "70000\t1\tx-",
                                       "t\tu\tv\tw\tx\ty\tz\nn\t1e99\t-5\tnan"};
    TextMetrics metrics = draw_metrics_plain();
    Story story = story_open(3, 5000);
    RunIndex index = {0};
    Model model;
    model_init(&model, story.trace);
    UiState ui = {
        .width = 1920, .height = 1080, .scale = 1, .selected = HOST_NONE, .index = &index};
    for (int kind = 0; kind < PICTURE_COUNT; kind++) {
        for (size_t i = 0; i < sizeof(rows) / sizeof(*rows); i++) {
            TraceRecord record = {0};
            record.u.PICTURE.kind = (PictureKind)kind;
            record.u.PICTURE.rows = (TraceText){rows[i], (uint32_t)strlen(rows[i])};
            story_record(&story, TRACE_PICTURE, HOST_NONE, record);
            run_index_update(&index, story.trace);
            model_seek_record(&model, trace_count(story.trace));
            Diagram still = {0};
            picture_draw_still(&still, &model, &ui, (Rect){0, 50, 900, 600}, &metrics);
            bool hides = kind != PICTURE_NONE && kind != PICTURE_RECEIPTS;
            CU_ASSERT_EQUAL(picture_hides_nodes(&model, &ui), hides);
            diagram_deinit(&still);
        }
    }
    run_index_deinit(&index);
    model_deinit(&model);
    story_close(&story);
}

void test_pictures_suite(void)
{
    CU_pSuite suite = CU_add_suite("pictures of a script", NULL, NULL);
    CU_add_test(suite, "key_to_owner", key_to_owner);
    CU_add_test(suite, "keys_in_boxes", keys_in_boxes);
    CU_add_test(suite, "nodes_come_back", nodes_come_back);
    CU_add_test(suite, "maps_of_clients", maps_of_clients);
    CU_add_test(suite, "receipts_count_lost_writes", receipts_count_lost_writes);
    CU_add_test(suite, "broken_rows", broken_rows);
}
