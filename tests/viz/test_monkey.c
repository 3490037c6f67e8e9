/* test_monkey.c -- random input on every screen of the window: nothing crashes, and every picture can
 * be drawn. It is meant for the sanitizers (docs/internals/hacking.md).
 *
 *   MONKEY_SEEDS=200      seeds 1 to 200; also plays the shipped scenarios
 *   MONKEY_SEEDS=17..40   from the first seed to the last
 *   MONKEY_SCREEN=exam    one screen only; `long run` acts while a reshard or a partition is being simulated
 *   MONKEY_LOG=1          prints each input */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/monkey.h"
#include "viz/screens/run/control/lab.h"
#include "viz/screens/start/control/start.h"
#include "viz/ui/rect.h"

#include <CUnit/CUnit.h>

#include <glob.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

void test_monkey_suite(void);

#define INPUTS 150 /* for each screen and seed */

/* A scenario with clients, zones, a reshard, a failover, named steps and a question. */
static const char busy[] =
    "title 'Busy'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true,\n"
    "                    zones = { 'a', 'b', 'c' } }\n"
    "c:client { name = 'shop', rate = 20, keys = 'k:{1..50}', mix = { set = 1, get = 1 } }\n"
    "step 'A reshard' wait '500ms' c:reshard { slots = 3, to = c.n2 }\n"
    "step 'A failover' c.n1:kill() wait '1s'\n"
    "predict { 'Who?', choices = { 'n4', 'nobody' }, answer = 1 }\n"
    "wait '2s' c.n1:restart() say 'Back.' c:add_node(node {}) wait '1s'\n";

/* A lesson with many kinds of figure, a question, two knobs, a challenge and an exercise with cards. */
static const char lesson[] =
    "title 'Beats'\n"
    "local c = cluster { primaries = 3, replicas = 1, node_timeout = '1s', formed = true }\n"
    "local shop = c:client { name = 'shop', rate = 5, keys = 'k:{1..5}' }\n"
    "figure { 'cluster', keys = 'k:1' } beat 'A *n1* and `k:1`.' wait '300ms'\n"
    "figure { 'slots' } beat 'Slots.' wait '10ms'\n"
    "figure { 'sequence', shop, c.n1, c.n4 } beat 'Messages.' wait '300ms'\n"
    "figure { 'gossip' } beat 'Gossip.' wait '500ms'\n"
    "figure { 'queue' } beat 'Queues.' wait '100ms'\n"
    "figure { 'chart' } beat 'A chart.' wait '100ms'\n"
    "figure { 'migration', c.n1, c.n2 } beat 'A slot moves.' c:reshard { slots = 1, to = c.n2 }\n"
    "figure { 'election' } beat '*n1* crashes.' c.n1:kill()\n"
    "predict { 'Who?', choices = { 'n4', 'no node' }, answer = 1, why = { 'Yes.', 'No.' } }\n"
    "beat 'The election.' wait '3s'\n"
    "local function say_so(v) wait '100ms' return 'With ' .. v .. '.', v == 2 end\n"
    "knob { 'n', 'Slide.', start = 1, from = 1, to = 9, solution = 2, run = say_so }\n"
    "knob { 't', 'Type.', start = 'a', solution = 'b', run = say_so }\n"
    "local move = { 'Crash the second node at once', function() c.n2:kill() end }\n"
    "challenge { 'c', 'Act.', moves = { move, { move[1], now }, { move[1], now } }, solution = "
    "'a', judge = say_so }\n"
    "exercise { 'e', question = 'Q', answer = 'yn', cards = { 'A', 'B' }, play = say_so,\n"
    "  choices = { { 'y', 'Yes' }, { 'n', 'No' } } }\n";

typedef struct MonkeyTest {
    Monkey monkey;
    Shell shell;
    const char *screen;
    uint64_t seed, clock_ms;
    uint32_t bad_frames;
} MonkeyTest;

typedef void Play(MonkeyTest *test);

