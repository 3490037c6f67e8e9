/* test_atomic_moves.c -- slots that go at once: what the view shows of the stream, the pause and the new owner. */
#include "sim/trace/record.h"
#include "tests/support/script_run.h"
#include "tests/viz/draw_expect.h"
#include "viz/scene/many.h"
#include "viz/screens/run/screen.h"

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

typedef struct Play {
    ScriptRun run;
    Model model;
    DrawList list;
    RunIndex index;
    TextMetrics metrics;
    UiState ui;
} Play;

static Play begin(const char *script)
{
    Play play = {.run = script_run_text(script, 1), .metrics = draw_metrics_plain()};
    CU_ASSERT_EQUAL_FATAL(play.run.status, SCRIPT_FINISHED);
    const Trace *trace = sim_trace(script_sim(play.run.script));
    model_init(&play.model, trace);
    run_index_update(&play.index, trace);
    play.ui = (UiState){.selected = HOST_NONE,
                        .hovered = HOST_NONE,
                        .hovered_slot = -1,
                        .dock_follows = true,
                        .speed_permille = 1000,
                        .mouse_gone = true,
                        .width = 1920,
                        .height = 1080,
                        .scale = 1,
                        .known_to = trace_end(trace),
                        .view_to = trace_end(trace)};
    return play;
}

static void end(Play *play)
{
    run_index_deinit(&play->index);
    draw_deinit(&play->list);
    model_deinit(&play->model);
    script_run_close(&play->run);
}

/* The first time that a side tells this step. */
static SimTime time_of(const Play *play, bool importing, AtomicStep step)
{
    const Trace *trace = play->model.trace;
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

static void frame_at(Play *play, SimTime time)
{
    StagePlan plan = {0};
    Lanes lanes = {0};
    model_seek(&play->model, time);
    play->ui.index = &play->index;
    draw_clear(&play->list);
    scene_frame(&play->list, &play->model, &play->ui, &plan, &lanes, &play->metrics);
    stage_plan_deinit(&plan);
    lanes_deinit(&lanes);
}

/* --- the model --- */

static void all_slots_go_at_the_same_moment(void)
{
    static const char *const scripts[] = {by_operator, by_hand};
    static const uint32_t slots[] = {300, 20};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        Play play = begin(scripts[i]);
        const OperationModel *operation = &play.model.operation;
        SimTime taken = time_of(&play, true, ATOMIC_DONE);
        model_seek(&play.model, taken - 1);
        CU_ASSERT_TRUE(operation->atomic.is_there && operation->atomic.taken == SIM_TIME_NEVER);
        CU_ASSERT_EQUAL(operation->planned, slots[i]);
        CU_ASSERT_EQUAL(operation->moved, 0);
        model_seek(&play.model, taken);
        CU_ASSERT_EQUAL(operation->moved, slots[i]);
        CU_ASSERT_EQUAL(operation->atomic.taken, taken);
        CU_ASSERT_EQUAL(operation->atomic.came, operation->atomic.keys);
        CU_ASSERT_PTR_NOT_NULL(many_slots(&play.model, &play.ui));
        /* The operator's own words about each slot come later, and change nothing. */
        model_seek(&play.model, trace_end(play.model.trace));
        CU_ASSERT_TRUE(operation->done);
        CU_ASSERT_EQUAL(operation->moved, slots[i]);
        end(&play);
    }
}

static void a_target_that_dies_too_early_has_taken_nothing(void)
{
    Play play = begin(in_vain);
    const OperationModel *operation = &play.model.operation;
    model_seek(&play.model, trace_end(play.model.trace));
    CU_ASSERT_TRUE(operation->atomic.is_lost && operation->atomic.taken == SIM_TIME_NEVER);
    CU_ASSERT_EQUAL(operation->moved, 0);
    CU_ASSERT_TRUE(operation->ended > 0 && !operation->done);
    end(&play);
}

/* --- the picture --- */

static void the_stage_tells_stream_pause_and_owner(void)
{
    Play play = begin(by_operator);
    SimTime copied = time_of(&play, false, ATOMIC_COPIES);
    SimTime paused = time_of(&play, false, ATOMIC_PAUSES);
    SimTime taken = time_of(&play, true, ATOMIC_DONE);
    char words[40];
    play.ui.speed_permille = 1; /* so slowly that everybody has taken his seat by then */
    frame_at(&play, copied + 1);
    snprintf(words, sizeof(words), "0 of %u keys", play.model.operation.atomic.keys);
    CU_ASSERT_TRUE(draw_occurs(&play.list, words) > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "n1 still serves them") > 0);
    frame_at(&play, paused + 1);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "all writes at n1 wait") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "all slots at once") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "Writes wait") > 0);
    frame_at(&play, taken + SIM_SEC);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "n2 has them all") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "6 of 6 know it") > 0);
    CU_ASSERT_TRUE(draw_occurs(&play.list, "300 slots have moved to n2 at once") > 0);
    end(&play);
}

static void a_failed_move_says_so(void)
{
    Play play = begin(in_vain);
    frame_at(&play, trace_end(play.model.trace));
    CU_ASSERT_TRUE(draw_occurs(&play.list, "it has failed") > 0);
    CU_ASSERT_EQUAL(draw_occurs(&play.list, "n2 has them all"), 0);
    end(&play);
}

static void a_move_by_hand_after_a_rest_has_its_own_seats(void)
{
    Play play =
        begin(BEGIN "c.n2:call('CLUSTER MIGRATESLOTS SLOTSRANGE 6000 6009 NODE ' .. c.n1:id())\n"
                    "wait '15s'\n"
                    "c.n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 0 9 NODE ' .. c.n3:id())\n"
                    "wait '1s'\n");
    model_seek(&play.model, trace_end(play.model.trace));
    const MigrationModel *migration = &play.model.migration;
    CU_ASSERT_EQUAL_FATAL(migration->nodes.count, 2);
    for (uint32_t i = 0; i < 2; i++) {
        const MigrationNode *node = &migration->nodes.items[i];
        CU_ASSERT_EQUAL(node->host, node->is_target ? 2 : 0);
    }
    end(&play);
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
