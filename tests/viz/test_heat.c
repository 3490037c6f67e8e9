/* test_heat.c -- which slots get the requests: keys in command lines, and the slot map. */
#include "sim/commands/command.h"
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "tests/viz/view_run.h"
#include "viz/panels/slots/panel.h"
#include "viz/panels/slots/slots.h"
#include "viz/scene/request.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_heat_suite(void);

static bool is_word(TraceText word, const char *wanted)
{
    return word.size == strlen(wanted) && memcmp(word.chars, wanted, word.size) == 0;
}

/* The view has no table of commands; what it knows agrees with the one that servers have. */
static void keys_are_found_where_commands_have_them(void)
{
    for (uint32_t i = 0; i < command_count(); i++) {
        const CommandRow *row = command_at(i);
        char line[80];
        snprintf(line, sizeof(line), "%s a1 a2 a3 a4", row->name);
        if (row->flags & CF_MOVABLE || command_sub(row, 0) || strchr(row->name, '|')) continue;
        if (row->flags & CF_SHARDED) continue; /* a channel has a slot, too */
        TraceText key = request_key(trace_text(line));
        char wanted[16] = "";
        if (row->first > 0) snprintf(wanted, sizeof(wanted), "a%d", row->first);
        if (!is_word(key, wanted)) CU_FAIL(row->name);
    }
    CU_ASSERT_TRUE(is_word(request_key(trace_text("ZUNION 2 a b")), "a"));
    CU_ASSERT_TRUE(is_word(request_key(trace_text("migrate 10.0.0.3 6379 key 0 1000")), "key"));
    CU_ASSERT_TRUE(is_word(request_key(trace_text("GET \"two words\" x")), "two words"));
    CU_ASSERT_EQUAL(request_slot(trace_text("SET hello two")), 866);
    CU_ASSERT_EQUAL(request_slot(trace_text("WAIT 1 500")), -1);
    CU_ASSERT_EQUAL(request_slot(trace_text("")), -1);
    CU_ASSERT_EQUAL(request_slot(trace_text("GET")), -1);
}

static Story served(uint32_t nodes)
{
    Story story = story_open_plain(nodes, 5000);
    story_three_primaries(&story);
    return story;
}

static void draw_map(StoryView *view, uint64_t ms)
{
    story_view_draw(view, scene_slots, ms * SIM_MS);
}

/* The colour of a slot's cell as it was drawn. */
static Color cell_of(const StoryView *view, uint32_t slot)
{
    for (uint32_t i = 0; i < view->list.items.count; i++) {
        const DrawItem *item = &view->list.items.items[i];
        if (item->kind == DRAW_CELLS && item->columns == MAP_SIDE)
            return view->list.colors.items[item->first + slot];
    }
    return COLOR_NONE;
}

static void hot_slot_is_bright_and_named(void)
{
    static const float sizes[][2] = {{1920, 1080}, {853, 480}};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        Story story = served(3);
        StoryView view;
        HostId shop = story_client(&story, "shop", "");
        story_at(&story, 1000);
        for (int k = 0; k < 98; k++) story_request(&story, shop, 0, "SET {hello}:1 x", "+OK");
        story_request(&story, shop, 2, "GET foo", "$x"); /* 12182 */
        story_request(&story, shop, 2, "GET foo", "$x");
        story_at(&story, 30000);
        story_view_open(&view, story.trace, sizes[i][0], sizes[i][1]);
        draw_map(&view, 900);
        Color cold = cell_of(&view, 866), other = cell_of(&view, 12182);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 866"), 0);

        draw_map(&view, 1000);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 866: 98% of 100 requests\""), 1);
        CU_ASSERT_NOT_EQUAL(cell_of(&view, 866), cold);
        CU_ASSERT_NOT_EQUAL(cell_of(&view, 12182), other);
        CU_ASSERT_EQUAL(cell_of(&view, 867), cold); /* its neighbour got none */
        CU_ASSERT_EQUAL(scene_slot_requests(&view.model, &view.ui, 866), 98);
        CU_ASSERT_EQUAL(texts_overlapping(&view.list, &view.metrics, "heat"), 0);

        draw_map(&view, 20000); /* it has cooled down */
        CU_ASSERT_EQUAL(cell_of(&view, 866), cold);
        story_view_close(&view);
        story_close(&story);
    }
}

/* What the step before did is no heat of this one; the view of a node knows nothing of clients. */
static void heat_begins_with_the_step_and_is_truth(void)
{
    Story story = served(3);
    StoryView view;
    HostId shop = story_client(&story, "shop", "");
    story_at(&story, 1000);
    story_request(&story, shop, 0, "SET hello x", "+OK");
    story_at(&story, 2000);
    story_note(&story, TRACE_STEP, "Another thing");
    story_at(&story, 3000);
    story_view_open(&view, story.trace, 1920, 1080);
    draw_map(&view, 1500);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 866: 1 request\""), 1);
    view.ui.lens = LENS_NODE;
    view.ui.selected = 1;
    draw_map(&view, 1500);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 866"), 0);
    view.ui.lens = LENS_TRUTH;
    draw_map(&view, 2500);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 866"), 0);
    story_view_close(&view);
    story_close(&story);
}

