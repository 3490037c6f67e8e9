/* test_live.c -- a fault by hand in a lesson, and free play, with the mouse. */
#include "tests/viz/app_bench.h"

#include "sim/trace/record.h"
#include "tests/support/content_plain.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_live_suite(void);

enum { N1, N2, N3, N4, N5, N6 };

static const char script[] =
    "local c = cluster { primaries = 3, node_timeout = '1s', repl_diskless_sync_delay = 0,\n"
    "                    formed = true }\n"
    "c:scale { replicas = 1 }\n"
    "c:client { name = 'shop', rate = 20 }\n"
    "wait '2s'\n"
    "beat 'All is well.'\n"
    "  wait '1s'\n"
    "beat '*n3* crashes.'\n"
    "  c.n3:kill()\n"
    "  wait '5s'\n"
    "beat('*%s* has taken over.', c:owner(16383).name)\n";

static void pass(Bench *bench, uint32_t ms)
{
    for (uint32_t passed = 0; passed < ms; passed += 100) {
        lesson_pass_time(&bench->app, 100);
        frame(bench);
    }
}

static void finish_pausing(Bench *bench)
{
    while (bench->app.live.pending.action) lesson_pass_time(&bench->app, 16);
    frame(bench);
}

static const Hit *find(const Bench *bench, uint32_t action, int64_t argument)
{
    return hit_find(&bench->app.lesson.screen.hits, action, argument);
}

static void click_on(Bench *bench, uint32_t action, int64_t argument)
{
    frame(bench);
    const Hit *hit = find(bench, action, argument);
    CU_ASSERT_PTR_NOT_NULL_FATAL(hit);
    if (hit) click(bench, rect_center(hit->rect), BUTTON_LEFT);
    finish_pausing(bench);
}

static void choose(Bench *bench, HostId host, ViewAction action, HostId argument)
{
    click_on(bench, RUN_SELECT, host);
    click_on(bench, action, argument);
}

/* Whether the description of the screen has these words. */
static bool says(Bench *bench, const char *words)
{
    Text all = {0};
    Content content = {0};
    live_screen_content(&bench->app.run.screen, &bench->app.lesson.screen, &content);
    content_append_plain(&content, &all);
    content_deinit(&content);
    bool is_found = strstr(text_chars(&all), words) != NULL;
    if (!is_found) printf("\n  no \"%s\" in:\n%s", words, text_chars(&all));
    text_deinit(&all);
    return is_found;
}

/* Whether a text of the frame has these words. */
static bool draws(Bench *bench, const char *words)
{
    Text dump = {0};
    frame(bench);
    draw_dump(&bench->app.list, &dump);
    bool is_found = strstr(text_chars(&dump), words) != NULL;
    text_deinit(&dump);
    return is_found;
}

static const Diagnosis *diagnosis_of(const Bench *bench)
{
    return &bench->app.run.screen.diagnosis;
}

static const HostModel *facts_of(const Bench *bench, HostId host)
{
    return &bench->app.model.hosts.items[host];
}

static void open_beat(Bench *bench, uint32_t beat)
{
    bench_open(bench, script);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat));
    lesson_finish_beat(&bench->app);
    frame(bench);
}

static void open_free_play(Bench *bench)
{
    Error err = {{0}};
    *bench = (Bench){0};
    CU_ASSERT_TRUE_FATAL(app_open(&bench->app, "scenarios/drills/free-play.lua",
                                  &(AppOptions){.source.seed = 1}, &err));
    app_resize(&bench->app, 1280, 720, 1);
    CU_ASSERT_TRUE_FATAL(live_open_free_play(&bench->app, true));
}

static bool frame_equals(Bench *bench, const Text *expected)
{
    Text dump = {0};
    frame(bench);
    draw_dump(&bench->app.list, &dump);
    bool is_equal = strcmp(text_chars(&dump), text_chars(expected)) == 0;
    text_deinit(&dump);
    return is_equal;
}

