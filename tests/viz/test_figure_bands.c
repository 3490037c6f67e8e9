/* test_figure_bands.c -- what the bands of the cluster figure say. tests/beats/bands.c checks their general rules. */
#include "tests/viz/figure_bench.h"

#include "viz/model/exits.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_figure_bands_suite(void);

#define CLUSTER(options) "local c = cluster { formed = true, node_timeout = '2s', " options " }\n"
#define SHOP             "local shop = c:client { name = 'shop', rate = 50 } wait '500ms'\n"
#define SIX              CLUSTER("primaries = 3, replicas = 1") SHOP
#define MANY             CLUSTER("primaries = 7, replicas = 1") SHOP

/* Draws the cluster figure at the model's moment, with everything since 0.5 s as the episode. */
static const Diagram *draw_under(Bench *bench, const char *rows, const Caption *caption)
{
    App *app = &bench->app;
    FigureInput input = {&app->model, &app->index, .kind = FIGURE_CLUSTER, .rows = trace_text(rows),
                         .area = FIGURE_AREA};
    figure_input_follow(&input, 0);
    input.begin = (Moment){trace_last_at(app->source.trace, 499 * SIM_MS), 500 * SIM_MS};
    input.caption = caption;
    figure_draw(&app->lesson.screen.motion.to, &input, &app->metrics, THEME_DARK);
    return &app->lesson.screen.motion.to;
}

static const Diagram *draw(Bench *bench, const char *rows)
{
    return draw_under(bench, rows, NULL);
}

static const Diagram *open_at(Bench *bench, const char *script, SimTime time)
{
    bench_open(bench, script);
    still_at(bench, FIGURE_CLUSTER, time);
    return draw(bench, "show\tservice\n");
}

static void expect_text(const Diagram *still, const char *text)
{
    if (still_has_text(still, text)) return;
    printf("\n\"%s\" is not among:", text);
    for (uint32_t i = 0; i < still->list.items.count; i++)
        if (still->list.items.items[i].kind == DRAW_TEXT)
            printf(" %s |", still->list.chars.items + still->list.items.items[i].first);
    CU_FAIL("a text is missing");
}

static void a_replication_link_begins_at_the_primary_and_not_at_its_neighbour(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench, "cluster { primaries = 3, replicas = 2, zones = 2, formed = true } wait '2s'",
        SIM_SEC);
    const Model *model = &bench.app.model;
    uint32_t links = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *link = &still->objects.items[i];
        if (link->kind != OBJECT_LINK) continue;
        HostId primary = figure_host_of(model, model->hosts.items[link->host].primary);
        Rect node = diagram_find(still, OBJECT_NODE, primary, NULL)->bounds;
        CU_ASSERT(rect_meets(rect_inset(link->bounds, 0, -6), node));
        links++;
    }
    CU_ASSERT_EQUAL(links, 3);
    bench_close(&bench);
}

