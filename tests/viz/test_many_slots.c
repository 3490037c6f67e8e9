/* test_many_slots.c -- how a reshard of many slots is shown: together, and not one by one. */
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/panels/slots/slots.h"
#include "viz/panels/stage/plan.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_many_slots_suite(void);

/* About 600 slots, 50 a second: from n1, then n2, then n3, to a node without slots. */
static const char reshard[] =
    "local c = cluster { primaries = 3, replicas = 0, node_timeout = '2s', formed = true }\n"
    "wait '1s'\n"
    "local n4 = node { name = 'n4', node_timeout = '2s' }\n"
    "c:add_node(n4)\n"
    "local shop = c:client { name = 'shop', rate = 200, refresh = false }\n"
    "wait '1s'\n"
    "c:reshard { slots = 600, to = n4, pace = '4ms' }\n"
    "wait '8s'\n";

static SimTime begun, ended; /* of the reshard */

static void open_reshard(ScriptView *play)
{
    script_view_follow(play, reshard);
    begun = play->view.model.operation.begun;
    ended = play->view.model.operation.ended;
}

static SimTime middle(void)
{
    return begun + (ended - begun) / 2;
}

/* --- when --- */

/* At its own pace 50 slots a second are many; played ten times and more slower they are not. */
static void slots_are_many_as_they_are_played(void)
{
    static const struct {
        const char *row;
        int64_t speed;
        bool is_many;
    } rows[] = {{"x1", 1000, true}, {"x1/100", 10, false}, {"x10", 10000, true}};
    ScriptView play;
    open_reshard(&play);
    model_seek(&play.view.model, middle());
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        play.view.ui.speed_permille = rows[i].speed;
        bool is_many = many_slots(&play.view.model, &play.view.ui) != NULL;
        if (is_many != rows[i].is_many) CU_FAIL(rows[i].row);
    }
    play.view.ui.speed_permille = 1000;
    model_seek(&play.view.model, ended + SIM_SEC);
    CU_ASSERT_PTR_NOT_NULL(many_slots(&play.view.model, &play.view.ui));
    model_seek(&play.view.model, ended + MANY_STAYS + SIM_SEC);
    CU_ASSERT_PTR_NULL(many_slots(&play.view.model, &play.view.ui));
    script_view_close(&play);
}

/* --- the map --- */

static void the_map_has_dots_for_what_waits_and_bright_cells_for_what_has_just_gone(void)
{
    ScriptView play;
    open_reshard(&play);
    Layout layout = scene_layout(&play.view.ui, 0);
    SlotView view;
    static Color before[SLOT_COUNT], after[SLOT_COUNT];
    model_seek(&play.view.model, middle());
    slots_view_init(&view, &play.view.model, &play.view.ui, &layout);
    CU_ASSERT_PTR_NOT_NULL_FATAL(view.many);
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
        before[slot] = after[slot] = slots_cell_color(&view, slot);
    slots_color_moving(&view, after);
    uint32_t dots = 0, bright = 0, others = 0;
    const OperationModel *operation = view.many;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        bool changed = memcmp(&before[slot], &after[slot], sizeof(Color)) != 0;
        bool waits =
            bitset_has(operation->planned_slots, slot) && !bitset_has(operation->moved_slots, slot);
        if (changed && waits) dots++;
        else if (changed && bitset_has(operation->recent_slots, slot)) bright++;
        else if (changed) others++;
    }
    uint32_t waiting = operation->planned - operation->moved;
    CU_ASSERT_TRUE(dots > waiting / 8 && dots < waiting / 2);
    CU_ASSERT_EQUAL(bright, operation->recent);
    CU_ASSERT_EQUAL(others, 0);
    slots_view_deinit(&view);
    script_view_close(&play);
}

/* --- who has heard --- */

