/* test_end_card.c -- the end card tries changes between frames, and a click opens one as a branch. */
#include "tests/viz/app_bench.h"

#include "sim/analysis/branch/alternatives.h"
#include "sim/base/text/count.h"
#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "tests/viz/legible.h"
#include "viz/screens/run/control/end_trials.h"

#include <CUnit/CUnit.h>

void test_end_card_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"      \
    "c:client { rate = 20 } wait '1s'\n"
#define TWO_FAULTS "c.n5:terminate() wait '1s' c.n1:kill() wait '2s' c.n5:restart() wait '9s'\n"

static Bench bench;
static App *const app = &bench.app;

/* Each reading of this clock takes a millisecond. */
static uint64_t tick(void *state)
{
    return ++*(uint64_t *)state;
}

/* Shows the end card, and returns the number of frames that its changes took. */
static uint32_t show_summary(void)
{
    uint64_t now = 0;
    uint32_t frames = 0;
    Wall wall = {.milliseconds = tick, .state = &now};
    run_complete(app);
    press(&bench, KEY_END);
    for (; end_trials_have_work(app); frames++) play_turn(app, &wall);
    frame(&bench);
    return frames;
}

/* The same, and then asks for the table of the changes that help, if there are any. */
static uint32_t show_end(void)
{
    uint32_t frames = show_summary();
    if (bench_says(&bench, "Show changes")) click_on(&bench, LESSON_CHOOSE, 1);
    frame(&bench);
    return frames;
}

/* Clicks a row, checks that the branch has its figures, and returns them. */
static ClientImpact open_row(uint32_t index)
{
    const Alternative *row = alternatives_shown(app->run.screen.alternatives, index);
    CU_ASSERT_PTR_NOT_NULL_FATAL(row);
    click_on(&bench, LESSON_CHOOSE, index + 1);
    CU_ASSERT_PTR_NOT_NULL_FATAL(app->branches);
    Wall wall = {.milliseconds = tick, .state = &(uint64_t){0}};
    while (branch_works(app)) branch_turn(app, 0, &wall);
    frame(&bench);
    for (uint32_t i = 0; i < 2; i++) {
        const Diagram *still = &app->branches->picture.sides[i].still;
        CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_NODE, 0, NULL));
    }
    ClientImpact impact = impact_of_trace(app->branches->runs[1].source.trace, SIM_TIME_MAX);
    CU_ASSERT(row && impact.outage == row->impact.outage && impact.failed == row->impact.failed &&
              impact.requests == row->impact.requests);
    return impact;
}

static void each_row_opens_the_branch_that_it_measures(void)
{
    bench_open(&bench, CLUSTER TWO_FAULTS);
    CU_ASSERT_FALSE(end_trials_have_work(app));
    CU_ASSERT(show_end() > ALTERNATIVES_MAX);
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "n5 keeps running"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "cluster-replica-validity-factor 0"), 1);
    for (uint32_t i = 0; alternatives_shown(app->run.screen.alternatives, i); i++) {
        open_row(i);
        press(&bench, KEY_ESCAPE);
        frame(&bench);
    }
    bench_close(&bench);
}

static void the_summary_stays_until_the_user_asks_for_the_changes(void)
{
    bench_open(&bench, CLUSTER TWO_FAULTS);
    show_summary();
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "changes would have helped"), 1);
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "As it ran"), 0);

    click_on(&bench, LESSON_CHOOSE, 1);
    frame(&bench);

    CU_ASSERT_EQUAL(draw_occurs(&app->list, "As it ran"), 1);
    CU_ASSERT(!app->branches && !bench_says(&bench, "Show changes"));
    bench_close(&bench);
}

static void the_table_is_legible(void)
{
    static const int sizes[][2] = {{1280, 720}, {390, 720}};
    TextMetrics metrics = draw_metrics_plain();
    bench_open(&bench, CLUSTER "c:reshard { slots = 9, to = c.n3 }\n" TWO_FAULTS);
    show_end();
    for (size_t i = 0; i < ARRAY_LENGTH(sizes); i++) {
        app_resize(app, sizes[i][0], sizes[i][1], 1);
        frame(&bench);
        Legible card = {.row = "the end card", .list = &app_still(app)->list, .metrics = &metrics};
        CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, LESSON_CHOOSE, ALTERNATIVES_SHOWN));
        CU_ASSERT_EQUAL(legible_cut(&card) + legible_covered(&card), 0);
    }
    bench_close(&bench);
}

