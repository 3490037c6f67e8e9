/* test_app.c -- the view as a person uses it, without a window: keys and mouse go in as Input, what
 * is looked at is the state of the screen and the Lua lines printed. */
#include "tests/viz/app_bench.h"

#include "sim/trace/record.h"
#include "tests/viz/draw_expect.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_app_suite(void);

#define FRAME_RECORDS_MAX 10000U

static const char plain[] =
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '2s' }\n"
    "c:create() wait '20s'\n";

/* --- faults --- */

static void fault_keys_say_their_lua_line(void)
{
    static const struct {
        ViewAction action;
        const char *want;
        ProcessStatus status;
    } rows[] = {{RUN_CRASH, "6.000  c.n2:kill()\n", PROCESS_DEAD},
                {RUN_RESTART, "7.000  c.n2:restart()\n", PROCESS_RUNNING},
                {RUN_FREEZE, "c.n2:freeze()\n", PROCESS_IS_FROZEN},
                {RUN_FREEZE, "c.n2:thaw()\n", PROCESS_RUNNING},
                {RUN_SLOW, "c.n2:slow(", PROCESS_RUNNING},
                {RUN_FILL_DISK, "c.n2:fill_disk()\n", PROCESS_RUNNING},
                {RUN_FILL_DISK, "c.n2:free_disk()\n", PROCESS_RUNNING},
                {RUN_ISOLATE, "fault1 = isolate { c.n2 }\n", PROCESS_RUNNING},
                {RUN_HEAL, "fault1:heal()\n", PROCESS_RUNNING}};
    Bench bench;
    bench_open_at(&bench, plain, 6 * SIM_SEC);

    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        char key = user_action_key(rows[i].action);
        click_on(&bench, RUN_SELECT, 1);
        if (key) {
            press(&bench, (uint32_t)key);
        } else {
            click_on(&bench, RUN_NODE_MENU, 0);
            click_on(&bench, rows[i].action, 0);
        }
        finish_command(&bench);
        if (!strstr(said(&bench), rows[i].want)) {
            printf("\n  want %s  got\n%s", rows[i].want, bench.said);
            CU_FAIL("the Lua line");
        }
        go(&bench, bench.app.time + SIM_SEC); /* starting takes its time */
        CU_ASSERT_EQUAL(status(&bench, 1), rows[i].status);
    }
    bench_close(&bench);
}

static void fault_without_a_node_asks_for_one(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);

    press(&bench, 'k');

    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "Select a node"));
    CU_ASSERT_STRING_EQUAL(said(&bench), "");
    bench_close(&bench);
}

static void refused_fault_is_one_sentence(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    press(&bench, KEY_TAB);
    press(&bench, 'k');

    bench_command(&bench, RUN_CRASH, 0);

    CU_ASSERT(bench_says(&bench, "Crash does not apply to n1 now."));
    bench_close(&bench);
}

static void wall_is_drawn_across_the_stage(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    const RunScreen *screen = &bench.app.run.screen;
    Rect stage = transform_rect(screen->to_window, screen->stage);
    float x = (place(&bench, 0).x + place(&bench, 1).x) / 2;
    Point line[] = {{x, rect_bottom(stage) - 4}, {x, stage.y + 4}};
    drag_along(&bench, line, ARRAY_LENGTH(line));
    CU_ASSERT_TRUE(cut_is_active(&screen->cut));

    app_input(&bench.app, &(Input){.kind = INPUT_MOUSE_UP,
                                   .button = BUTTON_LEFT,
                                   .modifiers = MODIFIER_ALT,
                                   .is_drag = true,
                                   .from = line[0],
                                   .at = line[1]});

    CU_ASSERT_FALSE(cut_is_active(&screen->cut));
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "fault1 = one_way({"));
    CU_ASSERT_EQUAL(bench.app.model.state.rules.count, 1);
    bench_close(&bench);
}

