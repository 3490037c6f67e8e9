/* test_card.c -- the card: what it tells, what it asks, which choice lies under the mouse. */
#include "viz/panels/card/card.h"

#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/story.h"
#include "viz/scene/markup.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_card_suite(void);

/* Two nodes, and a script that speaks. */
typedef struct Told {
    Story story;
    StoryView view;
} Told;

static void told_open(Told *told, float width, float height)
{
    told->story = story_open(2, 5000);
    story_view_open(&told->view, told->story.trace, width, height);
}

static void note(Told *told, uint64_t ms, TraceType type, const char *text)
{
    story_at(&told->story, ms);
    story_note(&told->story, type, text);
}

static void asks(Told *told, uint64_t ms)
{
    story_at(&told->story, ms);
    story_asks(&told->story, "Who wins?", "n1 wins\nn2 wins\nnobody", 2);
}

static void told_draw(Told *told)
{
    StoryView *view = &told->view;
    trace_set_end(told->story.trace, 20 * SIM_SEC);
    story_view_draw(view, scene_card, 20 * SIM_SEC);
}

static void told_close(Told *told)
{
    story_view_close(&told->view);
    story_close(&told->story);
}

static void card_numbers_the_step_and_sets_names_in_bold(void)
{
    Told told;
    told_open(&told, 1920, 1080);
    note(&told, 1000, TRACE_STEP, "All is well");
    note(&told, 2000, TRACE_STEP, "The vote");
    note(&told, 2000, TRACE_SAY, "n2 asks n1, but not n12.");

    told.view.ui.steps_total = 5;
    told_draw(&told);

    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "\"Step 2: The vote\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "\"n2\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "\"n1\""), 1);
    CU_ASSERT_EQUAL(draw_lines(&told.view.list, "disc"), 5);
    told_close(&told);
}

/* Words never stand under the heading of another step. */
static void card_keeps_the_last_words_for_a_while_with_their_heading(void)
{
    static const struct {
        const char *row;
        uint64_t begins_ms; /* the second step; the picture is that of 20 s */
        uint32_t old_words, old_heading, new_heading;
    } rows[] = {{"just begun", 18000, 1, 1, 0}, {"long without words", 2000, 0, 0, 1}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Told told;
        told_open(&told, 1920, 1080);
        note(&told, 1000, TRACE_STEP, "All is well");
        note(&told, 1000, TRACE_SAY, "Everything is quiet.");
        note(&told, rows[i].begins_ms, TRACE_STEP, "The vote");

        told_draw(&told);

        const DrawList *list = &told.view.list;
        CU_ASSERT_EQUAL(draw_occurs(list, "Everything is quiet."), rows[i].old_words);
        CU_ASSERT_EQUAL(draw_occurs(list, "Step 1: All is well"), rows[i].old_heading);
        CU_ASSERT_EQUAL(draw_occurs(list, "Step 2: The vote"), rows[i].new_heading);
        told_close(&told);
    }
}

static void card_without_words_has_the_caption(void)
{
    Told told;
    told_open(&told, 1920, 1080);

    told.view.ui.caption = "*n1* crashes.";
    told_draw(&told);

    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "crashes."), 1);
    told_close(&told);
}

/* The places of the choices do not depend on fonts, so the mouse needs none. */
static void choice_under_the_mouse_is_found_while_the_question_stands(void)
{
    static const struct {
        const char *row;
        float width, height;
    } rows[] = {{"full", 1920, 1080}, {"small", 1280, 720}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Told told;
        uint32_t found[4] = {0};
        told_open(&told, rows[i].width, rows[i].height);
        asks(&told, 1000);
        told.view.ui.question_open = true;
        told_draw(&told);
        Layout layout = scene_layout(&told.view.ui, SCENE_LANES);
        for (float y = layout.card.y; y < layout.card.y + layout.card.h; y += 2) {
            for (float x = layout.card.x; x < layout.card.x + layout.card.w; x += 4) {
                int choice =
                    scene_choice_at(&told.view.model, &told.view.ui, &layout, (Point){x, y});
                if (choice >= 0 && choice <= 3) found[choice]++;
            }
        }
        if (!found[0] || !found[1] || !found[2] || !found[3]) CU_FAIL(rows[i].row);
        CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "\"n2 wins\""), 1);

        told.view.ui.question_open = false;
        Point middle = {layout.card.x + layout.card.w * 0.8f, layout.card.y + layout.card.h - 30};
        CU_ASSERT_EQUAL(scene_choice_at(&told.view.model, &told.view.ui, &layout, middle), 0);
        told_close(&told);
    }
}

