/* test_figure_reshard.c -- migrations as facts, on the stage, and in the steps of one slot. */
#include "tests/support/depth.h"
#include "tests/support/script_run.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/legible.h"
#include "viz/figures/cluster/figure.h"
#include "viz/figures/migration/walk.h"
#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_figure_reshard_suite(void);

#define CLUSTER(primaries)                                                                         \
    "local c = cluster { primaries = " #primaries                                                  \
    ", keys = 20000 } c:client { rate = 50 } wait '1s' "
#define VALKEY "profile { name = 'valkey-9.1' } "
#define SETSLOT                                                                                    \
    CLUSTER(3)                                                                                     \
    "local function set(node, slot, how, peer) "                                                   \
    "  node:call('CLUSTER', 'SETSLOT', slot, how, peer:id()) end "                                 \
    "local function open(slot) "                                                                   \
    "  set(c.n2, slot, 'IMPORTING', c.n1) set(c.n1, slot, 'MIGRATING', c.n2) end "                 \
    "local function move(slot) open(slot) "                                                        \
    "  for _, key in ipairs(c.n1:call('CLUSTER', 'GETKEYSINSLOT', slot, 99)) do "                  \
    "    c.n1:call('MIGRATE', c.n2.ip, 6379, key, 0, 1000) end "                                   \
    "  set(c.n2, slot, 'NODE', c.n2) set(c.n1, slot, 'NODE', c.n2) end "

typedef struct Play {
    ScriptRun run;
    Model model;
    RunIndex index;
    TextMetrics metrics;
    Diagram still;
    const SlotMigration *migration; /* the run's last migration */
    MigrationSlides slides;
} Play;

static void play_open(Play *play, ScriptRun run)
{
    CU_ASSERT_EQUAL_FATAL(run.status, SCRIPT_FINISHED);
    const Trace *trace = sim_trace(script_sim(run.script));
    *play = (Play){.run = run, .metrics = draw_metrics_plain()};
    model_init(&play->model, trace);
    run_index_update(&play->index, trace);
    play->migration = migrations_last(&play->index.facts->migrations, trace_count(trace));
    CU_ASSERT_PTR_NOT_NULL_FATAL(play->migration);
    migration_slides(&play->index, play->migration, (Moment){trace_count(trace), trace_end(trace)},
                     &play->slides);
}

static void play_close(Play *play)
{
    diagram_deinit(&play->still);
    run_index_deinit(&play->index);
    model_deinit(&play->model);
    script_run_close(&play->run);
}

static void draw(Play *play, FigureKind kind, Moment at, Rect area, ThemeName theme)
{
    model_seek_moment(&play->model, at.seq, at.time);
    FigureInput input = {
        .model = &play->model,
        .index = &play->index,
        .kind = kind,
        .rows = trace_text(kind == FIGURE_CLUSTER ? "show\tservice\n" : play->slides.slot.rows),
        .area = area,
        .begin = play->slides.plan,
        .end = at};
    figure_draw(&play->still, &input, &play->metrics, theme);
    Legible frame = {"reshard", &play->still.list, &play->metrics, .size_least = TEXT_SIZE_DENSE};
    CU_ASSERT_EQUAL(legible_small(&frame) + legible_cut(&frame) + legible_covered(&frame), 0);
}

