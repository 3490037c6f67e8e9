/* test_interruptions.c -- a crash stays in the close-up of a slot, and a resumed migration is one story. */
#include "tests/viz/app_bench.h"

#include "sim/world/workload/request_trial.h"
#include "viz/figures/input/migration_group.h"
#include "viz/figures/migration/counts.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_interruptions_suite(void);

#define CLUSTER                                                                                    \
    "profile '%s' local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', "          \
    "formed = true, keys = 100000 } wait '1s' "

enum { SOURCE, TARGET };

static Bench bench;
static App *const app = &bench.app;
static RunScreen *const screen = &bench.app.run.screen;

static void work(void)
{
    while (run_has_work(app) || app->run.wanted > 0) run_pass_time(app, 0, nullptr);
    app->source.options.reads_lazily =
        false; /* so the copy for the close-up is simulated at once */
    frame(&bench);
}

static void open_run(const char *profile, const char *actions)
{
    Text script = {};
    text_append(&script, CLUSTER "%s", profile, actions);
    bench_open(&bench, script.chars);
    text_deinit(&script);
    app_resize(app, 1280, 720, 1);
    work();
}

static void next(void)
{
    press(&bench, KEY_RIGHT);
    work();
}

static bool shows(SlotStepKind kind)
{
    const SlotWalk *walk = run_screen_close_up(screen);
    return walk && walk->steps[walk->shown].kind == kind;
}

static void go_to_step(SlotStepKind kind)
{
    for (int i = 0; i < 12 && !shows(kind); i++) next();
    CU_ASSERT_FATAL(shows(kind));
}

static bool draws(const char *part)
{
    const DrawList *list = &app_still(app)->list;
    for (uint32_t i = 0; i < list->items.count; i++)
        if (list->items.items[i].kind == DRAW_TEXT &&
            strstr(list->chars.items + list->items.items[i].first, part))
            return true;
    return false;
}

static bool card_has(const char *text)
{
    press(&bench, KEY_END);
    work();
    return draws(text);
}

/* --- a crash in the close-up --- */

/* Compares the keys of the figure with those of a replay. */
static void expect_true_keys(void)
{
    const SlotWalk *walk = run_screen_close_up(screen);
    FigureInput input = {
        .model = &app->model, .index = &app->index, .rows = trace_text(walk->rows)};
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)] = {};
    SimConfig config = sim_config_of(app->source.trace);
    Sim *sim = sim_replay(&config, app->source.trace, app->time, nullptr);
    Migration migration;
    CU_ASSERT_FATAL(migration_find(&input, &migration));
    KeyCounts counts = counts_find(&input, &migration);
    if (!counts.is_known) counts.stored[SIDE_SOURCE] = screen->request.keys->total;
    migration_show_successors(&input, &migration);
    bitset_add_range(slots, migration.slot, migration.last_slot + 1U);
    for (Side side = 0; side < SIDE_COUNT; side++) {
        KeyNames names = {};
        if (status(&bench, migration.hosts[side]) != PROCESS_RUNNING) continue;
        sim_key_names(sim, migration.hosts[side], slots, &names);
        CU_ASSERT_EQUAL(counts.stored[side], names.total);
    }
    sim_destroy(sim);
}

