/* test_monkey.c -- random input on every screen of the window: nothing crashes, and every picture can
 * be drawn. It is meant for the sanitizers (docs/internals/hacking.md).
 *
 *   MONKEY_SEEDS=200      seeds 1 to 200; also plays the shipped scenarios
 *   MONKEY_SEEDS=17..17   one seed again
 *   MONKEY_SCREEN=exam    one screen only; `walkthrough` acts while a reshard or a partition is being simulated
 *   MONKEY_LOG=1          prints each input */
#include "sim/trace/record.h"
#include "tests/viz/app_bench.h"
#include "tests/viz/monkey.h"
#include "viz/app/exam.h"
#include "viz/app/shell/bindings.h"
#include "viz/app/navigation.h"
#include "viz/app/overview.h"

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
    const char *screen;
    uint64_t seed, clock_ms;
    uint32_t bad_frames;
} MonkeyTest;

typedef void Play(MonkeyTest *test);

static void play_seed(const char *screen, Play *play, uint64_t seed)
{
    MonkeyTest test = {.monkey = monkey_begin(seed, screen), .screen = screen, .seed = seed};
    if (getenv("MONKEY_SEEDS")) fprintf(stderr, "monkey: %s, seed %" PRIu64 "\n", screen, seed);
    play(&test);
    CU_ASSERT_EQUAL(test.bad_frames, 0);
    monkey_end(&test.monkey);
}

