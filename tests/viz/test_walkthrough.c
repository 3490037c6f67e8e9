/* test_walkthrough.c -- the walkthrough as a viewer uses it: playing, keys, the mouse and changes to the run. */
#include "tests/viz/app_bench.h"
#include "tests/viz/draw_expect.h"

#include "lua/host/script_slice.h"
#include "sim/world/slices.h"
#include "sim/analysis/metrics/requests.h"
#include "sim/trace/state/peer_runs.h"
#include "sim/trace/record.h"
#include "viz/figures/cluster/figure.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <string.h>
#include <unistd.h>

void test_walkthrough_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"      \
    "c:client { name = 'shop', rate = 50 } wait '2s'\n"

static const char crash[] = CLUSTER "c.n1:power_off() wait '20s'";
static Bench bench;
static App *const app = &bench.app;
static RunScreen *const screen = &bench.app.run.screen;

static void work(void)
{
    while (run_has_work(app) || app->run.wanted > 0) run_pass_time(app, 0, NULL);
    frame(&bench);
}

static void open_run(const char *script)
{
    bench_open(&bench, script);
    app_resize(app, 1280, 720, 1);
    frame(&bench);
}

static Rect rect_of(uint32_t action, int64_t argument)
{
    frame(&bench);
    const Hit *hit = hit_find(&app->lesson.screen.surface.hits, action, argument);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    return hit ? hit->rect : (Rect){0};
}

static EpisodeKind kind(void)
{
    return run_screen_episode(screen)->kind;
}

static void each_episode_plays_for_four_to_eight_seconds(void)
{
    open_run(crash);
    CU_ASSERT_EQUAL(source_end(&app->source), 0); /* the first frame does not wait for the run */
    work();
    CU_ASSERT(screen->steps.count >= 5);
    for (uint32_t step = 0; step + 1 < screen->steps.count; step++) {
        uint32_t ms = 0;
        for (; screen->step == step && ms < 9000; ms += 100) run_pass_time(app, 100, NULL);
        CU_ASSERT(ms >= 4000 && ms <= 8200);
    }
    CU_ASSERT(kind() == EPISODE_END && app->ui.paused && !run_is_busy(app));
    bench_close(&bench);
}

static void keys_step_and_dragging_scrubs(void)
{
    open_run(crash);
    press(&bench, KEY_RIGHT); /* to a step that is not simulated yet */
    work();
    CU_ASSERT(kind() == EPISODE_FAULT && app->ui.paused);
    press(&bench, KEY_END);
    CU_ASSERT_EQUAL(kind(), EPISODE_END);
    click_on(&bench, LESSON_GO_TO, 1);
    click_on(&bench, LESSON_BACK, 0);
    CU_ASSERT_EQUAL(kind(), EPISODE_START);

    Point at = rect_center(rect_of(RUN_SCRUB, 0));
    app_input(app, &(Input){.kind = INPUT_MOUSE_DOWN, .button = BUTTON_LEFT, .at = at});
    at = (Point){screen->axis.x + screen->axis.w / 16, 0};
    app_input(app, &(Input){.kind = INPUT_MOUSE_MOVE, .buttons = BUTTON_LEFT, .at = at});
    app_input(app, &(Input){.kind = INPUT_MOUSE_UP, .button = BUTTON_LEFT, .at = at});
    CU_ASSERT_EQUAL(app->time, 22 * SIM_SEC / 16);
    type(&bench, "v");
    frame(&bench);
    CU_ASSERT(app->ui.has_panel && bench_says(&bench, "3 primaries"));
    type(&bench, "v ");
    CU_ASSERT(run_is_shown(app) && app->time == 22 * SIM_SEC / 16 && !app->ui.paused);
    bench_close(&bench);
}

static void a_crash_in_the_past_changes_the_run_and_is_undone(void)
{
    open_run(crash);
    work();
    uint64_t records = trace_count(app->source.trace);
    run_seek(app, 15 * SIM_SEC);
    click_on(&bench, RUN_SELECT, 1);
    click_on(&bench, RUN_CRASH, 0);
    work();
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "15.000  c.n2:kill()"));
    CU_ASSERT(kind() == EPISODE_FAULT && app->time == 15 * SIM_SEC);
    CU_ASSERT_EQUAL(app->index.facts->failovers.promotions.count, 2);
    bench_undo(&bench);
    work();
    CU_ASSERT_EQUAL(trace_count(app->source.trace), records);

    press(&bench, KEY_END);
    click_on(&bench, LESSON_PLAY, 0);
    finish_command(&bench);
    bench_play(&bench, 100);
    CU_ASSERT(screen->is_endless && app->time == 22100 * SIM_MS);
    bench_close(&bench);
}