/* Taking back runs the script again without the last command: as if it had never been given. */
static void undo_leaves_the_run_as_before_the_fault(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    uint64_t hash = trace_hash(bench.app.source.trace);
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    CU_ASSERT_NOT_EQUAL(trace_hash(bench.app.source.trace), hash);

    bench_undo(&bench);

    CU_ASSERT_EQUAL(trace_hash(bench.app.source.trace), hash);
    CU_ASSERT_EQUAL(bench.app.time, 6 * SIM_SEC);
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_RUNNING);
    bench_undo(&bench);
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "nothing to undo"));
    bench_close(&bench);
}

static void fault_in_the_past_begins_another_future(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 7 * SIM_SEC);
    bench_command(&bench, RUN_CRASH, 1);
    go(&bench, 6 * SIM_SEC);

    bench_command(&bench, RUN_CRASH, 0);

    CU_ASSERT_EQUAL(source_end(&bench.app.source), 6 * SIM_SEC);
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "a new branch starts"));
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.said, "6.000  c.n1:kill()"));
    CU_ASSERT_EQUAL(status(&bench, 0), PROCESS_DEAD);
    CU_ASSERT_EQUAL(status(&bench, 1), PROCESS_RUNNING);
    bench_close(&bench);
}

/* --- time --- */

static void space_stops_and_goes_on(void)
{
    Bench bench;
    bench_open(&bench, plain);
    act(&bench, RUN_SPEED, 1000);
    press(&bench, ' ');
    bench_play(&bench, 50);
    CU_ASSERT_EQUAL(bench.app.time, 0);

    press(&bench, ' ');
    bench_play(&bench, 50);

    CU_ASSERT_EQUAL(bench.app.time, 50 * SIM_MS);
    bench_close(&bench);
}

static void speed_keys_stay_within_their_bounds(void)
{
    Bench bench;
    bench_open(&bench, bench_lesson);
    for (int i = 0; i < 30; i++) press(&bench, '-');
    CU_ASSERT_EQUAL(bench.app.ui.speed_permille, 10);
    for (int i = 0; i < 40; i++) press(&bench, '+');
    CU_ASSERT_EQUAL(bench.app.ui.speed_permille, 100000);
    bench_close(&bench);
}

static void brackets_step_through_the_important_events(void)
{
    Bench bench;
    bench_open_at(&bench, plain, 3 * SIM_SEC);
    uint64_t last = model_interesting(&bench.app.model, bench.app.model.state.seq, -1);

    press(&bench, '[');
    CU_ASSERT_EQUAL(bench.app.model.state.seq, last);
    press(&bench, '[');
    CU_ASSERT(bench.app.model.state.seq < last);
    press(&bench, ']');

    CU_ASSERT_EQUAL(bench.app.model.state.seq, last);
    CU_ASSERT_TRUE(bench.app.ui.paused);
    bench_close(&bench);
}

static void timeline_is_scrubbed_by_click_and_arrow(void)
{
    Bench bench;
    bench_open(&bench, "cluster { primaries = 3, formed = true } wait '6s'");
    run_complete(&bench.app);
    frame(&bench);
    Rect bar = transform_rect(bench.app.run.screen.to_window, bench.app.run.screen.axis);

    click(&bench, (Point){bar.x + bar.w / 3, rect_center(bar).y}, BUTTON_LEFT);

    CU_ASSERT_TRUE(bench.app.time > 1990 * SIM_MS && bench.app.time < 2010 * SIM_MS);
    SimTime time = bench.app.time;
    press_with(&bench, KEY_LEFT, MODIFIER_SHIFT);
    CU_ASSERT_EQUAL(bench.app.time, time - 100 * SIM_MS);
    press(&bench, KEY_END);
    CU_ASSERT_EQUAL(bench.app.time, 6 * SIM_SEC);
    press(&bench, KEY_HOME);
    CU_ASSERT_EQUAL(run_step(&bench.app), 0);
    bench_close(&bench);
}

/* --- the lesson --- */

/* Plays on until the question, at most a minute. */
static void play_to_question(Bench *bench)
{
    for (int i = 0; i < 600 && !bench->app.ui.question_open; i++) bench_play(bench, 100);
}