static void each_command_or_series_is_one_migration(void)
{
    static const struct {
        const char *script, *list;
    } rows[] = {
        {CLUSTER(3) "c:reshard { slots = 9, from = c.n1, to = c.n2 } c:move_slot(99, c.n3)",
         "reshard 9/9 finished;move_slot 1/1 finished;"},
        {CLUSTER(3) "c:move_slot(16383, c.n2, { dies_after = 9 }) wait '1s' c:fix()",
         "move_slot 0/1 stopped;fix 1/0 finished;"},
        {CLUSTER(3) "local slot = slot_of 'a' for i = 1, 15 do c.n3:call('SET', '{a}' .. i, i) end "
                    "c.n1:setslot(slot, 'importing', c.n3) c.n3:setslot(slot, 'migrating', c.n1) "
                    "c.n3:migrate(c.n1, table.unpack(c.n3:call('CLUSTER', 'GETKEYSINSLOT', slot, "
                    "99))) c:fix()",
         "migration 0/0 stopped;fix 1/0 finished;"},
        {SETSLOT "move(1) wait '1s' move(2) wait '3s' move(3) open(4)",
         "migration 2/0 finished;migration 1/0 running;"},
        {SETSLOT
         "move(1) open(2) c.n1:call('CLUSTER SAVECONFIG') c.n1:kill() c.n1:restart() wait '1s'",
         "migration 1/0 stopped;"},
        {SETSLOT "open(2) for i = 1, 2 do c[i]:call('CLUSTER SETSLOT 2 STABLE') end",
         "migration 0/0 stopped;"},
        {VALKEY CLUSTER(
             3) "c:reshard { slots = 30, from = c.n1, to = c.n2, atomic = true } "
                "c.n1:call('CLUSTER MIGRATESLOTS SLOTSRANGE 50 59 NODE ' .. c.n3:id()) wait '2s'",
         "reshard 30/30 finished;migration 10/10 finished;"}};
    static const char *const words[] = {"running", "finished", "stopped"};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Play play;
        Text list = {0};
        play_open(&play, script_run_whole(rows[i].script, 1));
        const Migrations *all = &play.index.facts->migrations;
        for (uint32_t k = 0; k < all->list.count; k++) {
            const SlotMigration *one = &all->list.items[k];
            text_append(&list, "%s %u/%u %s;", one->name, one->moves.count, one->planned,
                        words[one->status]);
        }
        if (strcmp(text_chars(&list), rows[i].list) != 0)
            printf("\n  row %zu: %s", i, text_chars(&list));
        CU_ASSERT_STRING_EQUAL(text_chars(&list), rows[i].list);
        text_deinit(&list);
        play_close(&play);
    }
}

static void check_planned_totals(const char *script, uint32_t shards)
{
    Play play;
    MigrationProgress progress = {0};
    play_open(&play, script_run_whole(script, 1));
    for (uint32_t i = 0; i < play.migration->moves.count; i += 50) {
        const MovedSlot *move = &play.migration->moves.items[i];
        uint32_t planned = 0;
        migration_progress(play.migration, (Moment){move->seq, move->time}, &progress);
        for (uint32_t k = 0; k < progress.pairs.count; k++)
            if (progress.pairs.items[k].to == move->to) planned += progress.pairs.items[k].planned;
        CU_ASSERT_EQUAL(planned, SLOT_COUNT / shards);
    }
    migration_progress_deinit(&progress);
    play_close(&play);
}

/* `scale` plans again after each step, and then takes a few slots from other sources. */
static void a_target_keeps_its_planned_total(void)
{
    check_planned_totals(CLUSTER(5) "c:scale { primaries = 7 }", 7);
    check_planned_totals(CLUSTER(18) "c:scale { primaries = 24 }", 24);
}

/* Counts the slots of the plan's strips, and adds their targets to `targets`. */
static uint32_t count_planned(const Diagram *still, uint64_t *targets)
{
    uint32_t slots = 0;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        if (strcmp(object->name, "strip") != 0) continue;
        slots += object->last_slot - object->first_slot + 1U;
        bitset_add(targets, object->host);
    }
    return slots;
}

static void each_target_gets_its_own_strip(void)
{
    Play play;
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    play_open(&play, script_run_whole(CLUSTER(12) "c:scale { primaries = 10 }", 1));
    draw(&play, FIGURE_CLUSTER, play.slides.plan, FIGURE_AREA, THEME_DARK);
    CU_ASSERT_EQUAL(count_planned(&play.still, targets), play.migration->planned);
    CU_ASSERT_EQUAL(bitset_count(targets, BITSET_WORDS_HOSTS), 10);
    play_close(&play);
}