/* --- a paused lesson --- */

/* The next beat would crash n3 at this very moment. */
static void two_crashes_are_explained_and_repaired(void)
{
    Bench bench;
    open_beat(&bench, 0);
    SimTime paused = bench.app.time;

    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    choose(&bench, N2, RUN_CRASH, HOST_NONE);
    pass(&bench, 4000);

    CU_ASSERT_EQUAL(bench.app.time, paused + 4 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, N3), PROCESS_RUNNING);
    CU_ASSERT(says(&bench, "You crashed n1 and n2."));
    CU_ASSERT(draws(&bench, "Lesson paused"));
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->impact, IMPACT_DOWN);
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->outlook, OUTLOOK_STAYS);
    CU_ASSERT_PTR_NOT_NULL(diagram_find(&bench.app.lesson.screen.page, OBJECT_VOTER, N3, NULL));
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c.n2:kill()"));

    click_on(&bench, RUN_REPAIR, 0);
    pass(&bench, 12000);

    CU_ASSERT_EQUAL(diagnosis_of(&bench)->impact, IMPACT_NONE);
    bench_close(&bench);
}

static void the_pages_of_the_card_show_each_repair_once(void)
{
    Bench bench;
    open_beat(&bench, 0);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    choose(&bench, N2, RUN_CRASH, HOST_NONE);
    pass(&bench, 4000);
    uint32_t count = bench.app.run.screen.tested.repairs.count, pages = 0;
    float button_top = 0;

    for (uint32_t first = 0, next = 0; first < count; first = next, pages++) {
        char label[32] = "First page";
        while (find(&bench, RUN_REPAIR, next)) next++;
        CU_ASSERT_FATAL(next > first);
        for (uint32_t i = 0; i < count; i++)
            CU_ASSERT_EQUAL(find(&bench, RUN_REPAIR, i) != NULL, i >= first && i < next);
        if (next < count) snprintf(label, sizeof(label), "%u more", count - next);
        CU_ASSERT(draws(&bench, label));
        const Hit *button = find(&bench, LIVE_NEXT_REPAIR, next % count);
        CU_ASSERT_PTR_NOT_NULL_FATAL(button);
        if (!button) break;
        if (first == 0) button_top = button->rect.y;
        CU_ASSERT_DOUBLE_EQUAL(button->rect.y, button_top, 0.5);
        click_on(&bench, LIVE_NEXT_REPAIR, next % count);
    }

    CU_ASSERT(pages > 1 && find(&bench, RUN_REPAIR, 0));
    bench_close(&bench);
}

static void other_sections_give_way_to_long_warnings(void)
{
    Bench bench;
    open_beat(&bench, 0);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    choose(&bench, N2, RUN_CRASH, HOST_NONE);
    pass(&bench, 4000);
    CU_ASSERT_FATAL(draws(&bench, "What happens") && draws(&bench, "TAKEOVER"));

    for (int i = 0; i < 10; i++)
        text_append(&bench.app.run.screen.tested.repairs.items[0].warning,
                    " Writes that only *n1* has are lost.");

    CU_ASSERT(!draws(&bench, "What happens") && !draws(&bench, "Why"));
    CU_ASSERT(draws(&bench, "TAKEOVER") && find(&bench, RUN_REPAIR, 0));
    bench_close(&bench);
}

static void crash_n4_in(Bench *bench, const char *lesson, uint32_t beat)
{
    Error err = {{0}};
    *bench = (Bench){0};
    CU_ASSERT_TRUE_FATAL(app_open(&bench->app, lesson, &(AppOptions){.source.seed = 1}, &err));
    app_resize(&bench->app, 1280, 720, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench->app, beat - 1));
    lesson_finish_beat(&bench->app);
    choose(bench, sim_find_host(script_sim(bench->app.source.script), "n4"), RUN_CRASH, HOST_NONE);
    pass(bench, 12000);
}

