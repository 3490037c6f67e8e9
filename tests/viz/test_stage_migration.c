/* test_stage_migration.c -- random operations stay on the stage, and its owners and counts are the simulator's. */
#include "tests/support/script_run.h"
#include "tests/viz/figure_bench.h"
#include "tests/viz/legible.h"
#include "viz/draw/letters.h"
#include "viz/figures/motion/figures.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

void test_stage_migration_suite(void);

#define SCENARIO    "tests/beats/random-operation.lua"
#define OPERATIONS  100U
#define STAGE_WORDS 40U /* what the rest of the screen leaves of its 110 words */
#define HOSTS       40U

/* A window, a laptop's browser, the room beside a panel, a tablet and a phone. */
static const Rect areas[] = {{40, 68, 1200, 460},
                             {40, 68, 1200, 420},
                             {40, 64, 736, 508},
                             {40, 64, 448, 640},
                             {16, 8, 350, 452}};

/* How a shard was drawn when the plan was announced. */
typedef struct FirstLook {
    uint32_t column; /* from 1; 0 if it has not been drawn yet */
    Color color;
} FirstLook;

typedef struct Check {
    uint64_t seed;
    size_t area;
    Script *script;
    Model model;
    RunIndex index;
    TextMetrics metrics;
    Diagram still;
    FirstLook looks[ARRAY_LENGTH(areas)][HOSTS];
    uint32_t failures, frames, counts, strips, wide_ranges, resumed_frames;
} Check;

static void expect(Check *self, bool holds, const char *what, const char *name)
{
    if (!holds && self->failures++ < 3)
        printf("\n  seed %u, %.3f s, area %zu: %s %s", (unsigned)self->seed,
               (double)self->model.time / 1e9, self->area, what, name);
}

static const DiagramObject *node_of(const Check *self, HostId host)
{
    return diagram_find(&self->still, OBJECT_NODE, host, NULL);
}

static const char *text_of(const Diagram *still, const DiagramObject *object)
{
    return still->list.chars.items + still->list.items.items[object->first].first;
}

/* Returns the node that now leads the shard of an original primary. */
static HostId leader_of(const Check *self, HostId host)
{
    for (HostId next; (next = failovers_successor(&self->index.facts->failovers, host,
                                                  self->model.state.seq)) != HOST_NONE;)
        host = next;
    return host;
}

static bool is_grouped(const Check *self)
{
    return diagram_find(&self->still, OBJECT_SHAPE, HOST_NONE, "group") != NULL;
}

static bool is_resumed(const Check *self)
{
    return self->index.facts->migrations.list.count > 1;
}

/* --- stability --- */

/* Columns are counted in the order of the leaders, so that the labels of zones may come and go. */
static void check_columns(Check *self, FirstLook *looks, const uint64_t *primaries)
{
    bool has_emptied_source = false;
    for (HostId host = 0; host < HOSTS; host++)
        has_emptied_source |= bitset_has(primaries, host) &&
                              !self->model.hosts.items[leader_of(self, host)].is_primary;
    expect(self, !is_grouped(self) || looks != self->looks[0], "the window groups the shards", "");
    for (HostId host = 0; host < HOSTS; host++) {
        if (!bitset_has(primaries, host)) continue;
        const DiagramObject *node = node_of(self, leader_of(self, host));
        expect(self, node != NULL, "a primary is missing", "");
        if (!node) continue;
        FirstLook now = {1, looks[host].color};
        for (HostId other = 0; other < HOSTS; other++) {
            const DiagramObject *left =
                bitset_has(primaries, other) ? node_of(self, leader_of(self, other)) : NULL;
            now.column += left && left->bounds.x < node->bounds.x;
        }
        if (node->state == NODE_OWNS_SLOTS || looks[host].column == 0)
            now.color =
                diagram_fill(&self->still, figure_node_look(&self->model, node->host).shard);
        if (looks[host].column == 0) looks[host] = now;
        if (is_grouped(self)) looks[host].column = UINT32_MAX;
        /* A source that was emptied before the resumption is an ordinary replica in it. */
        if (is_resumed(self) && has_emptied_source) looks[host].column = UINT32_MAX;
        if (looks[host].column != UINT32_MAX)
            expect(self, looks[host].column == now.column, "another column for", node->name);
        /* A later plan can make a target of a plain shard. */
        if (is_resumed(self) && looks[host].color == self->still.colors.shard[HUE_PLAIN])
            looks[host].color = now.color;
        expect(self, looks[host].color == now.color, "another colour for", node->name);
    }
}

/* --- truth --- */

static uint32_t count_slots(const HostId *owners, HostId host)
{
    uint32_t count = 0;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) count += owners[slot] == host;
    return count;
}

/* The owner of a slot that no running node claims is the one that another primary knows. That node may have missed the
 * last move, so for this one slot the claim in the trace counts. */