/* Labels make way for the hot cell, and its name for the labels, on large maps and small ones. */
static void hot_slot_hides_no_label(void)
{
    static const float sizes[][3] = {{1920, 1080, 1}, {1280, 720, 1.5f}};
    static const uint32_t primaries[] = {3, 12, 30};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes) * ARRAY_LENGTH(primaries); i++) {
        ViewRun run;
        RunIndex index = {0};
        view_run_open(&run, primaries[i / 2], 0);
        view_run_resize(&run, sizes[i % 2][0], sizes[i % 2][1], sizes[i % 2][2]);
        Layout layout = scene_layout(&run.ui, SCENE_LANES);
        run.ui.index = &index;
        model_seek(&run.model, run.killed - SIM_MS);
        for (uint16_t slot = 0; slot < SLOT_COUNT; slot += 1237) {
            SlotTouch touch = {.seq = run.model.state.seq, .time = run.model.time, .slot = slot};
            array_clear(&index.touches);
            for (int k = 0; k < 50; k++) array_push(NULL, &index.touches, touch);
            draw_clear(&run.list);
            scene_slots(&run.list, &run.model, &run.ui, &layout, &run.metrics);
            CU_ASSERT_EQUAL(texts_overlapping(&run.list, &run.metrics, "hot slot"), 0);
            char name[32];
            snprintf(name, sizeof(name), "slot %u", slot);
            CU_ASSERT_TRUE(draw_occurs(&run.list, name) >= 1);
        }
        run_index_deinit(&index);
        view_run_close(&run);
    }
}

/* ---- the map by requests a second ---- */

static const char busy[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "c:client { name = 'shop', rate = 1500, keys = 'cart:{1..3000}',\n"
    "  hot = { keys = 1, share = '40%' }, mix = { set = 1, get = 1 } }\n"
    "wait '5s'\n";

/* What a slot got in the third second, read off the records. */
static uint32_t requests_of(const Trace *trace, int slot)
{
    uint32_t count = 0;
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        trace_get(trace, seq, &record);
        if (record.time < 2 * SIM_SEC || record.time >= 3 * SIM_SEC) continue;
        if (record.type == TRACE_WRITE_ENDED)
            count += request_key_slot(record.u.WRITE_ENDED.key) == slot;
        if (record.type == TRACE_READ_ENDED)
            count += request_key_slot(record.u.READ_ENDED.key) == slot;
    }
    return count;
}

static void much_heat_is_listed_with_the_key_that_makes_it(void)
{
    Bench bench;
    char words[80];
    int slot = request_key_slot(trace_text("cart:1"));
    bench_open_at(&bench, busy, 3 * SIM_SEC + 400 * SIM_MS);
    frame(&bench);
    const DrawList *list = &bench.app.list;
    CU_ASSERT_EQUAL(draw_occurs(list, "\"Hot slots\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(list, "\"cart:1\""), 1);
    snprintf(words, sizeof(words), "\"%u\"", requests_of(bench.app.source.trace, slot));
    CU_ASSERT_TRUE(draw_occurs(list, words) >= 1);
    CU_ASSERT_TRUE(draw_occurs(list, "One key makes") == 1);

    /* A click on its row frames the slot; the switch and T show something else. */
    click(&bench, draw_text_at(list, "cart:1"), BUTTON_LEFT);
    CU_ASSERT_EQUAL(bench.app.ui.hovered_slot, slot);
    click(&bench, draw_text_at(list, "Owners"), BUTTON_LEFT);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(list, "\"Hot slots\""), 0);
    press(&bench, 't');
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(list, "\"Hot slots\""), 1);
    bench_close(&bench);
}

/* With few requests the map stays as it is: their slots are bright, and the owners are listed. */
static void little_heat_changes_nothing(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, replicas = 0, formed = true }\n"
                  "c:client { rate = 50 } wait '5s'\n",
                  3 * SIM_SEC);
    frame(&bench);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"Hot slots\""), 0);
    CU_ASSERT_TRUE(draw_occurs(&bench.app.list, "bright slots get requests") == 1);
    bench_close(&bench);
}

void test_heat_suite(void)
{
    CU_pSuite suite = CU_add_suite("scene: heat of slots", NULL, NULL);
    CU_ADD_TEST(suite, keys_are_found_where_commands_have_them);
    CU_ADD_TEST(suite, hot_slot_is_bright_and_named);
    CU_ADD_TEST(suite, hot_slot_hides_no_label);
    CU_ADD_TEST(suite, much_heat_is_listed_with_the_key_that_makes_it);
    CU_ADD_TEST(suite, little_heat_changes_nothing);
    CU_ADD_TEST(suite, heat_begins_with_the_step_and_is_truth);
}