static void each_state_has_its_words(void)
{
    static const struct {
        const char *script, *texts[3];
    } rows[] = {
        {MANY "isolate(c.n1)", {"Cut off", "6 of 7 primaries", "no reply"}},
        {MANY "isolate(shop)", {"Cut off", "from every node", "no reply"}},
        {MANY "one_way(c.n2, c.n3)", {"n2 → n3: cut one way", "0–2340"}},
        {MANY "link(c.n2, nil, { latency = '9ms' })", {"all others", "latency +9 ms"}},
        {CLUSTER("primaries = 3, replicas = 1, zones = { 'a', 'b' }") "wait '1s' zone_link('a', "
                                                                      "'b', { latency = '9ms' })",
         {"latency 9 ms"}},
        {SIX "c.n1:freeze() c.n5:failover()", {"asked to take over"}},
        {CLUSTER("primaries = 70") "wait '500ms' c.n1:kill()",
         {"1 primary is down", "69 other shards", "1% refused"}},
        {SIX "c.n2:kill() c.n2:restart { delete_data = true }", {"kept 0 of", "still has"}},
        {MANY "one_way(c.n2, { c.n1, c.n3, c.n4, c.n5 })", {"majority", "cut one way"}},
        {MANY "link(shop, c.n2, { latency = '300ms' })", {"slow", "latency +300 ms"}},
        {MANY "c.n2:freeze() c.n3:slow(4)", {"slowed", "frozen", "no reply"}},
        {MANY "for i = 1, 4 do isolate(c[i]) end",
         {"4 more sides", "No majority", "3 of 7 primaries"}},
        {"profile 'redis-8.6' " SIX "c.n1:fill_disk() c.n5:failover()", {"exited"}},
        {SIX "c:del_node(c.n6)", {"removed"}},
        {MANY "node {}:meet(c.n1)", {"new nodes"}},
        {SIX "c.n2:call 'CONFIG SET maxmemory 1'", {"out of memory", "refused by n2"}},
        {SIX "one_way(c.n1, { c.n2, c.n3, c.n4, c.n5, c.n6 })",
         {"only downwards", "shop reaches both sides", "served by n1, at risk"}},
        {SIX "cut(c:client { name = 'mail', rate = 9 }, c.n2)", {"shop", "no reply for mail"}},
        {SIX "c.n5:failover()", {"new primary", "now replicates n5"}},
        {SIX "for i = 1, 6 do c[i]:call 'CLUSTER DELSLOTSRANGE 0 2999' end",
         {"no owner", "refused: a slot has no owner"}},
        {SIX "cluster { name = 'm', primaries = 4, formed = true }", {"Cluster 1", "Cluster 2"}},
        {SIX "for m in ('abcd'):gmatch '.' do c = cluster { name = m, formed = true } end "
             "isolate(c[1])",
         {"Cluster 5", "Cut off", "Other clusters"}},
        {CLUSTER("primaries = 3, name = 'redis_cache_prod_'"), {"redis_cache_prod_3"}},
        {CLUSTER(
             "primaries = 3, cluster_require_full_coverage = false") "for i = 1, 3 do c[i]:call "
                                                                     "'CLUSTER DELSLOTS 7' end",
         {"1 slot refused"}},
        {SIX "c.n4:restart { profile = 'valkey-9.1' }", {"valkey-9.1", "redis-7.0"}},
        {CLUSTER("primaries = 3") "firewall(c.n1, { port = 'client' })",
         {"client port closed", "no reply"}},
        {CLUSTER("primaries = 3, zones = { 'australia-southeast1-a', 'australia-southeast1-b' }"),
         {"\xE2\x80\xA6"
          "a",
          "\xE2\x80\xA6"
          "b"}}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        const Diagram *still = open_at(&bench, rows[i].script, SIM_SEC);
        for (size_t k = 0; k < ARRAY_LENGTH(rows[i].texts) && rows[i].texts[k]; k++)
            expect_text(still, rows[i].texts[k]);
        bench_close(&bench);
    }
}

static void a_click_enlarges_a_group_or_a_range_and_the_totals_stay(void)
{
    Bench bench;
    uint32_t of_group = 0, worst = 0;
    char rows[32];
    const Diagram *still = open_at(
        &bench, CLUSTER("primaries = 80") "for i = 1, 80, 4 do c[i]:kill() end", 10 * SIM_MS);
    CU_ASSERT(cluster_zoom_default(still, &worst) && !cluster_zoom_title(still));
    CU_ASSERT(cluster_zoom_at(
        still, rect_center(diagram_find(still, OBJECT_NODE, HOST_NONE, "n2")->bounds), &of_group));

    const struct {
        uint32_t zoom;
        const char *title, *node;
    } cases[] = {{worst, "12 of 20 in a group", "n45"},
                 {of_group, "12 of 60 in a group", "n16"},
                 {SLOT_COUNT / 2 - 1, "45 of 80", "n40"}};
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        snprintf(rows, sizeof(rows), "zoom\t%u\n", cases[i].zoom);
        still = draw(&bench, rows);
        CU_ASSERT(still_count(still, OBJECT_NODE) == 12 && still_has_text(still, cases[i].node));
        CU_ASSERT(cluster_zoom_title(still) && strstr(cluster_zoom_title(still), cases[i].title));
        CU_ASSERT(still_has_text(still, "80 nodes") && still_has_text(still, "25% refused"));
    }
    bench_close(&bench);
}