/* The map of the shop, asked slot by slot; the table of each node, too. */
static uint32_t unknown_to(const Model *model, HostId host)
{
    const TraceState *state = &model->state;
    const OperationModel *operation = &model->operation;
    HostId to = operation->parts.items[0].to;
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (!bitset_has(operation->moved_slots, slot)) continue;
        if (state->hosts.items[host].status == PROCESS_NEVER) {
            count += clientmap_host(&state->hosts.items[host].client_map, (uint16_t)slot) != to;
        } else {
            const Belief *belief = state_belief(state, host, state->hosts.items[to].node);
            count += !bitset_has(bitpool_words(state->slots, belief->slots), slot);
        }
    }
    return count;
}

static void everybody_is_behind_by_what_his_own_table_lacks(void)
{
    ScriptView play;
    open_reshard(&play);
    uint32_t behind[HOSTS_MAX], most = 0;
    for (uint32_t part = 1; part < 8; part++) {
        model_seek(&play.view.model, begun + (ended - begun) / 8 * part);
        model_unheard(&play.view.model, behind);
        for (uint32_t i = 0; i < play.view.model.state.hosts.count; i++) {
            CU_ASSERT_EQUAL(behind[i], unknown_to(&play.view.model, (HostId)i));
            if (behind[i] > most) most = behind[i];
        }
    }
    CU_ASSERT_TRUE(most > 50); /* the shop asks for few keys of each slot, and has no new map */
    script_view_close(&play);
}

static void the_list_tells_now_and_then_and_who_is_behind(void)
{
    ScriptView play;
    open_reshard(&play);
    char words[64];
    uint32_t behind[HOSTS_MAX];
    story_view_frame(&play.view, middle());
    const OperationModel *operation = &play.view.model.operation;
    HostId to = operation->parts.items[0].to, shop = to + 1;
    model_unheard(&play.view.model, behind);
    snprintf(words, sizeof(words), " → %u\"", operation->planned);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, words), 1);
    snprintf(words, sizeof(words), "\"−%u\"", behind[shop]);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, words), 1);
    story_view_frame(&play.view, ended + SIM_SEC); /* now is then */
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, " → "),
                    draw_occurs(&play.view.list, "now → planned"));
    script_view_close(&play);
}

/* --- the timeline --- */

static const Lane *lane_called(const Lanes *lanes, const char *label)
{
    for (uint32_t i = 0; i < lanes->lanes.count; i++) {
        if (strcmp(lanes->lanes.items[i].label, label) == 0) return &lanes->lanes.items[i];
    }
    CU_FAIL_FATAL("no such lane");
    return NULL;
}

/* Every source has a bar; the curves end with what the model counts. */
static void the_timeline_has_sources_arrivals_and_redirects(void)
{
    ScriptView play;
    open_reshard(&play);
    Lanes lanes = {0};
    LaneOptions options = {
        .to = trace_end(play.view.model.trace), .bins = 50, .slot = -1, .max_lanes = 4};
    model_seek(&play.view.model, ended);
    lanes_build(&lanes, &play.view.model, &options);
    const OperationModel *operation = &play.view.model.operation;
    CU_ASSERT_EQUAL(lane_called(&lanes, "Slots out")->spans.count, 3);

    for (int back = 0; back < 2; back++) { /* the same lanes, then an earlier moment */
        model_seek(&play.view.model, back ? middle() : ended);
        lanes_build(&lanes, &play.view.model, &options);
        const Lane *reach = lane_called(&lanes, "Slots of n4");
        CU_ASSERT_EQUAL(reach->values.items[reach->values.count - 1], operation->moved);
        CU_ASSERT_EQUAL(reach->high, operation->planned);
        const Lane *sent_on = lane_called(&lanes, "MOVED, ASK");
        uint32_t last, sum = 0;
        uint32_t first = run_index_redirects(&play.view.index, play.view.model.state.seq, 0, &last);
        for (uint32_t i = 0; i < sent_on->values.count; i++) sum += sent_on->values.items[i];
        CU_ASSERT_EQUAL(sum, last - first);
        CU_ASSERT_TRUE(sum > 10);
    }
    lanes_deinit(&lanes);
    script_view_close(&play);
}