static uint64_t read_clock(void *state)
{
    MonkeyTest *test = state;
    return test->clock_ms += 1 + rng_below(&test->monkey.rng, 14);
}

static void play_seed(const char *screen, Play *play, uint64_t seed)
{
    MonkeyTest test = {.monkey = monkey_begin(seed, screen), .screen = screen, .seed = seed};
    test.shell = (Shell){.wall = {.milliseconds = read_clock, .state = &test, .stood = true},
                         .metrics = draw_metrics_plain(),
                         .scale = 1,
                         .has_buttons = true};
    if (getenv("MONKEY_SEEDS")) fprintf(stderr, "monkey: %s, seed %" PRIu64 "\n", screen, seed);
    play(&test);
    CU_ASSERT_EQUAL(test.bad_frames, 0);
    shell_deinit(&test.shell);
    monkey_end(&test.monkey);
}

static void each_seed(const char *screen, Play *play)
{
    const char *wanted = getenv("MONKEY_SEEDS");
    const char *only = getenv("MONKEY_SCREEN");
    uint64_t first = 1, last = 1;
    if (only && strcmp(only, screen) != 0) return;
    /* NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): a developer gives the seeds */
    if (wanted && sscanf(wanted, "%" SCNu64 "..%" SCNu64, &first, &last) == 1) {
        last = first;
        first = 1;
    }
    for (uint64_t seed = first; seed <= last; seed++) play_seed(screen, play, seed);
}

static void check_frame(MonkeyTest *test, const DrawList *list)
{
    if (monkey_is_drawable(list) || test->bad_frames++ > 0) return;
    fprintf(stderr, "monkey: %s, seed %" PRIu64 ": the picture cannot be drawn at %dx%d\n",
            test->screen, test->seed, test->monkey.width, test->monkey.height);
}

/* --- the window's loop --- */

static void draw(MonkeyTest *test)
{
    const Monkey *monkey = &test->monkey;
    Shell *shell = &test->shell;
    shell->scale = monkey->scale;
    shell->window =
        (Rect){0, 0, (float)monkey->width / monkey->scale, (float)monkey->height / monkey->scale};
    check_frame(test, shell_frame(shell));
}

static App *shown_run(const MonkeyTest *test)
{
    Screen top = shell_top(&test->shell);
    return top.kind == &run_screen_kind ? top.self : NULL;
}

static Point anywhere_in(Rng *rng, Rect rect)
{
    return (Point){rect.x + rect.w * (float)rng_below(rng, 1000) / 1000,
                   rect.y + rect.h * (float)rng_below(rng, 1000) / 1000};
}

static void plan_slot_drag(MonkeyTest *test, const App *app)
{
    Rng *rng = &test->monkey.rng;
    const Hit *node = hit_find(&app->lesson.screen.surface.hits, RUN_SELECT, rng_below(rng, 4));
    for (int i = 0; node && i < 200; i++) {
        Point points[] = {anywhere_in(rng, test->shell.window), rect_center(node->rect)};
        if (run_screen_slot_at(&app->run.screen, points[0]) < 0) continue;
        monkey_plan_drag(&test->monkey, points, ARRAY_LENGTH(points));
        return;
    }
}

/* Adds the gestures of the run screen that random input would rarely complete. */
static void plan_gesture(MonkeyTest *test, const App *app)
{
    Monkey *monkey = &test->monkey;
    const RunScreen *screen = &app->run.screen;
    const Hit *bar = hit_find(&app->lesson.screen.surface.hits, RUN_SCRUB, 0);
    uint32_t choice = rng_below(&monkey->rng, 30);
    Point path[5];
    for (size_t i = 0; i < ARRAY_LENGTH(path); i++)
        path[i] = anywhere_in(&monkey->rng, transform_rect(screen->to_window, screen->stage));
    if (choice < 4 && bar) monkey_plan_scrub(monkey, bar->rect);
    else if (choice < 6) monkey_plan_fault(monkey);
    else if (choice == 6) monkey_plan_drag(monkey, path, 2 + rng_below(&monkey->rng, 4));
    else if (choice == 7) plan_slot_drag(test, app);
}