static void a_fault_of_the_user_is_omitted_and_later_actions_stay(void)
{
    bench_open_at(&bench, CLUSTER "wait '9s'", 2 * SIM_SEC);
    bench_command(&bench, RUN_ISOLATE, 4);
    go(&bench, 3 * SIM_SEC);
    bench_command(&bench, RUN_CRASH, 0);
    go(&bench, 9 * SIM_SEC);
    bench_command(&bench, RUN_RESTART, 0);
    show_end();
    SimSpan outage = open_row(0).outage;
    CU_ASSERT(outage > SIM_SEC && outage < 4 * SIM_SEC); /* n5 takes over */
    press(&bench, KEY_ESCAPE);
    frame(&bench);
    CU_ASSERT_EQUAL(open_row(1).outage, 0);
    bench_close(&bench);
}

static void a_kept_branch_keeps_its_change_in_further_trials(void)
{
    bench_open(&bench, CLUSTER TWO_FAULTS);
    show_end();
    SimSpan outage = open_row(0).outage;
    press(&bench, KEY_RETURN);
    show_end();
    const Alternatives *all = app->run.screen.alternatives;
    CU_ASSERT(all->original.outage == outage && all->count > 0);
    for (uint32_t i = 0; i < all->count; i++) {
        CU_ASSERT(all->items[i].is_directive && all->items[i].impact.outage < 4 * SIM_SEC);
    }
    bench_close(&bench);
}

static void a_kept_branch_does_not_omit_new_actions(void)
{
    static const char *const lines[] = {"c.n2:kill()", "c.n5:restart()",
                                        "spawn(function() wait '0.1s' c.n5:restart() end)"};
    Source *source = &app->source;
    Error err;
    bench_open(&bench, CLUSTER TWO_FAULTS);
    show_end();
    open_row(0);
    press(&bench, KEY_RETURN);
    for (size_t i = 0; i < ARRAY_LENGTH(lines); i++) {
        Source copy;
        uint32_t exits = 0;
        CU_ASSERT_FATAL(source_copy(&copy, source, 0, &err));
        source_run(&copy, SIM_SEC);
        CU_ASSERT(source_do(&copy, lines[i], &err) && source_again(&copy, 1500 * SIM_MS, 1, &err));
        for (uint64_t seq = 1; seq <= trace_count(copy.trace); seq++) {
            TraceRecord record;
            trace_get(copy.trace, seq, &record);
            exits += record.type == TRACE_PROCESS_EXITED;
        }
        CU_ASSERT_EQUAL(exits, 1);
        source_close(&copy);
    }
    bench_close(&bench);
}

static void a_costly_run_waits_for_the_user(void)
{
    bench_open(&bench, CLUSTER "c.n1:call 'SETRANGE b 140000000 x' c.n2:kill() wait '1s'");
    show_end();
    CU_ASSERT(bench_says(&bench, "takes long to repeat") && bench_says(&bench, "Try changes"));
    click_on(&bench, LESSON_CHOOSE, 1);
    CU_ASSERT(end_trials_have_work(app));
    bench_close(&bench);
}

/* Two faults, a stopped reshard and a long caption leave few words for the table. */
static void the_table_has_as_many_rows_as_were_announced(void)
{
    bench_open(&bench, CLUSTER "c:reshard { slots = 900, to = c.n3, from = c.n1, pace = '5ms', "
                               "background = true }\n" TWO_FAULTS);
    show_end();
    uint32_t count = 0;
    while (alternatives_shown(app->run.screen.alternatives, count)) count++;
    CU_ASSERT(count >= 3);
    CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, LESSON_CHOOSE, count));
    bench_close(&bench);
}

