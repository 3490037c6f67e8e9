/* bench_lesson.c -- how fast lesson mode is at 1920x1080, in ms of CPU time.
 *
 *     build/bench_lesson [FILE ...]        default: every lesson
 *
 *     first picture  a new process, from its start to the painted first frame, without a window
 *     frame          layout and painting, every 16 ms of every motion
 *     new beat       the first frame of a beat or of the end card, which plans the motion
 *     run ahead      the longest turn in which the script runs ahead while a beat waits
 *     try            from "Show me" to the first frame that reacts, and to the computed try
 *
 * The exit status is 1 if a beat that waits after the end of the script still asks for frames. */
#include "tests/bench/measure.h"
#include "viz/screens/start/control/start.h"
#include "viz/sdl/painter.h"

#include <glob.h>
#include <math.h>
#include <sys/resource.h>
#include <sys/wait.h>
#include <unistd.h>

#define WIDTH           1920
#define HEIGHT          1080
#define FRAME_TARGET_MS 8
#define FIRST_TARGET_MS 500
#define TRY_TARGET_MS   100

typedef struct Player {
    Shell shell;
    Start start;
    Painter *painter;
} Player;

typedef struct Frame {
    double ms, layout_ms;
    uint32_t beat;
} Frame;

typedef ARRAY_OF(Frame) Frames;

static double cpu_ms(void)
{
    return cpu_seconds() * 1e3;
}

/* Opens a lesson as the window does. Returns false if the file has no beats. */
static bool player_open(Player *player, const char *path)
{
    Error err = {{0}};
    player->painter = painter_create(WIDTH, HEIGHT, 1);
    AppOptions options = {.source.seed = 1, .shell = &player->shell};
    App *app = app_create(path, &options, &err);
    if (!app) {
        printf("%s\n", err.text);
        exit(1);
    }
    player->shell = (Shell){.metrics = painter_metrics(player->painter), .has_buttons = true};
    start_init(&player->start, &player->shell, 1, "");
    start_adopt_run(&player->start, app);
    app_resize(app, WIDTH, HEIGHT, 1);
    return lesson_show(app, 0);
}

static void player_close(Player *player)
{
    shell_deinit(&player->shell);
    painter_destroy(player->painter);
}

static Frame paint(Player *player)
{
    App *app = player->start.run;
    double begun = cpu_ms();
    shell_frame(&player->shell);
    double laid_out = cpu_ms();
    painter_paint(player->painter, &app->list, theme_get(app->ui.theme)->stage);
    app->dirty = false;
    return (Frame){cpu_ms() - begun, laid_out - begun, app->lesson.screen.beat + 1};
}

static double children_ms(void)
{
    struct rusage usage;
    getrusage(RUSAGE_CHILDREN, &usage);
    return (double)(usage.ru_utime.tv_sec + usage.ru_stime.tv_sec) * 1e3 +
           (double)(usage.ru_utime.tv_usec + usage.ru_stime.tv_usec) / 1e3;
}

static double first_picture_ms(const char *path)
{
    double before = children_ms();
    int status = 1;
    pid_t child = fork();
    if (child == 0) {
        execl("/proc/self/exe", "bench_lesson", "--first", path, (char *)NULL);
        _exit(1);
    }
    if (child < 0 || waitpid(child, &status, 0) < 0 || status != 0) {
        printf("%s: the process for the first picture has failed\n", path);
        exit(1);
    }
    return children_ms() - before;
}

static int compare_frames(const void *left, const void *right)
{
    const Frame *a = left, *b = right;
    return (a->ms > b->ms) - (a->ms < b->ms);
}

static void report(const char *what, Frames *frames, uint32_t percentile, double target)
{
    char name[64];
    if (frames->count == 0) return;
    qsort(frames->items, frames->count, sizeof(Frame), compare_frames);
    Frame frame = frames->items[(frames->count - 1) * percentile / 100];
    snprintf(name, sizeof(name), "  %s (beat %u, layout %.1f)", what, frame.beat, frame.layout_ms);
    figure(name, frame.ms, target);
}