/* Counts the slots whose import has ended, which it does when the target takes the slot. */
static uint32_t recorded_moves(const Play *play, uint64_t until)
{
    Records closed =
        records_between(&play->index.records, TRACE_SLOT_CLOSED, play->slides.plan.seq, until);
    TraceRecord record;
    uint32_t count = 0;
    while (records_take_first(&closed, &record)) count += record.u.SLOT_CLOSED.importing;
    return count;
}

/* Of many scattered ranges, only those that get a pixel have a strip. */
static void check_objects(const Play *play, Rect frame, bool has_all_strips)
{
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    uint32_t moved = recorded_moves(play, play->model.state.seq),
             planned = recorded_moves(play, play->index.seq);
    for (uint32_t i = 0; i < play->still.objects.count; i++) {
        Rect bounds = play->still.objects.items[i].bounds;
        CU_ASSERT(bounds.x >= frame.x && rect_right(bounds) <= rect_right(frame));
        CU_ASSERT(bounds.y >= frame.y && rect_bottom(bounds) <= rect_bottom(frame));
    }
    char meter[80];
    snprintf(meter, sizeof(meter), "%s of %s slots moved", count_text(moved).chars,
             count_text(planned).chars);
    CU_ASSERT(still_has_text(&play->still, meter));
    uint32_t strips = count_planned(&play->still, targets);
    CU_ASSERT_EQUAL(strips > 0, moved < planned);
    /* `scale` moves a few other slots than it has planned. */
    if (has_all_strips) CU_ASSERT(abs((int)(strips + moved - planned)) <= (int)planned / 50);
}

/* Every node is drawn, apart from the others, and where it was in the earlier pictures. */
static void check_places(const Play *play, Rect *places)
{
    for (uint32_t host = 0; host < play->model.hosts.count; host++) {
        const DiagramObject *node = diagram_find(&play->still, OBJECT_NODE, (HostId)host, NULL);
        CU_ASSERT_EQUAL(node == NULL, play->model.state.hosts.items[host].status == PROCESS_NEVER);
        if (!node) continue;
        CU_ASSERT(places[host].w <= 0 ||
                  point_distance(rect_center(places[host]), rect_center(node->bounds)) < 0.1F);
        places[host] = node->bounds;
        for (uint32_t other = 0; other < host; other++)
            CU_ASSERT_FALSE(rect_meets(places[other], node->bounds));
    }
}

/* Checks the plan, middle and result slides of the run's last migration, which must be complete. */
static void check_slides(ScriptRun run, bool has_all_strips)
{
    const Rect areas[] = {{16, 8, 350, 452}, FIGURE_PORTRAIT, FIGURE_NARROW, {40, 60, 1200, 452}};
    Play play;
    play_open(&play, run);
    Rect places[HOSTS_MAX] = {{0}};
    const SlotWalk *walk = &play.slides.slot;
    Moment moments[] = {play.slides.plan, play.slides.middle, play.slides.result};
    CU_ASSERT(moments[0].seq < walk->steps[walk->shown].at.seq);
    CU_ASSERT(walk->steps[walk->shown].at.seq < moments[1].seq && moments[1].seq < moments[2].seq);
    for (size_t i = 0; i < ARRAY_LENGTH(moments); i++) {
        for (size_t k = 0; k < THEME_COUNT * ARRAY_LENGTH(areas); k++) {
            draw(&play, FIGURE_CLUSTER, moments[i], areas[k / THEME_COUNT],
                 (ThemeName)(k % THEME_COUNT));
            check_objects(&play, figure_frame(areas[k / THEME_COUNT]), has_all_strips);
        }
        check_places(&play, places);
    }
    play_close(&play);
}

