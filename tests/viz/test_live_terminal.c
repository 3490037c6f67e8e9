/* test_live_terminal.c -- the terminal beside the figure of free play, a paused lesson and a walkthrough. */
#include "tests/viz/live_bench.h"

#include "viz/screens/run/control/terminal.h"

#include <CUnit/CUnit.h>

void test_live_terminal_suite(void);

#define CLUSTER                                                                                    \
    "local c = cluster { primaries = 3, formed = true, ip = '127.0.0.1', port = 7000 }\n"

static Bench bench;
static App *const app = &bench.app;

static void open_free_play(const char *path)
{
    live_bench_open(&bench, path);
    app->shell->is_still = true;
    app_present(app, 0);
    type(&bench, "t");
}

static void open_walkthrough(const char *script, SimTime time)
{
    bench_open(&bench, script);
    run_complete(app);
    run_seek(app, time);
    app->ui.paused = true;
    frame(&bench);
}

static void connect_to(HostId host)
{
    live_bench_click(&bench, RUN_SELECT, host);
    live_bench_click(&bench, RUN_NODE_MENU, 0);
    live_bench_click(&bench, RUN_CONNECT, host);
    live_bench_pass(&bench, 200);
}

static void free_play_shows_the_terminal_beside_the_figure(void)
{
    open_free_play("scenarios/drills/free-play.lua");

    live_bench_enter(&bench, "pkill -9 -f n1");
    live_bench_enter(&bench, "pkill -9 -f n2");
    live_bench_pass(&bench, 9000);

    CU_ASSERT(live_bench_draws(&bench, "pkill -9 -f n2") && status(&bench, 1) == PROCESS_DEAD);
    CU_ASSERT(live_bench_is_legible(&bench));
    live_bench_click(&bench, RUN_TOGGLE_TERMINAL, 0);
    CU_ASSERT_FALSE(live_bench_draws(&bench, "pkill"));
    bench_close(&bench);
}

static void empty_nodes_say_how_to_begin(void)
{
    open_free_play("scenarios/drills/empty-nodes.lua");
    CU_ASSERT(bench_says(&bench, "form a cluster"));

    live_bench_enter(&bench, "redis-cli -p 7000 cluster addslots 1");

    CU_ASSERT_FALSE(bench_says(&bench, "form a cluster"));
    bench_close(&bench);
}

static void a_reshard_can_be_watched_and_interrupted(void)
{
    live_bench_open_key_by_key(&bench);
    app->shell->is_still = true;
    type(&bench, "t");
    const OperationModel *operation = &app->model.operation;
    Text line = {0};
    Sim *sim = script_sim(app->source.script);
    text_append(&line,
                "redis-cli --cluster reshard 10.0.0.1:6379 --cluster-from all --cluster-to %s "
                "--cluster-slots 4096 --cluster-yes",
                sim_node_id(sim, sim_host_node(sim, 0)));
    live_bench_enter(&bench, text_chars(&line));
    uint32_t before = operation->moved;

    for (int i = 0; i < 50; i++) run_pass_time(app, 20, NULL);

    CU_ASSERT(operation->moved - before >= 4096 / 20 && operation->moved - before <= 4096 / 10);
    press_with(&bench, 'c', MODIFIER_CTRL);
    live_bench_enter(&bench, "redis-cli -h n1 ping");
    CU_ASSERT(live_bench_draws(&bench, "PONG") && operation->ended > 0);
    text_deinit(&line);
    bench_close(&bench);
}