static void question_stops_time_until_it_is_answered(void)
{
    Bench bench;
    bench_open(&bench, bench_lesson);
    play_to_question(&bench);
    CU_ASSERT_TRUE_FATAL(bench.app.ui.question_open);
    SimTime asked = bench.app.time;
    CU_ASSERT_TRUE(bench.app.model.state.say_seq < bench.app.model.state.predict_seq);

    bench_play(&bench, 100);
    CU_ASSERT_EQUAL(bench.app.time, asked);
    press(&bench, '7'); /* there is no such answer */
    CU_ASSERT_TRUE(bench.app.ui.question_open);
    press(&bench, KEY_TAB);
    press(&bench, 'k');
    CU_ASSERT_PTR_NOT_NULL(strstr(bench.app.ui.message, "Answer the question first"));
    press(&bench, '2');

    CU_ASSERT_FALSE(bench.app.ui.question_open);
    CU_ASSERT_EQUAL(bench.app.ui.prediction, 2);
    bench_play(&bench, 9000);
    CU_ASSERT_TRUE(bench.app.time > asked);
    CU_ASSERT_FALSE(bench.app.ui.question_open);
    bench_close(&bench);
}

/* Sentences that are said at one moment are shown one after the other, each for at least 40 ms a letter. */
static void sentences_stay_until_they_are_read(void)
{
    Bench bench;
    uint32_t first_ms = 0, second_ms = 0;
    bench_open(&bench, "cluster {}\n"
                       "say 'Twenty letters here.'\n"
                       "say 'Twenty five letters here.'\n"
                       "predict { 'What?', choices = { 'a', 'b' }, answer = 1 }\n"
                       "wait '1s'\n");
    for (int i = 0; i < 600 && !bench.app.ui.question_open; i++) {
        bench_play(&bench, 100);
        first_ms += 100 * bench_says(&bench, "Twenty letters here.");
        second_ms += 100 * bench_says(&bench, "Twenty five letters here.");
    }
    CU_ASSERT(first_ms >= 800 && second_ms >= 1000);
    CU_ASSERT_TRUE(bench.app.ui.question_open);
    bench_close(&bench);
}

/* A sentence waits for the one before it, and time never goes back for that. */
static void a_long_sentence_is_not_cut_short(void)
{
    static const char sentence[] = "This sentence takes longer to read than the next one waits.";
    Bench bench;
    uint32_t shown_ms = 0;
    bench_open(&bench, "cluster {}\n"
                       "say 'This sentence takes longer to read than the next one waits.'\n"
                       "wait '300ms'\n"
                       "say 'The end.'\n"
                       "wait '1s'\n");
    for (int i = 0; i < 300; i++) {
        SimTime before = bench.app.model.time;
        bench_play(&bench, 100);
        CU_ASSERT_TRUE(bench.app.model.time >= before);
        shown_ms += 100 * bench_says(&bench, sentence);
    }
    CU_ASSERT_TRUE(shown_ms >= 40 * strlen(sentence));
    CU_ASSERT_TRUE(bench.app.model.time > SIM_SEC);
    bench_close(&bench);
}

static void answer_is_remembered_when_scrubbing(void)
{
    Bench bench;
    bench_open(&bench, bench_lesson);
    play_to_question(&bench);
    press(&bench, '1');
    go(&bench, bench.app.time + 2 * SIM_SEC);
    CU_ASSERT_EQUAL(bench.app.ui.prediction, 1);

    press(&bench, KEY_HOME);
    CU_ASSERT_EQUAL(bench.app.ui.prediction, 0);
    press(&bench, KEY_END);

    CU_ASSERT_EQUAL(bench.app.ui.prediction, 1);
    bench_close(&bench);
}