static void a_stored_trace_is_replayed_for_a_crash(void)
{
    ByteWriter file = {0};
    AppOptions options = {.source.seed = 1};
    Error err = {{0}};
    open_run(crash);
    work();
    trace_write(app->source.trace, &file);
    app_close(app);
    *app = (App){0};
    CU_ASSERT_TRUE_FATAL(
        source_open_trace(&app->source, "crash.trace", (const char *)file.bytes, file.size, &err));
    app_start(app, &options);
    run_open(app);
    app_resize(app, 1280, 720, 1);
    work();
    CU_ASSERT_EQUAL(app->index.facts->failovers.promotions.count, 1);

    run_seek(app, 15 * SIM_SEC);
    click_on(&bench, RUN_SELECT, 1);
    click_on(&bench, RUN_CRASH, 0);
    work();

    CU_ASSERT_EQUAL(app->index.facts->failovers.promotions.count, 2);
    bytes_deinit(&file);
    bench_close(&bench);
}

static void a_question_waits_and_hides_later_steps(void)
{
    open_run(CLUSTER "predict { 'Which?', choices = { 'A replica', 'None' }, answer = 1 } "
                     "c.n1:kill() wait '5s'");
    work();
    CU_ASSERT_PTR_NULL(find_hit(&bench, LESSON_GO_TO, 2));
    CU_ASSERT_NOT_EQUAL(screen->span.to, 7 * SIM_SEC);
    for (int i = 0; i < 200; i++) run_pass_time(app, 100, NULL);
    CU_ASSERT(kind() == EPISODE_QUESTION && status(&bench, 0) == PROCESS_RUNNING);
    click_on(&bench, LESSON_CHOOSE, 1);
    press(&bench, KEY_END);
    frame(&bench);
    CU_ASSERT_PTR_NOT_NULL(find_hit(&bench, LESSON_GO_TO, 2));
    CU_ASSERT_EQUAL(screen->span.to, 7 * SIM_SEC);
    CU_ASSERT_STRING_EQUAL(text_chars(&screen->note), "**Correct.** The answer: A replica");
    bench_close(&bench);
}

static void a_migration_has_four_steps_and_a_click_follows_a_slot(void)
{
    open_run(CLUSTER "c:reshard { slots = 200, to = c.n3 } wait '1s'");
    work();
    for (uint32_t step = 1; step <= 8; step++) {
        press(&bench, KEY_RIGHT);
        CU_ASSERT(kind() == EPISODE_MIGRATION &&
                  (run_screen_slot(screen) != NULL) == (step >= 2 && step <= 7));
    }
    SimTime middle = app->time;
    run_follow(app, 5);
    CU_ASSERT(screen->followed.count >= 4);
    for (int i = 0; i < 300; i++) run_pass_time(app, 100, NULL);
    CU_ASSERT(!run_screen_slot(screen) && app->time == middle);
    bench_close(&bench);
}

static void an_unfinished_migration_goes_beyond_its_first_slot(void)
{
    bench_open(&bench, "local c = cluster { primaries = 3, formed = true, keys = 20000 } "
                       "c:reshard { slots = 2000, to = c.n3 }");
    source_run(&app->source, 300 * SIM_MS);
    run_read_to(app, (Moment){trace_count(app->source.trace), 300 * SIM_MS});
    run_seek(app, 250 * SIM_MS);
    CU_ASSERT(app->model.operation.moved > 20 && app->model.operation.moved < 1000);
    CU_ASSERT_PTR_NULL(run_screen_slot(screen));
    bench_close(&bench);
}

static void a_reshard_keeps_real_clients_and_after_a_crash_its_ranges(void)
{
    bench_open_at(&bench,
                  "local c = cluster { primaries = 12, replicas = 1, formed = true } "
                  "c:reshard { slots = 1300, from = c.n1, to = c.n3, background = true } "
                  "wait '200ms' c.n3:kill() wait '2s'",
                  150 * SIM_MS);
    array_push(NULL, &app->index.real.programs, (RealProgram){1, "redis-py"});
    run_seek(app, app->time);
    frame(&bench);
    CU_ASSERT(draw_text_at(&app->list, "plan").x > 0 &&
              draw_text_at(&app->list, "client redis-py").x > 0);
    go(&bench, SIM_SEC);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(app_still(app), OBJECT_RANGE, 1, NULL));
    bench_close(&bench);
}

