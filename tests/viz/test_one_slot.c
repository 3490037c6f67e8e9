/* test_one_slot.c -- one slot that moves: its keys, and what the panels say about it. */
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/dock/dock.h"
#include "viz/panels/slots/panel.h"
#include "viz/scene/moving_slot.h"
#include "viz/scene/slot_answers.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_one_slot_suite(void);

/* Slot 1179 with three keys that have been set, and one that a script has made: no command names it. */
static const char moving[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "for i = 1, 3 do c.n1:call('SET', '{cart58}:' .. i, 'x') end\n"
    "%s"
    "wait '1s'\n"
    "c:move_slot(1179, c.n2, { pace = '1s', pipeline = 1%s })\n"
    "wait '5s'\n";

static void begin(ScriptView *play, const char *more, const char *options)
{
    char script[1000];
    snprintf(script, sizeof(script), moving, more, options);
    script_view_open(play, script);
}

/* The operator's commands come a second apart, the first one after the second second. */
static void keys_are_counted_at_both_ends(void)
{
    static const struct {
        uint64_t ms;
        uint32_t source, target;
    } rows[] = {{2500, 0, 0}, {3500, 3, 0}, {5900, 2, 1},
                {7900, 1, 2}, {9900, 0, 3}, {11900, 0, 3}};
    ScriptView play;
    begin(&play, "", "");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        MovingSlot slot;
        story_view_stage(&play.view, rows[i].ms * SIM_MS);
        CU_ASSERT_TRUE_FATAL(moving_slot_find(&play.view.model, &play.view.ui, &slot));
        CU_ASSERT_EQUAL(slot.source_keys, rows[i].source);
        CU_ASSERT_EQUAL(slot.target_keys, rows[i].target);
    }
    MovingSlot slot;
    story_view_stage(&play.view, trace_end(play.view.trace));
    CU_ASSERT_TRUE(moving_slot_find(&play.view.model, &play.view.ui, &slot));
    CU_ASSERT_TRUE(slot.is_over);
    script_view_close(&play);
}

/* The operator dies after its tenth command: the slot is still shown as open. */
static void broken_move_stays_in_the_picture(void)
{
    ScriptView play;
    begin(&play, "", ", dies_after = 12");
    MovingSlot slot;
    story_view_stage(&play.view, trace_end(play.view.trace));
    CU_ASSERT_TRUE_FATAL(moving_slot_find(&play.view.model, &play.view.ui, &slot));
    CU_ASSERT_TRUE(slot.is_broken && !slot.is_over);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "the migration was interrupted"), 1);
    script_view_close(&play);
}