static void next_step_goes_through_the_lesson(void)
{
    Bench bench;
    bench_open(&bench, bench_lesson);
    run_complete(&bench.app);
    const IndexEntry *steps = bench.app.index.steps.items;
    CU_ASSERT_EQUAL_FATAL(bench.app.index.steps.count, 3);
    for (int i = 0; i < 20 && !bench.app.ui.question_open; i++) press(&bench, KEY_RIGHT);
    CU_ASSERT_TRUE(bench.app.ui.question_open && bench_says(&bench, "What?"));
    press(&bench, '1');
    for (int i = 0; i < 20 && bench.app.model.state.step_seq == steps[1].seq; i++)
        press(&bench, KEY_PAGE_DOWN);
    CU_ASSERT_EQUAL(bench.app.model.state.step_seq, steps[2].seq);

    press(&bench, KEY_PAGE_UP);

    CU_ASSERT_EQUAL(bench.app.model.state.step_seq, steps[1].seq);
    bench_close(&bench);
}

static void end_of_the_script_pauses_once(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3 }\nwait '100ms'\n");
    bench_play(&bench, 20000);
    CU_ASSERT(bench.app.ui.paused && bench.app.time == 100 * SIM_MS);
    click_on(&bench, LESSON_PLAY, 0);
    finish_command(&bench);
    SimTime time = bench.app.time;

    bench_play(&bench, 50);

    CU_ASSERT_FALSE(bench.app.ui.paused);
    CU_ASSERT_EQUAL(bench.app.time, time + 50 * SIM_MS);
    bench_close(&bench);
}

static void mistake_in_the_script_is_told_and_the_view_goes_on(void)
{
    Bench bench;
    bench_open(&bench, "local c = cluster { primaries = 3 }\nwait '100ms'\nc.n1:kil()\n");
    bench_play(&bench, 20000);

    CU_ASSERT_EQUAL(bench.app.source.status, SCRIPT_FAILED);
    CU_ASSERT(bench_says(&bench, "try.lua:3:"));
    press_with(&bench, KEY_LEFT, MODIFIER_SHIFT);
    CU_ASSERT_TRUE(bench.app.time == 0 && bench.app.model.state.seq > 1);
    bench_close(&bench);
}

/* --- what is shown --- */

static void a_client_and_a_node_show_their_views(void)
{
    static const char client[] =
        "local c = cluster { primaries = 3, node_timeout = '2s', formed = true }\n"
        "c:client { name = 'shop', rate = 50, keys = 'k:{1..50}' }\n"
        "wait '9s'\n";
    Bench bench;
    bench_open_at(&bench, client, 3 * SIM_SEC);
    click_on(&bench, RUN_SELECT, 3);
    press(&bench, 'i');
    CU_ASSERT(bench.app.ui.lens == LENS_CLIENT &&
              draw_occurs(&bench.app.list, "As shop sees it") == 1);
    click_on(&bench, RUN_TRUTH, 0);
    CU_ASSERT_EQUAL(bench.app.ui.lens, LENS_TRUTH);
    click_on(&bench, RUN_SELECT, 1);
    press(&bench, 'i');
    CU_ASSERT(bench.app.ui.lens == LENS_NODE && draw_occurs(&bench.app.list, "As n2 sees it") == 1);
    CU_ASSERT(bench_says(&bench, "What it believes"));
    bench_close(&bench);
}

static void a_view_is_drawn_while_requests_wait(void)
{
    Bench bench;
    bench_open_at(&bench,
                  "local c = cluster { primaries = 3, formed = true }\n"
                  "c:client { rate = 50 } wait '1s' c.n1:freeze() c.n2:freeze() wait '9s'",
                  3 * SIM_SEC);
    CU_ASSERT(bench.app.model.state.hosts.items[3].observed.waiting > 0);

    bench_command(&bench, RUN_VIEW, 3);

    CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "sees it"), 1);
    bench_close(&bench);
}