/* A pending DECR creates the key again, which must not hide its loss. */
static void the_card_warns_of_a_restart_that_empties_a_shard(void)
{
    Bench bench;
    crash_n4_in(&bench, "scenarios/lessons/11-split-brain.lua", 7);

    CU_ASSERT(says(&bench, "This loses 1 key: n4 restarts empty, and n1 copies it."));
    CU_ASSERT(says(&bench, "n1 takes over, so any writes that it lacks are lost."));
    CU_ASSERT(draws(&bench, "lacks"));

    click_on(&bench, RUN_REPAIR, 0);
    pass(&bench, 30000);

    Text stock = {0};
    uint16_t slot;
    CU_ASSERT(sim_value(script_sim(bench.app.source.script), "stock:mug", NULL, &slot, &stock));
    CU_ASSERT(strtol(text_chars(&stock), NULL, 10) > 0);
    text_deinit(&stock);
    app_close(&bench.app);
}

static void the_card_names_the_keys_of_a_crashed_target(void)
{
    Bench bench;
    crash_n4_in(&bench, "scenarios/lessons/13-a-slot-moves.lua", 9);

    CU_ASSERT(says(&bench, "The keys that have moved were only on n4."));
    CU_ASSERT(says(&bench, "This loses 2 keys"));
    CU_ASSERT_EQUAL(diagnosis_of(&bench)->causes.count, 2);
    app_close(&bench.app);
}

static void going_back_restores_a_frame_in_motion(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    press(&bench, KEY_PAGE_DOWN);
    pass(&bench, 1500);
    draw_dump(&bench.app.list, &before);
    SimTime time = bench.app.time;

    choose(&bench, N1, RUN_ISOLATE, HOST_NONE);
    CU_ASSERT(bench.app.time == time && bench.app.model.islands.count == 2);
    pass(&bench, 1000);
    click_on(&bench, LIVE_BACK, 0);

    CU_ASSERT(frame_equals(&bench, &before));
    pass(&bench, 4000);
    CU_ASSERT(bench.app.time > time && bench.app.model.islands.count == 1);
    text_deinit(&before);
    bench_close(&bench);
}

static void a_menu_alone_changes_nothing(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    draw_dump(&bench.app.list, &before);

    click_on(&bench, RUN_SELECT, N1);
    pass(&bench, 300);
    CU_ASSERT_FALSE(lesson_is_busy(&bench.app));
    click(&bench, (Point){5, 500}, BUTTON_LEFT);

    CU_ASSERT(!bench.app.live.is_open && frame_equals(&bench, &before));
    text_deinit(&before);
    bench_close(&bench);
}

static void the_keys_work_as_the_menu_does(void)
{
    Bench bench;
    open_beat(&bench, 1);

    press(&bench, KEY_TAB);
    type(&bench, "c");
    finish_pausing(&bench);
    CU_ASSERT(says(&bench, "You isolated n1."));
    type(&bench, "u");
    CU_ASSERT_EQUAL(bench.app.model.state.rules.count, 0);
    for (int i = 0; i < 3; i++) press(&bench, KEY_TAB);
    press(&bench, KEY_DOWN);
    press(&bench, KEY_RETURN);
    CU_ASSERT(says(&bench, "You restarted n3."));
    press(&bench, KEY_PAGE_DOWN);

    CU_ASSERT(!bench.app.live.is_open && bench.app.lesson.screen.beat == 1);
    CU_ASSERT_EQUAL(status(&bench, N3), PROCESS_DEAD);
    bench_close(&bench);
}