static void a_large_cluster_zooms(void)
{
    open_run("cluster { primaries = 100, replicas = 1, formed = true } wait '10ms'");
    work();
    type(&bench, "z");
    click_on(&bench, RUN_ZOOM, 0);
    CU_ASSERT_FALSE(screen->is_zoomed);
    click_on(&bench, RUN_SELECT, 30); /* the node is too small for a menu, so the click zooms */
    CU_ASSERT(screen->is_zoomed && rect_of(RUN_SELECT, 30).w >= 40);
    type(&bench, "z");
    CU_ASSERT_FALSE(screen->is_zoomed);
    bench_close(&bench);
}

static void a_stored_trace_is_read_between_frames(void)
{
    char path[] = "/tmp/slotscope-walkthrough-XXXXXX";
    Error err = {{0}};
    open_run(CLUSTER "c:client { rate = 10000 } wait '4s' c.n1:kill() wait '4s'");
    run_complete(app);
    uint32_t steps = screen->steps.count;
    bench_save(&bench, path);
    app_close(app);
    CU_ASSERT_TRUE_FATAL(app_open(app, path, &(AppOptions){.source.reads_lazily = true}, &err));
    run_open(app);
    app_resize(app, 1280, 720, 1);
    frame(&bench);
    CU_ASSERT(app->index.seq < trace_count(app->source.trace));
    work();
    CU_ASSERT_EQUAL(screen->steps.count, steps);
    unlink(path);
    bench_close(&bench);
}

static bool has_text(const DrawList *list, const char *text)
{
    Text dump = {0};
    draw_dump(list, &dump);
    bool is_found = strstr(text_chars(&dump), text) != NULL;
    text_deinit(&dump);
    return is_found;
}

static void the_end_card_gives_extent_and_results(void)
{
    static const struct {
        const char *script, *absent, *texts[3];
    } cases[] = {
        {CLUSTER "for _, n in ipairs(c.nodes) do n:kill() end wait '4s'",
         "before",
         {"Outage", "not ended"}},
        {"local c = cluster { primaries = 4, replicas = 0, formed = true } c:client { rate = 200 } "
         "wait '1s' c.n1:freeze() wait '5s' c.n1:thaw() wait '2s'",
         "not ended",
         {"5.0 s", "Failed requests over time"}},
        {CLUSTER "c.n1:power_off() wait '200ms'", "write pause", {"Unserved", "not ended"}},
        {CLUSTER
         "local idle = c:client { rate = 50 } wait '1s' idle:stop() c.n5:failover() wait '1s' "
         "c.n1:power_off() idle:go() wait '400ms'",
         "write pause",
         {"not yet", "unanswered"}},
        {CLUSTER "c:rolling_restart { profile = 'valkey-9.1' } wait '1s'",
         "failover",
         {"6 nodes restarted", "all 6 running nodes on valkey-9.1", "longest write pause"}},
        {CLUSTER "c:scale { replicas = 0 } wait '1s'", "last scale", {"scale finished"}},
        {CLUSTER "c:scale { replicas = 2 } c:scale { replicas = 1 } wait '1s'",
         "added",
         {"last scale finished"}},
        {CLUSTER "c:reshard { slots = 2000, from = c.n1, to = c.n3, background = true } "
                 "wait '100ms' c.n3:kill() wait '5s'",
         "finished",
         {"reshard stopped at", "of 2,000 slots moved"}},
        {CLUSTER "c:scale { primaries = 4, background = true } wait_until(function() return "
                 "c.n1:slots() < 5400 end, '25s') "
                 "local p = isolate { c.n1, c.n7 } wait '5s' c.n3:kill() c.n4:kill() wait '5s'",
         "finished",
         {"scale stopped", "before"}},
        {CLUSTER "c.n1:call('CLUSTER', 'SETSLOT', '7', 'MIGRATING', c.n2:call('CLUSTER', 'MYID')) "
                 "wait '1s'",
         "finished",
         {"slot 7 is still open"}},
        {"local c = cluster { primaries = 3, replicas = 1, keys = 20000, formed = true } wait '1s' "
         "c.n2:kill() c.n2:restart { delete_data = true } wait '10s'",
         "Lost writes",
         {"6,667 keys", "Lost data"}},
    };
    for (size_t i = 0; i < ARRAY_LENGTH(cases); i++) {
        open_run(cases[i].script);
        work();
        press(&bench, KEY_END);
        frame(&bench);
        CU_ASSERT_FALSE(has_text(&app_still(app)->list, cases[i].absent));
        for (size_t k = 0; k < 3 && cases[i].texts[k]; k++)
            CU_assertImplementation(has_text(&app_still(app)->list, cases[i].texts[k]), __LINE__,
                                    cases[i].texts[k], __FILE__, "", CU_FALSE);
        bench_close(&bench);
    }
}