/* Only the simulator knows that writes are lost or at risk, so not even the view of their own primary has them. */
static void check_views_omit(const char *words, uint32_t primaries, const char *fault, SimTime at)
{
    char scenario[300];
    Bench bench;
    snprintf(
        scenario, sizeof(scenario),
        "local c = cluster { primaries = %u, replicas = 1, node_timeout = '2s', formed = true }\n"
        "local shop = c:client { rate = 200 } wait '2s' %s wait '20s'",
        primaries, fault);
    bench_open_at(&bench, scenario, at);
    CU_ASSERT(draw_occurs(&app_still(&bench.app)->list, words) > 0);
    for (uint32_t host = 0; host < 2 * primaries; host++) {
        bench_command(&bench, RUN_VIEW, (HostId)host);
        CU_ASSERT_EQUAL(draw_occurs(&bench.app.list, "sees it"), 1);
        CU_ASSERT_EQUAL(draw_occurs(&app_still(&bench.app)->list, words), 0);
    }
    bench_close(&bench);
}

static void the_view_of_a_node_has_no_lost_writes(void)
{
    check_views_omit("writes lost", 3, "c.n1:kill() wait '500ms' c.n1:restart()", 9 * SIM_SEC);
    check_views_omit("only here", 3, "isolate { c.n1, shop }", 6 * SIM_SEC);
    check_views_omit("only here", 8, "cut(c.n1, c:replicas_of(c.n1)[1])", 3 * SIM_SEC);
}

static void keys_open_and_close_the_panels(void)
{
    Bench bench;
    const UiState *ui = &bench.app.ui;
    bench_open_at(&bench, bench_lesson, 3 * SIM_SEC);
    CU_ASSERT_FALSE(ui->has_panel);
    press(&bench, 't');
    CU_ASSERT(ui->dock == DOCK_CONSOLE && app_terminal_has_focus(&bench.app));
    press(&bench, KEY_ESCAPE); /* leaves the prompt */
    press(&bench, 's');
    CU_ASSERT(ui->has_panel && ui->dock == DOCK_SOURCE);
    press(&bench, 'd');
    CU_ASSERT(ui->has_panel && ui->dock == DOCK_INSPECTOR);
    press_with(&bench, 'd', MODIFIER_SHIFT);
    CU_ASSERT_EQUAL(ui->dock, DOCK_TABLE);
    press(&bench, 'v');
    CU_ASSERT_FALSE(ui->has_panel);
    press(&bench, 'd');
    CU_ASSERT(ui->has_panel && ui->dock == DOCK_TABLE);
    bench_close(&bench);
}

static void mouse_selects_and_opens_the_menu(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    click(&bench, place(&bench, 4), BUTTON_LEFT);
    CU_ASSERT_EQUAL(bench.app.ui.selected, 4);
    click(&bench, place(&bench, 0), BUTTON_RIGHT);
    CU_ASSERT_TRUE(menu_is_open(&bench.app));
    CU_ASSERT_EQUAL(bench.app.ui.selected, 0);
    press(&bench, KEY_DOWN);

    press(&bench, KEY_RETURN);

    CU_ASSERT_FALSE(menu_is_open(&bench.app));
    CU_ASSERT_PTR_NOT_NULL(strstr(said(&bench), "c.n1:kill()"));
    bench_close(&bench);
}

static void mouse_over_nothing_asks_for_no_frame(void)
{
    Bench bench;
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    Rect stage = transform_rect(bench.app.run.screen.to_window, bench.app.run.screen.stage);
    Input input = {.kind = INPUT_MOUSE_MOVE, .at = {stage.x + 3, stage.y + stage.h - 3}};
    app_input(&bench.app, &input);
    bench.app.dirty = false;
    input.at.x += 2;

    app_input(&bench.app, &input);
    CU_ASSERT_FALSE(bench.app.dirty);
    input.at = place(&bench, 0);
    app_input(&bench.app, &input);

    CU_ASSERT_TRUE(bench.app.dirty);
    CU_ASSERT_EQUAL(bench.app.ui.hovered, 0);
    bench_close(&bench);
}

