/* test_lab_player.c -- a lab in the window, through keys and clicks. */
#include "tests/viz/live_bench.h"

#include "tests/support/depth.h"
#include "viz/screens/run/control/lab.h"
#include "viz/screens/run/control/terminal.h"

#include <CUnit/CUnit.h>

#include <string.h>

void test_lab_player_suite(void);

static const char script[] =
    "local c = cluster { primaries = 3, formed = true, ip = '127.0.0.1', port = 7000 }\n"
    "lab { 'One', 'Two', 'Three' }\n"
    "for _, key in ipairs { 'first', 'second' } do\n"
    "  goal { 'Store-' .. key, hints = { 'Idea.', 'Command.' }, why = 'Explanation.',\n"
    "    solution = 'redis-cli -c -p 7000 set ' .. key .. ' 1', check = function()\n"
    "      local value = lab.value(key)\n"
    "      if value == 'near' then return lab.miss 'Almost.' end\n"
    "      if value == 'fatal' then return lab.failed 'Ruined.' end\n"
    "      if value == 'bug' then error 'Mistake' end\n"
    "      return value == '1' end }\n"
    "end\n"
    "c.n2:call 'CONFIG SET cluster-replica-no-failover yes'\n"
    "goal { concealed = true, why = 'Proven.', evidence = { { 'Find.', hints = { 'A.', 'B.' },\n"
    "  solution = 'redis-cli -p 7000 cluster nodes',\n"
    "  check = function(line) return line:find(c.n2:id()) ~= nil end } } }\n"
    "takeaway { 'Remember.', 'This.', c.n1, 'first' }\n";

static Bench bench;
static App *const app = &bench.app;

static void open_goal(uint32_t goal)
{
    bench_open(&bench, script);
    app->shell->is_still = true;
    CU_ASSERT_TRUE_FATAL(lesson_show(app, goal));
    live_bench_pass(&bench, 0);
    CU_ASSERT_PTR_NULL_FATAL(app->lesson.screen.failure);
}

static bool draws(const char *words)
{
    return live_bench_draws(&bench, words);
}

static void choose(uint32_t action)
{
    live_bench_click(&bench, action, 0);
    live_bench_pass(&bench, 200);
}

static void click_on_text(const char *words)
{
    const DrawList *list = &app->list;
    for (uint32_t i = list->items.count; i-- > 0;) {
        const DrawItem *item = &list->items.items[i];
        if (item->kind != DRAW_TEXT) continue;
        char text[256];
        snprintf(text, sizeof(text), "%.*s", (int)item->count, list->chars.items + item->first);
        if (!strstr(text, words)) continue;
        click(&bench, (Point){item->rect.x + 4, item->rect.y - 4}, BUTTON_LEFT);
        return;
    }
    CU_FAIL("the text is not drawn");
}

static void a_met_goal_stays_until_the_learner_continues(void)
{
    open_goal(0);
    live_bench_pass(&bench, 3000);
    CU_ASSERT_FALSE(live_bench_offers(&bench, LAB_ACTION_NEXT_GOAL));
    live_bench_enter(&bench, "redis-cli -c -p 7000 set first near");
    CU_ASSERT(draws("Almost."));

    live_bench_enter(&bench, "redis-cli -c -p 7000 set first 1");
    live_bench_pass(&bench, 5000);

    CU_ASSERT(draws("Explanation.") && !draws("Almost."));
    live_bench_enter(&bench, "");
    CU_ASSERT(draws("Store-second") && !draws("Explanation."));
    bench_close(&bench);
}

static void the_third_hint_puts_its_line_into_the_prompt(void)
{
    open_goal(0);
    choose(LAB_ACTION_HINT);
    CU_ASSERT(draws("Idea.") && !draws("Command."));
    choose(LAB_ACTION_HINT);
    CU_ASSERT(draws("Command.") && !live_bench_offers(&bench, LAB_ACTION_USE_HINT));
    choose(LAB_ACTION_HINT);

    choose(LAB_ACTION_USE_HINT);

    CU_ASSERT_FALSE(live_bench_has_output(&bench, "set first"));
    live_bench_enter(&bench, "");
    choose(LAB_ACTION_NEXT_GOAL);
    CU_ASSERT(draws("Store-second") && !live_bench_offers(&bench, LAB_ACTION_USE_HINT));
    bench_close(&bench);
}