/* The file chooser can reach any folder, so its entries are never opened. */
static bool opens_a_file(const Start *start, const Input *input)
{
    uint32_t key = binding_key(input) & ~KEY_SHIFT;
    return start && start->screen.page == START_FILES &&
           (input->kind == INPUT_MOUSE_UP || key == KEY_RETURN || key == ' ' ||
            key == KEY_PAGE_DOWN);
}

/* Gives one random input, and returns whether a frame follows. Several inputs may come between two frames, except
 * where the window's loop draws at once. */
static bool give_input(MonkeyTest *test)
{
    Monkey *monkey = &test->monkey;
    Shell *shell = &test->shell;
    Screen top = shell_top(shell);
    const Start *start = top.kind == &start_screen_kind ? top.self : NULL;
    const HitList *hits = shell->shows_keys ? &shell->hits
                          : start           ? &start->screen.controls
                                            : shell->drawn.hits;
    if (monkey->queue.count == 0 && shown_run(test)) plan_gesture(test, shown_run(test));
    Input input = monkey_next(monkey, top.kind, hits);
    if (!opens_a_file(start, &input)) shell_input(shell, &input);
    return input.kind == INPUT_RESIZE || input.kind == INPUT_MOUSE_UP || !shell->drawn.list ||
           rng_below(&monkey->rng, 4) > 0;
}

/* A pass of the window's loop does from one slice of work to a few dozen, as on machines of any speed. The window draws
 * both before and after it. */
static void work_and_draw(MonkeyTest *test)
{
    Rng *rng = &test->monkey.rng;
    if (rng_below(rng, 2) == 0) draw(test);
    if (rng_below(rng, 8) == 0) test->clock_ms += 400;
    test->shell.wall.spare_ms = rng_below(rng, 3) == 0 ? rng_below(rng, 300) : 0;
    shell_work(&test->shell);
    for (uint32_t turns = rng_below(rng, 30);
         turns > 0 && shown_run(test) && shown_run(test)->run.pending.action; turns--)
        shell_work(&test->shell);
    draw(test);
}

static void play_inputs(MonkeyTest *test, uint32_t count)
{
    draw(test);
    for (uint32_t i = 0; i < count; i++)
        if (give_input(test)) work_and_draw(test);
}

/* --- a run --- */

static AppOptions window_options(MonkeyTest *test)
{
    return (AppOptions){.source = {.seed = test->seed, .reads_lazily = true},
                        .shell = &test->shell};
}

static void open_script(MonkeyTest *test, App *app, const char *source)
{
    AppOptions options = window_options(test);
    Error err = {{0}};
    memset(app, 0, sizeof(*app));
    CU_ASSERT_TRUE_FATAL(
        source_open_script(&app->source, "try.lua", source, strlen(source), &options.source, &err));
    app_start(app, &options);
}

static void open_file(MonkeyTest *test, App *app, const char *path)
{
    AppOptions options = window_options(test);
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(app_open(app, path, &options, &err));
}

static void play_script(MonkeyTest *test, const char *source, SimTime time)
{
    static App app;
    open_script(test, &app, source);
    app_present(&app, 0);
    if (time > 0) run_reach(&app, time);
    while (app.run.wants_time) shell_work(&test->shell);
    play_inputs(test, 2 * INPUTS);
    app_close(&app);
}

static void play_run(MonkeyTest *test)
{
    play_script(test, test->seed % 2 ? busy : bench_lesson, test->seed % 5 * SIM_SEC);
}

static void play_empty_run(MonkeyTest *test)
{
    static const char *const sources[] = {"error 'at once'", "", "wait '1s' node {}",
                                          "client { name = 'alone' }"};
    play_script(test, sources[test->seed % ARRAY_LENGTH(sources)], 0);
}

