/* test_stage_figure.c -- the figure on the stage of the run screen, with the mouse and the views of single hosts. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/figure_bench.h"
#include "viz/figures/diagram/vocabulary.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_stage_figure_suite(void);

#define SIX                                                                                        \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s', formed = true }\n"
#define THIRTY                                                                                     \
    "local c = cluster { primaries = 15, replicas = 1, node_timeout = '2s', formed = true }\n"

/* Any node may get the next slots, and the selection is drawn on the usual slot bar. */
static void selected_slots_bring_the_slot_bar_back(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' c:move_slot(5, c.n2, { pace = '1s' })\n", 6 * SIM_SEC);
    CU_ASSERT_EQUAL(still_count(app_still(&bench.app), OBJECT_NODE), 6);
    bench.app.ui.has_choice = true;
    bench.app.ui.choice_from = 100;
    bench.app.ui.choice_to = 200;
    frame(&bench);
    CU_ASSERT(still_count(app_still(&bench.app), OBJECT_RANGE) >= 3);
    for (HostId host = 0; host < 6; host++)
        CU_ASSERT_PTR_NOT_NULL(hit_find(&bench.app.lesson.screen.surface.hits, RUN_SELECT, host));
    bench_close(&bench);
}

static void the_description_names_the_owner_of_slots_that_get_no_reply(void)
{
    Bench bench;
    Text words = {0};
    bench_open_at(&bench, SIX "c:client { rate = 20 } wait '1s' isolate(c.n1) wait '2s'\n",
                  2500 * SIM_MS);
    const Diagram *still = app_still(&bench.app);

    description_write(&still->description, " ", &words);

    CU_ASSERT(still_has_text(still, "no reply"));
    CU_ASSERT_PTR_NOT_NULL(strstr(words.chars, "n1 owns slots 0 to 5460."));
    text_deinit(&words);
    bench_close(&bench);
}

static uint32_t state_of(const Bench *bench, HostId host)
{
    const DiagramObject *node =
        diagram_find(&bench->app.run.screen.figure.still, OBJECT_NODE, host, NULL);
    return node ? node->state : UINT32_MAX;
}

/* n1 is isolated and n5 has replaced it. n1 has not heard of that, nor of the crash of n4. */
static void node_lens_draws_beliefs(void)
{
    Bench bench;
    bench_open_at(&bench, SIX "wait '3s' isolate(c.n1) wait '8s' c.n4:kill() wait '5s'\n",
                  12 * SIM_SEC);
    const Diagram *still = &bench.app.run.screen.figure.still;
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

    const DiagramObject *range =
        diagram_find(&bench.app.run.screen.figure.still, OBJECT_RANGE, 0, NULL);
    CU_ASSERT_TRUE(range && range->first_slot == 0 && range->last_slot == 5460);
    CU_ASSERT_EQUAL(state_of(&bench, 3), UINT32_MAX); /* the client knows no replicas */
    bench_close(&bench);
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
    const Diagram *still = still_at(&bench, FIGURE_CLUSTER, 25 * SIM_SEC);
    CU_ASSERT_EQUAL(draw_occurs(&still->list, "refuses"), 1);
    CU_ASSERT_TRUE(still_has_text(still, "Every node refuses requests"));
    bench_close(&bench);
}

static void a_note_covers_the_border_of_two_zones(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, zones = { 'a', 'b', 'c' }, formed = true,\n"
                  "  node_timeout = '2s' } c.n2:kill() c.n3:kill() wait '9s'",
                  8 * SIM_SEC);
    const Diagram *still = still_at(&bench, FIGURE_CLUSTER, 8 * SIM_SEC);
    const DiagramObject *note = diagram_find(still, OBJECT_LABEL, 0, "refuses requests");
    CU_ASSERT_TRUE(note && still->list.items.items[note->first].kind == DRAW_RECT);
    bench_close(&bench);
}

static void many_shards_have_hues_and_no_early_suspicion(void)
{
    Bench bench;
    bench_open_at(&bench, THIRTY "wait '1s' for i = 1, 5 do c[i]:kill() end wait '9s'",
                  2 * SIM_SEC);
    ShardPalette palette = shard_palette(&bench.app.model, &bench.app.ui);
    for (uint16_t shard = 0; shard < 15; shard++) {
        Color fill, ink;
        CU_ASSERT(shard_hue(&palette, shard, &fill, &ink));
        CU_ASSERT_EQUAL(fill, palette.theme->shard[shard < 5 ? HUE_AFFECTED : HUE_PLAIN]);
    }
    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "\"P?\""), 0);
    for (HostId host = 0; host < 5; host++) CU_ASSERT(state_of(&bench, host) & NODE_STATE_DOWN);
    bench_close(&bench);
}

void test_stage_figure_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: figures", NULL, NULL);
    CU_ADD_TEST(suite, selected_slots_bring_the_slot_bar_back);
    CU_ADD_TEST(suite, the_description_names_the_owner_of_slots_that_get_no_reply);
    CU_ADD_TEST(suite, node_lens_draws_beliefs);
    CU_ADD_TEST(suite, client_lens_draws_its_slot_map);
    CU_ADD_TEST(suite, both_owners_show_their_epochs);
    CU_ADD_TEST(suite, a_refusal_by_all_nodes_is_said_once);
    CU_ADD_TEST(suite, a_note_covers_the_border_of_two_zones);
    CU_ADD_TEST(suite, many_shards_have_hues_and_no_early_suspicion);
}