/* --- metrics --- */

/* The numbers are those of the last whole second, counted here from the records. */
static void the_metrics_tell_the_last_whole_second(void)
{
    ScriptView play;
    open_reshard(&play);
    SimTime time = middle() / SIM_SEC * SIM_SEC, from = time - SIM_SEC;
    uint32_t writes = 0, reads = 0, moved = 0, asked = 0, keys = 0;
    char words[32];
    TraceRecord record;
    for (uint64_t seq = 1; seq <= trace_last_at(play.view.model.trace, time - 1); seq++) {
        trace_get(play.view.model.trace, seq, &record);
        if (record.type == TRACE_REDIRECTED) asked += record.u.REDIRECTED.ask;
        if (record.time < from) continue;
        writes += record.type == TRACE_WRITE_ENDED;
        reads += record.type == TRACE_READ_ENDED;
        if (record.type == TRACE_REDIRECTED) moved += !record.u.REDIRECTED.ask;
        if (record.type == TRACE_OPERATION_MOVED) keys += record.u.OPERATION_MOVED.keys;
    }
    CU_ASSERT_TRUE(writes + reads > 100 && moved > 0);
    story_view_frame(&play.view, time + SIM_SEC / 3);
    uint32_t metrics[] = {writes + reads, moved, asked, keys};
    for (size_t i = 0; i < ARRAY_LENGTH(metrics); i++) {
        snprintf(words, sizeof(words), "\"%u\"", metrics[i]);
        CU_ASSERT_TRUE(draw_occurs(&play.view.list, words) > 0);
    }
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"p99 latency\""), 1);
    script_view_close(&play);
}

/* --- the stage --- */

/* Nothing jumps from one frame to the next. */
static void the_stage_shows_all_slots_and_does_not_flicker(void)
{
    ScriptView play;
    open_reshard(&play);
    SimTime time = middle();
    for (uint32_t frame = 0; frame < 60; frame++) { /* a second, during which 50 slots open */
        story_view_frame(&play.view, time + frame * 16 * SIM_MS);
        CU_ASSERT_EQUAL(stage_choose_figure(&play.view.model, &play.view.ui), FIGURE_SLOTS);
        CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"p99 latency\""), 1);
    }
    script_view_close(&play);
}

/* --- words --- */

static void the_title_tells_how_far_it_is(void)
{
    ScriptView play;
    open_reshard(&play);
    char head[64];
    story_view_frame(&play.view, middle());
    snprintf(head, sizeof(head), "\"%u slots move to n4\"", play.view.model.operation.planned);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, head), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, " per second, "), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "dots: planned"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, ", open\""), 0); /* no picture of one slot */
    story_view_frame(&play.view, ended + SIM_SEC);
    snprintf(head, sizeof(head), "\"%u slots have moved to n4\"",
             play.view.model.operation.planned);
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, head), 1);
    script_view_close(&play);
}

void test_many_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: many slots that move", NULL, NULL);
    CU_add_test(suite, "slots are many as they are played", slots_are_many_as_they_are_played);
    CU_add_test(suite, "the map: dots for what waits, bright cells for what has just gone",
                the_map_has_dots_for_what_waits_and_bright_cells_for_what_has_just_gone);
    CU_add_test(suite, "everybody is behind by what his own table lacks",
                everybody_is_behind_by_what_his_own_table_lacks);
    CU_add_test(suite, "the list tells now and then, and who is behind",
                the_list_tells_now_and_then_and_who_is_behind);
    CU_add_test(suite, "the timeline has sources, arrivals and redirects",
                the_timeline_has_sources_arrivals_and_redirects);
    CU_add_test(suite, "the metrics tell the last whole second",
                the_metrics_tell_the_last_whole_second);
    CU_ADD_TEST(suite, the_stage_shows_all_slots_and_does_not_flicker);
    CU_add_test(suite, "the title tells how far it is", the_title_tells_how_far_it_is);
}
