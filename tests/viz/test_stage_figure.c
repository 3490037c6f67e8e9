/* test_stage_figure.c -- which figure the stage shows, and that the mouse and the lenses work on it. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/figure_bench.h"
#include "viz/app/actions.h"
#include "viz/figures/diagram/vocabulary.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_stage_figure_suite(void);

#define SIX                                                                                        \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
#define THIRTY                                                                                     \
    "local c = cluster { primaries = 15, replicas = 1, node_timeout = '2s', formed = true }\n"
#define STEP ((SimSpan)50 * SIM_MS)

static const char *figure_now(const Bench *bench)
{
    return figure_word(stage_choose_figure(&bench->app.model, &bench->app.ui));
}

/* The whole sequence is compared, so a figure that flickers fails. */
static void figure_follows_what_happens(void)
{
    static const struct {
        const char *cluster, *event, *figures;
    } rows[] = {
        {SIX, "c.n1:kill()", "cluster election cluster"},
        {SIX, "c.n4:kill()", "cluster"},
        {SIX, "isolate(c.n1)", "cluster"},
        {SIX, "c:move_slot(5, c.n2, { pace = '200ms' })", "cluster migration cluster"},
        {SIX, "c:reshard { slots = 50, to = c.n2, pace = '5ms' }", "cluster slots cluster"},
        {"profile 'valkey-9.1'\n" SIX,
         "c:reshard { slots = 50, from = c.n1, to = c.n2, atomic = true }",
         "cluster migration cluster"},
        {SIX, "local path = cut(c.n1, c.n2) wait '8s' path:heal()", "cluster gossip cluster"},
        {SIX, "cut(c.n1, c.n2) wait '5s' c.n3:kill()", "cluster gossip cluster gossip"},
        {SIX, "cut(c.n1, c.n5)", "cluster election"}, /* a replication link */
        {SIX, "node {}:meet(c.n1)", "cluster gossip cluster"},
        {"local c = cluster { primaries = 3 }\n", "c.n1:addslots(0)", "gossip cluster"},
        {SIX, "c:rolling_restart()", "cluster"},
        {THIRTY, "c.n1:kill()", "cluster"},
        {THIRTY, "c:move_slot(5, c.n2, { pace = '200ms' })", "cluster migration cluster"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        Text script = {0}, figures = {0};
        const char *last = "";
        text_append(&script, "%swait '3s'\n%s\nwait '20s'\n", rows[i].cluster, rows[i].event);
        bench_open_at(&bench, text_chars(&script), 20 * SIM_SEC);
        for (SimTime time = 0; time < 20 * SIM_SEC; time += STEP) {
            model_seek(&bench.app.model, time);
            if (strcmp(last, figure_now(&bench)) == 0) continue;
            last = figure_now(&bench);
            text_append(&figures, "%s%s", figures.size > 0 ? " " : "", last);
        }
        if (strcmp(text_chars(&figures), rows[i].figures) != 0) {
            printf("\n  %s: %s", rows[i].event, text_chars(&figures));
            CU_FAIL("other figures");
        }
        bench_close(&bench);
        text_deinit(&script);
        text_deinit(&figures);
    }
}

/* The migration figure draws two nodes, but any node may get the next slots. */
static void selected_slots_bring_all_nodes_back(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' c:move_slot(5, c.n2, { pace = '1s' })\n", 6 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(figure_now(&bench), "migration");
    click(&bench, place(&bench, 1), BUTTON_LEFT);
    CU_ASSERT_EQUAL(bench.app.ui.selected, 1);

    move_choose(&bench.app, 100, 200);
    frame(&bench);

    for (HostId host = 0; host < 6; host++)
        CU_ASSERT_EQUAL(stage_host_at(&bench.app.plan, place(&bench, host)), host);
    bench_close(&bench);
}

static uint32_t state_of(const Bench *bench, HostId host)
{
    const DiagramObject *node = diagram_find(&bench->app.plan.still, OBJECT_NODE, host, NULL);
    return node ? node->state : UINT32_MAX;
}

/* n1 is isolated and n5 has replaced it. n1 has not heard of that, nor of the crash of n4. */
static void node_lens_draws_beliefs(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' isolate(c.n1) wait '8s' c.n4:kill() wait '5s'\n",
                  12 * SIM_SEC);
    const Diagram *still = &bench.app.plan.still;
    CU_ASSERT_EQUAL(state_of(&bench, 4), NODE_OWNS_SLOTS);
    CU_ASSERT_EQUAL(state_of(&bench, 3), NODE_REPLICATES | NODE_STATE_DOWN);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_PARTITION, HOST_NONE, NULL));

    bench.app.ui.selected = 0;
    bench.app.ui.lens = LENS_NODE;
    frame(&bench);

    CU_ASSERT_EQUAL(state_of(&bench, 4), NODE_REPLICATES);
    CU_ASSERT_EQUAL(state_of(&bench, 3), NODE_REPLICATES);
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_PARTITION, HOST_NONE, NULL));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_FLAG, 1, "PFAIL"));
    CU_ASSERT_PTR_NULL(diagram_find(still, OBJECT_RANGE, 4, NULL));
    bench_close(&bench);
}