static void strips_and_moves_add_up_to_the_plan(void)
{
    static const char *const files[] = {"tests/scenarios/plain/scale-4-3.lua",
                                        "tests/scenarios/plain/scale-12-16.lua",
                                        "tests/scenarios/plain/fragments-6.lua"};
    for (uint64_t seed = 1; seed <= test_depth(1, 5); seed++) {
        for (size_t i = 0; i < ARRAY_LENGTH(files); i++)
            check_slides(script_run_file(files[i], seed, NULL, 0), true);
        check_slides(script_run_whole(CLUSTER(9) "c:scale { primaries = 12 }", seed), true);
        check_slides(script_run_whole(CLUSTER(100) "c:scale { primaries = 99 }", seed), false);
        check_slides(script_run_whole(CLUSTER(40) "c:scale { primaries = 45 }", seed), false);
    }
}

static void a_slot_is_followed_through_its_true_steps(void)
{
    static const struct {
        const char *script, *captions[6], *shown;
        uint32_t count;
    } rows[] = {
        {CLUSTER(3) "c:reshard { slots = 40, from = c.n1, to = c.n2 }",
         {"IMPORTING", "MIGRATING", "`MIGRATE`", "not on *n1*", "*n2* becomes the owner",
          "*n1* learns of this, and gives up"},
         "MIGRATE n2",
         6},
        {VALKEY CLUSTER(3) "c:reshard { slots = 40, from = c.n1, to = c.n2, atomic = true }",
         {"connect", "copies", "pauses writes", "owner of **40 slots**", "resumes"},
         "Writes wait",
         5}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Play play;
        Text event = {0}, effect = {0};
        play_open(&play, script_run_whole(rows[i].script, 1));
        SlotWalk *walk = &play.slides.slot;
        CU_ASSERT_EQUAL_FATAL(walk->count, rows[i].count);
        for (uint32_t k = 0; k < walk->count; k++) {
            draw(&play, FIGURE_MIGRATION, walk->steps[k].at, FIGURE_AREA, THEME_DARK);
            walk->shown = k;
            slot_walk_caption(walk, &play.model, &play.index, NULL, &event, &effect);
            CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&event), rows[i].captions[k]));
            CU_ASSERT_EQUAL(play.model.holder_host[walk->slot], k + 2 < walk->count ? 0 : 1);
            CU_ASSERT(k != 2 || still_has_text(&play.still, rows[i].shown));
        }
        text_deinit(&event);
        text_deinit(&effect);
        play_close(&play);
    }
}

static void moves_without_a_plan_are_drawn_and_can_be_followed(void)
{
    Play play;
    SlotWalk walk;
    play_open(&play, script_run_whole(SETSLOT "for slot = 700, 720 do move(slot) end", 1));
    draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
    CU_ASSERT(still_has_text(&play.still, "21 slots moved") &&
              !still_has_text(&play.still, "plan"));
    CU_ASSERT(still_has_text(&play.still, "5,440") && still_has_text(&play.still, "5,483"));
    CU_ASSERT(slot_walk_find(&play.index, play.migration, 710, &walk));
    CU_ASSERT_FALSE(slot_walk_find(&play.index, play.migration, 721, &walk));
    play_close(&play);
}

static void concurrent_migrations_are_drawn_together(void)
{
    Play play;
    play_open(&play, script_run_whole(
                         CLUSTER(4) "for i = 1, 3, 2 do c:reshard { slots = 50, "
                                    "from = c[i], to = c[i + 1], background = true } end wait '2s'",
                         1));
    draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
    CU_ASSERT(still_has_text(&play.still, "100 of 100 slots moved"));
    const MovedSlot *move = &play.migration->moves.items[20];
    draw(&play, FIGURE_CLUSTER, (Moment){move->seq, move->time}, FIGURE_AREA, THEME_DARK);
    CU_ASSERT(cluster_key_arrow(&play.still, 0, 1) && cluster_key_arrow(&play.still, 2, 3));
    play_close(&play);
}