static void a_large_lesson_shows_the_losses_of_all_its_shards(void)
{
    Bench bench;
    bench_open(
        &bench,
        CLUSTER(
            "primaries = 6, replicas = 2, zones = { 'a', 'b', 'c' }") "local batch = c:client { "
                                                                      "name = 'batch', zone = 'a', "
                                                                      "rate = 50, keys = "
                                                                      "'k{1..9999}', in_order = "
                                                                      "true }\n"
                                                                      "wait '1s' figure { "
                                                                      "'cluster', c, batch } beat "
                                                                      "'Cut.' isolate 'a' wait "
                                                                      "'7s' heal() wait '10s'\n"
                                                                      "beat('%d writes lost', "
                                                                      "batch:ledger().lost)\n");
    const Diagram *still = still_of_beat(&bench, 2);
    FigureText sentence =
        figure_text(beat_text(bench.app.source.trace, &bench.app.lesson.screen.beats.items[1]));
    CU_ASSERT(still_count(still, OBJECT_NODE) == 18 && still_has_text(still, "n1 and n4"));
    CU_ASSERT(sentence.chars[0] != '0' && still_has_text(still, sentence.chars));
    bench_close(&bench);
}

static void the_header_counts_restarted_and_removed_nodes(void)
{
    Bench bench;
    CU_ASSERT(still_has_text(open_at(&bench, SIX "c:rolling_restart()", 60 * SIM_SEC),
                             "6 nodes restarted"));
    bench_close(&bench);
    const char *stalls = SIX
        "c:rolling_restart { pause = '1s', background = true } wait '2.1s' c.n3:kill() wait '1s'";
    CU_ASSERT(still_has_text(open_at(&bench, stalls, 4 * SIM_SEC), "3 nodes restarted"));
    bench_close(&bench);
    const char *shrinks = CLUSTER("primaries = 4") "c:scale { primaries = 3 }";
    CU_ASSERT(still_has_text(open_at(&bench, shrinks, 60 * SIM_SEC), "3 nodes"));
    bench_close(&bench);
}

static void later_stages_of_a_fault_have_their_words(void)
{
    static const struct {
        const char *script, *text;
    } rows[] = {
        {CLUSTER("primaries = 30") "isolate(c.n2)", "1 primary is marked FAIL"},
        {CLUSTER("primaries = 70") "c.n1:kill()", "crashed"},
        {SIX "c.n4:kill() for _, n in ipairs(c:running()) do n:call('CLUSTER FORGET ' .. "
             "c.n4:id()) end",
         "removed"},
        {CLUSTER("primaries = 12") "c.n1:kill()",
         "all slots are refused: a primary is marked FAIL"},
        {SIX "isolate { c.n1, shop }", "refused by n1: no majority"},
        {SIX "isolate { c.n1, shop }", "only here"},
        {SIX "c.n4:restart { wipe = true }", "a new ID"},
        {SIX "c.n4:restart { wipe = true }", "no slots"},
        {CLUSTER(
             "primaries = 3, replicas = 1, keys = 30000") "link(c.n2, nil, { bandwidth = '20KB' }) "
                                                          "c:replicas_of(c.n2)[1]:restart { "
                                                          "delete_data = true } wait '8s'",
         "synchronizing"},
        {SIX "isolate(c.n5) wait '5s' c.n5:failover { takeover = true }", "claims the slots of n1"},
        {CLUSTER("primaries = 3, replicas = 2") SHOP "isolate { c.n1, c.n5, shop }",
         "writes at risk"},
        {CLUSTER("primaries = 30, replicas = 2, zones = { 'a', 'b', 'c' }") "c:client { zone = "
                                                                            "'a', rate = 50 } wait "
                                                                            "'1s' isolate 'a'",
         "writes at risk"},
        {CLUSTER("primaries = 40, replicas = 1") "c:rolling_restart { profile = 'valkey-9.1' }",
         "nodes restarted"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench bench;
        expect_text(open_at(&bench, rows[i].script, 7 * SIM_SEC), rows[i].text);
        bench_close(&bench);
    }
}

static void a_single_version_is_not_shown(void)
{
    Bench bench;
    CU_ASSERT_FALSE(still_has_text(
        open_at(&bench, CLUSTER("primaries = 8, profile = 'valkey-9.1'"), SIM_SEC), "valkey"));
    bench_close(&bench);
}

static void new_nodes_share_columns(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench, SIX "for i = 1, 4 do node {}:meet(c.n1) end", 3 * SIM_SEC);
    Point upper = rect_center(diagram_find(still, OBJECT_NODE, HOST_NONE, "n7")->bounds),
          lower = rect_center(diagram_find(still, OBJECT_NODE, HOST_NONE, "n9")->bounds);
    CU_ASSERT(upper.x == lower.x && upper.y < lower.y && still_has_text(still, "new nodes"));
    bench_close(&bench);
}

