/* test_atomic_moves.c -- slots that go at once: what the view shows of the stream, the pause and the new owner. */
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/scene/many.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_atomic_moves_suite(void);

#define BEGIN                                                                                      \
    "profile { name = 'valkey-9.1' }\n"                                                            \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"      \
    "local shop = c:client { name = 'shop', rate = 500, keys = 'order:{1..2000}' }\n"              \
    "wait '5s'\n"

static const char by_operator[] =
    BEGIN "c:reshard { slots = 300, from = c.n1, to = c.n2, atomic = true }\n"
          "wait '3s'\n";
static const char by_hand[] =
    BEGIN "c.n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 20 29 NODE ' .. c.n2:id())\n"
          "wait '3s'\n";
/* It dies when the source has given it the slots. */
static const char in_vain[] =
    BEGIN "on('atomic_migration', function(e) if e.importing and e.step == 'done' then c.n2:kill() "
          "end end)\n"
          "c:reshard { slots = 300, from = c.n1, to = c.n2, atomic = true }\n"
          "wait '3s'\n";

/* The first time that a side tells this step. */
static SimTime time_of(const ScriptView *play, bool importing, AtomicStep step)
{
    const Trace *trace = play->view.model.trace;
    for (uint64_t seq = 1; seq <= trace_count(trace); seq++) {
        TraceRecord record;
        trace_get(trace, seq, &record);
        const TraceATOMIC_MIGRATION *told = &record.u.ATOMIC_MIGRATION;
        if (record.type == TRACE_ATOMIC_MIGRATION && told->importing == importing &&
            told->step == step)
            return record.time;
    }
    CU_FAIL_FATAL("nobody tells this step");
    return 0;
}

/* --- the model --- */

static void all_slots_go_at_the_same_moment(void)
{
    static const char *const scripts[] = {by_operator, by_hand};
    static const uint32_t slots[] = {300, 20};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        ScriptView play;
        script_view_follow(&play, scripts[i]);
        const OperationModel *operation = &play.view.model.operation;
        SimTime taken = time_of(&play, true, ATOMIC_DONE);
        model_seek(&play.view.model, taken - 1);
        CU_ASSERT_TRUE(operation->atomic.is_there && operation->atomic.taken == SIM_TIME_NEVER);
        CU_ASSERT_EQUAL(operation->planned, slots[i]);
        CU_ASSERT_EQUAL(operation->moved, 0);
        model_seek(&play.view.model, taken);
        CU_ASSERT_EQUAL(operation->moved, slots[i]);
        CU_ASSERT_EQUAL(operation->atomic.taken, taken);
        CU_ASSERT_EQUAL(operation->atomic.came, operation->atomic.keys);
        CU_ASSERT_PTR_NOT_NULL(many_slots(&play.view.model, &play.view.ui));
        /* The operator's own words about each slot come later, and change nothing. */
        model_seek(&play.view.model, trace_end(play.view.model.trace));
        CU_ASSERT_TRUE(operation->done);
        CU_ASSERT_EQUAL(operation->moved, slots[i]);
        script_view_close(&play);
    }
}

static void a_target_that_dies_too_early_has_taken_nothing(void)
{
    ScriptView play;
    script_view_follow(&play, in_vain);
    const OperationModel *operation = &play.view.model.operation;
    model_seek(&play.view.model, trace_end(play.view.model.trace));
    CU_ASSERT_TRUE(operation->atomic.is_lost && operation->atomic.taken == SIM_TIME_NEVER);
    CU_ASSERT_EQUAL(operation->moved, 0);
    CU_ASSERT_TRUE(operation->ended > 0 && !operation->done);
    script_view_close(&play);
}

/* --- the picture --- */

static void the_stage_tells_stream_pause_and_owner(void)
{
    ScriptView play;
    script_view_follow(&play, by_operator);
    SimTime copied = time_of(&play, false, ATOMIC_COPIES);
    SimTime paused = time_of(&play, false, ATOMIC_PAUSES);
    SimTime taken = time_of(&play, true, ATOMIC_DONE);
    char words[40];
    play.view.ui.speed_permille = 1; /* so slowly that everybody has taken his seat by then */
    story_view_frame(&play.view, copied + 1);
    snprintf(words, sizeof(words), " of %u keys", play.view.model.operation.atomic.keys);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, words) > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, "It still serves every key.") > 0);
    story_view_frame(&play.view, paused + 1);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, ", and pauses writes.") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, "Writes wait for the switch.") > 0);
    story_view_frame(&play.view, taken + SIM_SEC);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, "5,161") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, "300 of 300 slots moved") > 0);
    script_view_close(&play);
}

static void a_failed_move_says_so(void)
{
    ScriptView play;
    script_view_follow(&play, in_vain);
    story_view_frame(&play.view, trace_end(play.view.model.trace) - 2900 * SIM_MS);
    CU_ASSERT_TRUE(draw_occurs(&play.view.list, "migration stops after") > 0);
    story_view_frame(&play.view, trace_end(play.view.model.trace));
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "has received"), 0);
    script_view_close(&play);
}

static void a_move_by_hand_after_a_rest_has_its_own_seats(void)
{
    ScriptView play;
    script_view_follow(&play, BEGIN
                       "c.n2:call('CLUSTER MIGRATESLOTS SLOTSRANGE 6000 6009 NODE ' .. c.n1:id())\n"
                       "wait '15s'\n"
                       "c.n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 NODE ' .. c.n3:id())\n"
                       "wait '1s'\n");
    model_seek(&play.view.model, trace_end(play.view.model.trace));
    const MigrationModel *migration = &play.view.model.migration;
    CU_ASSERT_EQUAL_FATAL(migration->nodes.count, 2);
    for (uint32_t i = 0; i < 2; i++) {
        const MigrationNode *node = &migration->nodes.items[i];
        CU_ASSERT_EQUAL(node->host, node->is_target ? 2 : 0);
    }
    script_view_close(&play);
}

void test_atomic_moves_suite(void)
{
    CU_pSuite suite = CU_add_suite("test_atomic_moves", NULL, NULL);
    CU_add_test(suite, "all slots go at the same moment", all_slots_go_at_the_same_moment);
    CU_add_test(suite, "a target that dies too early has taken nothing",
                a_target_that_dies_too_early_has_taken_nothing);
    CU_add_test(suite, "the stage tells stream, pause and owner",
                the_stage_tells_stream_pause_and_owner);
    CU_add_test(suite, "a move by hand after a rest has its own seats",
                a_move_by_hand_after_a_rest_has_its_own_seats);
    CU_add_test(suite, "a failed move says so", a_failed_move_says_so);
}
