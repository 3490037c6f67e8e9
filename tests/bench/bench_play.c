/* bench_play.c -- plays a scenario or a trace on the run screen, from start to end, and times every frame.
 *
 *     build/bench_play [FILE] [--small] [--walkthrough] [--keys] [--messages] [--no-messages] [--reload]
 *                      [--requests] [NAME=VALUE ...]
 *
 * Without a file, a third of the primaries crash at once; nodes=N sets the size of the cluster (default 400).
 *
 * A frame is one turn of the window's loop: the simulator and the model move on (turn), the draw list is made (list),
 * and it is painted (paint). The size is 1920x1080, or 1280x720 with --small. The clock is the processor's; a frame
 * that is early waits for the next thirtieth of a second without using it. Questions are skipped. The run is played in
 * real time, with the Node tab open.
 *
 * With --walkthrough, at the speed Auto and without a panel. Input waits for at most the slowest frame. The window also
 * works ahead instead of waiting for the next frame (Wall.spare_ms), so it needs fewer frames for a simulated run.
 *
 * With --keys it does not play the run, but presses the keys that cause the most work.
 *
 * With --messages it draws moments from all over the run with and without messages, and compares the median frames.
 * With --no-messages it plays the run with Messages turned off.
 *
 * With --requests it tries requests at ten moments of the run, each on a new copy, and times their answers.
 *
 * With --reload it pauses after three quarters of the run, saves a changed copy of the scenario, and times the return
 * to that moment. */
#include "sim/world/query/bus_log.h"
#include "tests/bench/measure.h"
#include "viz/app/app.h"
#include "viz/app/reload.h"
#include "viz/app/shell/bindings.h"
#include "viz/screens/run/control/requests.h"
#include "viz/sdl/painter.h"

#include <math.h>
#include <sys/resource.h>
#include <unistd.h>

#define FRAME_GAP_MS (1000.0 / 30)
#define SECTION      (5 * SIM_SEC) /* the virtual time that one line of output covers */

static const char mass_failure[] =
    "local count = setting('nodes', 400) // 2\n"
    "local c = cluster { primaries = count, replicas = 1, node_timeout = '15s', formed = true,\n"
    "                    profile = 'valkey-9.1' }\n"
    "wait '2s'\n"
    "local primaries = c:primaries()\n"
    "for i = 1, count * 33 // 100 do primaries[i]:kill() end\n"
    "repeat wait '1s' until #c:primaries() == count and select(2, c:states()) == 0\n";

typedef enum FramePart { PART_TURN, PART_LIST, PART_PAINT, PART_FRAME, PART_COUNT } FramePart;

typedef struct Times {
    ARRAY_OF(double) of[PART_COUNT]; /* ms, for each frame */
} Times;

typedef struct Player {
    App app;
    Shell shell; /* outlasts the App's run when that is reloaded */
    Painter *painter;
    double waited_ms;
    Times section, all;
} Player;

static double cpu_ms(void)
{
    return cpu_seconds() * 1e3;
}

static uint64_t wall_ms(void *player)
{
    return (uint64_t)(cpu_ms() + ((Player *)player)->waited_ms);
}

/* --- figures --- */

static int by_size(const void *left, const void *right)
{
    double a = *(const double *)left, b = *(const double *)right;
    return (a > b) - (a < b);
}

static void print_times(const char *label, Times *times)
{
    static const char *const names[PART_COUNT] = {"turn", "list", "paint", "frame"};
    uint32_t count = times->of[PART_FRAME].count, late = 0;
    if (count == 0) return;
    printf("%-9s %5u frames", label, count);
    for (uint32_t part = 0; part < PART_COUNT; part++) {
        double *values = times->of[part].items;
        qsort(values, count, sizeof(*values), by_size);
        printf("   %s %5.1f %6.1f", names[part], values[count / 2], values[count - 1]);
    }
    for (uint32_t i = 0; i < count; i++) late += times->of[PART_FRAME].items[i] > FRAME_GAP_MS;
    printf("   p99 %5.1f   late %u\n", times->of[PART_FRAME].items[count * 99 / 100], late);
    fflush(stdout);
    for (uint32_t part = 0; part < PART_COUNT; part++) array_deinit(NULL, &times->of[part]);
}

