/* test_plot.c -- the measures of runs as a picture: all words have room, whatever the size, and the figures
 * are those of the run. */
#include "sim/analysis/branch/ending.h"
#include "tests/support/script_run.h"
#include "tests/viz/draw_expect.h"
#include "viz/screens/plot/plot.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <string.h>

void test_plot_suite(void);

static const struct {
    const char *name;
    float width, height;
    bool projector;
} sizes[] = {{"1920x1080", 1920, 1080, false}, {"1280x720", 853, 480, true}};

typedef struct Run {
    ScriptRun script;
    Metrics *measure;
} Run;

static Run make_run(const char *what)
{
    Text source = {0};
    text_append(
        &source,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
        "wait '1s' c:client { name = 'shop', rate = 200 } wait '3s' %s wait '4s'",
        what);
    Run run = {.script = script_run_text(text_chars(&source), 1), .measure = metrics_create()};
    CU_ASSERT_EQUAL_FATAL(run.script.status, SCRIPT_FINISHED);
    metrics_read(run.measure, sim_trace(script_sim(run.script.script)));
    text_deinit(&source);
    return run;
}

static void close_run(Run *run)
{
    metrics_destroy(run->measure);
    script_run_close(&run->script);
}

static PlotRun plot_run(const Run *run, const char *name)
{
    PlotRun plotted = {.measure = run->measure, .kind = METRIC_ALL};
    plotted.end = trace_end(sim_trace(script_sim(run->script.script)));
    snprintf(plotted.name, sizeof(plotted.name), "%s", name);
    return plotted;
}

static bool touch(Rect a, Rect b)
{
    return a.x < b.x + b.w && b.x < a.x + a.w && a.y < b.y + b.h && b.y < a.y + a.h;
}

/* No two words on each other, none beyond the edge. */
static void expect_room(const Plot *plot, const DrawList *list, const TextMetrics *metrics)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT) continue;
        Rect box = draw_ink(list, metrics, item);
        bool inside = box.x >= 0 && box.y >= 0 && box.x + box.w <= plot->width &&
                      box.y + box.h <= plot->height;
        if (!inside)
            fprintf(stderr, "\"%.*s\" leaves the picture\n", (int)item->count,
                    list->chars.items + item->first);
        CU_ASSERT_TRUE(inside);
        for (uint32_t k = 0; k < i; k++) {
            const DrawItem *other = &list->items.items[k];
            if (other->kind != DRAW_TEXT || !touch(box, draw_ink(list, metrics, other))) continue;
            fprintf(stderr, "\"%.*s\" lies on \"%.*s\" (%.0f px wide)\n", (int)item->count,
                    list->chars.items + item->first, (int)other->count,
                    list->chars.items + other->first, (double)plot->width);
            CU_ASSERT_TRUE(false);
        }
    }
}

static void words_have_room(void)
{
    TextMetrics metrics = draw_metrics_plain();
    Run runs[] = {
        make_run("c.n1:kill()"), make_run("c:rolling_restart()"),
        make_run("for _, node in ipairs(c.nodes) do node:kill() wait '300ms' node:restart() end"),
        make_run("c:reshard { slots = 20, to = c.n2 }")};
    for (uint32_t count = 1; count <= ARRAY_LENGTH(runs); count++) {
        for (uint32_t first = 0; first < (count == 1 ? ARRAY_LENGTH(runs) : 1); first++) {
            for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
                DrawList list = {0};
                Plot plot = {.width = sizes[i].width,
                             .height = sizes[i].height,
                             .projector = sizes[i].projector,
                             .run_count = count,
                             .title = "What clients got",
                             .subtitle = "all clients; seed 1"};
                for (uint32_t run = 0; run < count; run++)
                    plot.runs[run] = plot_run(&runs[first + run], "restart");
                plot_draw(&plot, &metrics, &list);
                CU_ASSERT_TRUE(list.items.count > 50);
                expect_room(&plot, &list, &metrics);
                draw_deinit(&list);
            }
        }
    }
    for (size_t i = 0; i < ARRAY_LENGTH(runs); i++) close_run(&runs[i]);
}

static void figures_are_those_of_the_run(void)
{
    TextMetrics metrics = draw_metrics_plain();
    Run run = make_run("c.n1:kill()");
    DrawList list = {0};
    char words[64];
    Plot plot = {.width = 1920, .height = 1080, .run_count = 1};
    plot.runs[0] = plot_run(&run, "one");
    plot_draw(&plot, &metrics, &list);
    MetricsRow all = metrics_row(run.measure, METRIC_ALL, 0, 0, SIM_TIME_NEVER);
    CU_ASSERT_TRUE(all.failed > 0);
    snprintf(words, sizeof(words), "\"%llu\"", (unsigned long long)all.failed);
    CU_ASSERT_EQUAL(draw_occurs(&list, words), 1);
    snprintf(words, sizeof(words), "\"%.1f s\"", (double)all.without_service / 1e9);
    CU_ASSERT_EQUAL(draw_occurs(&list, words), 1);
    CU_ASSERT_EQUAL(draw_occurs(&list, "n1 killed"), 1);
    draw_deinit(&list);
    close_run(&run);
}