static void find_owners(const Check *self, const SlotMigration *migration, HostId *owners)
{
    const Sim *sim = script_sim(self->script);
    HostId witness = HOST_NONE;
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        owners[slot] = sim_owner(sim, (uint16_t)slot);
        if (witness == HOST_NONE) witness = owners[slot];
    }
    for (uint32_t slot = 0; slot < SLOT_COUNT; slot++) {
        if (owners[slot] != HOST_NONE) continue;
        uint32_t count = migration->transfers.count;
        owners[slot] = count > 0 && migration->transfers.items[count - 1].slot == slot
                           ? self->model.holder_host[slot]
                           : sim_node_host(sim, sim_owner_seen(sim, witness, (uint16_t)slot));
    }
}

/* A range stands at its slots, and has its owner's colour unless that is down. */
static void check_range(Check *self, const DiagramObject *range, const HostId *owners, Rect bar)
{
    HostId owner = owners[range->first_slot];
    float middle =
        bar.x + bar.w * (float)(range->first_slot + range->last_slot + 1) / 2 / SLOT_COUNT;
    expect(self, fabsf(rect_center(range->bounds).x - middle) < 5, "a range is out of order", "");
    expect(self, owners[range->last_slot] == owner, "a range has two owners", "");
    if (owner == HOST_NONE) return;
    NodeLook look = figure_node_look(&self->model, owner);
    expect(self,
           (self->still.list.items.items[range->first].fill ==
            diagram_fill(&self->still, look.shard)) != look.is_down,
           "a wrong colour for the slots of", look.name);
}

/* The owner of a wide range can be read from a name on it, a ribbon from it, or a colour that no other shard has. */
static bool shows_owner(const Check *self, const DiagramObject *range, HostId owner)
{
    const Diagram *still = &self->still;
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        bool is_ribbon = object->kind == OBJECT_FUNNEL && object->host == owner;
        if ((is_ribbon || strcmp(object->name, "owner") == 0) &&
            object->first_slot <= range->last_slot && object->last_slot >= range->first_slot)
            return true;
    }
    uint16_t shard = figure_node_look(&self->model, owner).shard;
    /* NOLINTNEXTLINE(bugprone-too-small-loop-variable): the count is at most HOSTS_MAX */
    for (uint16_t other = 0; other < self->model.shards.count; other++)
        if (other != shard && self->model.shards.items[other].slots > 0 &&
            diagram_fill(still, other) == diagram_fill(still, shard))
            return false;
    return !figure_node_look(&self->model, owner).is_down;
}

static void check_truth(Check *self, const HostId *owners, const SlotMigration *migration)
{
    const Diagram *still = &self->still;
    const DiagramObject *end = still->objects.items + still->objects.count;
    Rect bar = {INFINITY, 0, 0, 0};
    uint32_t planned = 0;
    for (const DiagramObject *object = still->objects.items; object < end; object++) {
        if (object->kind != OBJECT_RANGE) continue;
        bar.x = fminf(bar.x, object->bounds.x);
        bar.w = fmaxf(bar.w, rect_right(object->bounds));
    }
    bar.w -= bar.x;
    expect(self, bar.w > 200, "the bar is missing", "");
    for (const DiagramObject *object = still->objects.items; object < end; object++) {
        if (object->kind == OBJECT_RANGE) {
            HostId owner = owners[object->first_slot];
            check_range(self, object, owners, bar);
            if (object->bounds.w < 24 || owner == HOST_NONE || is_grouped(self)) continue;
            self->wide_ranges++;
            expect(self, shows_owner(self, object, owner), "nothing shows that a range belongs to",
                   self->model.state.hosts.items[owner].name);
        } else if (strcmp(object->name, "owner") == 0) {
            expect(self,
                   strcmp(text_of(still, object),
                          self->model.state.hosts.items[owners[object->first_slot]].name) == 0,
                   "a range is wrongly named", text_of(still, object));
        } else if (strcmp(object->name, "slot count") == 0) {
            self->counts++;
            expect(self,
                   strcmp(text_of(still, object),
                          count_text(count_slots(owners, object->host)).chars) == 0,
                   "a wrong count:", text_of(still, object));
        } else if (strcmp(object->name, "strip") == 0) {
            planned++;
            expect(self, owners[object->first_slot] != object->host, "a moved slot is planned", "");
        }
    }
    /* A plan is drawn as long as more than its open slot is left. */
    MigrationCount count =
        migration_count(migration, (Moment){self->model.state.seq, self->model.time});
    uint32_t left = count.planned > count.moved ? count.planned - count.moved : 0;
    if (left != 1) expect(self, (planned > 0) == (left > 0), "the plan is wrongly shown", "");
    self->strips += planned;
}