/* Leaves whatever the last round has opened, and shows a beat. */
static void show_beat(MonkeyTest *test, App *app, uint32_t beat)
{
    if (app->branches) branch_close(app);
    if (app->pause.lesson) lesson_return(app);
    test->shell.shows_keys = test->shell.is_blank = false;
    CU_ASSERT_TRUE(lesson_show(app, beat));
    draw(test);
}

static void play_lesson(MonkeyTest *test)
{
    static App app;
    open_script(test, &app, lesson);
    for (uint32_t round = 0; round < 5; round++) {
        show_beat(test, &app, rng_below(&test->monkey.rng, 11));
        play_inputs(test, INPUTS / 3);
    }
    show_beat(test, &app, UINT32_MAX);
    CU_ASSERT_PTR_NULL(app.lesson.screen.failure);
    app_close(&app);
}

/* Each round begins with a fault in a beat. */
static void play_paused_lesson(MonkeyTest *test)
{
    static App app;
    open_script(test, &app, lesson);
    for (uint32_t round = 0; round < 4; round++) {
        show_beat(test, &app, rng_below(&test->monkey.rng, 9));
        app_select(&app, 1);
        lesson_pause_for(&app, (Hit){.action = round % 2 ? RUN_CRASH : RUN_ISOLATE});
        while (app.pause.pending.action) shell_work(&test->shell);
        CU_ASSERT_PTR_NOT_NULL(app.pause.lesson);
        play_inputs(test, INPUTS / 3);
    }
    app_close(&app);
}

static void play_free_play(MonkeyTest *test)
{
    static App app;
    open_file(test, &app,
              test->seed % 4 ? "scenarios/drills/free-play.lua"
                             : "scenarios/drills/empty-nodes.lua");
    app_present(&app, 0);
    CU_ASSERT_TRUE(app.run.screen.is_endless);
    /* The setup can start a cluster of 1,000 nodes, which would take minutes under the sanitizers. */
    for (uint32_t i = 0; i < 2 * INPUTS && app.model.hosts.count < 200; i += 10)
        play_inputs(test, 10);
    app_close(&app);
}

