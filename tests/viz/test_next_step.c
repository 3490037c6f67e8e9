/* test_next_step.c -- after a crash during a reshard, the offered buttons alone finish it. */
#include "tests/viz/live_bench.h"

#include "tests/support/depth.h"
#include "viz/screens/run/control/next_step.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>

void test_next_step_suite(void);

static Bench bench;
static App *const app = &bench.app;

typedef struct Case {
    const char *file, *script, *atomic;
    uint32_t owners; /* at the end; they have equal shares */
} Case;

static uint64_t no_time(void *)
{
    return 0;
}

static void show_present(void)
{
    run_read_to(app, (Moment){trace_count(app->source.trace), source_end(&app->source)});
    run_seek(app, SIM_TIME_MAX);
}

static void open_case(const Case *row)
{
    AppOptions options = {
        .source = {.seed = 1, .settings = {{"atomic", row->atomic}}, .setting_count = 1}};
    if (row->script) {
        bench_open(&bench, row->script);
    } else {
        bench = (Bench){.log = tmpfile()};
        CU_ASSERT_FATAL(app_open(app, row->file, &options, &(Error){}));
        app->log = bench.log;
        app_resize(app, 1280, 720, 1);
        app_present(app, 0);
    }
    if (row->script || !strstr(row->file, "free-play")) {
        run_complete(app);
        return;
    }
    bench_play(&bench, 500);
    bench_command(&bench, RUN_ADD_NODE, HOST_NONE);
    bench_command(&bench, RUN_REBALANCE, HOST_NONE);
    source_run(&app->source, app->time + 30 * SIM_SEC);
    show_present();
}

/* Counts the initial keys that the owners of their slots store. */
static uint32_t count_keys(void)
{
    const Sim *sim = script_sim(app->source.script);
    uint32_t count = 0;
    for (uint32_t number = 1; number <= 50'000; number++) {
        char key[16];
        uint16_t slot;
        Text value = {};
        snprintf(key, sizeof(key), "key:%u", number);
        count += sim_value(sim, key, nullptr, &slot, &value);
        text_deinit(&value);
    }
    return count;
}

static bool is_balanced(uint32_t owners)
{
    const Model *model = &app->model;
    uint32_t count = 0;
    for (uint32_t host = 0; host < model->hosts.count; host++) {
        uint32_t slots = model->hosts.items[host].slot_count;
        count += model->state.hosts.items[host].status == PROCESS_RUNNING &&
                 slots + 1 >= SLOT_COUNT / owners && slots <= SLOT_COUNT / owners + owners;
    }
    return count == owners && model->open_slots.count == 0 && model->operation.ended > 0;
}

/* Returns the number of keys whose loss the pressed buttons have named. */
static uint32_t press_offered_buttons(uint32_t owners, Text *pressed)
{
    Wall wall = {.milliseconds = no_time};
    uint32_t named = 0;
    for (int turn = 0; turn < 80 && !is_balanced(owners); turn++) {
        source_run(&app->source, source_end(&app->source) + 3 * SIM_SEC);
        show_present();
        app->ui.paused = true;
        frame(&bench);
        next_step_work(app, &wall);
        frame(&bench);
        OfferedStep step = app->run.screen.next_step;
        if (!step.action) continue;
        const char *loss = strstr(step.label, "(loses ");
        uint32_t keys = 0;
        for (; loss && *loss != 'k'; loss++)
            if (*loss >= '0' && *loss <= '9') keys = 10 * keys + (uint32_t)(*loss - '0');
        named += keys;
        text_append(pressed, "[%s] ", step.label);
        click_on(&bench, (uint32_t)step.action, step.argument);
        finish_command(&bench);
    }
    return named;
}

