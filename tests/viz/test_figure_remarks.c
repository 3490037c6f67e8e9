/* test_figure_remarks.c -- the states of nodes and links have the same words in every layout of the cluster figure. */
#include "sim/analysis/facts/run_facts.h"
#include "tests/support/script_run.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/figures/input/areas.h"
#include "viz/figures/input/terminal.h"
#include "viz/figures/motion/figures.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_figure_remarks_suite(void);

typedef enum ClusterLayout {
    LESSON,
    PORTRAIT,
    BANDS,
    COMPACT,
    CONCEALED,
    RESHARD,
    NARROW_RESHARD
} ClusterLayout;

typedef struct Drawing {
    ScriptRun run;
    Model model;
    RunIndex index;
    Diagram still;
} Drawing;

/* Runs `steps` in a cluster in which n5 replicates n1. */
static void open_after(Drawing *self, const char *steps)
{
    char source[512];
    snprintf(source, sizeof(source),
             "local c = cluster { primaries = 3, replicas = 1, formed = true, ip = '127.0.0.1', "
             "port = 7000 } "
             "local shop = client { name = 'shop' } wait '1s' %s wait '200ms'",
             steps);
    *self = (Drawing){.run = script_run_whole(source, 1)};
    const Trace *trace = sim_trace(script_sim(self->run.script));
    model_init(&self->model, trace);
    run_index_update(&self->index, trace);
    model_seek_record(&self->model, trace_count(trace));
}

static void close_drawing(Drawing *self)
{
    diagram_deinit(&self->still);
    run_index_deinit(&self->index);
    model_deinit(&self->model);
    script_run_close(&self->run);
}

/* Draws the end of the run, checks that it is legible, and returns whether a text contains `words`. */
static bool says(Drawing *self, ClusterLayout layout, const char *rows, const char *words)
{
    static const Revealed nothing;
    TextMetrics metrics = draw_metrics_plain();
    FigureTerminal terminal = {.pointed = HOST_NONE,
                               .revealed = layout == CONCEALED ? &nothing : NULL};
    bool has_terminal = layout == COMPACT || layout == CONCEALED;
    Moment now = {self->model.state.seq, self->model.time};
    if (layout == BANDS || layout >= RESHARD) rows = "show\tservice\n";
    FigureInput input = {.model = &self->model,
                         .index = &self->index,
                         .kind = FIGURE_CLUSTER,
                         .rows = trace_text(rows),
                         .area = has_terminal                                     ? FIGURE_TERMINAL
                                 : layout == PORTRAIT || layout == NARROW_RESHARD ? FIGURE_PORTRAIT
                                                                                  : FIGURE_AREA,
                         .begin = now,
                         .end = now,
                         .messages = now.seq,
                         .terminal = has_terminal ? &terminal : NULL};
    figure_draw(&self->still, &input, &metrics, THEME_DARK);
    Legible frame = {words, &self->still.list, &metrics, .size_least = TEXT_SIZE_DENSE};
    CU_ASSERT_EQUAL(legible_small(&frame) + legible_covered(&frame), 0);
    return draw_occurs(&self->still.list, words) > 0;
}

static void expect_words(Drawing *drawing, ClusterLayout layout, const char *words)
{
    bool is_said = says(drawing, layout, "", words);
    if (!is_said) printf("\n  layout %d lacks \"%s\"\n", layout, words);
    CU_ASSERT_TRUE(is_said);
}

