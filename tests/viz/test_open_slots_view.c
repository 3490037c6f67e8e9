/* test_open_slots_view.c -- slots under migration and slots of nobody, in the model and in every
 * place that shows them (view tokens §7: stripes at the source, dots at the target, crosses). */
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "tests/viz/view_run.h"
#include "viz/panels/slots/panel.h"
#include "viz/panels/slots/slots.h"
#include "viz/screens/run/screen.h"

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

static void draw_frame(StoryView *view, uint64_t ms)
{
    view->ui.view_to = 10 * SIM_SEC;
    story_view_frame(view, ms * SIM_MS);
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

typedef struct MarkRow {
    const char *row;
    bool migrating, importing;
} MarkRow;
static const MarkRow mark_rows[] = {{"both", true, true},
                                    {"the source only", true, false},
                                    {"the target only", false, true},
                                    {"none", false, false}};

/* The moving slot with some of its marks gone, and with a second slot that moves, or without. */
static void draw_marks(const MarkRow *row, bool has_second, StoryView *view, Story *story)
{
    *story = moving();
    story_at(story, 2000);
    if (!row->migrating) story_closes(story, 0, 324, false);
    if (!row->importing) story_closes(story, 1, 324, true);
    if (has_second) story_opens(story, 2, 16000, 1, false);
    story_view_open(view, story->trace, 1920, 1080);
    story_view_draw(view, scene_slots, 2 * SIM_SEC);
}

/* A slot that moves alone is striped on the map as soon as its source knows, and beside the map stands
 * replies by node: that a mark is missing is no alarm. */
static void slot_that_moves_alone_is_explained(void)
{
    for (size_t i = 0; i < ARRAY_LENGTH(mark_rows); i++) {
        Story story;
        StoryView view;
        draw_marks(&mark_rows[i], false, &view, &story);
        bool any = mark_rows[i].migrating || mark_rows[i].importing;
        CU_ASSERT_EQUAL(draw_occurs(&view.list, " hatch ") > 0, mark_rows[i].migrating);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"slot 324\""), any);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"Slot 324: replies by node\""), any);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "open only on"), 0);
        story_view_close(&view);
        story_close(&story);
    }
}

/* Of several the first is magnified: stripes at the source, dots at the target. */
static void first_of_several_is_magnified(void)
{
    for (size_t i = 0; i + 1 < ARRAY_LENGTH(mark_rows); i++) {
        Story story;
        StoryView view;
        const MarkRow *row = &mark_rows[i];
        draw_marks(row, true, &view, &story);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"Slot 324, open\""), 1);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, " dots ") > 0, row->importing);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "open only on"), row->migrating != row->importing);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"keys left\""), row->migrating);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"keys here\""), row->importing);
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
        draw_frame(&view, 1000);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"keys left\""), rows[i].left);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"keys here\""), rows[i].here);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "open only on"), 0);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"migrating 324\""), rows[i].left);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"importing 324\""), rows[i].here);
        story_view_close(&view);
        story_close(&story);
    }
}

/* One slot is 4 px wide: a frame of 12 px lies round it, in both layouts. */
static void single_open_slot_has_a_frame_round_its_cell(void)
{
    static const SlotLayout layouts[] = {SLOTS_TAPE, SLOTS_HILBERT};
    for (size_t i = 0; i < ARRAY_LENGTH(layouts); i++) {
        Story story = moving();
        StoryView view;
        SlotView slots;
        char want[96];
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.slot_layout = layouts[i];
        story_view_draw(&view, scene_slots, SIM_SEC);
        slots_view_init(&slots, &view.model, &view.ui, &view.layout);
        MapCell cell = slots_cell(slots.is_hilbert, 324);
        Point c = rect_center(slots_px(&slots, (Rect){cell.column, cell.row, 1, 1}));
        snprintf(want, sizeof(want), "rect %g %g 12 12 ", (double)(c.x - 6), (double)(c.y - 6));
        CU_ASSERT_TRUE(draw_lines(&view.list, want) >= 2); /* its ground and its edge */
        slots_view_deinit(&slots);
        story_view_close(&view);
        story_close(&story);
    }
}

static void slot_of_nobody_has_a_frame_a_range_has_words(void)
{
    Story story = story_open(2, 5000);
    StoryView view;
    story_owner(&story, 0, "0-5000 5002-8000", 1);
    story_owner(&story, 1, "10000-16383", 2);
    story_states(&story, STATE_FAIL);
    story_view_open(&view, story.trace, 1920, 1080);
    story_view_draw(&view, scene_slots, SIM_SEC);

    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"no owner 8001–9999\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"2000 slots have no owner\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "12 12 fill 0D1014FF line FF8A45FF"), 1);
    story_view_close(&view);
    story_close(&story);
}

/* --- words --- */

static void hover_tells_the_move_and_who_does_not_know_of_it(void)
{
    static const struct {
        bool migrating, importing;
        const char *want;
    } rows[] = {
        {true, true, "migrating n1 → n2, 13 keys left, 20 arrived"},
        {true, false, "migrating n1 → n2, 13 keys left; n2 does not import it"},
        {false, true, "importing n2 ← n1, 20 keys here; n1 does not migrate it"},
        {false, false, "n1 accepts writes for it"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = moving();
        StoryView view;
        story_at(&story, 2000);
        if (!rows[i].migrating) story_closes(&story, 0, 324, false);
        if (!rows[i].importing) story_closes(&story, 1, 324, true);
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.mouse_gone = false;
        view.ui.hovered_slot = 324;
        story_view_draw(&view, scene_overlay, 2 * SIM_SEC);
        if (draw_occurs(&view.list, rows[i].want) != 1) CU_FAIL(rows[i].want);
        story_view_close(&view);
        story_close(&story);
    }
}

static void stage_and_inspector_tell_it_at_both_ends(void)
{
    Story story = moving();
    StoryView view;
    story_view_open(&view, story.trace, 1920, 1080);
    view.ui.selected = 0;
    draw_frame(&view, 1000);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"Slot 324 is moving from n1 to n2\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"MIGRATING\"") > 0, true);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"324 → n2\""), 1);
    view.ui.selected = 1;
    draw_frame(&view, 1000);
    CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"324 ← n1\""), 1);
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
        story_view_draw(&view, scene_slots, 2 * SIM_SEC);
        CU_ASSERT_EQUAL(texts_overlapping(&view.list, &view.metrics, "slots"), 0);
        CU_ASSERT_EQUAL(texts_outside(&view.list, &view.metrics, view.layout.slots, "slots"), 0);
        story_view_close(&view);
        story_close(&story);
    }
}

void test_open_slots_view_suite(void)
{
    CU_pSuite suite = CU_add_suite("open slots: view", NULL, NULL);
    CU_add_test(suite, "both sides make one", marks_of_both_sides_make_one_move);
    CU_add_test(suite, "marks that do not agree", marks_that_do_not_agree_stay_apart);
    CU_add_test(suite, "one alone", slot_that_moves_alone_is_explained);
    CU_add_test(suite, "one of several", first_of_several_is_magnified);
    CU_add_test(suite, "belief", belief_shows_its_own_marks_only);
    CU_add_test(suite, "frame", single_open_slot_has_a_frame_round_its_cell);
    CU_add_test(suite, "nobody's", slot_of_nobody_has_a_frame_a_range_has_words);
    CU_add_test(suite, "hover", hover_tells_the_move_and_who_does_not_know_of_it);
    CU_add_test(suite, "stage and inspector", stage_and_inspector_tell_it_at_both_ends);
    CU_add_test(suite, "covers nothing", words_of_moves_cover_nothing);
}