static void header_buttons_do_what_their_keys_do(void)
{
    static const struct {
        ViewAction action;
        uint32_t key;
    } rows[] = {{RUN_TOGGLE_SCRIPT, 's'},
                {RUN_TOGGLE_TERMINAL, 't'},
                {RUN_TOGGLE_DETAILS, 'd'},
                {RUN_TOGGLE_PAUSE, ' '}};
    for (size_t i = 0; i < ARRAY_LENGTH(rows); i++) {
        Bench clicked, pressed;
        bench_open_at(&clicked, bench_lesson, 3 * SIM_SEC);
        bench_open_at(&pressed, bench_lesson, 3 * SIM_SEC);
        const UiState *a = &clicked.app.ui, *b = &pressed.app.ui;

        click_on(&clicked, rows[i].action, 0);
        press(&pressed, rows[i].key);

        CU_ASSERT(a->has_panel != a->paused);
        CU_ASSERT(a->has_panel == b->has_panel && a->dock == b->dock && a->paused == b->paused);
        bench_close(&clicked);
        bench_close(&pressed);
    }
}

/* --- trace files --- */

static void trace_file_shows_the_same(void)
{
    static const AppOptions options = {.source.seed = 3};
    char path[] = "/tmp/slotscope-test-XXXXXX";
    Bench bench;
    App reader;
    Error err = {{0}};
    Text why = {0};
    bench_open_at(&bench, bench_lesson, 6 * SIM_SEC);
    size_t size = bench_save(&bench, path);

    CU_ASSERT_TRUE_FATAL(app_open(&reader, path, &options, &err));
    play_jump(&reader, 6 * SIM_SEC);

    CU_ASSERT_TRUE(model_equal(&reader.model, &bench.app.model, &why));
    app_close(&reader);

    CU_ASSERT_EQUAL(truncate(path, (off_t)(size / 2)), 0);
    CU_ASSERT_FALSE(app_open(&reader, path, &options, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, path));
    remove(path);
    text_deinit(&why);
    bench_close(&bench);
}

/* Two hosts send `count` messages to each other, one a microsecond, which arrive at once. */
static Trace *storm(uint32_t count)
{
    TraceHeader header = {.level = 1};
    Trace *trace = trace_create(NULL, &header);
    TraceRecord host = {.type = TRACE_HOST_ADDED};
    for (; host.host < 2; host.host++) {
        host.u.HOST_ADDED.name = trace_text(host.host == 0 ? "n1" : "n2");
        trace_append(trace, &host);
    }
    for (uint32_t i = 0; i < count; i++) {
        TraceRecord sent = {.time = i * SIM_US, .host = 0, .type = TRACE_MSG_SENT};
        sent.u.MSG_SENT = (TraceMSG_SENT){.msg = i + 1, .to = 1, .kind = MSG_FAIL, .rare = true};
        TraceRecord received = {.time = sent.time, .host = 1, .type = TRACE_MSG_RECEIVED};
        received.cause = trace_append(trace, &sent);
        received.u.MSG_RECEIVED = (TraceMSG_RECEIVED){.msg = i + 1, .from = 0, .kind = MSG_FAIL};
        trace_append(trace, &received);
    }
    return trace;
}

static void time_passes_slower_in_a_storm(void)
{
    static const AppOptions options = {0};
    App app;
    memset(&app, 0, sizeof(app));
    Trace *trace = storm(2 * FRAME_RECORDS_MAX);
    app.source.trace = trace;
    app.source.status = SCRIPT_FINISHED;
    app_start(&app, &options);
    run_open(&app);
    run_complete(&app);
    app.ui.speed_permille = 10000;

    for (int frames = 1; frames <= 4; frames++) {
        uint64_t before = app.model.state.seq;
        CU_ASSERT_FALSE(app.ui.paused);
        run_pass_time(&app, 100, NULL);
        CU_ASSERT_TRUE(app.model.state.seq > before);
        CU_ASSERT_TRUE(app.model.state.seq <= before + FRAME_RECORDS_MAX);
    }
    for (int frames = 0; frames < 3; frames++) run_pass_time(&app, 100, NULL);

    CU_ASSERT_EQUAL(app.model.state.seq, trace_count(trace));
    CU_ASSERT_TRUE(app.ui.paused);
    app.source.trace = NULL;
    app_close(&app);
    trace_destroy(trace);
}

