/* test_one_slot.c -- one slot that moves: its keys, and what the panels say about it. */
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/dock/dock.h"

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
    } rows[] = {{2500, 0, 0}, {3500, 3, 0}, {5900, 2, 1}, {7900, 1, 2}, {9900, 0, 3}};
    ScriptView play;
    begin(&play, "", "");
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        OpenSlotModel slot;
        story_view_seek(&play.view, rows[i].ms * SIM_MS);
        CU_ASSERT_TRUE_FATAL(model_slot_is_open(&play.view.model, 1179, HOST_NONE, &slot));
        CU_ASSERT_EQUAL(slot.source_keys, rows[i].source);
        CU_ASSERT_EQUAL(slot.target_keys, rows[i].target);
    }
    script_view_close(&play);
}

/* The operator dies after its tenth command: the slot is still shown as open. */
static void broken_move_stays_in_the_picture(void)
{
    ScriptView play;
    begin(&play, "", ", dies_after = 12");
    story_view_tab(&play.view, DOCK_SLOTS, trace_end(play.view.trace));
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "Slot 1179 is open: n1 → n2"), 1);
    script_view_close(&play);
}

/* Identities are told by name, replies in few words; what has not been sent yet is faint. */
static void commands_of_the_operator_are_listed(void)
{
    ScriptView play;
    begin(&play, "", "");
    story_view_tab(&play.view, DOCK_COMMANDS, 5100 * SIM_MS);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"CLUSTER SETSLOT 1179 IMPORTING n1\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"CLUSTER SETSLOT 1179 MIGRATING n2\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"1 key\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"MIGRATE n2 {cart58}:"), 1);
    char faint[60];
    snprintf(faint, sizeof(faint), "%08X \"CLUSTER SETSLOT 1179 NODE n2\"",
             theme_get(THEME_DARK)->text3);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, faint) > 0);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, faint),
                    draw_occurs(&play.view.list, " NODE n2\""));
    script_view_close(&play);
}

void test_one_slot_suite(void)
{
    CU_pSuite suite = CU_add_suite("one slot: view", NULL, NULL);
    CU_add_test(suite, "keys", keys_are_counted_at_both_ends);
    CU_add_test(suite, "commands", commands_of_the_operator_are_listed);
    CU_add_test(suite, "a broken move", broken_move_stays_in_the_picture);
}