static void the_dashboard_shows_the_paused_run(void)
{
    Bench bench;
    Text before = {0};
    open_beat(&bench, 0);
    draw_dump(&bench.app.list, &before);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    pass(&bench, 500);

    click_on(&bench, RUN_TOGGLE_DETAILS, 0);
    CU_ASSERT(!bench.app.lesson.is_shown && status(&bench, N1) == PROCESS_DEAD);
    press_with(&bench, 'z', MODIFIER_CTRL);
    type(&bench, "v");
    pass(&bench, 500);

    CU_ASSERT(says(&bench, "You changed the run in the dashboard."));
    CU_ASSERT(status(&bench, N1) == PROCESS_RUNNING && status(&bench, N3) == PROCESS_RUNNING);
    click_on(&bench, LIVE_BACK, 0);
    CU_ASSERT(frame_equals(&bench, &before));
    text_deinit(&before);
    bench_close(&bench);
}

static void play_on_and_the_end_card_lead_to_free_play(void)
{
    Bench bench;
    open_beat(&bench, 0);
    choose(&bench, N4, RUN_CRASH, HOST_NONE);
    CU_ASSERT_PTR_NULL(find(&bench, RUN_ADD_NODE, 0));

    click_on(&bench, LIVE_PLAY_ON, 0);
    CU_ASSERT(!bench.app.run.screen.has_card && find(&bench, RUN_ADD_NODE, 0));
    click_on(&bench, LESSON_GO_TO, 3);
    click_on(&bench, LESSON_PLAY, 0);

    CU_ASSERT(bench.app.live.is_open && find(&bench, RUN_ADD_NODE, 0));
    CU_ASSERT(status(&bench, N3) == PROCESS_DEAD && status(&bench, N4) == PROCESS_RUNNING);
    click_on(&bench, LIVE_BACK, 0);
    CU_ASSERT_PTR_NOT_NULL(find(&bench, LESSON_PLAY, 0));
    bench_close(&bench);
}

static void the_end_card_does_not_play_with_the_cluster_of_an_exercise(void)
{
    Bench bench;
    bench_open(&bench,
               "figure { 'cluster', cluster { primaries = 3, formed = true } }\n"
               "beat 'Ours.' wait '1s'\n"
               "figure { 'cluster', cluster { name = 'b', primaries = 3, formed = true } }\n"
               "exercise { 'e', question = 'How many?', answer = 3 }\n");
    CU_ASSERT_TRUE_FATAL(lesson_show(&bench.app, 0));
    lesson_complete(&bench.app);
    click_on(&bench, LESSON_GO_TO, 2);

    click_on(&bench, LESSON_PLAY, 0);

    CU_ASSERT(bench.app.live.is_open && find(&bench, RUN_SELECT, N1));
    CU_ASSERT_PTR_NULL(find(&bench, RUN_SELECT, N4));
    bench_close(&bench);
}

static void a_trace_with_beats_is_replayed(void)
{
    Bench live, stored = {0};
    Error err = {{0}};
    char path[] = "/tmp/slotscope-live-XXXXXX";
    open_beat(&live, UINT32_MAX);
    bench_save(&live, path);
    CU_ASSERT_TRUE_FATAL(app_open(&stored.app, path, &(AppOptions){0}, &err));
    app_resize(&stored.app, 1280, 720, 1);
    CU_ASSERT_TRUE_FATAL(lesson_show(&stored.app, 0));
    lesson_finish_beat(&stored.app);

    choose(&stored, N1, RUN_CRASH, HOST_NONE);
    pass(&stored, 4000);

    CU_ASSERT(facts_of(&stored, N4)->is_primary && status(&stored, N3) == PROCESS_RUNNING);
    click_on(&stored, LIVE_BACK, 0);
    CU_ASSERT(stored.app.source.file && status(&stored, N1) == PROCESS_RUNNING);
    unlink(path);
    app_close(&stored.app);
    bench_close(&live);
}