static void a_row_counts_its_failed_requests_and_evicted_keys(void)
{
    bench_open(&bench,
               "local c = cluster { primaries = 3, replicas = 1, keys = 9, maxmemory = '4mb' }\n"
               "c:client { rate = 50, value_size = 50000 } wait '6s'");
    show_end();
    const Alternatives *all = app->run.screen.alternatives;
    const Alternative *eviction = &all->items[1]; /* the first change is more memory */
    char keys[48];
    snprintf(keys, sizeof(keys), "%s keys", count_text(eviction->impact.evicted).chars);
    CU_ASSERT(eviction->impact.evicted > 1 && bench_says(&bench, keys));
    CU_ASSERT(bench_says(&bench, "Lost data") && bench_says(&bench, "evicted"));
    CU_ASSERT(bench_says(&bench, count_text(all->original.failed).chars));
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "%"), 0);
    bench_close(&bench);
}

static void a_row_with_two_directives_is_legible_and_opens_its_branch(void)
{
    TextMetrics metrics = draw_metrics_plain();
    bench_open(
        &bench,
        "local c = cluster { primaries = 3, replicas = 1, node_timeout = '4s', formed = true }\n"
        "local shop = c:client { rate = 20 } wait '1s'\n"
        "isolate { c.n1, shop } wait '12s' heal() wait '9s'");
    show_end();
    Legible card = {.row = "the end card", .list = &app_still(app)->list, .metrics = &metrics};
    CU_ASSERT_EQUAL(draw_occurs(&app->list, "min-replicas-to-write 1, -max-lag 1"), 1);
    CU_ASSERT_EQUAL(legible_cut(&card) + legible_covered(&card), 0);
    CU_ASSERT(open_row(0).discarded < 20);
    bench_close(&bench);
}

static void the_users_actions_are_checked_with_other_seeds(void)
{
    bench_open_at(&bench, CLUSTER "wait '9s'", 2 * SIM_SEC);
    bench_command(&bench, RUN_CRASH, 0);
    show_end();
    const Alternative *row = alternatives_shown(app->run.screen.alternatives, 0);
    CU_ASSERT(row && !alternative_rests_on_one_run(row));
    CU_ASSERT_FALSE(bench_says(&bench, "one run"));
    bench_close(&bench);
}

static void advice_from_one_run_says_so(void)
{
    bench_open(&bench, CLUSTER "c.n5:kill() wait(math.random(1000, 2000) .. 'ms')\n"
                               "c.n1:kill() wait '4s'");
    show_summary();
    CU_ASSERT(bench_says(&bench, "some advice rests on one run"));
    click_on(&bench, LESSON_CHOOSE, 1);
    frame(&bench);
    CU_ASSERT(bench_says(&bench, "Some advice rests on one run"));
    bench_close(&bench);
}

static void a_lesson_shows_no_changes(void)
{
    bench_open(&bench, CLUSTER "beat 'Two nodes stop.'\n" TWO_FAULTS);
    show_end();
    CU_ASSERT(run_screen_is_end(&app->run.screen) && !app->run.screen.alternatives);
    bench_close(&bench);
}

void test_end_card_suite(void)
{
    CU_pSuite suite = CU_add_suite("the end card of a run", NULL, NULL);
    CU_ADD_TEST(suite, each_row_opens_the_branch_that_it_measures);
    CU_ADD_TEST(suite, the_summary_stays_until_the_user_asks_for_the_changes);
    CU_ADD_TEST(suite, the_table_is_legible);
    CU_ADD_TEST(suite, a_fault_of_the_user_is_omitted_and_later_actions_stay);
    CU_ADD_TEST(suite, a_kept_branch_keeps_its_change_in_further_trials);
    CU_ADD_TEST(suite, a_kept_branch_does_not_omit_new_actions);
    CU_ADD_TEST(suite, a_costly_run_waits_for_the_user);
    CU_ADD_TEST(suite, the_table_has_as_many_rows_as_were_announced);
    CU_ADD_TEST(suite, a_row_counts_its_failed_requests_and_evicted_keys);
    CU_ADD_TEST(suite, a_row_with_two_directives_is_legible_and_opens_its_branch);
    CU_ADD_TEST(suite, the_users_actions_are_checked_with_other_seeds);
    CU_ADD_TEST(suite, advice_from_one_run_says_so);
    CU_ADD_TEST(suite, a_lesson_shows_no_changes);
}