static void a_crash_at_any_step_stays_in_the_close_up(void)
{
    static const struct {
        const char *profile, *atomic;
    } runs[] = {{"redis-7.0", "false"},
                {"valkey-9.1", "false"},
                {"redis-8.12", "true"},
                {"valkey-9.1", "true"}};
    for (size_t i = 0; i < ARRAY_LENGTH(runs); i++) {
        for (uint32_t at = 0, count = 1; at < 2 * count; at++) {
            char actions[200];
            snprintf(actions, sizeof(actions),
                     "c:reshard { slots = 40, from = c.n1, to = c.n2, atomic = %s } wait '1s'",
                     runs[i].atomic);
            open_run(runs[i].profile, actions);
            for (uint32_t step = 0; step < 2 + at / 2; step++) next();
            CU_ASSERT_PTR_NOT_NULL_FATAL(run_screen_close_up(screen));
            SlotWalk before = *run_screen_close_up(screen);
            count = before.count;

            bench_command(&bench, RUN_CRASH, at % 2 == SOURCE ? before.from : before.to);
            work();

            CU_ASSERT(shows(SLOT_STEP_CRASH) && run_screen_close_up(screen)->slot == before.slot);
            next();
            CU_ASSERT(shows(SLOT_STEP_OUTCOME) && bench_says(&bench, "has replaced"));
            if (shows(SLOT_STEP_OUTCOME)) expect_true_keys();
            SimTime outcome = app->time;
            next();
            CU_ASSERT(!run_screen_close_up(screen) && app->time >= outcome);
            bench_close(&bench);
        }
    }
}