static void check_legibility(Check *self, Rect area)
{
    const Diagram *still = &self->still;
    Legible frame = {"stage", &still->list, &self->metrics, .size_least = 18};
    Rect room = rect_inset(figure_frame(area), -1, -1);
    uint32_t words = 0;
    expect(self, legible_small(&frame) + legible_cut(&frame) + legible_covered(&frame) == 0,
           "a text is illegible", "");
    for (uint32_t i = 0; i < still->objects.count; i++) {
        const DiagramObject *object = &still->objects.items[i];
        Rect box = object->bounds;
        expect(self,
               box.x >= room.x && box.y >= room.y && rect_right(box) <= rect_right(room) &&
                   rect_bottom(box) <= rect_bottom(room),
               "outside the stage:", object->name);
        for (uint32_t k = 0; k < object->count && object->kind != OBJECT_NODE; k++) {
            const DrawItem *item = &still->list.items.items[object->first + k];
            if (item->kind == DRAW_TEXT)
                words += letters_count_words(still->list.chars.items + item->first);
        }
    }
    expect(self, words <= STAGE_WORDS, "too many words", "");
}

/* --- runs --- */

static void check_moment(Check *self, const SlotMigration *migration, const uint64_t *primaries)
{
    HostId owners[SLOT_COUNT];
    find_owners(self, migration, owners);
    for (size_t i = 0; i < ARRAY_LENGTH(areas); i++) {
        FigureInput input = {.model = &self->model,
                             .index = &self->index,
                             .kind = FIGURE_CLUSTER,
                             .rows = trace_text("show\tservice\n"),
                             .area = areas[i],
                             .begin = migration->begin,
                             .end = {self->model.state.seq, self->model.time}};
        self->area = i;
        figure_draw(&self->still, &input, &self->metrics, THEME_DARK);
        check_columns(self, self->looks[i], primaries);
        check_truth(self, owners, migration);
        check_legibility(self, areas[i]);
    }
    self->frames++;
    self->resumed_frames += is_resumed(self);
}

/* The moments are close together at first, because a migration can be short. */
static void check_run(Check *self, const char *source, size_t size)
{
    Error err;
    uint64_t primaries[BITSET_WORDS_HOSTS] = {0};
    self->script = script_create(SCENARIO, source, size,
                                 &(ScriptOptions){.seed = self->seed, .reproduce = SCENARIO}, &err);
    CU_ASSERT_PTR_NOT_NULL_FATAL(self->script);
    const Trace *trace = sim_trace(script_sim(self->script));
    model_init(&self->model, trace);
    SimSpan step = 20 * SIM_MS;
    ScriptStatus status = SCRIPT_RUNNING;
    for (SimTime time = SIM_SEC + step; status == SCRIPT_RUNNING; time += step) {
        status = script_run(self->script, time, &err);
        run_index_update(&self->index, trace);
        const Migrations *all = &self->index.facts->migrations;
        if (all->list.count == 0) continue;
        model_seek_moment(&self->model, trace_count(trace), time);
        const SlotMigration *migration = all->list.items + all->list.count - 1;
        while (migration->planned == 0 && migration > all->list.items) migration--; /* a repair */
        if (migration != all->list.items && migration->begin.time > time - step) step = 20 * SIM_MS;
        for (HostId host = 0; host < self->model.hosts.count && self->frames == 0; host++)
            if (figure_is_voter(&self->model, host)) bitset_add(primaries, host);
        for (uint32_t i = 0; i < migration->plan.count && !is_resumed(self); i++)
            bitset_add(primaries, migration->plan.items[i].to);
        check_moment(self, migration, primaries);
        if (migration->status == MIGRATION_FINISHED && migration->planned > 0) break;
        step = step < SIM_SEC ? step + step / 3 : step;
    }
    expect(self, status != SCRIPT_FAILED, "the scenario fails", "");
    expect(self, self->frames >= 3, "too few frames", "");
    diagram_deinit(&self->still);
    run_index_deinit(&self->index);
    model_deinit(&self->model);
    script_destroy(self->script);
}

/* STAGE_SEED=N repeats one operation. */
static void random_operations_keep_their_columns_colours_and_order(void)
{
    size_t size;
    char *source = script_read_file(SCENARIO, &size);
    const char *only = getenv("STAGE_SEED");
    uint32_t counts = 0, strips = 0, wide_ranges = 0, resumed = 0;
    CU_ASSERT_PTR_NOT_NULL_FATAL(source);
    for (uint64_t i = 1; i <= (only ? 1 : OPERATIONS); i++) {
        Check check = {.seed = only ? strtoull(only, NULL, 10) : i,
                       .metrics = draw_metrics_plain()};
        check_run(&check, source, size);
        CU_ASSERT_EQUAL(check.failures, 0);
        counts += check.counts;
        strips += check.strips;
        wide_ranges += check.wide_ranges;
        resumed += check.resumed_frames > 0;
    }
    CU_ASSERT(only || (counts > 10 * OPERATIONS && strips > 10 * OPERATIONS));
    CU_ASSERT(only || (wide_ranges > 100 * OPERATIONS && resumed >= OPERATIONS / 10));
    free(source);
}

void test_stage_migration_suite(void)
{
    CU_pSuite suite = CU_add_suite("stage: migration", NULL, NULL);
    CU_ADD_TEST(suite, random_operations_keep_their_columns_colours_and_order);
}