static void a_node_of_a_lesson_connects_redis_cli(void)
{
    bench_open(&bench, CLUSTER "wait '20s' beat 'One.' wait '1s' beat 'Two.'");
    lesson_show(app, 0);
    lesson_finish_beat(app);

    connect_to(1);
    live_bench_enter(&bench, "ping");
    connect_to(2);
    live_bench_enter(&bench, "ping");

    CU_ASSERT(live_bench_has_output(&bench, "7001> ping\nPONG"));
    CU_ASSERT(live_bench_has_output(&bench, "7002> ping\nPONG"));
    live_bench_click(&bench, LESSON_ALL_LESSONS, 0);
    CU_ASSERT(live_bench_draws(&bench, "One.") && !app_terminal_is_open(app));
    type(&bench, "t");
    CU_ASSERT(live_bench_draws(&bench, "Pausing the lesson"));
    live_bench_pass(&bench, 0);
    CU_ASSERT(app_terminal_is_open(app) && !live_bench_has_output(&bench, "PONG"));
    bench_close(&bench);
}

static void a_line_acts_at_the_moment_of_the_walkthrough(void)
{
    open_walkthrough(CLUSTER "wait '4s' c.n1:kill() wait '2s'", 3 * SIM_SEC);
    CU_ASSERT_FALSE(app_terminal_is_open(app));

    type(&bench, "t");
    live_bench_enter(&bench, "redis-cli -p 7000 ping");

    CU_ASSERT(live_bench_draws(&bench, "PONG") && app->ui.paused && app->time < 3100 * SIM_MS);
    CU_ASSERT(live_bench_is_legible(&bench));
    run_complete(app);
    run_go_to(app, UINT32_MAX, true);
    CU_ASSERT(live_bench_is_legible(&bench));
    live_bench_enter(&bench, "redis-cli -p 7000 ping");
    CU_ASSERT(live_bench_has_output(&bench, "refused"));
    bench_close(&bench);
}

static void a_script_opens_the_terminal_without_taking_the_keys(void)
{
    open_walkthrough(CLUSTER "wait '1s' terminal 'redis-cli -p 7000 ping' wait '1s'", 0);
    app->shell->hides_messages = true; /* their key has the word PONG too */
    CU_ASSERT(app_terminal_is_open(app) && !live_bench_draws(&bench, "PONG"));

    press(&bench, KEY_END);

    CU_ASSERT(live_bench_draws(&bench, "PONG"));
    bench_close(&bench);
}

static void a_paste_waits_while_the_lesson_is_being_paused(void)
{
    for (int connects = 0; connects < 2; connects++) {
        bench_open(&bench, CLUSTER "wait '60s' beat 'One.' wait '1s' beat 'Two.'");
        lesson_show(app, 0);
        lesson_finish_beat(app);
        frame(&bench);
        app_select(app, connects ? 1 : HOST_NONE);
        act(&bench, connects ? RUN_CONNECT : RUN_TOGGLE_TERMINAL, 1);

        bench_paste(&bench, connects ? "ping\necho " : "redis-cli -p 7001\nping\necho ");
        bench_paste(&bench, "pasted");
        CU_ASSERT_FALSE(app_terminal_is_open(app));
        live_bench_pass(&bench, 200);
        live_bench_enter(&bench, "");

        CU_ASSERT(live_bench_has_output(&bench, "7001> ping\nPONG"));
        CU_ASSERT(live_bench_has_output(&bench, "\"pasted\""));
        bench_close(&bench);
    }
}

void test_live_terminal_suite(void)
{
    CU_pSuite suite = CU_add_suite("the terminal beside the figure", NULL, NULL);
    CU_ADD_TEST(suite, free_play_shows_the_terminal_beside_the_figure);
    CU_ADD_TEST(suite, empty_nodes_say_how_to_begin);
    CU_ADD_TEST(suite, a_reshard_can_be_watched_and_interrupted);
    CU_ADD_TEST(suite, a_node_of_a_lesson_connects_redis_cli);
    CU_ADD_TEST(suite, a_line_acts_at_the_moment_of_the_walkthrough);
    CU_ADD_TEST(suite, a_script_opens_the_terminal_without_taking_the_keys);
    CU_ADD_TEST(suite, a_paste_waits_while_the_lesson_is_being_paused);
}