static void print_section(Player *player)
{
    char label[32];
    snprintf(label, sizeof(label), "to %.0f s", (double)player->app.time / 1e9);
    print_times(label, &player->section);
}

/* --- playing --- */

/* Plays one frame, and returns its CPU time in ms. `parts` receives the time of each FramePart. */
static double frame(Player *player, Wall *wall, double *parts)
{
    App *app = &player->app;
    TextMetrics metrics = painter_metrics(player->painter);
    double start = cpu_ms();
    play_turn(app, wall);
    double turned = cpu_ms();
    app_frame(app, &metrics);
    double listed = cpu_ms();
    painter_paint(player->painter, &app->list, theme_get(app->ui.theme)->stage);
    double painted = cpu_ms();
    parts[PART_TURN] = turned - start;
    parts[PART_LIST] = listed - turned;
    parts[PART_PAINT] = painted - listed;
    return parts[PART_FRAME] = painted - start;
}

static void play(Player *player)
{
    App *app = &player->app;
    Wall wall = {.milliseconds = wall_ms, .state = player};
    double parts[PART_COUNT];
    wall_start(&wall, app);
    /* A scenario's actions at time 0 run only once some wall time has passed. */
    player->waited_ms += 1;
    double opening = cpu_ms(), slowest = frame(player, &wall, parts);
    while (app->run.screen.is_loading) /* the loading frames show no cluster yet */
        slowest = fmax(slowest, frame(player, &wall, parts));
    figure("seconds until the first picture", cpu_seconds(), 0);
    figure("ms until the first frame begins", opening, 0);
    figure("ms of the slowest frame until the first picture", slowest, 0);
    printf("ms of a frame: median and slowest; late: above %.1f\n", FRAME_GAP_MS);
    wall_start(&wall, app);
    player->waited_ms += FRAME_GAP_MS;
    for (SimTime next = SECTION; !app->ui.paused;) {
        if (app->ui.question_open) play_pass_over(app);
        double took = frame(player, &wall, parts);
        if (took < FRAME_GAP_MS) player->waited_ms += FRAME_GAP_MS - took;
        for (uint32_t part = 0; part < PART_COUNT; part++) {
            array_push(NULL, &player->section.of[part], parts[part]);
            array_push(NULL, &player->all.of[part], parts[part]);
        }
        if (app->time < next) continue;
        print_section(player);
        next += SECTION;
    }
    print_section(player);
    print_times("all", &player->all);
    struct rusage usage;
    getrusage(RUSAGE_SELF, &usage);
    figure("peak memory, MiB", (double)usage.ru_maxrss / 1024, 0);
    const DecisiveIndex *index = &app->index.decisive;
    size_t logged = app->ui.bus ? app->ui.bus->ring.count * sizeof(LoggedHeartbeat) : 0;
    figure("MiB of the bus log and the decisive messages, which are always kept",
           (double)(logged + index->messages.count * sizeof(Transit)) / (1024 * 1024), 0);
}

/* --- messages --- */

static void compare_messages(Player *player)
{
    enum { MOMENTS = 60 };
    App *app = &player->app;
    TextMetrics metrics = painter_metrics(player->painter);
    double ms[2][MOMENTS];
    run_complete(app);
    for (uint32_t i = 0; i < 2 * MOMENTS; i++) {
        bool hides = app->shell->hides_messages =
            (i + i / 2) % 2 == 1; /* each comes first equally often */
        run_seek(app, source_end(&app->source) * (i / 2 + 1) / (MOMENTS + 1));
        double start = cpu_ms();
        app_frame(app, &metrics);
        painter_paint(player->painter, &app->list, theme_get(app->ui.theme)->stage);
        ms[hides][i / 2] = cpu_ms() - start;
    }
    for (uint32_t i = 0; i < 2; i++) qsort(ms[i], MOMENTS, sizeof(double), by_size);
    figure("ms of the median frame with messages", ms[0][MOMENTS / 2], 0);
    figure("ms of the median frame without", ms[1][MOMENTS / 2], 0);
    figure("ratio", ms[0][MOMENTS / 2] / ms[1][MOMENTS / 2], 0);
}