static void writes_at_risk_are_shown_where_they_are(void)
{
    Bench bench;
    char text[48];
    const Diagram *still = open_at(
        &bench, SIX "c.n1:kill() wait '6s' c.n1:restart() wait '1s' c.n5:freeze() wait '1s'",
        8 * SIM_SEC);
    const HostState *hosts = bench.app.model.state.hosts.items;
    CU_ASSERT(hosts[0].observed.at_risk > 0 && hosts[4].observed.at_risk > 0);
    snprintf(text, sizeof(text), "%u writes exist",
             (unsigned)(hosts[0].observed.at_risk + hosts[4].observed.at_risk));
    CU_ASSERT(still_has_text(still, text));
    bench_close(&bench);
}

static void a_real_client_is_drawn_once_it_has_connected(void)
{
    Bench bench;
    open_at(&bench, CLUSTER("primaries = 3"), SIM_SEC);
    uint64_t now = bench.app.model.state.seq;
    array_push(NULL, &bench.app.index.real.programs, (RealProgram){now, "redis-py"});
    array_push(NULL, &bench.app.index.real.programs, (RealProgram){now + 1, "jedis"});
    const Diagram *still = draw(&bench, "show\tservice\n");
    CU_ASSERT(still_count(still, OBJECT_CLIENT) == 1 && still_has_text(still, "redis-py"));
    bench_close(&bench);
}

static void served_slots_do_not_hide_waiting_requests(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench, SIX "isolate(shop) wait '2s' heal() wait '9s'", 2510 * SIM_MS);
    CU_ASSERT(still_has_text(still, "0–5460") &&
              still_has_text(still, "earlier requests still wait"));
    still_at(&bench, FIGURE_CLUSTER, 10 * SIM_SEC);
    CU_ASSERT_FALSE(still_has_text(draw(&bench, "show\tservice\n"), "earlier requests still wait"));
    bench_close(&bench);
}

static Rect node_rect(const Diagram *still, const char *name)
{
    return diagram_find(still, OBJECT_NODE, HOST_NONE, name)->bounds;
}

static void notes_leave_each_primary_below_its_slots(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench, CLUSTER("primaries = 6, replicas = 1") SHOP "c.n1:kill() c.n2:kill()", SIM_SEC);
    for (HostId host = 0; host < 6; host++) {
        Rect range = diagram_find(still, OBJECT_RANGE, host, "slots")->bounds;
        Rect node = node_rect(still, bench.app.model.state.hosts.items[host].name);
        CU_ASSERT(node.x >= range.x && rect_right(node) <= rect_right(range));
    }
    bench_close(&bench);
}

#define THREE_SIDES                                                                                \
    CLUSTER("primaries = 9, replicas = 1")                                                         \
    SHOP "isolate { c.n1, c.n2, c:client { name = 'jobs', rate = 50 } } isolate { c.n5, c.n15 } "

static void three_sides_keep_their_order_their_columns_and_the_legend(void)
{
    Bench bench;
    bench_open(&bench, THREE_SIDES "wait '9s'");
    for (SimTime time = SIM_SEC; time <= 9 * SIM_SEC; time += SIM_SEC) {
        still_at(&bench, FIGURE_CLUSTER, time);
        const Diagram *still = draw(&bench, "show\tservice\n");
        CU_ASSERT(node_rect(still, "n3").y < node_rect(still, "n1").y &&
                  node_rect(still, "n1").y < node_rect(still, "n5").y);
        CU_ASSERT(diagram_find(still, OBJECT_LABEL, HOST_NONE, "key") &&
                  still_has_text(still, "Minority"));
        for (HostId host = 2; host < 9; host++) {
            Rect range = diagram_find(still, OBJECT_RANGE, host, "slots")->bounds;
            Rect node = node_rect(still, bench.app.model.state.hosts.items[host].name);
            CU_ASSERT(node.x >= range.x && rect_right(node) <= rect_right(range));
        }
    }
    bench_close(&bench);
}