/* Lets the script run ahead while the first beat waits. Returns the ms of the longest pass of the window's loop. */
static double run_ahead(App *app)
{
    double longest = 0;
    app->lesson.screen.elapsed = MOTION_MS_MAX;
    while (lesson_is_busy(app)) {
        double begun = cpu_ms();
        lesson_pass_time(app, FRAME_MS);
        longest = fmax(longest, cpu_ms() - begun);
    }
    return longest;
}

/* Plays the motion of the current beat. Returns whether the app is then idle and asks for no more frames. */
static bool play_motion(Player *player, Frames *starts, Frames *frames)
{
    App *app = player->start.run;
    Frame first = paint(player);
    array_push(NULL, starts, first);
    turn_complete(app);
    while (!lesson_screen_has_ended(&app->lesson.screen)) {
        lesson_pass_time(app, FRAME_MS);
        Frame frame = paint(player);
        array_push(NULL, frames, frame);
    }
    while (turn_is_busy(app)) turn_work(app);
    if (app->dirty) paint(player);
    lesson_pass_time(app, FRAME_MS);
    return !lesson_is_busy(app) && !app->dirty;
}

static void bench_try(Player *player)
{
    double begun = cpu_ms();
    turn_act(player->start.run, TURN_SOLVE, 0);
    paint(player);
    figure("  try, first frame", cpu_ms() - begun, TRY_TARGET_MS);
    turn_complete(player->start.run);
    paint(player);
    figure("  try, computed", cpu_ms() - begun, 0);
}

static bool bench(Player *player, const char *path)
{
    App *app = player->start.run;
    LessonScreen *screen = &app->lesson.screen;
    Frames starts = {0}, frames = {0};
    bool rests = true;
    printf("%s\n", text_file_name(path));
    fflush(stdout);
    figure("  first picture", first_picture_ms(path), FIRST_TARGET_MS);
    paint(player);
    figure("  run ahead, longest turn", run_ahead(app), 0);
    for (uint32_t beat = 0; beat <= screen->beats.count; beat++) {
        lesson_go_to(app, beat);
        if (!play_motion(player, &starts, &frames)) rests = false;
        if (lesson_screen_has_turn(screen) && screen->turn.turn.kind < TURN_EXERCISE)
            bench_try(player);
        if (beat == screen->beats.count || !lesson_screen_shot(screen).is_open) continue;
        lesson_answer(app, 1);
        if (!play_motion(player, &starts, &frames)) rests = false;
    }
    report("frame, median", &frames, 50, FRAME_TARGET_MS);
    report("frame, 99th percentile", &frames, 99, FRAME_TARGET_MS);
    report("frame, slowest", &frames, 100, FRAME_TARGET_MS);
    report("new beat, slowest", &starts, 100, 0);
    if (!rests) printf("  a waiting beat still asks for frames\n");
    array_deinit(NULL, &starts);
    array_deinit(NULL, &frames);
    return rests;
}

int main(int argc, char **argv)
{
    static Player player;
    if (argc == 3 && strcmp(argv[1], "--first") == 0) {
        player_open(&player, argv[2]);
        paint(&player);
        return 0;
    }
    glob_t lessons = {0};
    if (argc == 1 && glob("scenarios/lessons/*.lua", 0, NULL, &lessons) != 0) {
        printf("there is no scenarios/lessons here; run it in the project's root\n");
        return 1;
    }
    char **paths = argc > 1 ? argv + 1 : lessons.gl_pathv;
    bool rests = true;
    printf("ms of CPU time in lesson mode at %dx%d\n", WIDTH, HEIGHT);
    for (; *paths; paths++) {
        if (player_open(&player, *paths) && !bench(&player, *paths)) rests = false;
        player_close(&player);
    }
    globfree(&lessons);
    return rests ? 0 : 1;
}
