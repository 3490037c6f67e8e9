/* main.c -- slotscope-view: the window, and the loop that lets wall time pass.
 *
 * Nothing is drawn when nothing has changed: paused, the loop waits for input. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/exam.h"
#include "viz/app/keys.h"
#include "viz/app/overview.h"
#include "viz/app/render.h"
#include "viz/app/serve.h"
#include "viz/os/files.h"
#include "viz/os/interrupt.h"
#include "viz/os/report.h"
#include "viz/sdl/painter.h"
#include "viz/sdl/window.h"

#include <math.h>
#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define FRAME_MS 16

/* Who opens a file by a double click sees no terminal: the desktop file sets the variable. */
static int refuse(const char *sentence)
{
    if (getenv("SLOTSCOPE_DIALOG")) window_tell("Slotscope", sentence);
    report_error("slotscope-view", sentence);
    return 2;
}

static void present(Window *window, Painter *painter, const DrawList *list, ThemeName theme)
{
    if (window_is_minimized(window)) return;
    painter_paint(painter, list, theme_get(theme)->stage);
    window_present(window, painter);
    window_set_caret(window, list->caret);
}

static bool is_paste(const Input *input)
{
    return input->kind == INPUT_KEY && input->key == KEY_PASTE;
}

static void show(App *app, Window *window, Painter *painter)
{
    int width, height;
    float scale;
    window_size(window, &width, &height, &scale);
    painter_resize(painter, width, height, scale);
    app_resize(app, width, height, scale);
    TextMetrics metrics = painter_metrics(painter);
    app_frame(app, &metrics);
    present(window, painter, &app->list, app->ui.theme);
    app->dirty = false;
}

static void take_next_size(App *app, Window *window)
{
    int width, height;
    float scale = window_desktop_size(window, &width, &height);
    float next = app_next_scale(width, height, scale);
    app->wants_size = false;
    window_set_scale(window, next);
    app_message(app, "Text scale: %.2g. F10 changes the theme.", (double)next);
}

/* Pasting, F9 and F11 belong to the window, not to the picture. */
static void give_input(App *app, Window *window, const Input *input)
{
    if (is_paste(input)) {
        Text text = {0};
        window_paste(&text);
        app_paste(app, text_chars(&text));
        text_deinit(&text);
        return;
    }
    app_input(app, input);
    if (app->wants_size) take_next_size(app, window);
    if (input->kind == INPUT_KEY && (input->key == KEY_F11 || input->key == KEY_F5))
        window_set_fullscreen(window, !window_is_fullscreen(window));
}

static void set_title(App *app, Window *window, uint64_t *title_seq)
{
    TraceRecord record;
    char title[160];
    uint64_t seq = app->model.state.title_seq;
    if (seq == *title_seq) return;
    *title_seq = seq;
    if (seq == 0) return;
    trace_get(app->source.trace, seq, &record);
    snprintf(title, sizeof(title), "%.*s - Slotscope", (int)record.u.TITLE.text.size,
             record.u.TITLE.text.chars);
    window_set_title(window, title);
}

/* All input that waits; without any, until the next frame is due. */
static void take_input(App *app, Window *window)
{
    Input input = {0};
    bool stands =
        app->branches ? app->branches->picture.ui.paused : app->ui.paused || app->ui.question_open;
    if (app->lesson.is_shown) stands = !lesson_is_busy(app);
    bool idle = stands && !app->dirty && !branch_works(app);
    bool more = window_wait(window, idle ? -1 : app->dirty ? 0 : FRAME_MS, &input);
    for (; more; more = window_wait(window, 0, &input)) give_input(app, window, &input);
}

static uint64_t milliseconds(void *window)
{
    return window_milliseconds(window);
}

/* The nodes have real clients, so the time on the wall is theirs. */
static void serve(App *app, Gateway *gateway, Window *window, Painter *painter)
{
    Input input = {0};
    Error err = {{0}};
    uint64_t drawing = 0; /* ms of the last picture: clients get three times as much */
    while (!app->quit) {
        uint32_t frame = 3 * drawing > FRAME_MS ? (uint32_t)(3 * drawing) : FRAME_MS;
        if (!serve_frame(app, gateway, frame, &err)) {
            refuse(err.text);
            return;
        }
        while (window_wait(window, 0, &input)) give_input(app, window, &input);
        uint64_t begun = window_milliseconds(window);
        if (app->dirty) show(app, window, painter);
        drawing = window_milliseconds(window) - begun;
    }
}