/* Whatever the learner does, a goal shows the present, and no panel that gives its answer away. */
static void play_lab(MonkeyTest *test)
{
    static App app;
    glob_t found;
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/labs/*.lua", 0, NULL, &found), 0);
    open_file(test, &app, found.gl_pathv[test->seed % found.gl_pathc]);
    app_present(&app, rng_below(&test->monkey.rng, 3));
    if (test->seed % 2) lab_finish_preparing(&app);
    for (uint32_t i = 0; i < INPUTS; i++) {
        play_inputs(test, 1);
        if (!lab_is_shown(&app) || lab_is_preparing(&app)) continue;
        CU_ASSERT_EQUAL(app.time, source_end(&app.source));
        CU_ASSERT_FALSE(app.ui.has_panel && (app.ui.dock == DOCK_SOURCE ||
                                             (lab_conceals(&app) && app.ui.dock != DOCK_CONSOLE)));
    }
    app_close(&app);
    globfree(&found);
}

static void write_trace(const char *source, SimTime time, ByteWriter *bytes)
{
    Bench bench;
    bench_open_at(&bench, source, time);
    trace_write(bench.app.source.trace, bytes);
    bench_close(&bench);
}

static void play_trace(MonkeyTest *test)
{
    static App app;
    AppOptions options = window_options(test);
    ByteWriter bytes = {0};
    Error err = {{0}};
    write_trace(busy, 6 * SIM_SEC, &bytes);
    memset(&app, 0, sizeof(app));
    CU_ASSERT_TRUE_FATAL(
        source_open_trace(&app.source, "busy.trace", (const char *)bytes.bytes, bytes.size, &err));
    app_start(&app, &options);
    app_present(&app, 0);
    play_inputs(test, 2 * INPUTS);
    app_close(&app);
    bytes_deinit(&bytes);
}

/* Esc closes the screen that compares two branches, so each round opens it again. */
static void play_two_futures(MonkeyTest *test)
{
    static const char *const lines[] = {"c.n2:kill()", "node {}", "error 'no'", "reseed(2)"};
    static App app;
    Error err = {{0}};
    open_script(test, &app, busy);
    app_present(&app, 0);
    run_complete(&app);
    for (uint32_t round = 0; round < 3; round++) {
        FutureChange change = {.at = round * SIM_SEC};
        snprintf(change.lua, sizeof(change.lua), "%s",
                 lines[(test->seed + round) % ARRAY_LENGTH(lines)]);
        if (!app.branches) CU_ASSERT_TRUE(branch_open(&app, &change, 6 * SIM_SEC, &err));
        while (round != 1 && branch_works(&app) && app.branches->until < SIM_TIME_MAX)
            branch_work(&app);
        play_inputs(test, INPUTS / 3);
    }
    app_close(&app);
}

static void play_shipped_scenario(MonkeyTest *test)
{
    static App app;
    glob_t found;
    Error err = {{0}};
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/*/*.lua", 0, NULL, &found), 0);
    const char *path = found.gl_pathv[test->seed % found.gl_pathc];
    fprintf(stderr, "monkey: %s\n", path);
    AppOptions options = {.source = {.seed = 1,
                                     .settings = {{"shards", "16"}, {"crashes", "7"}},
                                     .reads_lazily = true},
                          .shell = &test->shell};
    if (strstr(path, "/experiments/")) options.source.setting_count = 2; /* not at full size */
    CU_ASSERT_TRUE_FATAL(app_open(&app, path, &options, &err));
    SimTime time = rng_below(&test->monkey.rng, 90) * SIM_SEC;
    app_present(&app, rng_below(&test->monkey.rng, 8));
    while (shown_run(test) && app.run.read.time < time && app.run.read.seq < 30000 &&
           run_has_work(&app))
        run_work(&app, NULL);
    if (shown_run(test) && !app.run.screen.is_loading) run_seek(&app, time);
    play_inputs(test, INPUTS);
    app_close(&app);
    globfree(&found);
}

/* --- a long run, while it is being simulated or read --- */

/* Odd seeds move slots, and even ones cut the network. Most clusters are small, because those are cheap. */
static void write_long_run(MonkeyTest *test, Text *out)
{
    static const uint32_t primaries_max[] = {3, 3, 4, 6, 12, 20, 50, 50};
    static const char *const profiles[] = {"redis-7.0", "redis-8.6", "valkey-9.1"};
    static const char *const policies[] = {"redis-py", "lettuce", "go-redis", "jedis"};
    Rng *rng = &test->monkey.rng;
    uint32_t most = primaries_max[rng_below(rng, ARRAY_LENGTH(primaries_max))];
    uint32_t primaries = most - rng_below(rng, most - 2) * rng_below(rng, 2);
    uint32_t slots = 1 + rng_below(rng, 9000 / primaries), way = rng_below(rng, 3);
    text_append(out,
                "local c = cluster { primaries = %u, replicas = 1, keys = 3000, node_timeout = "
                "'2s', profile = '%s' }\n",
                primaries, profiles[rng_below(rng, ARRAY_LENGTH(profiles))]);
    text_append(out,
                "local shop = c:client { name = 'shop', rate = 200, keys = 'key:{1..3000}', "
                "policy = '%s' }\nwait '500ms'\n",
                policies[rng_below(rng, ARRAY_LENGTH(policies))]);
    if (test->seed % 2 == 0)
        text_append(out,
                    "local side = { %s }\n"
                    "for i = 1, %u do side[#side + 1] = c[i] end\n"
                    "isolate(side) wait '6s' heal() wait '4s'\n",
                    way == 0 ? "shop" : "", 1 + rng_below(rng, primaries));
    else if (way == 0) text_append(out, "c:scale { primaries = %u } wait '1s'\n", primaries + 1);
    else
        text_append(out,
                    "c:reshard { slots = %u, from = c.n1, to = c.n2 }\n"
                    "c:reshard { slots = %u, from = c.n2, to = c.n3 } wait '1s'\n",
                    slots, slots);
}

/* Opens a random long run as the window does. Every seventh run is read from its trace. */
static void open_long_run(MonkeyTest *test, App *app)
{
    char path[] = "/tmp/slotscope-monkey-XXXXXX";
    Text script = {0};
    write_long_run(test, &script);
    if (test->monkey.is_logging) fputs(text_chars(&script), stderr);
    if (test->seed % 7 == 0) {
        Bench bench;
        bench_open(&bench, text_chars(&script));
        source_run_script(&bench.app.source, 20 * SIM_SEC);
        bench_save(&bench, path);
        bench_close(&bench);
        open_file(test, app, path);
        unlink(path);
    } else {
        open_script(test, app, text_chars(&script));
    }
    app_present(app, 0);
    text_deinit(&script);
}

/* The index falls behind the trace only after SOURCE_FIRST_RECORDS. Two of three seeds lower that limit, so that a
 * cheap run has the states of a long one. */
static void play_long_run(MonkeyTest *test)
{
    static App app;
    open_long_run(test, &app);
    SimTime first_input = rng_below(&test->monkey.rng, 5000) * SIM_MS;
    while (app.run.read.time < first_input && app.run.read.seq < 2 * SOURCE_FIRST_RECORDS &&
           run_has_work(&app))
        run_work(&app, NULL);
    draw(test);
    for (uint32_t i = 0; i < INPUTS; i++) {
        if (!give_input(test)) continue;
        if (test->seed % 3 > 0 && app.index.limit > app.index.seq && app.index.seq > 0)
            app.index.limit = app.index.seq;
        work_and_draw(test);
        CU_ASSERT(app.index.seq >= app.model.state.seq);
        CU_ASSERT_NOT_EQUAL(app.source.status, SCRIPT_FAILED);
        CU_ASSERT_FALSE(app.lesson.screen.is_complete); /* lesson mode got no input */
    }
    app_close(&app);
}

/* --- folders --- */

static void play_folder(MonkeyTest *test, const char *folder)
{
    static Overview overview;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(overview_open(&overview, folder, &test->shell, &err));
    for (uint32_t round = 0; round < 5; round++) {
        play_inputs(test, INPUTS / 5);
        shell_return_to(&test->shell, &overview);
    }
    overview_close(&overview);
}

static void play_sweep(MonkeyTest *test)
{
    play_folder(test, "tests/viz/folders/sweep");
}

static void play_drill(MonkeyTest *test)
{
    play_folder(test, "tests/viz/folders/drill");
}

static void play_drill_during(MonkeyTest *test)
{
    play_folder(test, "tests/viz/folders/during");
}

static void write_file(const char *path, const void *bytes, size_t size)
{
    FILE *file = fopen(path, "wb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
    /* NOLINTNEXTLINE(clang-analyzer-unix.Stream): the assertion ends the test */
    CU_ASSERT_EQUAL(fwrite(bytes, 1, size, file), size);
    fclose(file);
}

/* Opens the odds of a simulated run, whose curve rises where n1 dies. With even seeds, the list "steps" is empty. */
static void play_odds(MonkeyTest *test)
{
    char folder[] = "/tmp/slotscope-monkey-XXXXXX", json[64], run[64];
    ByteWriter bytes = {0};
    Text odds = {0};
    Error err = {{0}};
    TraceRecord death = {0};
    CU_ASSERT_PTR_NOT_NULL_FATAL(mkdtemp(folder));
    write_trace(busy, 4 * SIM_SEC, &bytes);
    Trace *trace = trace_read(bytes.bytes, bytes.size, &err);
    while (death.type != TRACE_PROCESS_EXITED) trace_get(trace, death.seq + 1, &death);
    double at = (double)death.time / 1e9;
    text_append(&odds,
                "{\"format\":\"slotscope-odds\",\"version\":1,\"scenario\":\"busy.lua\","
                "\"seed\":\"3\",\"when\":\"lost > 0\",\"holds\":true,\"runs\":100,\"moments\":["
                "{\"at\":0,\"hits\":20},{\"at\":%.9f,\"hits\":90},{\"at\":4,\"hits\":100}],"
                "\"steps\":[",
                at);
    if (test->seed % 2)
        text_append(&odds, "{\"after\":0,\"at\":%.9f,\"record\":%" PRIu64 "}", at, death.seq);
    text_append(&odds, "]}");
    snprintf(json, sizeof(json), "%s/odds.json", folder);
    snprintf(run, sizeof(run), "%s/run.trace", folder);
    write_file(json, text_chars(&odds), odds.size);
    write_file(run, bytes.bytes, bytes.size);
    play_folder(test, folder);
    unlink(json);
    unlink(run);
    rmdir(folder);
    trace_destroy(trace);
    text_deinit(&odds);
    bytes_deinit(&bytes);
}

/* --- the start screen --- */

/* Each round begins on another page, or in free play. No progress is kept. */
static void play_start_screen(MonkeyTest *test)
{
    static Start start;
    start_init(&start, &test->shell, 1, "");
    for (uint32_t round = 0; round < 8; round++) {
        shell_return_to(&test->shell, &start);
        start_show_home(&start, START_TOUR, 0);
        if (round == 4) start_show_course(&start, START_CONTINUE);
        if (round % 4 == 1) start_show_shipped(&start, START_INCIDENTS);
        if (round % 4 == 2) start_show_folder(&start, NULL);
        if (round % 4 == 3) CU_ASSERT_TRUE(start_choose_free_play(&start, FREE_PLAY_FILE));
        play_inputs(test, INPUTS / 5);
    }
}

/* --- the exam --- */

static void play_exam(MonkeyTest *test)
{
    static ExamPlayer player;
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_screen_open(&player.desk, test->seed, &err));
    exam_push(&player, &test->shell);
    play_inputs(test, INPUTS);
    while (test->shell.stack.count > 0) shell_pop(&test->shell);
    exam_screen_close(&player.desk);
}

/* --- crashes that users have met --- */

static void a_fault_key_works_at_time_0(void)
{
    for (const char *key = "krpc"; *key; key++) {
        Bench bench;
        bench_open_at(&bench, "local c = cluster { primaries = 3, formed = true }", SIM_SEC);
        go(&bench, 0);
        press(&bench, KEY_TAB);
        press(&bench, (uint32_t)*key);
        finish_command(&bench);
        CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 3);
        CU_ASSERT(bench.app.source.by_hand.count > 0 &&
                  bench.app.source.by_hand.items[0].time == 0);
        bench_close(&bench);
    }
}