/* --- the command line --- */

static void missing_file_and_broken_script_are_one_sentence(void)
{
    static const AppOptions options = {.source.seed = 1};
    App app;
    Source source;
    Error err = {{0}};

    CU_ASSERT_FALSE(app_open(&app, "/nowhere/x.lua", &options, &err));
    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "cannot be read"));
    CU_ASSERT_FALSE(source_open_script(&source, "x.lua", "local = 1", 9, &options.source, &err));

    CU_ASSERT_PTR_NOT_NULL(strstr(err.text, "x.lua:1"));
    source_close(&source);
}

static void scale_follows_the_size_of_the_window(void)
{
    CU_ASSERT_EQUAL(app_natural_scale(1920, 1080), 1);
    CU_ASSERT_EQUAL(app_natural_scale(2560, 1440), 1);
    CU_ASSERT_EQUAL(app_natural_scale(3840, 2160), 2);
    CU_ASSERT_EQUAL(app_natural_scale(7680, 4320), 4);
    CU_ASSERT_EQUAL(app_natural_scale(1280, 720), 1.5f);
    CU_ASSERT_EQUAL(app_natural_scale(800, 450), 1);
}

void test_app_suite(void)
{
    CU_pSuite suite = CU_add_suite("app", NULL, NULL);
    CU_add_test(suite, "fault keys say their Lua line", fault_keys_say_their_lua_line);
    CU_add_test(suite, "fault without a node", fault_without_a_node_asks_for_one);
    CU_add_test(suite, "refused fault", refused_fault_is_one_sentence);
    CU_add_test(suite, "wall across the stage", wall_is_drawn_across_the_stage);
    CU_add_test(suite, "undo", undo_leaves_the_run_as_before_the_fault);
    CU_add_test(suite, "fault in the past", fault_in_the_past_begins_another_future);
    CU_add_test(suite, "space", space_stops_and_goes_on);
    CU_add_test(suite, "speed keys", speed_keys_stay_within_their_bounds);
    CU_add_test(suite, "stepping", brackets_step_through_the_important_events);
    CU_add_test(suite, "timeline", timeline_is_scrubbed_by_click_and_arrow);
    CU_add_test(suite, "question stops time", question_stops_time_until_it_is_answered);
    CU_add_test(suite, "answer is remembered", answer_is_remembered_when_scrubbing);
    CU_add_test(suite, "next step", next_step_goes_through_the_lesson);
    CU_add_test(suite, "end of the script", end_of_the_script_pauses_once);
    CU_add_test(suite, "mistake in the script", mistake_in_the_script_is_told_and_the_view_goes_on);
    CU_add_test(suite, "panels", keys_open_and_close_the_panels);
    CU_add_test(suite, "views", a_client_and_a_node_show_their_views);
    CU_add_test(suite, "mouse and menu", mouse_selects_and_opens_the_menu);
    CU_add_test(suite, "mouse over nothing", mouse_over_nothing_asks_for_no_frame);
    CU_add_test(suite, "sentences stay", sentences_stay_until_they_are_read);
    CU_add_test(suite, "a long sentence", a_long_sentence_is_not_cut_short);
    CU_add_test(suite, "header buttons", header_buttons_do_what_their_keys_do);
    CU_add_test(suite, "trace file", trace_file_shows_the_same);
    CU_add_test(suite, "a storm", time_passes_slower_in_a_storm);
    CU_add_test(suite, "missing file", missing_file_and_broken_script_are_one_sentence);
    CU_add_test(suite, "scale", scale_follows_the_size_of_the_window);
    CU_ADD_TEST(suite, a_view_is_drawn_while_requests_wait);
    CU_ADD_TEST(suite, the_view_of_a_node_has_no_lost_writes);
}