/* The client has been idle since before the slots moved. */
static void client_lens_draws_its_slot_map(void)
{
    Bench bench;
    bench_open_at(&bench,
                  SIX "local shop = c:client { name = 'shop', rate = 10, keys = 'a' }\n"
                      "wait '3s' shop:stop()\n"
                      "c:reshard { slots = 100, from = c.n1, to = c.n2 } wait '9s'\n",
                  11 * SIM_SEC);
    bench.app.ui.selected = 6;
    bench.app.ui.lens = LENS_CLIENT;

    frame(&bench);

    const DiagramObject *range = diagram_find(&bench.app.plan.still, OBJECT_RANGE, 0, NULL);
    CU_ASSERT_TRUE(range && range->first_slot == 0 && range->last_slot == 5460);
    CU_ASSERT_EQUAL(state_of(&bench, 3), UINT32_MAX); /* the client knows no replicas */
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"100 stale slots\""), 1);
    bench_close(&bench);
}

static void nodes_of_the_mesh_are_selectable(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "cut(c.n1, c.n2) wait '2s'\n", SIM_SEC);
    CU_ASSERT_STRING_EQUAL(figure_now(&bench), "gossip");
    CU_ASSERT_TRUE(still_has_text(&bench.app.plan.still, "14 connected pairs"));
    for (HostId host = 0; host < 6; host++) {
        click(&bench, place(&bench, host), BUTTON_LEFT);
        CU_ASSERT_EQUAL(bench.app.ui.selected, host);
    }
    bench_close(&bench);
}

static void crashed_nodes_that_no_node_knows_are_left_out(void)
{
    static const struct {
        const char *script;
        uint32_t nodes;
    } rows[] = {{SIX "local old = node {} wait '1s' old:kill() c.n4:kill()", 6},
                {SIX "wait '1s' for _, each in ipairs(c.nodes) do each:kill() end", 6},
                {SIX "local old = node { conf = 'cluster-enabled no' } wait '1s' old:kill()", 7}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        char script[300];
        snprintf(script, sizeof(script), "%s wait '2s'", rows[i].script);
        bench_open_at(&bench, script, 2 * SIM_SEC);
        CU_ASSERT_EQUAL(still_count(&bench.app.plan.still, OBJECT_NODE), rows[i].nodes);
        bench_close(&bench);
    }
}

static void epochs_appear_while_the_card_mentions_them(void)
{
    static const char script[] = SIX "say 'Each has an epoch.' wait '2s' say 'Done.' wait '2s'";
    for (SimTime time = SIM_SEC; time <= 3 * SIM_SEC; time += 2 * SIM_SEC) {
        Bench bench;
        bench_open_at(&bench, script, time);
        CU_ASSERT_EQUAL(still_has_text(&bench.app.plan.still, "epoch 2"), time == SIM_SEC);
        bench_close(&bench);
    }
}

/* The field of isolated writes leaves room for one line below n1. */
static void both_owners_show_their_epochs(void)
{
    Bench bench;
    bench_open_at(&bench,
                  SIX "local shop = c:client { name = 'shop', rate = 10, keys = 'hello' }\n"
                      "wait '1s' isolate { c.n1, c.n2, c.n3, shop }\n"
                      "c.n5:call 'CLUSTER FAILOVER TAKEOVER' wait '1s'\n",
                  1500 * SIM_MS);
    for (int height = 340; height <= 460; height += 20) {
        const Diagram *still =
            still_in(&bench, FIGURE_CLUSTER, 1500 * SIM_MS, (Rect){0, 0, 1200, (float)height});
        CU_ASSERT_TRUE(still_has_text(still, "epoch 1") && still_has_text(still, "epoch 7"));
    }
    bench_close(&bench);
}