/* --- reloading --- */

static bool time_reload(Player *player)
{
    App *app = &player->app;
    Reload reload;
    Wall *wall = &player->shell.wall;
    double parts[PART_COUNT];
    char path[] = "/tmp/bench-reload-XXXXXX";
    /* NOLINTNEXTLINE(clang-analyzer-unix.StdCLibraryFunctions): fdopen fails if mkstemp has failed */
    FILE *copy = fdopen(mkstemp(path), "w");
    if (!copy) return false;
    *wall = (Wall){.milliseconds = wall_ms, .state = player};
    run_complete(app);
    run_seek(app, source_end(&app->source) / SIM_MS * 3 / 4 * SIM_MS);
    app->ui.paused = true;
    SimTime moment = app->time;
    fprintf(copy, "%s\n-- changed\n", app->source.text);
    fclose(copy);
    snprintf(app->source.name, sizeof(app->source.name), "%s", path);
    reload_begin(&reload, app);
    double start = cpu_ms();
    while (!app->file.is_edited) {
        player->waited_ms += RELOAD_POLL_MS;
        reload_work(&reload, app);
    }
    uint32_t frames = 0;
    wall_start(wall, app);
    while (app->run.wants_time || app->run.target.is_set) {
        frames += app->dirty;
        if (app->dirty) frame(player, wall, parts);
        else play_turn(app, wall);
    }
    frame(player, wall, parts);
    figure("seconds of virtual time up to the moment", (double)moment / 1e9, 0);
    figure("ms from reading the file to its picture", cpu_ms() - start, 0);
    figure("frames on the way", frames, 0);
    figure("ms of the last frame", parts[PART_LIST] + parts[PART_PAINT], 0);
    reload_deinit(&reload);
    unlink(path);
    return app->time == moment;
}

/* --- keys --- */

/* Presses a key, and prints the slowest frame that follows. The first frame includes the handling of the key. */
static void press(Player *player, const char *name, uint32_t key)
{
    App *app = &player->app;
    Wall wall = {.milliseconds = wall_ms, .state = player};
    double parts[PART_COUNT], start = cpu_ms();
    wall_start(&wall, app);
    app_input(app, &(Input){.kind = INPUT_KEY, .key = key});
    frame(player, &wall, parts);
    double slowest = cpu_ms() - start;
    while (run_is_shown(app) &&
           (app->run.wanted > 0 || app->run.target.is_set || app->run.screen.is_loading))
        slowest = fmax(slowest, frame(player, &wall, parts));
    printf("%-16s slowest frame %6.1f ms   shows %4.1f s after %5.0f ms\n", name, slowest,
           (double)app->time / 1e9, cpu_ms() - start);
    fflush(stdout);
}

static void press_keys(Player *player)
{
    press(player, "V while loading", 'v');
    press(player, "V", 'v');
    press(player, "End", KEY_END);
    for (uint32_t i = player->app.run.screen.step; i > 0; i--) press(player, "Left", KEY_LEFT);
    press(player, "End", KEY_END);
    press(player, "Left", KEY_LEFT);
    press(player, "Return", KEY_RETURN);
    press(player, "Home", KEY_HOME);
}

/* --- requests --- */

/* Returns the CPU time until the answer is painted. */
static double await_request(Player *player, double start, double *slowest)
{
    Wall wall = {.milliseconds = wall_ms, .state = player};
    double parts[PART_COUNT];
    wall_start(&wall, &player->app);
    do *slowest = fmax(*slowest, frame(player, &wall, parts));
    while (requests_have_work(&player->app));
    return cpu_ms() - start;
}

static void time_requests(Player *player)
{
    enum { MOMENTS = 10, KEYS = 5 };
    App *app = &player->app;
    double first = 0, further = 0, slowest = 0;
    run_complete(app);
    app->source.options.reads_lazily = true;
    for (uint32_t i = 1; i <= MOMENTS; i++) {
        requests_forget(app);
        run_seek(app, (source_end(&app->source) - SIM_MS) / MOMENTS * i);
        app->ui.paused = true;
        await_request(player, 0, &(double){0});
        double start = cpu_ms();
        run_perform(app, (Hit){.action = RUN_REQUEST});
        first = fmax(first, await_request(player, start, &slowest));
        for (uint32_t k = 0; k < KEYS; k++) {
            start = cpu_ms();
            request_input_set(app, k % 2, (char[]){(char)('a' + k), '\0'});
            further = fmax(further, await_request(player, start, &slowest));
        }
    }
    figure("ms of the slowest first request of a moment", first, 0);
    figure("ms of the slowest further one", further, 0);
    figure("ms of the slowest frame meanwhile", slowest, 0);
}

