/* test_figure_rows.c -- a trace file can give a figure any options; none of them may crash it. */
#include "tests/viz/app_bench.h"

#include "sim/base/rng.h"
#include "tests/support/depth.h"
#include "viz/figures/motion/figures.h"

#include <CUnit/CUnit.h>

#include <math.h>

void test_figure_rows_suite(void);

static const char script[] =
    "wait '1s'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
    "local shop = c:client { name = 'shop', rate = 50 }\n"
    "figure { 'cluster', c, keys = 'bar' } figure { 'gossip', c }\n"
    "beat 'x' shop:set('bar', '1') report('a', 5) report('b', 'text') wait '1s'\n"
    "figure { 'queue', c }\n"
    "beat 'y' c:move_slot(slot_of 'bar', c.n2) c.n2:kill() wait '2s' isolate(c.n1) wait '3s'\n";

static const char *const names[] = {"actor", "cluster", "key",   "slot",  "subject", "observer",
                                    "show",  "hide",    "since", "title", "series",  "labels",
                                    "harm",  "fact",    "upto",  ""};
static const char *const values[] = {"0",        "1",      "6",         "7",
                                     "1023",     "65535",  "16383",     "99999999999999999999",
                                     "-1",       "",       "bar",       "{}",
                                     "a",        "b",      "\xFF",      "k:{9..1}",
                                     "k:{1..9}", "1h",     "1s",        "detours",
                                     "mesh",     "writes", "request",   "bitmap",
                                     "latency",  "node",   "suspicion", "slots",
                                     "zones",    "lanes",  "operator",  "a\tb"};

static void any_options_give_a_finite_still(void)
{
    Bench bench;
    Diagram still = {0};
    Text rows = {0};
    Rng rng = rng_derive(1, "rows", 0);
    bench_open_at(&bench, script, 8 * SIM_SEC);
    App *app = &bench.app;
    for (uint32_t round = 0; round < test_depth(1500, 30000); round++) {
        if (round % 50 == 0) play_jump(app, round == 0 ? 0 : rng_below(&rng, 8000) * SIM_MS);
        text_clear(&rows);
        for (uint32_t count = rng_below(&rng, 9); count > 0; count--) {
            const char *name = names[rng_below(&rng, ARRAY_LENGTH(names))];
            text_append(&rows, "%s\t%s\n", name, values[rng_below(&rng, ARRAY_LENGTH(values))]);
        }
        FigureInput input = {.model = &app->model,
                             .index = &app->index,
                             .kind = (FigureKind)(round % FIGURE_COUNT),
                             .rows = {text_chars(&rows), rows.size},
                             .sentence = trace_text("*n1* `bar` *n9* `"),
                             .area = FIGURE_AREA,
                             .end = {app->model.state.seq, app->model.time}};

        figure_draw(&still, &input, &app->metrics, THEME_DARK);

        for (uint32_t i = 0; i < still.objects.count; i++) {
            Rect bounds = still.objects.items[i].bounds;
            if (isfinite(bounds.x + bounds.y + bounds.w + bounds.h)) continue;
            printf("\n  figure %d, object \"%s\":\n%s", input.kind, still.objects.items[i].name,
                   text_chars(&rows));
            CU_FAIL("an object has no finite place");
        }
    }
    CU_ASSERT_EQUAL(app->source.status, SCRIPT_FINISHED);
    text_deinit(&rows);
    diagram_deinit(&still);
    bench_close(&bench);
}

void test_figure_rows_suite(void)
{
    CU_pSuite suite = CU_add_suite("figures with any options", NULL, NULL);
    CU_ADD_TEST(suite, any_options_give_a_finite_still);
}