static void crash_and_finish(const Case *row, Rng *rng, bool is_source)
{
    open_case(row);
    const SlotMigration *migration = migrations_last(&app->index.facts->migrations, UINT64_MAX);
    MovedSlot move = migration->moves.items[rng_below(rng, migration->moves.count)];
    uint32_t before = count_keys();
    SimSpan lead = rng_below64(rng, migration->atomic.count > 0 ? 4 * SIM_MS : SIM_MS);
    Text pressed = {};
    run_seek(app, move.time - lead);
    app->ui.paused = true;
    bench_command(&bench, RUN_CRASH, is_source ? move.from : move.to);
    uint32_t named = press_offered_buttons(row->owners, &pressed), after = count_keys();
    const char *resumed = strstr(text_chars(&pressed), "[Resume");
    bool is_fine = is_balanced(row->owners) && after + named >= before &&
                   (!resumed || !strstr(resumed + 1, "[Resume"));
    if (!is_fine || getenv("VERBOSE"))
        printf("\n  %s %s, the %s of slot %u, %.0f us: %u of %u keys: %s%s", row->file, row->atomic,
               is_source ? "source" : "target", move.slot, (double)lead / 1e3, after, before,
               text_chars(&pressed), is_fine ? "" : "FAILED");
    for (uint32_t host = 0; !is_fine && host < app->model.hosts.count; host++)
        if (app->model.hosts.items[host].slot_count > 0)
            printf(" %u", app->model.hosts.items[host].slot_count);
    CU_ASSERT(is_fine);
    text_deinit(&pressed);
    bench_close(&bench);
}

static void the_offered_buttons_finish_a_reshard(void)
{
    static const Case rows[] = {
        {"scenarios/drills/free-play.lua", nullptr, "false", 4},
        {"scenarios/drills/free-play.lua", nullptr, "true", 4},
        {"scenarios/examples/add-shards.lua", nullptr, "false", 16},
        {"scenarios/examples/add-shards.lua", nullptr, "true", 16},
        {"a scale-in",
         "local c = cluster { primaries = 5, replicas = 1, keys = 9000, node_timeout = '2s' } "
         "c:scale { primaries = 3 }",
         "false", 3}};
    Rng rng = rng_derive(1, "crashes", 0);
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++)
        for (uint32_t k = 0; k < test_depth(2, 10); k++) crash_and_finish(&rows[i], &rng, k % 2);
}

static void a_resumed_range_consists_of_the_chosen_slots(void)
{
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, keys = 9000 } "
                  "local op = c:reshard { slots = '6000-6999', to = c.n1, background = true } "
                  "wait '300ms' op:kill() wait '1s'",
                  1200 * SIM_MS);
    Text pressed = {};
    press_offered_buttons(1, &pressed);
    CU_ASSERT_PTR_NOT_NULL(strstr(text_chars(&pressed), "[Resume"));
    CU_ASSERT(app->model.holder_host[6999] == 0 && app->model.holder_host[5999] == 1);
    CU_ASSERT_EQUAL(app->model.hosts.items[0].slot_count, 5461 + 1000);
    CU_ASSERT_EQUAL(app->run.screen.next_step.action, 0);
    text_deinit(&pressed);
    bench_close(&bench);
}

/* The target's successor first gets a new replica, so the resumed scale-in plans its slots only after some seconds. */
static void a_running_resumption_is_not_offered_again(void)
{
    bench_open_at(
        &bench,
        "local c = cluster { primaries = 5, replicas = 1, node_timeout = '2s', keys = 90 } "
        "local op = c:scale { primaries = 3, background = true } "
        "wait_until(function() return c.n4:slots() < 500 end) "
        "op:kill() c:fix() c.n3:kill() wait '6s'",
        12 * SIM_SEC);
    Text pressed = {};
    press_offered_buttons(3, &pressed);
    CU_ASSERT_STRING_EQUAL(text_chars(&pressed), "[Resume the reshard] ");
    CU_ASSERT(is_balanced(3));
    text_deinit(&pressed);
    bench_close(&bench);
}

void test_next_step_suite(void)
{
    CU_pSuite suite = CU_add_suite("the next safe step", nullptr, nullptr);
    CU_ADD_TEST(suite, the_offered_buttons_finish_a_reshard);
    CU_ADD_TEST(suite, a_resumed_range_consists_of_the_chosen_slots);
    CU_ADD_TEST(suite, a_running_resumption_is_not_offered_again);
}