static void loop(App *app, Window *window, Painter *painter)
{
    uint64_t title_seq = 0;
    bool told = false;
    Wall wall = {.milliseconds = milliseconds, .state = window};
    app->dirty = true;
    wall_start(&wall, app);
    while (!app->quit) {
        if (app->dirty) show(app, window, painter);
        take_input(app, window);
        play_turn(app, &wall);
        set_title(app, window, &title_seq);
        if (app->source.status == SCRIPT_FAILED && !told) {
            refuse(app->source.failure.text);
            told = true;
        }
    }
}

/* --- a folder of many runs --- */

static void show_overview(Overview *overview, Window *window, Painter *painter)
{
    int width, height;
    float scale;
    window_size(window, &width, &height, &scale);
    painter_resize(painter, width, height, scale);
    TextMetrics metrics = painter_metrics(painter);
    const DrawList *list =
        overview_frame(overview, (float)width / scale, (float)height / scale, &metrics);
    present(window, painter, list, overview_theme(overview));
}

/* The chosen run in the same window, until Esc or its end. */
static void show_run(const Overview *overview, OverviewWish wish, Window *window, Painter *painter)
{
    static App app;
    Error err = {{0}};
    if (!overview_open_run(overview, wish, &app, &err)) {
        refuse(err.text);
        return;
    }
    app.leads_back = true;
    loop(&app, window, painter);
    app_close(&app);
}

static void copy_command(const Overview *overview)
{
    Text command = {0};
    overview_command(overview, &command);
    window_copy(text_chars(&command));
    text_deinit(&command);
}

static void overview_loop(Overview *overview, Window *window, Painter *painter)
{
    OverviewWish wish = WISH_NONE;
    *overview_dirty(overview) = true;
    while (wish != WISH_CLOSE && interrupt_signal == 0) {
        Input input = {0};
        Error err = {{0}};
        if (*overview_dirty(overview)) show_overview(overview, window, painter);
        if (!window_wait(window, 1000, &input)) { /* a program may be at work */
            overview_reload(overview);
            continue;
        }
        wish = overview_input(overview, &input);
        if (wish == WISH_COPY) copy_command(overview);
        if (wish == WISH_REPAIR && !drill_repair(&overview->board, overview->folder, &err))
            refuse(err.text);
        if (wish != WISH_OPEN && wish != WISH_WITHOUT) continue;
        show_run(overview, wish, window, painter);
        *overview_dirty(overview) = true;
    }
}

/* --- the window --- */

typedef struct Screen {
    Window *window;
    Painter *painter;
} Screen;

static int open_screen(Screen *screen, const Options *options);

static int run_overview(const Options *options)
{
    static Overview overview;
    Error err = {{0}};
    Screen screen;
    if (!overview_open(&overview, options->file, options->app.theme, &err)) return refuse(err.text);
    int status = open_screen(&screen, options);
    if (status == 0) {
        overview_loop(&overview, screen.window, screen.painter);
        painter_destroy(screen.painter);
        window_destroy(screen.window);
    }
    overview_close(&overview);
    return status;
}

static int open_screen(Screen *screen, const Options *options)
{
    Error err = {{0}};
    float scale = options->scale;
    if (scale <= 0) scale = 1;
    int width = (int)((float)options->width / scale),
        height = (int)((float)options->height / scale);
    Window *window = window_create("Slotscope", width, height, scale, &err);
    if (!window) return refuse(err.text);
    int real_width, real_height;
    float real_scale;
    window_size(window, &real_width, &real_height, &real_scale);
    if (options->scale <= 0) {
        window_desktop_size(window, &width, &height);
        window_set_scale(window, app_natural_scale(width, height));
    }
    Painter *painter = painter_create(real_width, real_height, real_scale, &err);
    if (!painter) {
        window_destroy(window);
        return refuse(err.text);
    }
    *screen = (Screen){window, painter};
    return 0;
}

/* --- the exam --- */

/* Every answer comes after a multiple of this time: how long the simulator has worked would tell how much goes on in
 * the cluster. */
#define BEAT_MS 500

/* The exam has no smaller form: a small window shows it smaller. */
static void fit_exam(Window *window, float chosen)
{
    int width, height;
    window_desktop_size(window, &width, &height);
    float fits =
        fminf((float)width / EXAM_SCREEN_WIDTH_MIN, (float)height / EXAM_SCREEN_HEIGHT_MIN);
    window_set_scale(window, fminf(chosen, fmaxf(fits, 0.5f)));
}

static bool give_exam_input(ExamScreen *desk, const Input *input)
{
    Text text = {0};
    if (!is_paste(input)) return exam_input(desk, input);
    window_paste(&text);
    exam_screen_paste(desk, text_chars(&text));
    text_deinit(&text);
    return true;
}

