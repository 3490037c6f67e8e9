/* test_many_slots.c -- how a reshard of many slots is shown: together, and not one by one. */
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/played.h"
#include "viz/scene/many.h"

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

/* --- the timeline --- */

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
    story_view_tab(&play.view, DOCK_METRICS, time + SIM_SEC / 3);
    uint32_t metrics[] = {writes + reads, moved, asked, keys};
    for (size_t i = 0; i < ARRAY_LENGTH(metrics); i++) {
        snprintf(words, sizeof(words), "\"%u\"", metrics[i]);
        CU_ASSERT_TRUE(draw_occurs(&play.view.list, words) > 0);
    }
    CU_ASSERT_EQUAL(draw_occurs(&play.view.list, "\"p99 latency\""), 1);
    script_view_close(&play);
}

void test_many_slots_suite(void)
{
    CU_pSuite suite = CU_add_suite("view: many slots that move", NULL, NULL);
    CU_add_test(suite, "slots are many as they are played", slots_are_many_as_they_are_played);
    CU_add_test(suite, "the metrics tell the last whole second",
                the_metrics_tell_the_last_whole_second);
}