static void a_frozen_primary_does_not_reorder_the_sides(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench, CLUSTER("primaries = 4, replicas = 1") SHOP "isolate { c.n3, c.n4 } c.n1:freeze()",
        SIM_SEC);
    CU_ASSERT(node_rect(still, "n1").y < node_rect(still, "n3").y);
    bench_close(&bench);
}

static void the_legend_shares_a_line_with_the_faults(void)
{
    Bench bench;
    const Diagram *still = open_at(&bench, SIX "cut(c.n1, c.n2)", SIM_SEC);
    const DiagramObject *key = diagram_find(still, OBJECT_LABEL, HOST_NONE, "key"),
                        *fault = diagram_find(still, OBJECT_LABEL, HOST_NONE, "fault");
    CU_ASSERT(key && fault && key->bounds.x > rect_right(fault->bounds));
    bench_close(&bench);
}

static void two_winners_compare_their_epochs(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        CLUSTER(
            "primaries = 3, replicas = 2") "isolate(c.n6) c.n2:call 'CLUSTER BUMPEPOCH' wait '1s' "
                                           "c.n1:kill() wait '7s' c.n6:failover { takeover = true "
                                           "} wait '2s'",
        9 * SIM_SEC);
    CU_ASSERT(still_has_text(still, "epoch 11 beats 10"));
    CU_ASSERT(still_has_text(still, "epoch 10 loses to 11"));
    bench_close(&bench);
}

static void a_loss_stays_with_the_last_holder(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, formed = true, node_timeout = '1s' } "
        "local app = c:client { rate = 0 } app:set('b', 1) wait '1s' c.n1:kill() wait '6s' "
        "app:set('{b}2', 1) c:owner(0):power_off() wait '1s' c.n1:restart() wait '9s'",
        15 * SIM_SEC);
    CU_ASSERT(still_has_text(still, "2 writes lost") && !still_has_text(still, "1 write lost"));
    bench_close(&bench);
}

static void a_closed_client_port_stops_replication(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench, SIX "firewall(c.n1, { port = 'client' }) wait '2s'", 2 * SIM_SEC);
    const DiagramObject *stopped = diagram_find(still, OBJECT_LINK, 4, NULL),
                        *other = diagram_find(still, OBJECT_LINK, 5, NULL);
    CU_ASSERT(stopped && other && stopped->state != other->state);
    bench_close(&bench);
}

static void a_minority_stays_below_after_a_takeover(void)
{
    Bench bench;
    const Diagram *still =
        open_at(&bench,
                SIX "isolate { c.n3, c.n5, c.n6 } wait '6s' "
                    "c.n5:failover { takeover = true } c.n6:failover { takeover = true } wait '9s'",
                15 * SIM_SEC);
    CU_ASSERT(still_has_text(still, "new primary") && still_has_text(still, "by its own table"));
    CU_ASSERT(node_rect(still, "n1").y < node_rect(still, "n5").y);
    bench_close(&bench);
}

static void an_interrupted_migration_keeps_its_count(void)
{
    Bench bench;
    const Diagram *still = open_at(&bench,
                                   MANY "c:reshard { slots = 900, from = c.n6, to = c.n2, "
                                        "background = true } wait '300ms' c.n2:kill() wait '1s'",
                                   SIM_SEC);
    expect_text(still, "of 900 slots moved; ");
    bench_close(&bench);
}

static void writes_are_lost_where_their_last_copy_was(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        CLUSTER("primaries = 3, replicas = 1") "c:client {}:set('b', 1) wait '1s' c:drain(c.n1) "
                                               "wait '1s' c.n5:power_off() wait '9s'",
        9 * SIM_SEC);
    const Discards *discards = &bench.app.index.facts->discards;
    Stretch all = {0, SIM_TIME_NEVER};
    char total[32];
    snprintf(total, sizeof(total), "%u writes lost",
             (unsigned)discards_within(discards, HOST_NONE, all));
    CU_ASSERT(still_has_text(still, total) && still_has_text(still, "no slots"));
    CU_ASSERT(discards_within(discards, 0, all) > 0 && !still_has_text(still, "n1 and n5"));
    bench_close(&bench);
}