static void the_arrow_of_an_empty_slot_names_no_keys(void)
{
    Play play;
    play_open(&play, script_run_whole("local c = cluster { primaries = 3, formed = true } "
                                      "c:reshard { slots = 50, from = c.n1, to = c.n2 }",
                                      1));
    const MovedSlot *move = &play.migration->moves.items[20];
    draw(&play, FIGURE_CLUSTER, (Moment){move->seq, move->time}, FIGURE_AREA, THEME_DARK);
    CU_ASSERT(cluster_key_arrow(&play.still, 0, 1) && still_has_text(&play.still, "slot 20"));
    CU_ASSERT(!still_has_text(&play.still, "keys of slot 20"));
    play_close(&play);
}

static void a_slot_moves_from_the_replica_that_replaced_its_source(void)
{
    static const char *const profiles[] = {"redis-7.0", "valkey-9.1"};
    for (size_t i = 0; i < ARRAY_LENGTH(profiles); i++) {
        Play play;
        char script[512];
        snprintf(script, sizeof(script),
                 "local c = cluster { primaries = 3, replicas = 1, formed = true, profile = '%s' } "
                 "wait '1s' "
                 "c.n2:setslot(7, 'importing', c.n1) c.n1:setslot(7, 'migrating', c.n2) wait '1s' "
                 "c.n1:kill() wait '30s' c.n2:setslot(7, 'node', c.n2)",
                 profiles[i]);
        play_open(&play, script_run_whole(script, 1));
        const Promotion *promotion =
            failovers_last(&play.index.facts->failovers, UINT64_MAX, HOST_NONE);
        CU_ASSERT_FATAL(promotion && play.migration->moves.count == 1);
        CU_ASSERT_EQUAL(play.migration->moves.items[0].from, promotion->host);
        play_close(&play);
    }
}

static void a_stopped_migration_names_its_open_slot(void)
{
    Play play;
    play_open(&play, script_run_whole(SETSLOT "move(1) move(2) open(3) c.n2:kill() wait '1s'", 1));
    draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(&play.still, OBJECT_NODE, 2, NULL));
    CU_ASSERT(still_has_text(&play.still, "2 slots moved"));
    CU_ASSERT(still_has_text(&play.still, "slot 3 is open"));
    play_close(&play);
}

static float x_of(const Play *play, HostId host)
{
    return rect_center(diagram_find(&play->still, OBJECT_NODE, host, NULL)->bounds).x;
}

static uint32_t count_ribbons(const Play *play, HostId host)
{
    uint32_t count = 0;
    for (uint32_t i = 0; i < play->still.objects.count; i++)
        count += play->still.objects.items[i].kind == OBJECT_FUNNEL &&
                 play->still.objects.items[i].host == host;
    return count;
}

/* The second plan and the crash leave the order as it is. */
static void a_new_shard_stands_among_its_sources(void)
{
    Play play;
    play_open(&play,
              script_run_whole(CLUSTER(3) "c:scale { primaries = 4 } wait '3s' "
                                          "c:reshard { slots = 3000, from = c.n4, to = c.n1 } "
                                          "wait '3s' c.n4:kill() wait '1s'",
                               1));
    const SlotMigration *first = play.index.facts->migrations.list.items;
    Moment moments[] = {first->begin, first->end, play.slides.middle, play.slides.result};
    for (size_t i = 0; i < ARRAY_LENGTH(moments); i++) {
        draw(&play, FIGURE_CLUSTER, moments[i], FIGURE_AREA, THEME_DARK);
        CU_ASSERT(x_of(&play, 0) < x_of(&play, 1) && x_of(&play, 1) < x_of(&play, 4) &&
                  x_of(&play, 4) < x_of(&play, 2));
        if (i < 2) CU_ASSERT_EQUAL(count_ribbons(&play, 4), i == 0 ? 0 : 3);
    }
    play_close(&play);
}

