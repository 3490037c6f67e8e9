/* bench_terminal.c -- the terminal in free play at 1920x1080, in ms of CPU time for input, layout and painting.
 *
 * The exit status is 1 if the frame after Enter lacks the echo, or if the long reply is incomplete. */
#include "tests/bench/measure.h"
#include "viz/app/shell/bindings.h"
#include "viz/screens/run/control/terminal_state.h"
#include "viz/sdl/painter.h"

#define WIDTH  1920
#define HEIGHT 1080
#define ROUNDS 50

static App app;
static Painter *painter;

static void require(bool holds, const char *problem)
{
    if (holds) return;
    printf("%s\n", problem);
    exit(1);
}

static double press(uint32_t key)
{
    double begun = cpu_seconds();
    TextMetrics metrics = painter_metrics(painter);
    app_input(&app, &(Input){.kind = INPUT_KEY, .key = key});
    app_frame(&app, &metrics);
    painter_paint(painter, &app.list, theme_get(app.ui.theme)->stage);
    return (cpu_seconds() - begun) * 1e3;
}

static double echo(const char *line)
{
    uint32_t rows = app_terminal_status(&app).row_count;
    app_terminal_set_line(&app, line);
    double ms = press(KEY_RETURN);
    require(app_terminal_status(&app).row_count > rows, "the frame has no echo");
    return ms;
}

static double await_prompt(void)
{
    double begun = cpu_seconds();
    while (app_terminal_status(&app).is_running) run_pass_time(&app, FRAME_MS, NULL);
    return (cpu_seconds() - begun) * 1e3;
}

static void measure(uint32_t lines)
{
    char command[128];
    double frames = 0;
    double echoes = 0;
    uint32_t row = app_terminal_status(&app).row_count;
    printf("%u lines\n", lines);
    snprintf(command, sizeof(command),
             "eval \"local t = {} for i = 1, %u do t[i] = i end return t\" 0", lines);
    echo(command);
    figure("  the reply is computed and read", await_prompt(), 0);
    while (row < app_terminal_status(&app).row_count && !app_terminal_toggle_fold(&app, row)) row++;
    require(app_terminal_status(&app).row_count > lines, "the reply is incomplete");
    app_terminal_show_end(&app);
    for (int i = 0; i < ROUNDS; i++) frames += press(i % 10 < 5 ? KEY_PAGE_UP : KEY_PAGE_DOWN);
    for (int i = 0; i < ROUNDS; i++) {
        echoes += echo("ping");
        await_prompt();
    }
    figure("  a frame that scrolls", frames / ROUNDS, FRAME_MS);
    figure("  from Enter to the painted echo", echoes / ROUNDS, FRAME_MS);
}

int main(void)
{
    Error err = {{0}};
    painter = painter_create(WIDTH, HEIGHT, 1);
    require(
        app_open(&app, "scenarios/drills/" FREE_PLAY_FILE, &(AppOptions){.source.seed = 1}, &err),
        err.text);
    app_resize(&app, WIDTH, HEIGHT, 1);
    app_present(&app, 0);
    require(app.run.screen.is_endless, "free play does not open");
    app_terminal_open(&app);
    press(KEY_END);
    figure("the first echo, which loads the interpreter", echo("redis-cli -h n1"), FRAME_MS);
    await_prompt();
    measure(100);
    measure(100000);
    app_close(&app);
    painter_destroy(painter);
    return 0;
}