static void a_restart_restores_cluster_and_transcript_at_once(void)
{
    open_goal(0);
    live_bench_enter(&bench, "redis-cli -c -p 7001 set first 1");
    choose(LAB_ACTION_NEXT_GOAL);
    for (int i = 0; i < 2; i++) {
        live_bench_enter(&bench, "redis-cli -c -p 7000 set second fatal");
        CU_ASSERT(draws("Ruined.") && !live_bench_offers(&bench, LAB_ACTION_HINT));

        live_bench_click(&bench, LAB_ACTION_RESTART_GOAL, 0);

        CU_ASSERT(draws("Store-second") && !draws("Ruined."));
        CU_ASSERT(live_bench_has_output(&bench, "7001 set first 1"));
        live_bench_enter(&bench, "redis-cli -c -p 7000 get second");
        CU_ASSERT(live_bench_has_output(&bench, "(nil)") &&
                  !live_bench_has_output(&bench, "fatal"));
    }
    bench_close(&bench);
}

static void a_link_leads_to_any_goal(void)
{
    open_goal(1);
    CU_ASSERT(draws("Store-second") && live_bench_has_output(&bench, "set first 1"));
    live_bench_enter(&bench, "redis-cli -c -p 7000 set second fatal");

    lesson_show(app, 3);
    live_bench_pass(&bench, 0);
    CU_ASSERT(draws("Remember."));
    CU_ASSERT_FALSE(app->lesson.has_reached_end);

    lesson_show(app, 0);
    live_bench_pass(&bench, 3000);
    CU_ASSERT(draws("Store-first") && !live_bench_has_output(&bench, "set first"));
    bench_close(&bench);
}

static void only_the_terminal_reveals_a_concealed_fault(void)
{
    open_goal(2);
    press(&bench, KEY_ESCAPE);
    live_bench_click(&bench, RUN_SELECT, 1);
    press(&bench, KEY_ESCAPE);
    press(&bench, KEY_TAB);
    type(&bench, "wv");

    CU_ASSERT(lab_is_shown(app) && !menu_is_open(app) && run_screen_has_terminal(&app->run.screen));
    CU_ASSERT(app->run.screen.figure.revealed_since > 0);
    CU_ASSERT(draws("Redis 7.0") && !draws("no-failover") && !draws("Details"));
    bench_close(&bench);
}

static void a_line_is_evidence_and_the_end_card_follows(void)
{
    open_goal(2);
    live_bench_enter(&bench, "redis-cli -p 7000 cluster nodes");
    CU_ASSERT_FALSE(live_bench_offers(&bench, LAB_ACTION_EVIDENCE));
    click_on_text("@17002");
    choose(LAB_ACTION_EVIDENCE);
    CU_ASSERT_FALSE(draws("Proven."));

    click_on_text("@17001");
    choose(LAB_ACTION_EVIDENCE);

    CU_ASSERT(draws("Proven.") && app->run.screen.figure.revealed_since == 0);
    choose(LAB_ACTION_NEXT_GOAL);
    CU_ASSERT(draws("End of the lab") && draws("Remember.") && app->lesson.has_reached_end);
    choose(LESSON_PLAY);
    press(&bench, 't');
    live_bench_enter(&bench, "redis-cli -c -p 7000 incrby first 41");
    CU_ASSERT(live_bench_has_output(&bench, "(integer) 42"));
    choose(LESSON_ALL_LESSONS);
    CU_ASSERT(draws("Remember."));
    bench_close(&bench);
}

static void a_suspicion_slows_the_clock_for_a_limited_time(void)
{
    open_goal(0);
    live_bench_enter(&bench, "pkill -9 -f 7001");
    for (int i = 0; i < 50 && app->index.facts->failovers.failures.count == 0; i++)
        live_bench_pass(&bench, 500);
    SimTime before = app->time;

    live_bench_pass(&bench, 2000);

    CU_ASSERT(app->lab->screen.pace == PACE_SLOW && app->time < before + SIM_SEC);
    live_bench_pass(&bench, 16000);
    CU_ASSERT_EQUAL(app->lab->screen.pace, PACE_REAL);
    bench_close(&bench);
}