/* Without beats, the script goes on until it needs the crashed node. */
static void a_fault_in_the_dashboard_is_no_error(void)
{
    static const char *const sources[] = {script,
                                          "local c = cluster { primaries = 3, formed = true }\n"
                                          "wait '2s' say(c.n1:role():upper())"};
    for (size_t i = 0; i < ARRAY_LENGTH(sources); i++) {
        Bench bench;
        TraceRecord said_last;
        bench_open_at(&bench, sources[i], SIM_SEC);
        press(&bench, KEY_TAB);
        press(&bench, 'k');
        bench.app.ui.paused = bench.app.director = false;

        for (int turn = 0; turn < 40; turn++) play_advance(&bench.app, 50);

        trace_get(bench.app.source.trace, bench.app.model.state.say_seq, &said_last);
        CU_ASSERT_PTR_NOT_NULL(strstr(figure_text(said_last.u.SAY.text).chars, "stops here"));
        CU_ASSERT_EQUAL(bench.app.source.status, SCRIPT_FINISHED);
        CU_ASSERT_STRING_EQUAL(bench.app.ui.message, "c.n1:kill()");
        CU_ASSERT_EQUAL(bench.app.time, 3 * SIM_SEC);
        bench_close(&bench);
    }
}

/* --- free play --- */

static void free_play_starts_with_the_cluster_of_the_course(void)
{
    Bench bench;
    open_free_play(&bench);

    click_on(&bench, RUN_TOGGLE_TERMINAL, 0); /* makes room to draw the keys */
    pass(&bench, 500);

    const Diagram *still = app_still(&bench.app);
    CU_ASSERT(diagnosis_is_healthy(diagnosis_of(&bench)));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_CLIENT, HOST_NONE, "shop"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_KEY, N1, "cart:mia"));
    CU_ASSERT_PTR_NOT_NULL(diagram_find(still, OBJECT_KEY, N3, "user:mia"));
    CU_ASSERT_PTR_NULL(find(&bench, LIVE_BACK, 0));
    click_on(&bench, LIVE_TOGGLE_CLOCK, 0);
    CU_ASSERT_FALSE(lesson_is_busy(&bench.app));
    app_close(&bench.app);
}

static void a_new_node_becomes_a_replica_and_takes_over(void)
{
    Bench bench;
    open_free_play(&bench);

    click_on(&bench, RUN_ADD_NODE, 0);
    pass(&bench, 4000);
    HostId added = app_find_host(&bench.app, "n7");
    choose(&bench, added, RUN_REPLICATE, N2);
    pass(&bench, 2000);
    choose(&bench, added, RUN_FAIL_OVER, added);
    CU_ASSERT(says(&bench, "You started a manual failover to n7."));
    pass(&bench, 2000);

    CU_ASSERT(facts_of(&bench, added)->slot_count > 5000 && !facts_of(&bench, N2)->is_primary);
    CU_ASSERT_EQUAL(bench.app.model.state.hosts.items[added].node_timeout_ms, 5000);
    app_close(&bench.app);
}

static void a_restart_that_loses_keys_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);

    choose(&bench, N4, RUN_RESTART, HOST_NONE);
    pass(&bench, 2000);
    CU_ASSERT(says(&bench, "You restarted n4."));
    choose(&bench, N2, RUN_RESTART, HOST_NONE);
    pass(&bench, 3000);
    CU_ASSERT(says(&bench, "n2 restarted empty, and n5 copied it. Keys are lost."));
    choose(&bench, N6, RUN_CRASH, HOST_NONE);
    choose(&bench, N3, RUN_RESTART, HOST_NONE);
    pass(&bench, 1000);
    CU_ASSERT(says(&bench, "n3 restarted empty. Keys are lost."));
    app_close(&bench.app);
}

static void a_replica_migration_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);
    choose(&bench, N4, RUN_REPLICATE, N2);
    choose(&bench, N6, RUN_CRASH, HOST_NONE);

    for (int i = 0; i < 160; i++) lesson_pass_time(&bench.app, 100);

    CU_ASSERT(says(&bench, "migrated to n3, which had no working replica."));
    app_close(&bench.app);
}