static void the_captions_say_what_became_of_the_keys(void)
{
    static const struct {
        const char *profile, *atomic;
        SlotStepKind step;
        HostId victim;
        const char *crash, *outcome;
    } cases[] = {
        {"redis-7.0", "false", SLOT_STEP_KEYS, SOURCE, "are on n2, which does not own the slot",
         "keys are on both n5 and n2"},
        {"redis-7.0", "false", SLOT_STEP_KEYS, TARGET, "were on n2",
         "but n1 still replies ASK with n2"},
        {"redis-7.0", "false", SLOT_STEP_MIGRATING, TARGET, "n1 has all", "the slot is still open"},
        {"redis-8.12", "true", SLOT_STEP_COPY, TARGET, "No slot is left open",
         "the owner n1 has all"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        char actions[200];
        snprintf(actions, sizeof(actions),
                 "c:reshard { slots = 40, from = c.n1, to = c.n2, atomic = %s }", cases[i].atomic);
        open_run(cases[i].profile, actions);
        go_to_step(cases[i].step);
        bench_command(&bench, RUN_CRASH, cases[i].victim);
        work();
        CU_ASSERT(bench_says(&bench, cases[i].crash));
        CU_ASSERT(draws(":")); /* the keys keep their names */
        next();
        run_work(app, nullptr);
        CU_ASSERT(bench_says(&bench, cases[i].outcome) && screen->event.size == 0);
        bench_close(&bench);
    }
}

static void a_crash_by_the_script_stays_in_the_close_up(void)
{
    open_run("redis-7.0", "c:move_slot(7, c.n2, { pace = '100ms', background = true }) "
                          "wait '250ms' c.n1:kill() wait '8s'");
    go_to_step(SLOT_STEP_CRASH);
    CU_ASSERT(bench_says(&bench, "The source n1 crashes during the move of slot 7."));
    next();
    CU_ASSERT_FATAL(shows(SLOT_STEP_OUTCOME));
    expect_true_keys();
    for (uint32_t i = 1; i < screen->steps.count; i++) {
        const WalkStep *step = &screen->steps.items[i];
        CU_ASSERT(!moment_is_after(step[-1].end, step->begin) &&
                  !moment_is_after(step->begin, step->shown) &&
                  !moment_is_after(step->shown, step->end));
    }
    bench_close(&bench);
}

static void a_crash_never_hides_the_narration(void)
{
    open_run("redis-7.0", "c:move_slot(7, c.n2, { pace = '100ms', background = true }) "
                          "wait '250ms' c.n1:kill() wait '500ms' say 'Look.' wait '8s'");
    go_to_step(SLOT_STEP_CRASH);
    next();
    next();
    CU_ASSERT(!run_screen_close_up(screen) && bench_says(&bench, "Look."));
    bench_close(&bench);
}

static void free_play_runs_ahead_to_the_outcome(void)
{
    open_run("redis-7.0", "c:reshard { slots = 40, from = c.n1, to = c.n2 } wait '1s'");
    press(&bench, KEY_END);
    run_continue(app);
    run_follow(app, 20);
    go_to_step(SLOT_STEP_KEYS);
    bench_command(&bench, RUN_CRASH, TARGET);
    CU_ASSERT(shows(SLOT_STEP_CRASH) && bench_says(&bench, "slot 20"));
    work();
    next();
    CU_ASSERT(shows(SLOT_STEP_OUTCOME) && bench_says(&bench, "has replaced n2"));
    SimTime outcome = app->time;
    next();
    CU_ASSERT(!run_screen_close_up(screen) && app->time == outcome);
    bench_close(&bench);
}

/* --- resuming --- */

#define HALF_WAY                                                                                   \
    "c:scale { primaries = 5, replicas = 1, atomic = atomic, background = true } "                 \
    "wait_until(function() return #c >= 8 and c.n8:slots() > 1000 end, '90s') "                    \
    "c:operation():kill() wait '1s' c:fix() wait '1s' c.n8:kill() wait '5s' c.n8:restart() wait "  \
    "'5s' c:fix() wait '1s' "

static void a_resumed_migration_has_one_counter_and_one_close_up(void)
{
    static const char *const runs[] = {
        "local atomic = false " HALF_WAY "c:rebalance { use_empty = true, atomic = atomic }",
        "local atomic = true " HALF_WAY "c:rebalance { use_empty = true, atomic = atomic }"};
    for (size_t i = 0; i < ARRAY_LENGTH(runs); i++) {
        open_run("redis-8.12", runs[i]);
        uint32_t close_ups = 0, resumes = 0, moved = 0, planned = 0;
        for (; !run_screen_is_end(screen); next()) {
            MigrationGroup group = migration_group_read(&app->model, &app->index);
            const SlotWalk *walk = run_screen_close_up(screen);
            close_ups += walk && walk->shown == 0;
            resumes += bench_says(&bench, "The migration resumes after");
            CU_ASSERT(group.progress.moved >= moved);
            moved = group.progress.moved;
            planned = group.progress.planned;
            /* Two fifths of the slots move. A rebalance rounds in another way than c:scale. */
            CU_ASSERT(!group.last || (planned >= 6553 && planned <= 6560));
            migration_group_deinit(&group);
        }
        CU_ASSERT(close_ups == 1 && resumes > 0 && moved == planned);
        CU_ASSERT(card_has("scale resumed and finished") && card_has("4 nodes added"));
        CU_ASSERT(!card_has("stopped") && !card_has("steps") && !bench_says(&bench, "not finish"));
        bench_close(&bench);
    }
}

#define STOPPED                                                                                    \
    "c:reshard { slots = 400, from = c.n1, to = c.n2, dies_after = 700 } wait '1s' c:fix() wait "  \
    "'1s' "                                                                                        \
    "local rest = c.n1:slots() - (5461 - 400) "

static void only_a_plan_for_the_same_shards_resumes(void)
{
    static const struct {
        const char *actions, *present, *absent;
    } cases[] = {
        {STOPPED "c:reshard { slots = rest, from = c.n1, to = c.n2 }", "all 400 slots moved",
         "stopped"},
        {STOPPED "c:reshard { slots = rest - 100, from = c.n1, to = c.n2 }",
         "300 of 400 slots moved", "finished"},
        {STOPPED "c:reshard { slots = 100, from = c.n1, to = c.n2 } wait '3s' "
                 "c:reshard { slots = rest - 100, from = c.n1, to = c.n2 }",
         "all 400 slots moved", "stopped"},
        {STOPPED "local heir = c:replicas_of(c.n2)[1] c.n2:kill() wait '5s' "
                 "c:reshard { slots = rest, from = c.n1, to = heir }",
         "all 400 slots moved", "stopped"},
        {STOPPED "c:reshard { slots = rest, from = c.n1, to = c.n3 }", "last reshard finished",
         "resumed"},
        {STOPPED "c:reshard { slots = rest, from = c.n1, to = c.n2 } wait '3s' "
                 "c:reshard { slots = 50, from = c.n1, to = c.n2 }",
         "50 slots with", "resumed"},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        open_run("redis-7.0", cases[i].actions);
        CU_assertImplementation(card_has(cases[i].present) && !card_has(cases[i].absent), __LINE__,
                                cases[i].actions, __FILE__, "", CU_FALSE);
        bench_close(&bench);
    }
}

static void a_resumed_scale_in_still_has_nodes_to_remove(void)
{
    open_run("redis-7.0",
             "c:scale { primaries = 4, replicas = 1 } "
             "c:scale { primaries = 3, background = true } "
             "wait_until(function() return c.n7:slots() < 3000 end, '90s') c:operation():kill() "
             "wait '1s' c:fix() c:rebalance { weights = { [c.n7] = 0 } }");
    CU_ASSERT(card_has("migration resumed and finished") && card_has("0 of 2 nodes removed"));
    bench_close(&bench);
}

/* --- the end --- */

static void a_check_that_the_user_has_broken_is_not_reported(void)
{
    static const char *const others[] = {"", " expect(false, 'never')"};
    for (size_t i = 0; i < ARRAY_LENGTH(others); i++) {
        char actions[200];
        snprintf(actions, sizeof(actions),
                 "wait '1s'\nexpect(#c:running() == 6, 'alive')\n%s wait '1s'", others[i]);
        open_run("redis-7.0", actions);
        run_seek(app, 1500 * SIM_MS);
        bench_command(&bench, RUN_CRASH, 3);
        work();
        run_seek(app, 2100 * SIM_MS);
        run_work(app, nullptr);
        CU_ASSERT_EQUAL(screen->event.size, 0);
        CU_ASSERT(!bench_says(&bench, "\"alive\"") && bench_says(&bench, "\"never\"") == (i == 1));
        press(&bench, KEY_END);
        work();
        const char *title = app->lesson.screen.surface.banner.title.text;
        CU_ASSERT(i == 0 ? !title[0] : strstr(title, "never") && !strstr(title, "alive"));
        CU_ASSERT_EQUAL(bench_says(&bench, "1 expectation failed"), i == 1);
        CU_ASSERT_FALSE(bench_says(&bench, "2 expectations failed"));
        bench_close(&bench);
    }
}

static void the_end_card_has_no_empty_chart_and_names_a_range_once(void)
{
    open_run("redis-7.0", "c:client { rate = 20 } wait '2s'");
    CU_ASSERT(card_has("Outage") && !card_has("Failed requests over time"));
    bench_close(&bench);

    open_run("redis-7.0", "c:reshard { slots = 1500, from = c.n3, to = c.n1 }");
    CU_ASSERT(card_has("before"));
    const DrawList *list = &app_still(app)->list;
    uint32_t names = 0;
    for (uint32_t i = 0; i < list->items.count; i++)
        names += list->items.items[i].kind == DRAW_TEXT &&
                 strcmp(list->chars.items + list->items.items[i].first, "n3") == 0;
    CU_ASSERT_EQUAL(names, 3); /* in each bar, and above the first */
    bench_close(&bench);
}

void test_interruptions_suite(void)
{
    CU_pSuite suite = CU_add_suite("interruptions", nullptr, nullptr);
    CU_ADD_TEST(suite, a_crash_at_any_step_stays_in_the_close_up);
    CU_ADD_TEST(suite, the_captions_say_what_became_of_the_keys);
    CU_ADD_TEST(suite, a_crash_by_the_script_stays_in_the_close_up);
    CU_ADD_TEST(suite, a_crash_never_hides_the_narration);
    CU_ADD_TEST(suite, free_play_runs_ahead_to_the_outcome);
    CU_ADD_TEST(suite, a_resumed_migration_has_one_counter_and_one_close_up);
    CU_ADD_TEST(suite, only_a_plan_for_the_same_shards_resumes);
    CU_ADD_TEST(suite, a_resumed_scale_in_still_has_nodes_to_remove);
    CU_ADD_TEST(suite, a_check_that_the_user_has_broken_is_not_reported);
    CU_ADD_TEST(suite, the_end_card_has_no_empty_chart_and_names_a_range_once);
}
