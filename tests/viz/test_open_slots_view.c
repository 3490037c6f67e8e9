/* test_open_slots_view.c -- slots under migration and slots without an owner, in the model and in the side panel. */
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "tests/viz/view_run.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_open_slots_view_suite(void);

/* Three primaries; n1 moves slot 324 to n2, 13 keys are left and 20 have arrived. */
static Story moving(void)
{
    Story story = story_open(3, 5000);
    story_three_primaries(&story);
    story_states(&story, STATE_OK);
    story_at(&story, 1000);
    story_moves_slot(&story);
    return story;
}

/* --- the model --- */

static void marks_of_both_sides_make_one_move(void)
{
    Story story = moving();
    StoryView view;
    OpenSlotModel found;
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_seek(&view, SIM_SEC);

    CU_ASSERT_EQUAL_FATAL(view.model.open_slots.count, 1);
    CU_ASSERT_TRUE_FATAL(model_slot_is_open(&view.model, 324, HOST_NONE, &found));
    CU_ASSERT_EQUAL(found.source, 0);
    CU_ASSERT_EQUAL(found.target, 1);
    CU_ASSERT_TRUE(found.migrating && found.importing);
    CU_ASSERT_EQUAL(found.source_keys, 13);
    CU_ASSERT_EQUAL(found.target_keys, 20);
    CU_ASSERT_TRUE(model_slot_is_open(&view.model, 324, 1, NULL));
    CU_ASSERT_FALSE(model_slot_is_open(&view.model, 324, 2, NULL)); /* n3 knows nothing of it */
    CU_ASSERT_FALSE(model_slot_is_open(&view.model, 325, HOST_NONE, NULL));
    story_view_close(&view);
    story_close(&story);
}

/* Two that import the same slot, marks without a counterpart: all are there, in order of slots. */
static void marks_that_do_not_agree_stay_apart(void)
{
    Story story = moving();
    StoryView view;
    Text dump = {0};
    story_at(&story, 2000);
    story_opens(&story, 2, 324, 0, true);
    story_opens(&story, 2, 77, 1, false);
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_seek(&view, 2 * SIM_SEC);
    model_dump(&view.model, &dump);
    const char *open = strstr(text_chars(&dump), "open slot");
    CU_ASSERT_PTR_NOT_NULL_FATAL(open);
    CU_ASSERT_EQUAL(strncmp(open,
                            "open slot 77: n3 to n2, migrating with 0 keys\n"
                            "open slot 324: n1 to n2, migrating with 13 keys, importing with 20 "
                            "keys\n"
                            "open slot 324: n1 to n3, importing with 0 keys\n",
                            164),
                    0);
    story_view_seek(&view, SIM_SEC); /* back: the later marks are gone */
    CU_ASSERT_EQUAL(view.model.open_slots.count, 1);
    text_deinit(&dump);
    story_view_close(&view);
    story_close(&story);
}

/* --- the map --- */

static void a_slot_is_listed_while_either_node_has_it_open(void)
{
    for (int marks = 0; marks < 4; marks++) {
        Story story = moving();
        StoryView view;
        story_at(&story, 2000);
        if (!(marks & 1)) story_closes(&story, 0, 324, false);
        if (!(marks & 2)) story_closes(&story, 1, 324, true);
        story_view_open(&view, story.trace, 1920, 1080);
        story_view_tab(&view, DOCK_SLOTS, 2 * SIM_SEC);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"Slot 324 is open: n1 → n2\""), marks > 0);
        story_view_close(&view);
        story_close(&story);
    }
}

/* A node that the move does not concern knows nothing of it; the two see their own mark alone. */
static void belief_shows_its_own_marks_only(void)
{
    static const struct {
        HostId observer;
        uint32_t left, here;
    } rows[] = {{0, 1, 0}, {1, 0, 1}, {2, 0, 0}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = moving();
        StoryView view;
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.selected = rows[i].observer;
        view.ui.lens = LENS_NODE;
        story_view_tab(&view, DOCK_INSPECTOR, SIM_SEC);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "migrating slot 324"), rows[i].left);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "importing slot 324"), rows[i].here);
        story_view_close(&view);
        story_close(&story);
    }
}

static void slots_without_an_owner_are_counted(void)
{
    Story story = story_open(2, 5000);
    StoryView view;
    story_owner(&story, 0, "0-5000 5002-8000", 1);
    story_owner(&story, 1, "10000-16383", 2);
    story_states(&story, STATE_FAIL);
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_tab(&view, DOCK_SLOTS, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"No owner: 2,000 slots\""), 1);
    story_view_close(&view);
    story_close(&story);
}

/* --- words --- */

static void the_node_tab_tells_it_at_both_ends(void)
{
    Story story = moving();
    StoryView view;
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.selected = 0;
    story_view_tab(&view, DOCK_INSPECTOR, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "It is migrating slot 324 to *n2*."), 1);
    view.ui.selected = 1;
    story_view_tab(&view, DOCK_INSPECTOR, SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "It is importing slot 324 from *n1*."), 1);
    story_view_close(&view);
    story_close(&story);
}

static void words_of_moves_cover_nothing(void)
{
    static const struct {
        float width, height, scale;
    } sizes[] = {{1920, 1080, 1}, {1600, 900, 1}, {1280, 720, 1.5f}};
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        Story story = moving();
        StoryView view;
        story_at(&story, 2000);
        for (uint16_t slot = 3000; slot < 3064; slot++) story_opens(&story, 0, slot, 2, false);
        story_opens(&story, 2, 16383, 1, false);
        story_view_open(&view, story.trace, sizes[i].width / sizes[i].scale,
                        sizes[i].height / sizes[i].scale);
        view.ui.scale = sizes[i].scale;
        story_view_tab(&view, DOCK_SLOTS, 2 * SIM_SEC);
        CU_ASSERT_EQUAL(texts_overlapping(&view.list, &view.metrics, "slots"), 0);
        Rect tab = {0, 0, view.screen.canvas.size.x, view.screen.canvas.size.y};
        CU_ASSERT_EQUAL(texts_outside(&view.list, &view.metrics, tab, "slots"), 0);
        story_view_close(&view);
        story_close(&story);
    }
}

void test_open_slots_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("open slots: view", NULL, NULL);
    CU_add_test(suite, "both sides make one", marks_of_both_sides_make_one_move);
    CU_add_test(suite, "marks that do not agree", marks_that_do_not_agree_stay_apart);
    CU_ADD_TEST(suite, a_slot_is_listed_while_either_node_has_it_open);
    CU_add_test(suite, "belief", belief_shows_its_own_marks_only);
    CU_ADD_TEST(suite, slots_without_an_owner_are_counted);
    CU_ADD_TEST(suite, the_node_tab_tells_it_at_both_ends);
    CU_add_test(suite, "covers nothing", words_of_moves_cover_nothing);
}