static void sleep_passes_faster_and_an_idle_clock_stops(void)
{
    open_goal(0);
    live_bench_enter(&bench, "sleep 60");
    live_bench_pass(&bench, 6000);
    CU_ASSERT(app->time > 60 * SIM_SEC && app->time < 62 * SIM_SEC);

    live_bench_pass(&bench, 3600000);
    CU_ASSERT(app->time < 92 * SIM_SEC && !run_is_busy(app) && draws("paused until you type"));

    live_bench_enter(&bench, "sleep 3000");
    live_bench_pass(&bench, 3600000);
    CU_ASSERT(app->time > 600 * SIM_SEC && app->time < 720 * SIM_SEC && !run_is_busy(app));

    press_with(&bench, 'c', MODIFIER_CTRL);
    live_bench_enter(&bench, "redis-cli -c -p 7000 set first 1");
    CU_ASSERT(draws("Explanation."));
    bench_close(&bench);
}

static void a_lab_offers_no_undo(void)
{
    open_goal(1);
    live_bench_enter(&bench, "redis-cli -c -p 7000 set second 1");
    choose(RUN_TOGGLE_DETAILS);

    press_with(&bench, 'z', MODIFIER_CTRL);
    type(&bench, "v");

    CU_ASSERT(draws("Explanation.") && !live_bench_offers(&bench, RUN_UNDO));
    bench_close(&bench);
}

static void an_error_of_the_script_is_shown(void)
{
    open_goal(0);
    live_bench_enter(&bench, "redis-cli -c -p 7000 set first bug");
    CU_ASSERT(draws("Mistake") && !app->lesson.has_reached_end);
    bench_close(&bench);
}

static void the_goals_of_the_course_are_legible(void)
{
    static const char *const paths[] = {"scenarios/labs/25-create-and-use.lua",
                                        "scenarios/labs/27-read-and-repair.lua",
                                        "scenarios/labs/26-scale-out-and-in.lua"};
    for (size_t i = 0; i < test_depth(2, 3); i++) {
        live_bench_open(&bench, paths[i]);
        app->shell->is_still = true;
        lesson_show(app, 0);
        live_bench_pass(&bench, 0);
        while (lab_is_shown(app)) {
            for (int hint = 0; hint < 3; hint++) {
                choose(LAB_ACTION_HINT);
                CU_ASSERT(live_bench_is_legible(&bench));
            }
            lesson_finish_beat(app);
            CU_ASSERT(live_bench_is_legible(&bench));
            choose(LAB_ACTION_NEXT_GOAL);
        }
        CU_ASSERT(app->lesson.has_reached_end && live_bench_is_legible(&bench));
        bench_close(&bench);
    }
}

void test_lab_player_suite(void)
{
    CU_pSuite suite = CU_add_suite("a lab in the window", NULL, NULL);
    CU_ADD_TEST(suite, a_met_goal_stays_until_the_learner_continues);
    CU_ADD_TEST(suite, the_third_hint_puts_its_line_into_the_prompt);
    CU_ADD_TEST(suite, a_restart_restores_cluster_and_transcript_at_once);
    CU_ADD_TEST(suite, a_link_leads_to_any_goal);
    CU_ADD_TEST(suite, only_the_terminal_reveals_a_concealed_fault);
    CU_ADD_TEST(suite, a_line_is_evidence_and_the_end_card_follows);
    CU_ADD_TEST(suite, a_suspicion_slows_the_clock_for_a_limited_time);
    CU_ADD_TEST(suite, sleep_passes_faster_and_an_idle_clock_stops);
    CU_ADD_TEST(suite, a_lab_offers_no_undo);
    CU_ADD_TEST(suite, an_error_of_the_script_is_shown);
    CU_ADD_TEST(suite, the_goals_of_the_course_are_legible);
}