static void the_why_tab_gives_no_time_that_it_has_not_simulated(void)
{
    bench_open_at(&bench, CLUSTER "c.n1:kill() wait '9s'", 9 * SIM_SEC);
    go(&bench, 2500 * SIM_MS);
    run_show_panel(app, DOCK_WHY);
    tab_why_work(app);
    CU_ASSERT(bench_says(&bench, "by itself, after a replica has replaced"));
    CU_ASSERT_FALSE(bench_says(&bench, "in about"));
    bench_close(&bench);
}

static void a_first_owner_keeps_its_colour_on_the_end_card(void)
{
    open_run(CLUSTER
             "c.n5:failover() wait '2s' c.n1:call('CLUSTER', 'REPLICATE', c.n2:id()) wait '9s' "
             "c:reshard { slots = 5, from = c.n2, to = c.n3 }");
    work();
    press(&bench, KEY_END);
    frame(&bench);
    const Diagram *still = app_still(app);
    const DiagramObject *before = diagram_find(still, OBJECT_SHAPE, HOST_NONE, "owners");
    uint32_t count = 0;
    CU_ASSERT_NOT_EQUAL(model_shard_of(&app->model, 0), 0);
    for (uint32_t i = 0; before && i < before->count; i++)
        count += still->list.items.items[before->first + i].fill == diagram_fill(still, 0);
    CU_ASSERT_EQUAL(count, 1);
    bench_close(&bench);
}

static uint32_t count_owner_ranges(const Diagram *still, Color fill)
{
    uint32_t count = 0;
    for (const DiagramObject *bar = still->objects.items;
         bar < still->objects.items + still->objects.count; bar++) {
        for (uint32_t i = 0; strcmp(bar->name, "owners") == 0 && i < bar->count; i++)
            count += still->list.items.items[bar->first + i].fill == fill;
    }
    return count;
}

static void each_target_keeps_its_colour_on_the_end_card(void)
{
    open_run("local c = cluster { primaries = 12, formed = true } c:scale { primaries = 16 }");
    work();
    run_seek(app, app->index.facts->migrations.list.items[0].end.time - 10 * SIM_MS);
    frame(&bench);
    Color on_stage[16];
    for (HostId host = 12; host < 16; host++)
        on_stage[host] = diagram_fill(app_still(app), model_shard_of(&app->model, host));
    press(&bench, KEY_END);
    frame(&bench);
    for (HostId host = 12; host < 16; host++) {
        uint32_t ranges = 0;
        for (uint32_t slot = 0; slot < SLOT_COUNT; slot++)
            ranges += app->model.holder_host[slot] == host &&
                      (slot == 0 || app->model.holder_host[slot - 1] != host);
        CU_ASSERT(ranges > 0);
        CU_ASSERT_EQUAL(count_owner_ranges(app_still(app), on_stage[host]), ranges);
    }
    bench_close(&bench);
}

static void the_strip_has_no_served_request_while_the_cluster_is_down(void)
{
    RequestBin bin = {{0}};
    open_run(crash);
    work();
    SimTime promoted = app->index.facts->failovers.promotions.items[0].time;
    requests_add_bins(app->index.measure, ALL_CLIENTS, (Stretch){promoted - WAITING_MIN, promoted},
                      promoted, &bin, 1);
    CU_ASSERT(bin.counts[REQUESTS_SERVED] == 0 && bin.counts[REQUESTS_DELAYED] > 0);
    bench_close(&bench);
}