/* The caption names only eleven of the twelve replaced primaries. */
static void a_block_counts_all_its_failed_nodes(void)
{
    Bench bench;
    open_at(&bench,
            CLUSTER("primaries = 40, replicas = 1") "isolate { table.unpack(c:primaries(), 1, 12) "
                                                    "} wait '21s'",
            20 * SIM_SEC);
    Caption caption = {0};
    for (uint32_t host = 0; host < 11; host++) bitset_add(caption.named.words, host);
    const Diagram *still = draw_under(&bench, "show\tservice\n", &caption);
    CU_ASSERT(still_has_text(still, "12 old primaries"));
    bench_close(&bench);
}

/* The client writes some of the missing keys again. The replica has those too, but they are not at risk. */
static void a_replica_does_not_seem_to_lose_rewritten_keys(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        CLUSTER("primaries = 3, replicas = 1") "c:client { rate = 100 } wait '3s' "
                                               "c.n1:restart { delete_data = true } wait '9s'",
        7 * SIM_SEC);
    CU_ASSERT(still_has_text(still, "kept 0 of") && still_has_text(still, "keys at risk"));
    CU_ASSERT_FALSE(still_has_text(still, "still has"));
    bench_close(&bench);
}

/* Runs `moves`, which brings slots of n2 to the node `added`. Only that node crashes without a replica. */
static void check_loss_at_target(const char *moves)
{
    Bench bench;
    char script[1024];
    snprintf(script, sizeof(script),
             SIX "local added, replica = node { name = 'n7' }, c:replicas_of(c.n2)[1] "
                 "c:add_node(added) wait '3s' %s added:kill() wait(duration '30s' - now())",
             moves);
    open_at(&bench, script, 29 * SIM_SEC);
    const Discards *discards = &bench.app.index.facts->discards;
    CU_ASSERT(discards_within(discards, 1, (Stretch){0, SIM_TIME_NEVER}) > 0);
    for (const Discard *loss = discards->items; loss < discards->items + discards->count; loss++)
        if (loss->count > 0)
            CU_ASSERT_STRING_EQUAL(bench.app.model.state.hosts.items[loss->holder].name, "n7");
    bench_close(&bench);
}

static void migrated_writes_are_lost_at_the_crashed_target(void)
{
    check_loss_at_target("c:reshard { slots = 3000, from = c.n2, to = added }");
    check_loss_at_target("replica:call 'CLUSTER FAILOVER' wait '3s' "
                         "c:reshard { slots = 3000, from = replica, to = added }");
    check_loss_at_target("c:reshard { slots = 3000, from = c.n2, to = c.n3 } "
                         "c:reshard { slots = 3000, from = c.n3, to = added }");
    check_loss_at_target("c:reshard { slots = 5462, from = c.n2, to = added }");
}

static void a_cut_between_two_of_three_zones_joins_their_rows(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        CLUSTER("primaries = 9, zones = { 'paris', 'rome', 'oslo' }") "c:client { zone = 'oslo' } "
                                                                      "cut('oslo', 'rome')",
        SIM_SEC);
    const DiagramObject *cut = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "link fault");
    CU_ASSERT(cut && cut->bounds.y > node_rect(still, "n2").y &&
              cut->bounds.y < node_rect(still, "n3").y);
    expect_text(still, ": cut");
    CU_ASSERT_STRING_EQUAL(diagram_find(still, OBJECT_LABEL, HOST_NONE, CLUSTER_ZONE)->value,
                           "paris");
    bench_close(&bench);
}

static bool is_orange(const Diagram *still, HostId host)
{
    const DiagramObject *node = diagram_find(still, OBJECT_NODE, host, NULL);
    for (uint32_t i = node->first; i < node->first + node->count; i++) {
        const DrawItem *item = &still->list.items.items[i];
        if (item->fill == still->colors.danger || item->stroke.color == still->colors.danger_text)
            return true;
    }
    return false;
}