/* The table beside the map says what the nodes really answer, at each step. */
static void answers_are_those_of_the_nodes(void)
{
    static const char script[] =
        "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
        "local n1, n2, k = c.n1, c.n2, '{cart58}:'\n"
        "n1:call('SET', k..1, 'x') n1:call('SET', k..2, 'x')\n"
        "local function ask()\n"
        "  wait '1s'\n"
        "  for _, node in ipairs { n1, n2 } do\n"
        "    node:call('GET', k..1) node:call('GET', k..2) node:call('GET', k..3) "
        "node:call('MGET', k..1, k..2)\n"
        "  end\n"
        "  wait '1s'\n"
        "end\n"
        "n2:setslot(1179, 'importing', n1) ask()\n"
        "n1:setslot(1179, 'migrating', n2) ask()\n"
        "n1:migrate(n2, k..2) ask()\n"
        "n1:migrate(n2, k..1) n2:setslot(1179, 'node', n2) ask()\n";
    static const AskedFor asked[] = {ASKED_STAYED, ASKED_LEFT, ASKED_NEW, ASKED_TWO};
    static const char *const words[ANSWER_COUNT] = {"$x", "_", "-MOVED", "-ASK", "-TRYAGAIN"};
    ScriptView play;
    script_view_open(&play, script);
    uint32_t compared = 0, gets = 0;
    for (uint64_t seq = 1; seq <= trace_count(play.view.trace); seq++) {
        TraceRecord sent, replied;
        trace_get(play.view.trace, seq, &replied);
        if (replied.type != TRACE_CALL_REPLIED) continue;
        char reply[40];
        snprintf(reply, sizeof(reply), "%.*s", (int)replied.u.CALL_REPLIED.reply.size,
                 replied.u.CALL_REPLIED.reply.chars);
        trace_get(play.view.trace, replied.cause, &sent);
        TraceText command = sent.u.CALL_SENT.command;
        if (memcmp(command.chars, "GET", 3) != 0 && memcmp(command.chars, "MGET", 4) != 0) continue;
        AskedFor what = asked[gets++ % 4];
        MovingSlot slot;
        model_seek_record(&play.view.model, seq);
        CU_ASSERT_TRUE_FATAL(moving_slot_find(&play.view.model, &play.view.ui, &slot));
        if (what == ASKED_NEW || !slot_answer_matters(&slot, what)) continue;
        SlotAnswer answer = slot_answer(&play.view.model, &slot, sent.host, what);
        if (strncmp(reply, words[answer], strlen(words[answer])) != 0) {
            printf("\n  %.*s: %s, not %s", (int)command.size, command.chars, reply, words[answer]);
            CU_FAIL("another answer");
        }
        compared++;
    }
    CU_ASSERT_TRUE(compared >= 10);
    script_view_close(&play);
}

/* Identities are told by name, replies in few words; what has not been sent yet is faint. */
static void commands_of_the_operator_are_listed(void)
{
    ScriptView play;
    begin(&play, "", "");
    play.view.ui.dock = DOCK_COMMANDS;
    story_view_draw(&play.view, scene_dock, 5100 * SIM_MS);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"CLUSTER SETSLOT 1179 IMPORTING n1\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"CLUSTER SETSLOT 1179 MIGRATING n2\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"1 key\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"MIGRATE n2 {cart58}:"), 1);
    char faint[60];
    snprintf(faint, sizeof(faint), "%08X \"CLUSTER SETSLOT 1179 NODE n2\"",
             theme_get(THEME_DARK)->ghost);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, faint) > 0);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, faint),
                    draw_occurs(&play.view.list, " NODE n2\""));
    script_view_close(&play);
}

/* What the card asks stands nowhere else on the screen before the class has predicted it. */
static void answer_of_an_open_question_is_hidden(void)
{
    static const struct {
        const char *question;
        uint32_t marks, hidden; /* rows of "?", and "hidden until you predict" */
    } rows[] = {
        {"What does n1 answer?", 9, 1},
        {"What does n1 reply?", 9, 1},
        {"Wem gehört der Slot?", 9, 1},
        {NULL, 0, 0},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Story story = story_open(3, 5000);
        StoryView view;
        story_owner(&story, 0, "0-16383", 1);
        story_states(&story, STATE_OK);
        story_at(&story, 1000);
        story_moves_slot(&story);
        if (rows[i].question) story_asks(&story, rows[i].question, "one\nanother", 1);
        story_view_open(&view, story.trace, 1920, 1080);
        view.ui.question_open = rows[i].question != NULL;
        story_view_draw(&view, scene_slots, SIM_SEC);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"?\""), rows[i].marks);
        CU_ASSERT_EQUAL(draw_occurs(&view.list, "\"hidden until you predict\""), rows[i].hidden);
        story_view_close(&view);
        story_close(&story);
    }
}

void test_one_slot_suite(void)
{
    CU_pSuite suite = CU_add_suite("one slot: view", NULL, NULL);
    CU_add_test(suite, "keys", keys_are_counted_at_both_ends);
    CU_add_test(suite, "answers", answers_are_those_of_the_nodes);
    CU_add_test(suite, "commands", commands_of_the_operator_are_listed);
    CU_add_test(suite, "an open question", answer_of_an_open_question_is_hidden);
    CU_add_test(suite, "a broken move", broken_move_stays_in_the_picture);
}
