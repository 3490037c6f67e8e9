/* loop_run.c -- the event loop that shows one run in the window, and drives it by the wall clock; see loop.h. */
#include "viz/app/loop.h"

#include "sim/trace/record.h"
#include "sim/world/query/recorded_credentials.h"
#include "viz/app/keys.h"
#include "viz/app/terminal.h"
#include "viz/app/navigation.h"
#include "viz/app/serve.h"
#include "viz/os/files.h"
#include "viz/os/report.h"

#include <stdio.h>

#define FRAME_MS 16u

typedef struct RunLoop {
    Loop *loop;
    App *app;
    Navigation *navigation; /* NULL if the run has no links to other screens */
    uint64_t title_seq;     /* the TITLE record whose text is in the window's title bar */
    uint64_t frame_at;      /* wall ms at which the last frame began */
    bool has_drop;
} RunLoop;

static void show(RunLoop *run)
{
    Loop *loop = run->loop;
    int width, height;
    float scale;
    run->frame_at = window_milliseconds(loop->window);
    loop_begin_frame(loop);
    window_size(loop->window, &width, &height, &scale);
    app_resize(run->app, width, height, scale);
    if (run->navigation) navigation_frame(run->navigation, &loop->metrics);
    else app_frame(run->app, &loop->metrics);
    loop_present(loop, &run->app->list, run->app->ui.theme);
    run->app->dirty = false;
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

static void give_input(RunLoop *run, const Input *input)
{
    App *app = run->app;
    Text text = {0};
    if (input->kind == INPUT_KEY && input->key == KEY_PASTE) {
        window_paste(&text);
        app_paste(app, text_chars(&text));
    } else if (input->kind == INPUT_DROP) {
        run->has_drop = run->navigation != NULL;
    } else if (run->navigation) {
        navigation_input(run->navigation, input);
    } else {
        app_input(app, input);
    }
    if (app_terminal_take_copied(app, &text)) window_copy(text_chars(&text));
    text_deinit(&text);
    if (app->wants_size) take_next_size(app, run->loop->window);
}

static void set_title(RunLoop *run)
{
    TraceRecord record;
    char title[160];
    uint64_t seq = run->app->model.state.title_seq;
    if (seq == run->title_seq) return;
    run->title_seq = seq;
    if (seq == 0) return;
    trace_get(run->app->source.trace, seq, &record);
    snprintf(title, sizeof(title), "%.*s - Slotscope", (int)record.u.TITLE.text.size,
             record.u.TITLE.text.chars);
    window_set_title(run->loop->window, title);
}

/* Returns how much of FRAME_MS is left since `begun`, but at least 1 ms. */
static int rest_of_frame(const RunLoop *run, uint64_t begun)
{
    uint64_t spent = window_milliseconds(run->loop->window) - begun;
    return spent < FRAME_MS ? (int)(FRAME_MS - spent) : 1;
}

/* Returns the wall time in this frame for simulating a walkthrough ahead of playback; 0 if a redraw is due. Slow
 * drawing increases it, so that the simulation still advances. */
static uint32_t spare_ms(const RunLoop *run)
{
    const App *app = run->app;
    if (app->dirty || !walkthrough_is_shown(app) || !walkthrough_has_work(app)) return 0;
    uint64_t share = (window_milliseconds(run->loop->window) - run->frame_at) * 2 / 3;
    uint32_t least = share < FRAME_MS ? (uint32_t)share : FRAME_MS;
    uint32_t rest = (uint32_t)rest_of_frame(run, run->frame_at);
    return rest > least ? rest : least;
}

/* Returns how long to wait for input; a negative value waits indefinitely. */
static int timeout_ms(const RunLoop *run, const Wall *wall)
{
    App *app = run->app;
    if (app->dirty || tabs_are_busy(app)) return 0;
    /* Do not wait, because the walkthrough uses the time between frames to simulate ahead. */
    if (walkthrough_is_shown(app) && walkthrough_has_work(app)) return 0;
    if (app->lesson.is_shown) return lesson_is_busy(app) ? rest_of_frame(run, run->frame_at) : -1;
    bool is_paused =
        app->branches ? app->branches->picture.ui.paused : app->ui.paused || app->ui.question_open;
    if (!is_paused) return rest_of_frame(run, wall->last);
    return branch_works(app) || tab_why_has_work(app) ? (int)FRAME_MS : -1;
}

/* Handles the queued input. Stops once the user asks to leave the run: later input belongs to the next screen. */
static void take_input(RunLoop *run, int timeout)
{
    Input input = {0};
    for (; loop_wait(run->loop, timeout, &input); timeout = 0) {
        give_input(run, &input);
        if (run->app->lesson.request != REQUEST_NOTHING || run->app->quit) break;
    }
}

static uint64_t milliseconds(void *window)
{
    return window_milliseconds(window);
}

static Destination next_destination(RunLoop *run)
{
    if (!run->navigation) return run->app->quit ? DESTINATION_QUIT : DESTINATION_SAME;
    Destination next = navigation_turn(run->navigation);
    if (next != DESTINATION_SAME || !run->has_drop) return next;
    return start_choose_file(run->navigation->start, window_dropped_file(run->loop->window));
}

Destination loop_run(Loop *loop, App *app, Start *start)
{
    Navigation navigation = start ? navigation_begin(start, app) : (Navigation){0};
    RunLoop run = {.loop = loop, .app = app, .navigation = start ? &navigation : NULL};
    Wall wall = {.milliseconds = milliseconds, .state = loop->window};
    bool has_reported = false;
    app->dirty = true;
    wall_start(&wall, app);
    Destination next = next_destination(&run);
    while (next == DESTINATION_SAME) {
        if (app->dirty) show(&run);
        set_title(&run);
        take_input(&run, timeout_ms(&run, &wall));
        wall.spare_ms = spare_ms(&run);
        play_turn(app, &wall);
        if (app->source.status == SCRIPT_FAILED && !has_reported) {
            loop_refuse(app->source.failure.text);
            has_reported = true;
        }
        next = next_destination(&run);
    }
    if (start) navigation_end(&navigation);
    return next;
}

int loop_serve(Loop *loop, App *app, const Options *options)
{
    RunLoop run = {.loop = loop, .app = app};
    Wall wall = {.milliseconds = milliseconds, .state = loop->window, .spare_ms = FRAME_MS / 2};
    Error err = {{0}};
    Gateway *gateway = serve_open(app, options, &err);
    if (!gateway) return loop_refuse(err.text);
    uint64_t drawing = 0; /* wall ms that drawing the last frame took */
    if (!options->wants_dashboard) walkthrough_open(app);
    wall_start(&wall, app);
    show(&run); /* draw once first, because handling input needs the layout */
    while (!app->quit) {
        uint32_t frame = 3 * drawing > FRAME_MS ? (uint32_t)(3 * drawing) : FRAME_MS;
        if (!serve_frame(app, gateway, frame, &err)) {
            loop_refuse(err.text);
            break;
        }
        take_input(&run, 0);
        uint64_t begun = window_milliseconds(loop->window);
        if (walkthrough_is_shown(app)) play_turn(app, &wall);
        else tab_why_turn(app, &wall);
        if (app->dirty || tabs_are_busy(app)) show(&run);
        drawing = window_milliseconds(loop->window) - begun;
    }
    bool is_saved = !options->record || file_write_trace(options->record, app->source.trace, &err);
    if (options->record && is_saved && recorded_credentials_exist(app->source.trace))
        report_credentials(options->record);
    gateway_destroy(gateway);
    return is_saved ? 0 : loop_refuse(err.text);
}