/* Seeds 1 and 11 draw a reshard while its metrics are still being collected. Seed 6 cuts a cluster of 100 nodes. */
static void a_run_is_drawn_while_it_is_simulated(void)
{
    play_seed("long run", play_long_run, 6);
    play_seed("long run", play_long_run, 11);
}

static void a_low_exam_window_can_be_drawn(void)
{
    static ExamPlayer player;
    Shell shell = {.metrics = draw_metrics_plain(), .window = {0, 0, 1280, 720}, .scale = 1};
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_screen_open(&player.desk, 1, &err));
    exam_push(&player, &shell);
    shell_input(&shell, &(Input){.kind = INPUT_TEXT, .key = '1', .text = "1"});
    for (int height = 1; height <= 720; height += 7) {
        shell.window.h = (float)height;
        CU_ASSERT_TRUE(monkey_is_drawable(shell_frame(&shell)));
    }
    shell_deinit(&shell);
    exam_screen_close(&player.desk);
}

/* clang-format off */
static void on_a_run(void)          { each_seed("run", play_run); }
static void on_an_empty_run(void)   { each_seed("empty run", play_empty_run); }
static void on_a_lesson(void)       { each_seed("lesson", play_lesson); }
static void on_a_paused_lesson(void) { each_seed("paused lesson", play_paused_lesson); }
static void on_free_play(void)      { each_seed("free play", play_free_play); }
static void on_a_lab(void)          { each_seed("lab", play_lab); }
static void on_the_start_screen(void) { each_seed("start", play_start_screen); }
static void on_a_trace(void)        { each_seed("trace", play_trace); }
static void on_two_futures(void)    { each_seed("two futures", play_two_futures); }
static void on_a_long_run(void)     { each_seed("long run", play_long_run); }
static void on_a_sweep(void)        { each_seed("sweep", play_sweep); }
static void on_a_drill(void)        { each_seed("drill", play_drill); }
static void on_a_drill_during(void) { each_seed("drill during", play_drill_during); }
static void on_odds(void)           { each_seed("odds", play_odds); }
static void on_an_exam(void)        { each_seed("exam", play_exam); }
static void on_shipped_scenarios(void) { each_seed("scenario", play_shipped_scenario); }
/* clang-format on */