/* Jedis sleeps between its attempts, so some of its requests end long after the failover. */
static void late_replies_differ_from_failures(void)
{
    static const char *const faults[] = {
        "c.n1:kill()", "c:client { rate = 200, policy = 'jedis' } wait '1s' c.n1:kill() wait '6s'"};
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(faults); i++) {
        DrawList list = {0};
        Run run = make_run(faults[i]);
        Plot plot = {.width = 1920, .height = 1080, .run_count = 1, .runs = {plot_run(&run, "a")}};
        plot_draw(&plot, &metrics, &list);
        CU_ASSERT_EQUAL(draw_occurs(&list, "late replies") > 0, i == 1);
        expect_room(&plot, &list, &metrics);
        draw_deinit(&list);
        close_run(&run);
    }
}

/* tests/e2e/three_numbers.py compares the sweep with the other outputs; it cannot read a PNG. */
static void the_three_numbers_are_those_of_a_sweep(void)
{
    static const char *const names[] = {"crash-in-reshard-6", "fragments-6", "manual-failover-6",
                                        "one-way-6",          "scale-12-16", "scale-3-4",
                                        "split-100",          "split-12",    "three-way-18",
                                        "zone-cut-300",       "zone-loss-30"};
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(names); i++) {
        char text[160], outage[32] = "no outage";
        RunNumbers numbers = {0};
        DrawList list = {0};
        snprintf(text, sizeof(text), "tests/scenarios/plain/%s.lua", names[i]);
        Run run = {script_run_file(text, 1, NULL, 0), metrics_create()};
        metrics_read(run.measure, sim_trace(script_sim(run.script.script)));
        ending_numbers(script_sim(run.script.script), &numbers);
        Plot plot = {.width = 1920, .height = 1080, .run_count = 1, .runs = {plot_run(&run, "a")}};

        plot_draw(&plot, &metrics, &list);

        double seconds = numbers_find(&numbers, "outage_s")->value,
               failed = numbers_find(&numbers, "operations_failed")->value;
        if (seconds > 0) snprintf(outage, sizeof(outage), "outage %.1f s", seconds);
        snprintf(text, sizeof(text), "%s; %.0f of %.0f requests failed; %.0f writes discarded",
                 outage, failed, failed + numbers_find(&numbers, "operations")->value,
                 numbers_find(&numbers, "discarded")->value);
        CU_ASSERT_EQUAL(draw_occurs(&list, text), 1);
        draw_deinit(&list);
        numbers_deinit(&numbers);
        close_run(&run);
    }
}

/* The first thick line is that of the throughput, which is constant here. */
static void a_partial_last_second_is_no_collapse(void)
{
    static const char *const ends[] = {"wait '20ms'", "wait '700ms'"};
    TextMetrics metrics = draw_metrics_plain();
    for (size_t i = 0; i < ARRAY_LENGTH(ends); i++) {
        DrawList list = {0};
        Run run = make_run(ends[i]);
        Plot plot = {.width = 1920, .height = 1080, .run_count = 1, .runs = {plot_run(&run, "a")}};
        plot_draw(&plot, &metrics, &list);
        uint32_t at = 0;
        while (at < list.items.count &&
               (list.items.items[at].kind != DRAW_LINE || list.items.items[at].stroke.width < 2))
            at++;
        CU_ASSERT_TRUE_FATAL(at < list.items.count);
        const Point *points = list.points.items + list.items.items[at].first,
                    *last = points + list.items.items[at].count - 1;
        CU_ASSERT_TRUE(last->x - points->x > 1000);
        CU_ASSERT_DOUBLE_EQUAL((double)last->y, (double)points->y, 5);
        draw_deinit(&list);
        close_run(&run);
    }
}

void test_plot_suite(void)
{
    CU_pSuite suite = CU_add_suite("plot", NULL, NULL);
    CU_add_test(suite, "words have room", words_have_room);
    CU_add_test(suite, "figures are those of the run", figures_are_those_of_the_run);
    CU_add_test(suite, "late replies", late_replies_differ_from_failures);
    CU_add_test(suite, "the three numbers are those of a sweep",
                the_three_numbers_are_those_of_a_sweep);
    CU_add_test(suite, "a partial last second is no collapse",
                a_partial_last_second_is_no_collapse);
}