static void each_seed(const char *screen, Play *play)
{
    const char *wanted = getenv("MONKEY_SEEDS");
    const char *only = getenv("MONKEY_SCREEN");
    uint64_t first = 1, last = 1;
    if (only && strcmp(only, screen) != 0) return;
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

/* Several inputs may come between two frames; a resize is drawn at once, as in the window. */
static bool wants_frame(MonkeyTest *test, const Input *input)
{
    return input->kind == INPUT_RESIZE || rng_below(&test->monkey.rng, 4) > 0;
}

/* --- a run --- */

static uint64_t read_clock(void *state)
{
    MonkeyTest *test = state;
    return test->clock_ms += 1 + rng_below(&test->monkey.rng, 14);
}

static void draw_app(MonkeyTest *test, App *app)
{
    TextMetrics metrics = draw_metrics_plain();
    app_resize(app, test->monkey.width, test->monkey.height, test->monkey.scale);
    app_frame(app, &metrics);
    check_frame(test, &app->list);
}

/* Gives the app one random input. Returns whether the app should now work and draw a frame. */
static bool give_input(MonkeyTest *test, App *app)
{
    Monkey *monkey = &test->monkey;
    const HitList *hits = app->lesson.is_shown ? &app->lesson.screen.hits
                          : app->branches      ? &app->branches->picture.hits
                                               : NULL;
    HitList dock = {0};
    if (!hits && monkey->queue.count == 0 && rng_below(&monkey->rng, 2) == 0) tabs_hits(app, &dock);
    Input input = monkey_next(monkey, hits ? hits : &dock);
    hit_deinit(&dock);
    if (input.key == KEY_PASTE) app_paste(app, monkey_clipboard(monkey));
    else app_input(app, &input);
    app->quit = false;
    return wants_frame(test, &input);
}

static void play_app(MonkeyTest *test, App *app, uint32_t inputs)
{
    Wall wall = {.milliseconds = read_clock, .state = test};
    wall_start(&wall, app);
    draw_app(test, app);
    for (uint32_t i = 0; i < inputs; i++) {
        if (!give_input(test, app)) continue;
        if (rng_below(&test->monkey.rng, 8) == 0) test->clock_ms += 400;
        play_turn(app, &wall);
        draw_app(test, app);
    }
}

static void play_script(MonkeyTest *test, const char *source, SimTime time)
{
    Bench bench;
    bench_open_at(&bench, source, time);
    play_app(test, &bench.app, INPUTS);
    bench_close(&bench);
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

/* The key V leaves lesson mode, so each round enters it again. */
static void play_lesson(MonkeyTest *test)
{
    Bench bench;
    bench_open(&bench, lesson);
    for (uint32_t round = 0; round < 5; round++) {
        CU_ASSERT_TRUE(lesson_show(&bench.app, (uint32_t)rng_below(&test->monkey.rng, 11)));
        play_app(test, &bench.app, INPUTS / 3);
        if (bench.app.branches) branch_close(&bench.app);
    }
    lesson_show(&bench.app, UINT32_MAX);
    CU_ASSERT_PTR_NULL(bench.app.lesson.screen.failure);
    bench_close(&bench);
}

/* Each round begins with a fault in a beat, or in free play. */
static void play_live_screen(MonkeyTest *test)
{
    static App app;
    Bench bench;
    Error err = {{0}};
    bench_open(&bench, lesson);
    for (uint32_t round = 0; round < 4; round++) {
        CU_ASSERT_TRUE(lesson_show(&bench.app, (uint32_t)rng_below(&test->monkey.rng, 9)));
        frame(&bench);
        run_command(&bench.app, (RunCommand){round % 2 ? RUN_CRASH : RUN_ISOLATE, 0, 0});
        while (bench.app.live.pending.action) lesson_pass_time(&bench.app, 16);
        CU_ASSERT_TRUE(bench.app.live.is_open);
        play_app(test, &bench.app, INPUTS / 6);
        if (bench.app.branches) branch_close(&bench.app);
    }
    bench_close(&bench);
    CU_ASSERT_TRUE_FATAL(app_open(&app, "scenarios/drills/free-play.lua",
                                  &(AppOptions){.source.seed = test->seed}, &err));
    CU_ASSERT_TRUE_FATAL(live_open_free_play(&app, true));
    for (uint32_t round = 0; round < 6; round++) {
        play_app(test, &app, INPUTS / 6);
        if (app.branches) branch_close(&app);
        if (!app.lesson.is_shown) lesson_toggle_dashboard(&app);
    }
    app_close(&app);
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
    ByteWriter bytes = {0};
    Error err = {{0}};
    write_trace(busy, 6 * SIM_SEC, &bytes);
    memset(&app, 0, sizeof(app));
    CU_ASSERT_TRUE_FATAL(
        source_open_trace(&app.source, "busy.trace", (const char *)bytes.bytes, bytes.size, &err));
    app_start(&app, &(AppOptions){0});
    play_app(test, &app, INPUTS);
    app_close(&app);
    bytes_deinit(&bytes);
}

/* Esc closes the screen that compares two branches, so each round opens it again. */
static void play_two_futures(MonkeyTest *test)
{
    static const char *const lines[] = {"c.n2:kill()", "node {}", "error 'no'", "reseed(2)"};
    Bench bench;
    Error err = {{0}};
    bench_open_at(&bench, busy, SIM_SEC);
    for (uint32_t round = 0; round < 3; round++) {
        FutureChange change = {.at = round * SIM_SEC};
        snprintf(change.lua, sizeof(change.lua), "%s",
                 lines[(test->seed + round) % ARRAY_LENGTH(lines)]);
        if (!bench.app.branches)
            CU_ASSERT_TRUE(branch_open(&bench.app, &change, 6 * SIM_SEC, &err));
        while (round != 1 && branch_works(&bench.app) && bench.app.branches->until < SIM_TIME_MAX)
            branch_work(&bench.app);
        play_app(test, &bench.app, INPUTS / 3);
    }
    bench_close(&bench);
}

static void play_shipped_scenario(MonkeyTest *test)
{
    static App app;
    glob_t found;
    Error err = {{0}};
    CU_ASSERT_EQUAL_FATAL(glob("scenarios/*/*.lua", 0, NULL, &found), 0);
    const char *path = found.gl_pathv[test->seed % found.gl_pathc];
    fprintf(stderr, "monkey: %s\n", path);
    AppOptions options = {.source = {.seed = 1, .settings = {{"shards", "16"}, {"crashes", "7"}}}};
    if (strstr(path, "/experiments/")) options.source.setting_count = 2; /* not at full size */
    CU_ASSERT_TRUE_FATAL(app_open(&app, path, &options, &err));
    SimTime time = rng_below(&test->monkey.rng, 90) * SIM_SEC;
    for (uint32_t i = 0; source_end(&app.source) < time && trace_count(app.source.trace) < 30000;
         i++)
        source_run(&app.source, i * 100 * SIM_MS);
    play_jump(&app, source_end(&app.source));
    play_app(test, &app, INPUTS);
    app_close(&app);
    globfree(&found);
}

/* --- a walkthrough, while its run is being simulated or read --- */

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
    AppOptions options = {.source = {.seed = test->seed, .reads_lazily = true}};
    char path[] = "/tmp/slotscope-monkey-XXXXXX";
    Text script = {0};
    Error err = {{0}};
    write_long_run(test, &script);
    if (test->monkey.is_logging) fputs(text_chars(&script), stderr);
    if (test->seed % 7 == 0) {
        Bench bench;
        bench_open(&bench, text_chars(&script));
        source_run_script(&bench.app.source, 20 * SIM_SEC);
        bench_save(&bench, path);
        bench_close(&bench);
        CU_ASSERT_TRUE_FATAL(app_open(app, path, &options, &err));
        unlink(path);
    } else {
        memset(app, 0, sizeof(*app));
        CU_ASSERT_TRUE_FATAL(source_open_script(&app->source, "long.lua", text_chars(&script),
                                                script.size, &options.source, &err));
        app_start(app, &options);
    }
    CU_ASSERT_TRUE_FATAL(run_open(app));
    text_deinit(&script);
}

static void plan_gesture(MonkeyTest *test, App *app)
{
    Monkey *monkey = &test->monkey;
    const Hit *bar = hit_find(&app->lesson.screen.hits, RUN_SCRUB, 0);
    uint32_t draw = rng_below(&monkey->rng, 10);
    if (run_is_shown(app)) {
        if (draw < 4 && bar) monkey_plan_scrub(monkey, bar->rect);
        else if (draw == 4) monkey_plan_fault(monkey);
    } else if (draw < 3) {
        if (app->branches) branch_close(app);
        if (app->live.is_open) live_return(app);
        else walkthrough_toggle_dashboard(app);
    }
}

/* A pass of the window's loop does from one slice of work to a few dozen, as on machines of any speed.
 *
 * The index falls behind the trace only after SOURCE_FIRST_RECORDS. Two of three seeds lower that limit, so that a
 * cheap run has the states of a long one. */
static void play_long_run(MonkeyTest *test)
{
    static App app;
    Rng *rng = &test->monkey.rng;
    Wall wall = {.milliseconds = read_clock, .state = test};
    open_long_run(test, &app);
    wall_start(&wall, &app);
    SimTime first_input = rng_below(rng, 5000) * SIM_MS;
    while (app.run.read.time < first_input && app.run.read.seq < 2 * SOURCE_FIRST_RECORDS &&
           run_has_work(&app))
        run_work(&app, NULL);
    draw_app(test, &app);
    for (uint32_t i = 0; i < INPUTS; i++) {
        if (test->monkey.queue.count == 0) plan_gesture(test, &app);
        if (!give_input(test, &app)) continue;
        if (test->seed % 3 > 0 && app.index.limit > app.index.seq && app.index.seq > 0)
            app.index.limit = app.index.seq;
        wall.spare_ms = rng_below(rng, 3) == 0 ? rng_below(rng, 300) : 0;
        for (uint32_t turns = app.run.pending.action ? 8 : 1; turns > 0; turns--)
            play_turn(&app, &wall);
        draw_app(test, &app);
        CU_ASSERT(app.index.seq >= app.model.state.seq);
        CU_ASSERT_NOT_EQUAL(app.source.status, SCRIPT_FAILED);
        CU_ASSERT_FALSE(app.lesson.screen.is_complete); /* lesson mode got no input */
    }
    app_close(&app);
}

/* --- folders --- */

static const HitList *hits_of(const Overview *overview)
{
    return overview->kind == OVERVIEW_SWEEP   ? &overview->cloud.hits
           : overview->kind == OVERVIEW_DRILL ? &overview->board.hits
                                              : &overview->curve.hits;
}

static void play_folder(MonkeyTest *test, const char *folder)
{
    static Overview overview;
    static App app;
    Monkey *monkey = &test->monkey;
    TextMetrics metrics = draw_metrics_plain();
    Error err = {{0}};
    uint32_t runs = 0;
    CU_ASSERT_TRUE_FATAL(overview_open(&overview, folder, 0, &err));
    overview_frame(&overview, 1920, 1080, &metrics);
    for (uint32_t i = 0; i < INPUTS; i++) {
        Input input = monkey_next(monkey, hits_of(&overview));
        OverviewWish wish = overview_input(&overview, &input);
        Text command = {0};
        if (wish == WISH_COPY) overview_command(&overview, &command);
        text_deinit(&command);
        bool opens = (wish == WISH_OPEN || wish == WISH_WITHOUT) && runs++ % 16 == 0;
        if (opens && overview_open_run(&overview, wish, &app, &err)) {
            play_app(test, &app, 10);
            app_close(&app);
        }
        if (i % 100 == 99) overview_reload(&overview);
        if (!wants_frame(test, &input)) continue;
        check_frame(test, overview_frame(&overview, (float)monkey->width / monkey->scale,
                                         (float)monkey->height / monkey->scale, &metrics));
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

static void write_file(const char *path, const void *bytes, size_t size)
{
    FILE *file = fopen(path, "wb");
    CU_ASSERT_PTR_NOT_NULL_FATAL(file);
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

static void play_chosen_run(MonkeyTest *test, Start *start)
{
    static App app;
    Monkey *monkey = &test->monkey;
    TextMetrics metrics = draw_metrics_plain();
    if (!start_open_run(start, &app)) return;
    Navigation navigation = navigation_begin(start, &app);
    for (uint32_t i = 0; i < 10 && navigation_turn(&navigation) == DESTINATION_SAME; i++) {
        app_resize(&app, monkey->width, monkey->height, monkey->scale);
        navigation_frame(&navigation, &metrics);
        check_frame(test, &app.list);
        Input input = monkey_next(monkey, &navigation.exits.hits);
        navigation_input(&navigation, &input);
    }
    navigation_end(&navigation);
    app_close(&app);
}

/* The file chooser can reach any folder, so only free play is opened. No progress is kept. */
static void play_start_screen(MonkeyTest *test)
{
    static Start start;
    Monkey *monkey = &test->monkey;
    TextMetrics metrics = draw_metrics_plain();
    start_init(&start, 1, THEME_DARK, "");
    for (uint32_t i = 0; i < 3 * INPUTS; i++) {
        if (i == INPUTS) start_show_shipped(&start, START_INCIDENTS);
        if (i == 2 * INPUTS) start_show_folder(&start, NULL);
        if (i % INPUTS == 0 && start_choose_free_play(&start, FREE_PLAY_FILE) == DESTINATION_RUN)
            play_chosen_run(test, &start);
        Input input = monkey_next(monkey, &start.screen.controls);
        start_input(&start, &input);
        if (!wants_frame(test, &input)) continue;
        start_frame(&start, (float)monkey->width / monkey->scale,
                    (float)monkey->height / monkey->scale, &metrics);
        check_frame(test, &start.list);
    }
    start_deinit(&start);
}

/* --- the exam --- */

static void play_exam(MonkeyTest *test)
{
    static ExamScreen desk;
    Monkey *monkey = &test->monkey;
    TextMetrics metrics = draw_metrics_plain();
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_screen_open(&desk, test->seed, &err));
    for (uint32_t i = 0; i < INPUTS; i++) {
        exam_screen_resize(&desk, (float)monkey->width / monkey->scale,
                           (float)monkey->height / monkey->scale);
        exam_screen_frame(&desk, &metrics);
        check_frame(test, &desk.list);
        Input input = monkey_next(monkey, &desk.hits);
        if (input.key == KEY_PASTE) exam_screen_paste(&desk, monkey_clipboard(monkey));
        else exam_input(&desk, &input);
    }
    exam_screen_close(&desk);
}

/* --- crashes that users have met --- */

static void a_fault_key_works_at_time_0(void)
{
    for (const char *key = "ldkrpcg"; *key; key++) {
        Bench bench;
        bench_open_at(&bench, "local c = cluster { primaries = 3, formed = true }", SIM_SEC);
        press(&bench, KEY_TAB);
        press(&bench, KEY_HOME);
        press(&bench, (uint32_t)*key);
        CU_ASSERT_EQUAL(bench.app.model.state.hosts.count, 3);
        CU_ASSERT_EQUAL(bench.app.source.by_hand.count, *key != 'r' && *key != 'g');
        bench_close(&bench);
    }
}

/* Seeds 1 and 11 draw a reshard while its metrics are still being collected. Seed 6 cuts a cluster of 100 nodes. */
static void a_run_is_drawn_while_it_is_simulated(void)
{
    play_seed("walkthrough", play_long_run, 6);
    play_seed("walkthrough", play_long_run, 11);
}

static void a_low_exam_window_can_be_drawn(void)
{
    static ExamScreen desk;
    TextMetrics metrics = draw_metrics_plain();
    Error err = {{0}};
    CU_ASSERT_TRUE_FATAL(exam_screen_open(&desk, 1, &err));
    exam_input(&desk, &(Input){.kind = INPUT_TEXT, .key = '1', .text = "1"});
    for (int height = 1; height <= 720; height += 7) {
        exam_screen_resize(&desk, 1280, (float)height);
        exam_screen_frame(&desk, &metrics);
        CU_ASSERT_TRUE(monkey_is_drawable(&desk.list));
    }
    exam_screen_close(&desk);
}

/* clang-format off */
static void on_a_run(void)          { each_seed("run", play_run); }
static void on_an_empty_run(void)   { each_seed("empty run", play_empty_run); }
static void on_a_lesson(void)       { each_seed("lesson", play_lesson); }
static void on_the_live_screen(void) { each_seed("live", play_live_screen); }
static void on_the_start_screen(void) { each_seed("start", play_start_screen); }
static void on_a_trace(void)        { each_seed("trace", play_trace); }
static void on_two_futures(void)    { each_seed("two futures", play_two_futures); }
static void on_a_walkthrough(void)  { each_seed("walkthrough", play_long_run); }
static void on_a_sweep(void)        { each_seed("sweep", play_sweep); }
static void on_a_drill(void)        { each_seed("drill", play_drill); }
static void on_odds(void)           { each_seed("odds", play_odds); }
static void on_an_exam(void)        { each_seed("exam", play_exam); }
static void on_shipped_scenarios(void) { each_seed("scenario", play_shipped_scenario); }
/* clang-format on */

void test_monkey_suite(void)
{
    CU_pSuite suite = CU_add_suite("monkey", NULL, NULL);
    CU_add_test(suite, "a fault key works at time 0", a_fault_key_works_at_time_0);
    CU_add_test(suite, "a low exam window can be drawn", a_low_exam_window_can_be_drawn);
    if (!getenv("MONKEY_SEEDS"))
        CU_add_test(suite, "a run is drawn while it is simulated",
                    a_run_is_drawn_while_it_is_simulated);
    CU_add_test(suite, "on a run", on_a_run);
    CU_add_test(suite, "on an empty run", on_an_empty_run);
    CU_add_test(suite, "on a lesson", on_a_lesson);
    CU_add_test(suite, "on the live screen", on_the_live_screen);
    CU_add_test(suite, "on the start screen", on_the_start_screen);
    CU_add_test(suite, "on a trace", on_a_trace);
    CU_add_test(suite, "on two futures", on_two_futures);
    CU_add_test(suite, "on a walkthrough", on_a_walkthrough);
    CU_add_test(suite, "on a sweep", on_a_sweep);
    CU_add_test(suite, "on a drill", on_a_drill);
    CU_add_test(suite, "on odds", on_odds);
    CU_add_test(suite, "on an exam", on_an_exam);
    if (getenv("MONKEY_SEEDS")) CU_add_test(suite, "on shipped scenarios", on_shipped_scenarios);
}