/* --- the command line --- */

typedef struct Arguments {
    const char *file; /* NULL: the built-in script mass_failure */
    bool is_small, is_walkthrough, presses_keys, compares_messages, hides_messages, reloads,
        tries_requests;
    AppOptions options;
} Arguments;

static bool read_arguments(int argc, char **argv, Arguments *arguments, Error *err)
{
    SourceOptions *source = &arguments->options.source;
    for (int i = 1; i < argc; i++) {
        char *value = strchr(argv[i], '=');
        if (strcmp(argv[i], "--small") == 0) {
            arguments->is_small = true;
        } else if (strcmp(argv[i], "--walkthrough") == 0) {
            arguments->is_walkthrough = source->reads_lazily = true;
        } else if (strcmp(argv[i], "--keys") == 0) {
            arguments->presses_keys = arguments->is_walkthrough = source->reads_lazily = true;
        } else if (strcmp(argv[i], "--messages") == 0) {
            arguments->compares_messages = arguments->is_walkthrough = true;
        } else if (strcmp(argv[i], "--requests") == 0) {
            arguments->tries_requests = arguments->is_walkthrough = true;
        } else if (strcmp(argv[i], "--reload") == 0) {
            arguments->reloads = arguments->is_walkthrough = true;
        } else if (strcmp(argv[i], "--no-messages") == 0) {
            arguments->hides_messages = true;
        } else if (value && source->setting_count < SCRIPT_SETTINGS_MAX) {
            *value = '\0';
            source->settings[source->setting_count++] = (ScriptSetting){argv[i], value + 1};
        } else if (!value && !arguments->file && argv[i][0] != '-') {
            arguments->file = argv[i];
        } else {
            return error_set(err,
                             "%s is not expected; the arguments are [FILE] [--small] "
                             "[--walkthrough] [--keys] [--messages] [--no-messages] [--reload] "
                             "[--requests] [NAME=VALUE ...]",
                             argv[i]);
        }
    }
    return true;
}

static bool open_player(Player *player, const Arguments *arguments, Error *err)
{
    App *app = &player->app;
    const SourceOptions *options = &arguments->options.source;
    int width = arguments->is_small ? 1280 : 1920, height = arguments->is_small ? 720 : 1080;
    float scale = app_natural_scale(width, height);
    player->painter = painter_create(width, height, scale);
    bool is_open = arguments->file ? source_open(&app->source, arguments->file, options, err)
                                   : source_open_script(&app->source, "bench.lua", mass_failure,
                                                        strlen(mass_failure), options, err);
    if (!is_open) return false;
    app_start(app, &arguments->options);
    app_resize(app, width, height, scale);
    run_open(app);
    app->shell->hides_messages = arguments->hides_messages;
    if (arguments->is_walkthrough) return true;
    app->ui.speed_permille = 1000;
    run_show_panel(app, DOCK_INSPECTOR);
    return true;
}

int main(int argc, char **argv)
{
    static Player player;
    Arguments arguments = {.options = {.source.seed = 1, .shell = &player.shell}};
    Error err = {{0}};
    if (!read_arguments(argc, argv, &arguments, &err) || !open_player(&player, &arguments, &err)) {
        fprintf(stderr, "bench_play: %s\n", err.text);
        return 2;
    }
    bool is_done = true;
    if (arguments.reloads) is_done = time_reload(&player);
    else if (arguments.tries_requests) time_requests(&player);
    else if (arguments.presses_keys) press_keys(&player);
    else if (arguments.compares_messages) compare_messages(&player);
    else play(&player);
    app_close(&player.app);
    shell_deinit(&player.shell);
    painter_destroy(player.painter);
    return is_done ? 0 : 1;
}