static void outcome(Told *told, uint64_t ms, uint32_t question, bool known, uint8_t answer)
{
    TraceRecord record = {0};
    story_at(&told->story, ms);
    record.u.OUTCOME.question = question;
    record.u.OUTCOME.known = known;
    record.u.OUTCOME.answer = answer;
    story_record(&told->story, TRACE_OUTCOME, HOST_NONE, record);
}

/* The answer is told by the script's OUTCOME, without one by the next step, never by what is said.
 * A verdict is a sign and words, never only a colour. */
static void answer_is_told_when_it_has_come_true(void)
{
    enum { SAY, STEP, HELD, NONE, SECOND, END };
    static const struct {
        const char *row, *want;
        int prediction, after;
        bool is_void;
    } rows[] = {{"only said", "Prediction recorded", 2, SAY, false},
                {"right", "Correct", 2, STEP, false},
                {"wrong", "Incorrect", 1, STEP, false},
                {"not asked", "The answer", 0, STEP, false},
                {"at the end", "Correct", 2, END, false},
                {"held back", "Prediction recorded", 2, HELD, false},
                {"held back at the end", "Prediction recorded", 2, HELD, false},
                {"none came true", "None of these happened", 2, NONE, false},
                {"the script knows better now", "Correct", 3, SECOND, false},
                {"void", "Not graded: you changed the run", 2, STEP, true}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Told told;
        told_open(&told, 1920, 1080);
        asks(&told, 1000);
        uint32_t question = (uint32_t)trace_count(told.story.trace);
        note(&told, 2000, TRACE_SAY, "Let us see.");
        if (rows[i].after == HELD) outcome(&told, 2000, question, false, 0);
        if (rows[i].after == HELD || rows[i].after == STEP) note(&told, 3000, TRACE_STEP, "Then");
        if (rows[i].after == NONE) outcome(&told, 3000, question, true, 0);
        if (rows[i].after == SECOND) outcome(&told, 3000, question, true, 3);
        told.view.ui.prediction = rows[i].prediction;
        told.view.ui.question_void = rows[i].is_void;
        told.view.ui.at_end = rows[i].after == END || strstr(rows[i].row, "end");

        told_draw(&told);

        if (draw_occurs(&told.view.list, rows[i].want) != 1) CU_FAIL(rows[i].row);
        told_close(&told);
    }
}

static void question_leaves_with_the_second_step_after_it(void)
{
    Told told;
    CardQuestion question;
    told_open(&told, 1920, 1080);
    asks(&told, 1000);
    note(&told, 2000, TRACE_STEP, "Then");
    told_draw(&told);
    CU_ASSERT_TRUE(card_question(&told.view.model, &told.view.ui, &question));

    note(&told, 20000, TRACE_STEP, "Later");
    told_draw(&told);

    CU_ASSERT_FALSE(card_question(&told.view.model, &told.view.ui, &question));
    told_close(&told);
}

static void small_card_shows_question_or_narration(void)
{
    Told told;
    told_open(&told, 1280, 720);
    note(&told, 1000, TRACE_SAY, "Everything is quiet.");
    asks(&told, 2000);
    told.view.ui.question_open = true;

    told_draw(&told);

    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "Who wins?"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&told.view.list, "quiet"), 0);
    told_close(&told);
}

static void markup_of_the_script_is_kept(void)
{
    Told told;
    Text text = {0};
    told_open(&told, 1920, 1080);
    story_view_seek(&told.view, 0);

    markup_narration(&told.view.model, trace_text("*n1* hears n2's `n1` twice"), &text);

    CU_ASSERT_STRING_EQUAL(text_chars(&text), "*n1* hears *n2*'s `n1` twice");
    text_clear(&text);
    snprintf(told.view.model.state.hosts.items[0].name, 4, "one");
    markup_narration(&told.view.model, trace_text("*one* changes one slot"), &text);
    CU_ASSERT_STRING_EQUAL(text_chars(&text), "*one* changes one slot");
    text_deinit(&text);
    told_close(&told);
}

void test_card_suite(void)
{
    CU_pSuite suite = CU_add_suite("card", NULL, NULL);
    CU_add_test(suite, "numbers the step, bold names",
                card_numbers_the_step_and_sets_names_in_bold);
    CU_add_test(suite, "keeps the last words",
                card_keeps_the_last_words_for_a_while_with_their_heading);
    CU_add_test(suite, "without words", card_without_words_has_the_caption);
    CU_add_test(suite, "choice under the mouse",
                choice_under_the_mouse_is_found_while_the_question_stands);
    CU_add_test(suite, "answer is told", answer_is_told_when_it_has_come_true);
    CU_add_test(suite, "question leaves", question_leaves_with_the_second_step_after_it);
    CU_add_test(suite, "small form", small_card_shows_question_or_narration);
    CU_add_test(suite, "markup of the script", markup_of_the_script_is_kept);
}