/* The failure stands above the bar, which keeps its plan, and each range of the dead target keeps its ribbon. */
static void a_crash_only_adds_its_marks(void)
{
    Play play;
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    play_open(&play,
              script_run_whole(CLUSTER(3) "c:scale { primaries = 4, background = true } "
                                          "while #c < 4 or c.n4:slots() < 2200 do wait '10ms' end "
                                          "c.n4:kill() wait '1s'",
                               1));
    draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
    const DiagramObject *word = diagram_find(&play.still, OBJECT_LABEL, HOST_NONE, "service");
    CU_ASSERT(word && rect_bottom(word->bounds) <=
                          diagram_find(&play.still, OBJECT_RANGE, HOST_NONE, NULL)->bounds.y);
    CU_ASSERT_EQUAL(count_ribbons(&play, 4), 2);
    CU_ASSERT(count_planned(&play.still, targets) > 1500 && still_has_text(&play.still, "to n4"));
    play_close(&play);
}

static void an_atomic_migration_shows_its_copy_and_its_slow_link(void)
{
    for (int has_link = 0; has_link < 2; has_link++) {
        Play play;
        char script[400], text[64];
        snprintf(script, sizeof(script),
                 VALKEY "local c = cluster { keys = 30000 } %s wait '1s' "
                        "c:reshard { slots = 4000, from = c.n1, to = c.n2, atomic = true }",
                 has_link ? "link(c.n1, c.n2, { bandwidth = '200KB' })" : "c.n2:slow(100)");
        play_open(&play, script_run_whole(script, 1));
        const AtomicEvent *event = play.migration->atomic.items,
                          *last = event + play.migration->atomic.count - 1;
        while (event < last &&
               !(event->is_target && event->step == ATOMIC_COPIES && event->keys > 0))
            event++;
        draw(&play, FIGURE_CLUSTER, (Moment){event->seq, event->time}, FIGURE_AREA, THEME_DARK);
        snprintf(text, sizeof(text), "%s of ", count_text(event->keys).chars);
        CU_ASSERT(still_has_text(&play.still, text) && still_has_text(&play.still, "keys copied"));
        CU_ASSERT_EQUAL(still_has_text(&play.still, "bandwidth"), has_link);
        draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
        CU_ASSERT_FALSE(still_has_text(&play.still, "keys copied"));
        play_close(&play);
    }
}

static void an_emptied_shard_keeps_its_column_and_says_what_it_has_become(void)
{
    Play play;
    play_open(&play,
              script_run_whole(CLUSTER(4) "c:rebalance { weights = { [c.n2] = 0 } } wait '1s'", 1));
    draw(&play, FIGURE_CLUSTER, play.slides.plan, FIGURE_AREA, THEME_DARK);
    float x = x_of(&play, 1);
    draw(&play, FIGURE_CLUSTER, play.slides.result, FIGURE_AREA, THEME_DARK);
    CU_ASSERT_DOUBLE_EQUAL(x_of(&play, 1), x, 0.1);
    CU_ASSERT(still_has_text(&play.still, "replica of n4"));
    play_close(&play);
}

static void the_targets_of_a_large_move_have_colours(void)
{
    static const char *const scripts[] = {CLUSTER(8) "c:scale { primaries = 5 }",
                                          CLUSTER(5) "c:scale { primaries = 8 }"};
    for (size_t k = 0; k < ARRAY_LENGTH(scripts); k++) {
        Play play;
        play_open(&play, script_run_whole(scripts[k], 1));
        Moment moments[] = {play.slides.plan, play.slides.middle, play.migration->end};
        for (size_t i = 0; i < ARRAY_LENGTH(moments); i++) {
            draw(&play, FIGURE_CLUSTER, moments[i], FIGURE_AREA, THEME_DARK);
            for (uint16_t shard = 0; shard < 8; shard++) {
                Color color = diagram_fill(&play.still, shard);
                bool is_target = (shard < 5) == (k == 0);
                CU_ASSERT_EQUAL(color != play.still.colors.shard[HUE_PLAIN], is_target);
                for (uint16_t other = 0; other < shard && is_target; other++)
                    CU_ASSERT_NOT_EQUAL(diagram_fill(&play.still, other), color);
            }
        }
        play_close(&play);
    }
}