static void rebalancing_gives_slots_to_a_new_node(void)
{
    Bench bench;
    open_free_play(&bench);
    click_on(&bench, RUN_ADD_NODE, 0);
    pass(&bench, 4000);

    click_on(&bench, RUN_REBALANCE, 0);
    pass(&bench, 200);
    click_on(&bench, RUN_ADD_NODE, 0);
    CU_ASSERT(says(&bench, "still running"));
    for (int i = 0; i < 2000 && bench.app.model.operation.ended == 0; i++)
        lesson_pass_time(&bench.app, 100);

    CU_ASSERT_EQUAL(facts_of(&bench, app_find_host(&bench.app, "n7"))->slot_count, 4096);
    app_close(&bench.app);
}

static void a_partition_is_built_host_by_host(void)
{
    Bench bench;
    open_free_play(&bench);
    HostId shop = app_find_host(&bench.app, "shop");

    choose(&bench, N1, RUN_ISOLATE, HOST_NONE);
    pass(&bench, 700);
    choose(&bench, shop, RUN_JOIN_SIDE, N1);

    const TraceState *state = &bench.app.model.state;
    CU_ASSERT(state_reachable(state, shop, N1) && !state_reachable(state, shop, N2));
    CU_ASSERT(state_reachable(state, N2, N4) && !state_reachable(state, N1, N4));
    click_on(&bench, RUN_ADD_NODE, 0);
    CU_ASSERT(says(&bench, "Heal the network"));
    click_on(&bench, RUN_HEAL, 0);
    CU_ASSERT_EQUAL(state->rules.count, 0);
    app_close(&bench.app);
}

static void a_refused_command_is_reported(void)
{
    Bench bench;
    open_free_play(&bench);
    choose(&bench, N1, RUN_CRASH, HOST_NONE);
    pass(&bench, 700);

    for (int attempt = 0; attempt < 2; attempt++) {
        choose(&bench, N4, RUN_FAIL_OVER, N4);
        pass(&bench, 200);

        CU_ASSERT(says(&bench, "Failover of n4 failed: ERR Master is down"));
    }
    app_close(&bench.app);
}

void test_live_suite(void)
{
    CU_pSuite suite = CU_add_suite("the live screen", NULL, NULL);
    CU_ADD_TEST(suite, two_crashes_are_explained_and_repaired);
    CU_ADD_TEST(suite, the_pages_of_the_card_show_each_repair_once);
    CU_ADD_TEST(suite, other_sections_give_way_to_long_warnings);
    CU_ADD_TEST(suite, the_card_warns_of_a_restart_that_empties_a_shard);
    CU_ADD_TEST(suite, the_card_names_the_keys_of_a_crashed_target);
    CU_ADD_TEST(suite, going_back_restores_a_frame_in_motion);
    CU_ADD_TEST(suite, a_menu_alone_changes_nothing);
    CU_ADD_TEST(suite, the_keys_work_as_the_menu_does);
    CU_ADD_TEST(suite, the_dashboard_shows_the_paused_run);
    CU_ADD_TEST(suite, play_on_and_the_end_card_lead_to_free_play);
    CU_ADD_TEST(suite, the_end_card_does_not_play_with_the_cluster_of_an_exercise);
    CU_ADD_TEST(suite, a_trace_with_beats_is_replayed);
    CU_ADD_TEST(suite, a_fault_in_the_dashboard_is_no_error);
    CU_ADD_TEST(suite, free_play_starts_with_the_cluster_of_the_course);
    CU_ADD_TEST(suite, a_new_node_becomes_a_replica_and_takes_over);
    CU_ADD_TEST(suite, a_restart_that_loses_keys_is_reported);
    CU_ADD_TEST(suite, a_replica_migration_is_reported);
    CU_ADD_TEST(suite, rebalancing_gives_slots_to_a_new_node);
    CU_ADD_TEST(suite, a_partition_is_built_host_by_host);
    CU_ADD_TEST(suite, a_refused_command_is_reported);
}