/* --- the working folder --- */

/* Random input saves and creates scenarios, so the suite works in a temporary folder with links to what it reads. */
static char root[4096], folder[] = "/tmp/slotscope-monkey-XXXXXX";

static int enter_folder(void)
{
    static const char *const names[] = {"scenarios", "tests"};
    char target[sizeof(root) + 16];
    bool ok = getcwd(root, sizeof(root)) && mkdtemp(folder) && chdir(folder) == 0;
    for (size_t i = 0; ok && i < ARRAY_LENGTH(names); i++) {
        snprintf(target, sizeof(target), "%s/%s", root, names[i]);
        ok = symlink(target, names[i]) == 0;
    }
    return !ok;
}

static int leave_folder(void)
{
    glob_t found = {0};
    glob(".slotscope/*", 0, NULL, &found); /* the editor's completion for a new scenario */
    glob("*", GLOB_APPEND, NULL, &found);
    glob(".[!.]*", GLOB_APPEND, NULL, &found);
    for (size_t i = 0; i < found.gl_pathc; i++) remove(found.gl_pathv[i]);
    globfree(&found);
    return chdir(root) != 0 || rmdir(folder) != 0;
}

void test_monkey_suite(void)
{
    CU_pSuite suite = CU_add_suite("monkey", enter_folder, leave_folder);
    CU_add_test(suite, "a fault key works at time 0", a_fault_key_works_at_time_0);
    CU_add_test(suite, "a low exam window can be drawn", a_low_exam_window_can_be_drawn);
    if (!getenv("MONKEY_SEEDS"))
        CU_add_test(suite, "a run is drawn while it is simulated",
                    a_run_is_drawn_while_it_is_simulated);
    CU_add_test(suite, "on a run", on_a_run);
    CU_add_test(suite, "on an empty run", on_an_empty_run);
    CU_add_test(suite, "on a lesson", on_a_lesson);
    CU_add_test(suite, "on a paused lesson", on_a_paused_lesson);
    CU_add_test(suite, "on free play", on_free_play);
    CU_add_test(suite, "on a lab", on_a_lab);
    CU_add_test(suite, "on the start screen", on_the_start_screen);
    CU_add_test(suite, "on a trace", on_a_trace);
    CU_add_test(suite, "on two futures", on_two_futures);
    CU_add_test(suite, "on a long run", on_a_long_run);
    CU_add_test(suite, "on a sweep", on_a_sweep);
    CU_add_test(suite, "on a drill", on_a_drill);
    CU_add_test(suite, "on a drill during an operation", on_a_drill_during);
    CU_add_test(suite, "on odds", on_odds);
    CU_add_test(suite, "on an exam", on_an_exam);
    if (getenv("MONKEY_SEEDS")) CU_add_test(suite, "on shipped scenarios", on_shipped_scenarios);
}