static void a_resumed_scale_out_keeps_its_hues(void)
{
    Play play;
    Color hues[2][2];
    play_open(&play,
              script_run_whole(
                  CLUSTER(8) "local run = c:scale { primaries = 12, background = true } "
                             "while #c < 11 or c.n11:slots() == 0 do wait '10ms' end run:kill() "
                             "wait '3s' c:fix() c:scale { primaries = 12 }",
                  1));
    Moment moments[] = {play.index.facts->migrations.list.items->end, play.slides.plan};
    for (size_t i = 0; i < ARRAY_LENGTH(moments); i++) {
        draw(&play, FIGURE_CLUSTER, moments[i], FIGURE_AREA, THEME_DARK);
        for (HostId k = 0; k < 2; k++)
            hues[i][k] = diagram_fill(&play.still, figure_node_look(&play.model, 11 + k).shard);
    }
    CU_ASSERT(hues[0][0] == hues[1][0] && hues[0][1] == hues[1][1] && hues[0][0] != hues[0][1]);
    play_close(&play);
}

static void an_unfinished_plan_stays_after_a_repair(void)
{
    Play play;
    play_open(
        &play,
        script_run_whole(
            CLUSTER(
                3) "c:reshard { slots = 2000, from = c.n1, to = c.n2, background = true } "
                   "wait '300ms' c.n2:kill() wait '1s' c.n2:restart() wait '5s' c:fix() wait '3s'",
            1));
    const Trace *trace = sim_trace(script_sim(play.run.script));
    Moment end = {trace_count(trace), trace_end(trace)};
    uint64_t targets[BITSET_WORDS_HOSTS] = {0};
    play.slides.plan = end;
    draw(&play, FIGURE_CLUSTER, end, FIGURE_AREA, THEME_DARK);
    CU_ASSERT_EQUAL(play.model.open_slots.count, 0);
    CU_ASSERT(still_has_text(&play.still, "of 2,000 slots moved; migration stopped"));
    CU_ASSERT(count_planned(&play.still, targets) > 1000);
    play_close(&play);
}

void test_figure_reshard_suite(void)
{
    CU_pSuite suite = CU_add_suite("figure: reshard", NULL, NULL);
    CU_ADD_TEST(suite, each_command_or_series_is_one_migration);
    CU_ADD_TEST(suite, a_target_keeps_its_planned_total);
    CU_ADD_TEST(suite, strips_and_moves_add_up_to_the_plan);
    CU_ADD_TEST(suite, a_slot_is_followed_through_its_true_steps);
    CU_ADD_TEST(suite, moves_without_a_plan_are_drawn_and_can_be_followed);
    CU_ADD_TEST(suite, concurrent_migrations_are_drawn_together);
    CU_ADD_TEST(suite, an_emptied_shard_keeps_its_column_and_says_what_it_has_become);
    CU_ADD_TEST(suite, an_atomic_migration_shows_its_copy_and_its_slow_link);
    CU_ADD_TEST(suite, the_arrow_of_an_empty_slot_names_no_keys);
    CU_ADD_TEST(suite, a_slot_moves_from_the_replica_that_replaced_its_source);
    CU_ADD_TEST(suite, a_stopped_migration_names_its_open_slot);
    CU_ADD_TEST(suite, a_new_shard_stands_among_its_sources);
    CU_ADD_TEST(suite, the_targets_of_a_large_move_have_colours);
    CU_ADD_TEST(suite, a_crash_only_adds_its_marks);
    CU_ADD_TEST(suite, a_resumed_scale_out_keeps_its_hues);
    CU_ADD_TEST(suite, an_unfinished_plan_stays_after_a_repair);
    CU_ADD_TEST(suite, each_target_gets_its_own_strip);
}