static void the_time_bar_names_the_last_action_at_its_time(void)
{
    static const struct {
        const char *name;
        SimTime seconds;
    } actions[] = {{"n1 crashes", 2}, {"n1 returns", 8}, {"n2 freezes", 11}, {"n2 resumes", 17}};
    open_run(CLUSTER "c.n1:kill() wait '6s' c.n1:restart() wait '3s' c.n2:freeze() wait '6s' "
                     "c.n2:thaw() wait '83s'");
    work();
    for (size_t i = 0; i < ARRAY_LENGTH(actions); i++) {
        run_seek(app, actions[i].seconds * SIM_SEC + 300 * SIM_MS);
        frame(&bench);
        const DiagramObject *name =
            diagram_find(&screen->surface->page, OBJECT_LABEL, HOST_NONE, actions[i].name);
        float x = screen->axis.x + screen->axis.w * (float)actions[i].seconds / 100;
        CU_assertImplementation(name && name->bounds.x > x - 3 && name->bounds.x < x + 9, __LINE__,
                                actions[i].name, __FILE__, "", CU_FALSE);
        CU_ASSERT_FALSE(has_text(&app->list, "Detection"));
    }
    bench_close(&bench);
}

static void the_names_of_the_strip_are_beside_it(void)
{
    open_run(crash);
    work();
    time_bar_draw_alone(screen, 1200);
    const DiagramObject *name =
        diagram_find(&screen->surface->page, OBJECT_LABEL, HOST_NONE, "requests");
    CU_ASSERT(name && rect_right(name->bounds) <= screen->axis.x);
    bench_close(&bench);
}

static void drained_sources_stand_in_slot_order_and_are_explained(void)
{
    open_run("cluster { primaries = 40, replicas = 0, formed = true }:scale { primaries = 38 }");
    work();
    run_seek(app, app->index.facts->migrations.list.items[0].end.time);
    CU_ASSERT(rect_of(RUN_SELECT, 38).x < rect_of(RUN_SELECT, 39).x);
    CU_ASSERT(draw_occurs(&app_still(app)->list, "n39 and n40: now replicating") == 1);
    bench_close(&bench);
}