static void exam_loop(ExamScreen *desk, const Options *options, Window *window, Painter *painter)
{
    Error err = {{0}};
    for (bool goes_on = true; goes_on;) {
        Input input = {0};
        int width, height;
        float scale;
        fit_exam(window, options->scale > 0 ? options->scale : 1); /* a student sits near */
        window_size(window, &width, &height, &scale);
        painter_resize(painter, width, height, scale);
        exam_screen_resize(desk, (float)width / scale, (float)height / scale);
        TextMetrics metrics = painter_metrics(painter);
        exam_screen_frame(desk, &metrics);
        present(window, painter, &desk->list, desk->theme);
        uint32_t recorded = desk->record.size;
        while (goes_on && !desk->dirty && window_wait(window, -1, &input)) {
            uint64_t begun = window_milliseconds(window);
            goes_on = give_exam_input(desk, &input);
            if (desk->record.size == recorded) continue;
            uint64_t took = window_milliseconds(window) - begun;
            window_pause((uint32_t)(BEAT_MS - took % BEAT_MS));
            if (options->record && !exam_write_record(desk, options->record, &err))
                refuse(err.text);
        }
    }
}

static int run_exam(const Options *options)
{
    static ExamScreen desk;
    Error err = {{0}};
    Screen screen;
    if (!exam_open(&desk, options, &err)) return refuse(err.text);
    int status = open_screen(&screen, options);
    if (status == 0) {
        exam_loop(&desk, options, screen.window, screen.painter);
        painter_destroy(screen.painter);
        window_destroy(screen.window);
    }
    if (options->record && !exam_write_record(&desk, options->record, &err))
        status = refuse(err.text);
    exam_screen_close(&desk);
    return status;
}

static int run_window(App *app, const Options *options)
{
    Screen screen;
    int status = open_screen(&screen, options);
    if (status != 0) return status;
    if (options->has_from) play_jump(app, source_reach(&app->source, options->from));
    if (!options->wants_dashboard) lesson_show(app, options->beat > 0 ? options->beat - 1 : 0);
    Error err = {{0}};
    if (options->has_fork && !branch_open(app, &options->fork, options->until, &err))
        return refuse(err.text);
    Gateway *gateway = options->port > 0 ? serve_open(app, options, &err) : NULL;
    if (gateway) serve(app, gateway, screen.window, screen.painter);
    else if (options->port > 0) status = refuse(err.text);
    else loop(app, screen.window, screen.painter);
    if (gateway && options->record && !file_write_trace(options->record, app->source.trace, &err))
        status = refuse(err.text);
    gateway_destroy(gateway);
    painter_destroy(screen.painter);
    window_destroy(screen.window);
    return app->source.status == SCRIPT_FAILED ? 2 : status;
}

static bool check_beat(App *app, const Options *options, Error *err)
{
    const LessonScreen *screen = &app->lesson.screen;
    if (!options->has_beat) return true;
    if (!lesson_show(app, options->beat > 0 ? options->beat - 1 : 0))
        return error_set(err, "--beat: %s has no beats; use %s with a virtual time instead",
                         options->file, options->render ? "--at" : "--from");
    if (screen->beat < screen->beats.count) return true;
    if (screen->failure) return error_set(err, "%s", screen->failure);
    return error_set(err, "--beat %u: %s has %u beat%s", options->beat, options->file,
                     screen->beats.count, screen->beats.count == 1 ? "" : "s");
}

static int run(Options *options)
{
    static App app;
    Error err = {{0}};
    if (options->plot) return plot_pictures(options);
    if (options->exam) return options->render ? render_exam(options) : run_exam(options);
    if (overview_is_folder(options->file))
        return options->render ? render_overview(options) : run_overview(options);
    if (options->port > 0) serve_options(options);
    if (!app_open(&app, options->file, &options->app, &err)) return refuse(err.text);
    app.log = stdout;
    if (!check_beat(&app, options, &err)) {
        app_close(&app);
        return refuse(err.text);
    }
    int status = !options->render    ? run_window(&app, options)
                 : options->has_beat ? render_beats(&app, options)
                 : options->has_fork ? render_futures(&app, options)
                                     : render_pictures(&app, options);
    app_close(&app);
    return status;
}

int main(int argc, char **argv)
{
    CommandLine line;
    Options options;
    Error err = {{0}};
    int status = 0;
    signal(SIGXFSZ, SIG_IGN); /* the write fails instead, and the temporary file is removed */
    if (!options_parse(argc, argv, &line, &options, &err)) status = refuse(err.text);
    else if (line.wants_help) cli_print_help(line.command);
    else status = run(&options);
    command_line_deinit(&line);
    return status;
}