static void marks_change_in_place_and_only_the_affected_turn_orange(void)
{
    static const char *const labels[] = {"12 primaries are cut off",
                                         "12 replicas wait",
                                         "12 primaries are suspected",
                                         "10 replicas are not yet elected",
                                         "12 new primaries",
                                         "12 old primaries",
                                         "70% refused"};
    Bench bench;
    Rect places[80];
    uint32_t seen = 0;
    const Diagram *still =
        open_at(&bench,
                CLUSTER("primaries = 40, replicas = 1") "isolate { table.unpack(c:primaries(), 1, "
                                                        "12) } wait '21s'",
                20 * SIM_SEC);
    for (HostId host = 0; host < 80; host++)
        places[host] = diagram_find(still, OBJECT_NODE, host, NULL)->bounds;
    for (SimTime time = SIM_SEC; time < 20 * SIM_SEC;
         time += time < 5 * SIM_SEC ? 100 * SIM_MS : 2 * SIM_SEC) {
        model_seek(&bench.app.model, time);
        still = draw(&bench, "show\tservice\n");
        for (size_t i = 0; i < ARRAY_LENGTH(labels); i++)
            seen |= (uint32_t)still_has_text(still, labels[i]) << i;
        for (HostId host = 0; host < 80; host++) {
            Rect rect = diagram_find(still, OBJECT_NODE, host, NULL)->bounds;
            CU_ASSERT(rect.x == places[host].x && rect.y == places[host].y &&
                      rect.w == places[host].w);
            CU_ASSERT(model_shard_of(&bench.app.model, host) < 12 || !is_orange(still, host));
        }
        /* Two replicas are elected before the last primary is marked FAIL, so this count starts at 10. */
        uint32_t unreplaced = 12;
        for (HostId host = 40; host < 80; host++)
            unreplaced -= bench.app.model.hosts.items[host].is_primary;
        char count[32];
        snprintf(count, sizeof(count), "%u replica%s not", unreplaced,
                 unreplaced == 1 ? " is" : "s are");
        if (still_has_text(still, "not yet elected")) expect_text(still, count);
        CU_ASSERT_EQUAL(is_orange(still, 0), bench.app.model.holder_host[0] == 0);
    }
    for (size_t i = 0; i < ARRAY_LENGTH(labels); i++)
        if (!(seen >> i & 1)) expect_text(still, labels[i]);
    bench_close(&bench);
}

static void a_migrating_replica_moves_no_other_node(void)
{
    Bench bench;
    Rect places[9];
    uint16_t shards[9];
    uint32_t migrated = 0;
    const Diagram *still =
        open_at(&bench,
                CLUSTER("primaries = 3, replicas = 2") "for _, n in ipairs(c:replicas_of(c.n1)) do "
                                                       "n:kill() end wait '21s'",
                SIM_SEC);
    for (HostId host = 0; host < 9; host++) {
        places[host] = diagram_find(still, OBJECT_NODE, host, NULL)->bounds;
        shards[host] = model_shard_of(&bench.app.model, host);
    }
    still_at(&bench, FIGURE_CLUSTER, 20 * SIM_SEC);
    still = draw(&bench, "show\tservice\n");
    for (HostId host = 0; host < 9; host++) {
        bool stays = shards[host] == model_shard_of(&bench.app.model, host);
        migrated += !stays;
        CU_ASSERT_EQUAL(diagram_find(still, OBJECT_NODE, host, NULL)->bounds.x == places[host].x,
                        stays);
    }
    CU_ASSERT_EQUAL(migrated, 1);
    bench_close(&bench);
}

static void a_mark_in_the_caption_gets_its_name_in_place(void)
{
    Bench bench;
    Caption caption = {.named = hosts_one(4)};
    const Diagram *still = open_at(&bench,
                                   CLUSTER("primaries = 50, replicas = 1") SHOP
                                   "isolate { table.unpack(c:primaries(), 1, 20) }",
                                   SIM_SEC);
    Rect mark = node_rect(still, "n5");
    CU_ASSERT_FALSE(still_has_text(still, "n5"));
    still = draw_under(&bench, "show\tservice\n", &caption);
    const DiagramObject *name = diagram_find(still, OBJECT_LABEL, 4, "name");
    CU_ASSERT(name && rect_meets(name->bounds, rect_inset(mark, 0, -60)));
    CU_ASSERT(node_rect(still, "n5").x == mark.x && node_rect(still, "n5").y == mark.y);
    bench_close(&bench);
}

#define FORMED(options) "local c = cluster { formed = true, node_timeout = '1s', " options " } "