/* Checks that simulating in time slices gives the same trace. Returns how many slices ended in a keyframe or task. */
static uint32_t count_suspensions(const char *script, bool in_keyframes)
{
    open_run(script);
    run_complete(app);
    uint64_t hash = trace_hash(app->source.trace);
    bench_close(&bench);
    open_run(script);
    uint32_t suspensions = 0;
    while (run_has_work(app)) {
        const Sim *sim = script_sim(app->source.script);
        uint32_t commands = trace_command_count(app->source.trace);
        run_pass_time(app, 0, NULL);
        bool is_wanted = in_keyframes
                             ? sim_has_incomplete_keyframe(sim)
                             : commands > 0 && trace_command_count(app->source.trace) > commands;
        suspensions += is_wanted && script_is_suspended(app->source.script);
    }
    CU_ASSERT_EQUAL(app->source.status, SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(trace_hash(app->source.trace), hash);
    bench_close(&bench);
    return suspensions;
}

static void a_mass_crash_is_sliced_without_changing_the_run(void)
{
    static const char script[] =
        "local c = cluster { primaries = 70, replicas = 1, formed = true }\n"
        "spawn(function() wait '10ms' c[100]:kill() end) wait '10ms'\n"
        "for i = 1, 60 do pcall(c[i].kill, c[i]) end wait '10ms'";
    CU_ASSERT(count_suspensions(script, false) >= 3);
}

#define TWENTY_CRASHES                                                                             \
    "local c = cluster { primaries = 70, replicas = 1, formed = true, node_timeout = '1s' }\n"     \
    "wait '10ms' for i = 1, 20 do c[i]:kill() end\n"

static void keyframes_are_sliced_without_changing_the_run(void)
{
    CU_ASSERT(count_suspensions(TWENTY_CRASHES "wait '3s' c.n1:restart() wait '1ms'", true) >= 3);
    /* The report counts the events after which the condition was tested. */
    CU_ASSERT(count_suspensions(TWENTY_CRASHES "local tests = 0\n"
                                               "wait_until(function() tests = tests + 1 return "
                                               "now() > '3s' end) report('tests', tests)",
                                true) >= 3);
}

static void a_slice_ends_after_many_events(void)
{
    static const char script[] =
        "local c = cluster { primaries = 5, replicas = 1, formed = true }\n"
        "c:client { rate = 2000 } wait_until(function() return now() > '10s' end)";
    open_run(script);
    run_complete(app);
    uint64_t hash = trace_hash(app->source.trace);
    bench_close(&bench);
    open_run(script);
    uint32_t slices = 0;
    for (; app->source.status == SCRIPT_RUNNING; slices++)
        source_run_slice(&app->source, 60 * SIM_SEC);
    CU_ASSERT(slices >= 5);
    CU_ASSERT_EQUAL(trace_hash(app->source.trace), hash);
    bench_close(&bench);
}

static const char forming[] = "spawn(function() report('other task', 1) end)\n"
                              "local c = cluster { primaries = 100, replicas = 1, keys = 500 }\n"
                              "report('primaries', #c:primaries()) wait '10ms'";

static void open_within_forming(void)
{
    bench_load(&bench, forming);
    app->source.options.reads_lazily = true;
    run_open(app);
    while (trace_count(app->source.trace) < 10000) {
        run_pass_time(app, 16, NULL);
        frame(&bench);
    }
    CU_ASSERT(screen->is_loading && sim_is_forming(script_sim(app->source.script)));
}

static uint64_t close_with_hash(void)
{
    uint64_t hash = trace_hash(app->source.trace);
    bench_close(&bench);
    return hash;
}

static void forming_is_sliced_without_changing_the_run(void)
{
    open_run(forming);
    run_complete(app);
    uint64_t hash = close_with_hash();

    open_within_forming();
    run_play_step(app, 0);
    CU_ASSERT_EQUAL(app->model.state.seq, 0);
    work();
    CU_ASSERT(!screen->is_loading && app->model.states_ok == 200);
    CU_ASSERT_EQUAL(close_with_hash(), hash);

    open_within_forming();
    uint64_t records = trace_count(app->source.trace);
    type(&bench, "d");
    CU_ASSERT_EQUAL(trace_count(app->source.trace), records);
    while (screen->is_loading) run_pass_time(app, 16, NULL);
    CU_ASSERT(app->model.states_ok == 200 && bench_says(&bench, "n1: primary"));
    work();
    CU_ASSERT_EQUAL(close_with_hash(), hash);

    open_within_forming();
    bench_close(&bench); /* the sanitizers look for leaks */
}

static void keys_are_added_in_slices(void)
{
    static const char script[] = "local c = cluster { primaries = 3, replicas = 1, keys = 30000 }\n"
                                 "for i = 1, 6 do report('keys ' .. i, c[i]:call('DBSIZE')) end";
    open_run(script);
    run_complete(app);
    uint64_t hash = close_with_hash();
    bench_load(&bench, script);
    uint32_t slices = 0;
    while (app->source.status == SCRIPT_RUNNING) {
        source_run_slice(&app->source, SIM_SEC);
        slices += sim_is_forming(script_sim(app->source.script));
    }
    CU_ASSERT(slices >= 300 && app->source.status == SCRIPT_FINISHED);
    CU_ASSERT_EQUAL(close_with_hash(), hash);
}

#define MASS_FAILURE                                                                               \
    "local c = cluster { primaries = 100, replicas = 1, formed = true, node_timeout = '1s' }\n"    \
    "wait '10ms' for i = 1, 49 do c[i]:kill() end\n"

/* A node announces many failures in one turn. Paused servers end their turns on another path. */
static void long_turns_are_sliced_without_changing_the_run(void)
{
    static const char *const scripts[] = {
        MASS_FAILURE "wait '3s'",
        MASS_FAILURE "for i = 50, 200 do c[i]:call('CLIENT', 'PAUSE', 9000, 'WRITE') end\n"
                     "c:client { rate = 500 } local tests = 0\n"
                     "wait_until(function() tests = tests + 1 return now() > '3s' end)\n"
                     "report('tests', tests)"};
    for (size_t i = 0; i < ARRAY_LENGTH(scripts); i++) {
        open_run(scripts[i]);
        run_complete(app);
        uint64_t hash = close_with_hash(), suspensions = 0, most = 0;
        open_run(scripts[i]);
        const Sim *sim = script_sim(app->source.script);
        while (app->source.status == SCRIPT_RUNNING) {
            uint64_t before = sim_work(sim);
            source_run_slice(&app->source, 60 * SIM_SEC);
            if (sim_work(sim) - before > most) most = sim_work(sim) - before;
            if (sim_has_incomplete_turn(sim) && ++suspensions == 2)
                source_run_script(&app->source, 0); /* completes the server's turn at once */
        }
        CU_ASSERT(suspensions >= 3 && app->source.status == SCRIPT_FINISHED);
        CU_ASSERT(most < SLICE_EFFECTS * 3 / 2);
        CU_ASSERT_EQUAL(close_with_hash(), hash);
    }
}

/* The first step lies before the first keyframe. */
static void a_far_step_is_reached_over_several_turns(void)
{
    open_run("local c = cluster { primaries = 120, replicas = 1, formed = true }\n"
             "c.n1:kill() wait '10ms' c.n2:kill() wait '1s'");
    run_complete(app);
    app->source.options.reads_lazily = true;
    uint32_t turns = 0;
    for (uint32_t step = screen->steps.count; step-- > 0;) {
        run_go_to(app, step, false);
        for (; app->run.wanted > 0; turns++) {
            uint64_t before = app->model.state.seq;
            CU_ASSERT_EQUAL(run_step(app), step);
            frame(&bench);
            run_pass_time(app, 16, NULL);
            CU_ASSERT(app->model.state.seq <= before + RUN_SEEK_RECORDS);
        }
        CU_ASSERT(screen->step == step && screen->is_slide && !screen->is_loading);
        CU_ASSERT_EQUAL(app->model.state.seq, screen->steps.items[step].shown.seq);
    }
    CU_ASSERT(turns >= 3);

    run_seek(app, SIM_SEC);
    run_play_step(app, 0);
    for (turns = 0; app->run.target.is_set; turns++) run_pass_time(app, 16, NULL);
    CU_ASSERT(turns > 0 && app->time == 0 && !app->ui.paused && !screen->is_loading);
    run_scrub(app, 500 * SIM_MS);
    while (app->run.target.is_set) run_pass_time(app, 16, NULL);
    CU_ASSERT_EQUAL(app->time, 500 * SIM_MS);
    bench_close(&bench);
}

/* The second cluster forms in a callback, where a task cannot be suspended. */
static void later_clusters_are_formed_without_changing_the_run(void)
{
    static const char script[] =
        "local function form() cluster { primaries = 60, formed = true } end\n"
        "wait '1ms' form() wait '1ms' string.gsub('x', 'x', form) wait '1ms'";
    CU_ASSERT(count_suspensions(script, false) > 0);
}

static uint64_t hash_after_crash_at_start(void)
{
    run_command(app, (RunCommand){RUN_CRASH, 5, 0});
    while (app->run.pending.action) run_pass_time(app, 0, NULL);
    CU_ASSERT_EQUAL(app->model.state.hosts.items[5].status, PROCESS_DEAD);
    source_run(&app->source, 20 * SIM_MS);
    return close_with_hash();
}

static void a_change_waits_until_the_cluster_is_formed(void)
{
    open_run(forming);
    uint64_t hash = hash_after_crash_at_start();
    open_within_forming();
    CU_ASSERT_EQUAL(hash_after_crash_at_start(), hash);
    open_run(forming);
    work(); /* so the change needs a replay */
    CU_ASSERT_EQUAL(hash_after_crash_at_start(), hash);
}

static uint64_t tick(void *now)
{
    return ++*(uint64_t *)now;
}

static void a_turn_works_for_its_spare_time(void)
{
    uint64_t now = 0;
    open_run(crash);
    run_work(app, &(Wall){.milliseconds = tick, .state = &now, .spare_ms = 12});
    CU_ASSERT_EQUAL(now, 12);
    SimTime end = source_end(&app->source);
    run_work(app, &(Wall){.milliseconds = tick, .state = &now}); /* no spare time is left */
    CU_ASSERT(now == 13 && source_end(&app->source) > end);
    bench_close(&bench);
}

static void a_long_start_is_loaded_past_its_peer_tables(void)
{
    char path[] = "/tmp/slotscope-walkthrough-XXXXXX";
    TraceState folded;
    open_run("cluster { primaries = 120, replicas = 1, formed = true } wait '10ms'");
    state_init(&folded, NULL);
    run_complete(app);
    for (uint64_t last = trace_last_at(app->source.trace, 0); folded.seq < last;) {
        TraceRecord record;
        trace_get(app->source.trace, folded.seq + 1, &record);
        CU_ASSERT_TRUE_FATAL(state_apply(&folded, &record, NULL));
    }
    bench_save(&bench, path);
    app_close(app);
    CU_ASSERT_TRUE_FATAL(app_open(app, path, &(AppOptions){.source.reads_lazily = true}, NULL));
    run_open(app);
    app_resize(app, 1280, 720, 1);
    CU_ASSERT_TRUE(screen->is_loading);
    work();
    CU_ASSERT(!screen->is_loading && app->model.shards.count == 120);
    CU_ASSERT_TRUE(state_equal(&folded, &app->model.state, NULL));
    uint32_t added = 0;
    for (uint64_t seq = 0; seq < folded.seq; seq++) {
        const PeerRun *run = trace_peer_run_after(app->source.trace, seq);
        if (run) added += run->added_count;
    }
    CU_ASSERT_EQUAL(added, 240 * 239);
    state_deinit(&folded);
    unlink(path);
    bench_close(&bench);
}

/* Lesson mode would run the whole script in search of a beat. */
static void a_click_with_ctrl_chooses_a_step(void)
{
    open_run(crash);
    work();
    Input input = {.kind = INPUT_MOUSE_UP,
                   .button = BUTTON_LEFT,
                   .modifiers = MODIFIER_CTRL,
                   .at = rect_center(rect_of(LESSON_GO_TO, 1))};
    app_input(app, &input);
    CU_ASSERT_EQUAL(run_step(app), 1);
    CU_ASSERT_FALSE(app->lesson.screen.is_complete);
    bench_close(&bench);
}

void test_walkthrough_suite(void)
{
    CU_pSuite suite = CU_add_suite("the walkthrough", NULL, NULL);
    CU_ADD_TEST(suite, each_episode_plays_for_four_to_eight_seconds);
    CU_ADD_TEST(suite, keys_step_and_dragging_scrubs);
    CU_ADD_TEST(suite, a_crash_in_the_past_changes_the_run_and_is_undone);
    CU_add_test(suite, "a stored trace", a_stored_trace_is_replayed_for_a_crash);
    CU_ADD_TEST(suite, a_question_waits_and_hides_later_steps);
    CU_ADD_TEST(suite, a_migration_has_four_steps_and_a_click_follows_a_slot);
    CU_ADD_TEST(suite, an_unfinished_migration_goes_beyond_its_first_slot);
    CU_ADD_TEST(suite, a_reshard_keeps_real_clients_and_after_a_crash_its_ranges);
    CU_ADD_TEST(suite, a_large_cluster_zooms);
    CU_ADD_TEST(suite, a_mass_crash_is_sliced_without_changing_the_run);
    CU_ADD_TEST(suite, keyframes_are_sliced_without_changing_the_run);
    CU_ADD_TEST(suite, a_slice_ends_after_many_events);
    CU_ADD_TEST(suite, forming_is_sliced_without_changing_the_run);
    CU_ADD_TEST(suite, keys_are_added_in_slices);
    CU_ADD_TEST(suite, long_turns_are_sliced_without_changing_the_run);
    CU_ADD_TEST(suite, a_far_step_is_reached_over_several_turns);
    CU_ADD_TEST(suite, later_clusters_are_formed_without_changing_the_run);
    CU_ADD_TEST(suite, a_change_waits_until_the_cluster_is_formed);
    CU_ADD_TEST(suite, a_turn_works_for_its_spare_time);
    CU_ADD_TEST(suite, a_long_start_is_loaded_past_its_peer_tables);
    CU_ADD_TEST(suite, the_end_card_gives_extent_and_results);
    CU_ADD_TEST(suite, the_why_tab_gives_no_time_that_it_has_not_simulated);
    CU_ADD_TEST(suite, a_first_owner_keeps_its_colour_on_the_end_card);
    CU_ADD_TEST(suite, each_target_keeps_its_colour_on_the_end_card);
    CU_ADD_TEST(suite, the_strip_has_no_served_request_while_the_cluster_is_down);
    CU_ADD_TEST(suite, the_names_of_the_strip_are_beside_it);
    CU_ADD_TEST(suite, the_time_bar_names_the_last_action_at_its_time);
    CU_ADD_TEST(suite, drained_sources_stand_in_slot_order_and_are_explained);
    CU_ADD_TEST(suite, a_stored_trace_is_read_between_frames);
    CU_ADD_TEST(suite, a_click_with_ctrl_chooses_a_step);
}