static void a_refusal_by_all_nodes_is_said_once(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "cluster { primaries = 6 }:create() wait '3s'\n"
                  "for i = 1, 6 do find('n' .. i):call 'CLUSTER DELSLOTS 0' end wait '30s'\n",
                  25 * SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.plan.still.list, "refuses"), 1);
    CU_ASSERT_TRUE(still_has_text(&bench.app.plan.still, "Every node refuses requests"));
    bench_close(&bench);
}

static void a_forgotten_replica_has_a_note(void)
{
    Bench bench;
    bench_open_at(&bench,
                  SIX
                  "wait '2s' for i = 1, 5 do c.nodes[i]:call('CLUSTER', 'FORGET', c.n6:id()) end\n"
                  "wait '9s'",
                  SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "no node lists it"), 0);
    go(&bench, 9 * SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "no node lists it"), 1);
    bench_close(&bench);
}

static void a_note_covers_the_border_of_two_zones(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, zones = { 'a', 'b', 'c' }, formed = true,\n"
                  "  node_timeout = '2s' } c.n2:kill() c.n3:kill() wait '9s'",
                  8 * SIM_SEC);
    const Diagram *still = &bench.app.plan.still;
    const DiagramObject *note = diagram_find(still, OBJECT_LABEL, 0, "refuses requests");
    CU_ASSERT_TRUE(note && still->list.items.items[note->first].kind == DRAW_RECT);
    bench_close(&bench);
}

static void header_offers_lesson_mode_if_there_are_beats(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '2s'\n", SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"lesson\""), 0);
    bench_close(&bench);

    bench_open_at(&bench, SIX "beat 'This is the **primary n1** of a shard.'\nwait '2s'\n",
                  SIM_SEC);

    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"primary n1\""), 1);
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "*"), 0);
    click(&bench, draw_text_at(&bench.app.list, "lesson"), BUTTON_LEFT);
    CU_ASSERT_TRUE(bench.app.lesson.is_shown);
    bench_close(&bench);
}

static void many_shards_have_hues_and_no_early_suspicion(void)
{
    Bench bench;
    bench_open_at(&bench, THIRTY "wait '1s' for i = 1, 5 do c[i]:kill() end wait '1s'",
                  2 * SIM_SEC);
    ShardPalette palette = shard_palette(&bench.app.model, &bench.app.ui);
    for (uint16_t shard = 0; shard < 15; shard++) {
        Color fill, ink;
        CU_ASSERT(shard_hue(&palette, shard, &fill, &ink));
        CU_ASSERT_EQUAL(fill, palette.theme->shard[shard < 5 ? HUE_AFFECTED : HUE_PLAIN]);
    }
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"P?\""), 0);
    CU_ASSERT(draw_occurs(&bench.app.list, "\"down\"") >= 5);
    bench_close(&bench);
}

void test_stage_figure_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: figures", NULL, NULL);
    CU_ADD_TEST(suite, figure_follows_what_happens);
    CU_ADD_TEST(suite, selected_slots_bring_all_nodes_back);
    CU_ADD_TEST(suite, node_lens_draws_beliefs);
    CU_ADD_TEST(suite, client_lens_draws_its_slot_map);
    CU_ADD_TEST(suite, nodes_of_the_mesh_are_selectable);
    CU_ADD_TEST(suite, crashed_nodes_that_no_node_knows_are_left_out);
    CU_ADD_TEST(suite, epochs_appear_while_the_card_mentions_them);
    CU_ADD_TEST(suite, both_owners_show_their_epochs);
    CU_ADD_TEST(suite, a_refusal_by_all_nodes_is_said_once);
    CU_ADD_TEST(suite, a_forgotten_replica_has_a_note);
    CU_ADD_TEST(suite, a_note_covers_the_border_of_two_zones);
    CU_ADD_TEST(suite, header_offers_lesson_mode_if_there_are_beats);
    CU_ADD_TEST(suite, many_shards_have_hues_and_no_early_suspicion);
}