static void a_state_has_the_same_words_in_every_layout(void)
{
    static const struct {
        const char *steps, *words;
        bool stops_migration;
    } rows[] = {{"c.n1:slow(0.5)", "slowed ×0.5", false},
                {"c.n1:slow(2.5)", "slowed ×2.5", false},
                {"c.n1:fill_disk()", "disk full", false},
                {"c.n1:freeze()", "frozen", true},
                {"c.n1:call 'CLIENT PAUSE 60000 WRITE'", "pause", true},
                {"c.n1:call 'CONFIG SET min-replicas-to-write 2'", "refuse", true},
                {"link(c.n1, c.n5, { latency = '2s' })", "latency +2 s", false},
                {"link(c.n1, c.n3, { loss = '5%' })", "loss 5%", false},
                {"link(shop, c.n1, { latency = '40ms' })", "latency +40 ms", false},
                {"link(c.n1, { c.n3, c.n4 }, { loss = '1%', one_way = true })", "loss 1%", false}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Drawing drawing;
        char steps[200];
        open_after(&drawing, rows[i].steps);
        for (ClusterLayout layout = LESSON; layout <= COMPACT; layout++)
            expect_words(&drawing, layout, rows[i].words);
        CU_ASSERT_FALSE(says(&drawing, CONCEALED, "", rows[i].words));
        close_drawing(&drawing);
        if (rows[i].stops_migration) continue;

        snprintf(
            steps, sizeof(steps),
            "%s wait '1s' c:reshard { from = c.n1, to = c.n2, slots = 2000, background = true }",
            rows[i].steps);
        open_after(&drawing, steps);
        expect_words(&drawing, RESHARD, rows[i].words);
        CU_ASSERT(diagram_find(&drawing.still, OBJECT_SHAPE, HOST_NONE, "progress") != NULL);
        expect_words(&drawing, NARROW_RESHARD, rows[i].words);
        close_drawing(&drawing);
    }
}

static void an_open_node_says_how_it_has_ended(void)
{
    static const char *const rows[][2] = {{"c.n1:kill()", "crashed"},
                                          {"c.n1:terminate()", "stopped"},
                                          {"c.n1:power_off()", "lost power"}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Drawing drawing;
        char steps[200];
        snprintf(steps, sizeof(steps), "figure { 'cluster', keys = 'bar' } c:set('bar', 1) %s",
                 rows[i][0]);
        open_after(&drawing, steps);
        CU_ASSERT_TRUE(says(&drawing, LESSON, "key\tbar\n", rows[i][1]));
        expect_words(&drawing, BANDS, rows[i][1]);
        close_drawing(&drawing);
    }
}

static void a_link_has_a_clock_or_the_names_of_its_ends(void)
{
    static const struct {
        const char *steps, *words;
        bool has_clock, is_drawn;
    } rows[] = {
        {"link(c.n1, c.n5, { latency = '2s' })", "\"latency +2 s", true, true},
        {"link(c.n1, c.n2, { loss = '5%' })", "\"loss 5%", true, true},
        {"link(c.n5, c.n1, { loss = '5%', one_way = true })", "n5 → n1: loss 5%", true, true},
        {"link(shop, c.n1, { loss = '5%' })", "shop – n1: loss 5%", false, true},
        {"for i = 1, 6 do link(shop, c.nodes[i], { loss = '5%' }) end", "2 more faulty links",
         false, true},
        {"link(c.n1, c.n5, { latency = '2s' }):heal()", "latency", false, false}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Drawing drawing;
        open_after(&drawing, rows[i].steps);
        CU_ASSERT_EQUAL(says(&drawing, LESSON, "", rows[i].words), rows[i].is_drawn);
        CU_ASSERT_EQUAL(diagram_find(&drawing.still, OBJECT_SHAPE, HOST_NONE, "link fault") != NULL,
                        rows[i].has_clock);
        close_drawing(&drawing);
    }
}

static void the_owners_of_a_fragmented_bar_give_their_slot_counts(void)
{
    Drawing drawing;
    open_after(&drawing, "c:move_slot(2, c.n2)");
    CU_ASSERT_FALSE(says(&drawing, LESSON, "", "5,461 slots"));
    close_drawing(&drawing);
    open_after(&drawing, "for i = 1, 20 do c:move_slot(2 * i, c.n2) end");
    expect_words(&drawing, LESSON, "5,441 slots");
    close_drawing(&drawing);
}

void test_figure_remarks_suite(void)
{
    CU_pSuite suite = CU_add_suite("figures: remarks on nodes and links", NULL, NULL);
    CU_ADD_TEST(suite, a_state_has_the_same_words_in_every_layout);
    CU_ADD_TEST(suite, an_open_node_says_how_it_has_ended);
    CU_ADD_TEST(suite, a_link_has_a_clock_or_the_names_of_its_ends);
    CU_ADD_TEST(suite, the_owners_of_a_fragmented_bar_give_their_slot_counts);
}