static void a_shard_that_is_cut_off_whole_stays_behind_the_wall(void)
{
    Bench bench;
    expect_text(open_at(&bench, FORMED("primaries = 30, replicas = 0") "isolate(c.n1) wait '1s'",
                        SIM_SEC / 2),
                "no replica on this side");
    const Diagram *still = draw(&bench, "show\tservice\nzoom\t16384\n");
    const DiagramObject *wall = diagram_find(still, OBJECT_PARTITION, HOST_NONE, NULL);
    const DiagramObject *node = diagram_find(still, OBJECT_NODE, 0, NULL);
    CU_ASSERT(cluster_zoom_title(still) && wall && node && node->bounds.y > wall->bounds.y);
    bench_close(&bench);
}

static void the_columns_return_when_the_fault_has_ended(void)
{
    Bench bench;
    const Diagram *still = open_at(
        &bench,
        FORMED("primaries = 12, replicas = 1") "c.n20:kill() wait '1s' c.n20:restart() wait '2s'",
        2 * SIM_SEC);
    CU_ASSERT_EQUAL(still_count(still, OBJECT_RANGE), 12);
    bench_close(&bench);
}

static void a_wiped_replica_has_no_primary(void)
{
    Bench bench;
    NodeId primaries[HOSTS_MAX];
    open_at(&bench,
            FORMED("primaries = 3, replicas = 1") "wait '1s' c.n4:restart { wipe = true } "
                                                  "c.n5:restart() wait '2s'",
            2 * SIM_SEC);
    model_primaries_at(&bench.app.model, bench.app.model.state.seq, primaries);
    CU_ASSERT(primaries[3] == NODE_NONE && primaries[4] != NODE_NONE);
    bench_close(&bench);
}

void test_figure_bands_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure_bands", NULL, NULL);
    CU_ADD_TEST(suite, a_replication_link_begins_at_the_primary_and_not_at_its_neighbour);
    CU_ADD_TEST(suite, each_state_has_its_words);
    CU_ADD_TEST(suite, later_stages_of_a_fault_have_their_words);
    CU_ADD_TEST(suite, a_click_enlarges_a_group_or_a_range_and_the_totals_stay);
    CU_ADD_TEST(suite, a_large_lesson_shows_the_losses_of_all_its_shards);
    CU_ADD_TEST(suite, the_header_counts_restarted_and_removed_nodes);
    CU_ADD_TEST(suite, a_single_version_is_not_shown);
    CU_ADD_TEST(suite, notes_leave_each_primary_below_its_slots);
    CU_ADD_TEST(suite, three_sides_keep_their_order_their_columns_and_the_legend);
    CU_ADD_TEST(suite, a_frozen_primary_does_not_reorder_the_sides);
    CU_ADD_TEST(suite, the_legend_shares_a_line_with_the_faults);
    CU_ADD_TEST(suite, two_winners_compare_their_epochs);
    CU_ADD_TEST(suite, a_loss_stays_with_the_last_holder);
    CU_ADD_TEST(suite, a_closed_client_port_stops_replication);
    CU_ADD_TEST(suite, a_minority_stays_below_after_a_takeover);
    CU_ADD_TEST(suite, an_interrupted_migration_keeps_its_count);
    CU_ADD_TEST(suite, writes_are_lost_where_their_last_copy_was);
    CU_ADD_TEST(suite, a_block_counts_all_its_failed_nodes);
    CU_ADD_TEST(suite, a_replica_does_not_seem_to_lose_rewritten_keys);
    CU_ADD_TEST(suite, migrated_writes_are_lost_at_the_crashed_target);
    CU_ADD_TEST(suite, a_cut_between_two_of_three_zones_joins_their_rows);
    CU_ADD_TEST(suite, marks_change_in_place_and_only_the_affected_turn_orange);
    CU_ADD_TEST(suite, a_migrating_replica_moves_no_other_node);
    CU_ADD_TEST(suite, a_mark_in_the_caption_gets_its_name_in_place);
    CU_ADD_TEST(suite, new_nodes_share_columns);
    CU_ADD_TEST(suite, a_shard_that_is_cut_off_whole_stays_behind_the_wall);
    CU_ADD_TEST(suite, the_columns_return_when_the_fault_has_ended);
    CU_ADD_TEST(suite, a_wiped_replica_has_no_primary);
    CU_ADD_TEST(suite, writes_at_risk_are_shown_where_they_are);
    CU_ADD_TEST(suite, a_real_client_is_drawn_once_it_has_connected);
    CU_ADD_TEST(suite, served_slots_do_not_hide_waiting_requests);
}
