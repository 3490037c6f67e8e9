/* loop.c -- the window and its event loop; see loop.h. */
#include "viz/app/loop.h"

#include "viz/app/progress_file.h"
#include "viz/os/report.h"
#include "viz/sdl/window.h"

#include <math.h>
#include <stdlib.h>

/* While nothing but time passes, drawing takes at most one part in DRAW_SHARE of the wall time, and simulating gets the
 * rest. A slow frame is followed by the next after FRAME_MS_MAX at the latest. */
#define DRAW_SHARE   3U
#define FRAME_MS_MAX 200U
#define REST_MS 3000U /* in full screen, the buttons fade when the pointer has rested this long */
#define FADE_MS 400.0F

typedef struct Loop {
    Shell *shell;
    const Options *options;
    Window *window;
    Painter *painter;
    ThemeName theme;     /* the theme of the last frame; a change is saved to disk */
    bool hides_messages; /* likewise */
    float scale;         /* the UI scale of the screens that have no desk_size */
    uint64_t frame_at;   /* wall ms at which the last frame began */
    uint32_t interval;   /* the wall ms from that frame to the next one */
    uint64_t pointed_at; /* wall ms at which the pointer was last used */
} Loop;

/* A program started from the desktop has no terminal, so its desktop file sets SLOTSCOPE_DIALOG to get a dialog. */
int loop_refuse(const char *sentence)
{
    if (getenv("SLOTSCOPE_DIALOG")) window_tell("Slotscope", sentence);
    report_error("slotscope-view", sentence);
    return 2;
}

static bool open_window(Loop *loop)
{
    const Options *options = loop->options;
    Error err = {{0}};
    float scale = options->scale > 0 ? options->scale : 1;
    int width = (int)((float)options->width / scale);
    int height = (int)((float)options->height / scale);
    loop->window = window_create("Slotscope", width, height, scale, &err);
    if (loop->window) {
        window_desktop_size(loop->window, &width, &height);
        loop->scale = options->scale > 0 ? options->scale : app_natural_scale(width, height);
        window_size(loop->window, &width, &height, &scale);
        loop->painter = painter_create(width, height, scale);
    }
    if (!loop->painter) loop_refuse(err.text);
    return loop->painter != NULL;
}

/* A screen that is read from close by defaults to scale 1, and is scaled down to fit a small window. */
static void fit_window(Loop *loop)
{
    Shell *shell = loop->shell;
    Point least = shell_shown(shell).kind->desk_size;
    int width, height;
    float present = window_desktop_size(loop->window, &width, &height), scale = loop->scale;
    if (least.x > 0)
        scale = fminf(loop->options->scale > 0 ? loop->options->scale : 1,
                      fmaxf(fminf((float)width / least.x, (float)height / least.y), 0.5F));
    if (scale != present) window_set_scale(loop->window, scale);
    window_size(loop->window, &width, &height, &shell->scale);
    painter_resize(loop->painter, width, height, shell->scale);
    shell->window = (Rect){0, 0, (float)width / shell->scale, (float)height / shell->scale};
}

static void save_choices(Loop *loop)
{
    const Shell *shell = loop->shell;
    const char *path = text_chars(&loop->options->progress_path);
    if (shell->theme != loop->theme) progress_file_write_choice(path, CHOICE_THEME, shell->theme);
    if (shell->hides_messages != loop->hides_messages)
        progress_file_write_choice(path, CHOICE_HIDES_MESSAGES, shell->hides_messages);
    loop->theme = shell->theme;
    loop->hides_messages = shell->hides_messages;
}

static void show(Loop *loop)
{
    Shell *shell = loop->shell;
    loop->frame_at = window_milliseconds(loop->window);
    if (shell->drawn.list && window_is_minimized(loop->window)) return;
    fit_window(loop);
    const DrawList *list = shell_frame(shell);
    save_choices(loop);
    painter_paint(loop->painter, list, theme_get(shell->theme)->stage);
    window_present(loop->window, loop->painter);
    window_set_caret(loop->window, list->caret);
    uint64_t interval =
        (window_milliseconds(loop->window) - loop->frame_at) * (shell->is_heavy ? DRAW_SHARE : 1);
    loop->interval = interval < FRAME_MS       ? FRAME_MS
                     : interval > FRAME_MS_MAX ? FRAME_MS_MAX
                                               : (uint32_t)interval;
}

static int rest_of_frame(const Loop *loop)
{
    uint64_t spent = window_milliseconds(loop->window) - loop->frame_at;
    return spent < loop->interval ? (int)(loop->interval - spent) : 0;
}

static void obey_requests(Loop *loop)
{
    Shell *shell = loop->shell;
    if (shell->copied.size > 0) shell->has_copy_failed = !window_copy(text_chars(&shell->copied));
    if (shell->title.size > 0) window_set_title(loop->window, text_chars(&shell->title));
    if (shell->opened.size > 0) window_open_file(text_chars(&shell->opened));
    if (shell->wants_full_screen)
        window_set_fullscreen(loop->window, !window_is_fullscreen(loop->window));
    if (shell->problem.text[0]) loop_refuse(shell->problem.text);
    shell->is_dirty |= shell->copied.size > 0;
    text_clear(&shell->copied);
    text_clear(&shell->title);
    text_clear(&shell->opened);
    shell->wants_full_screen = false;
    shell->problem = (Error){{0}};
}

static void give_input(Loop *loop, Input *input)
{
    Shell *shell = loop->shell;
    Text pasted = {0};
    uint64_t begun = window_milliseconds(loop->window);
    if (input->kind == INPUT_KEY && input->key == KEY_PASTE) window_paste(&pasted);
    input->pasted =
        input->kind == INPUT_DROP ? window_dropped_file(loop->window) : text_chars(&pasted);
    if (input->kind >= INPUT_MOUSE_MOVE && input->kind <= INPUT_MOUSE_UP) loop->pointed_at = begun;
    shell_input(shell, input);
    if (shell->reply_ms > 0)
        window_pause(shell->reply_ms -
                     (uint32_t)(window_milliseconds(loop->window) - begun) % shell->reply_ms);
    shell->reply_ms = 0;
    text_deinit(&pasted);
}

/* Handles the queued input. A click needs the frame of the input before it, so that one ends the batch. */
static void take_input(Loop *loop, int timeout)
{
    Input input;
    for (; !loop->shell->wants_quit && window_wait(loop->window, timeout, &input); timeout = 0) {
        give_input(loop, &input);
        if (input.kind == INPUT_MOUSE_UP || !loop->shell->drawn.list) break;
    }
}

/* Returns `due`, or less if the buttons must fade sooner. */
static int fade_buttons(Loop *loop, int due)
{
    uint64_t now = window_milliseconds(loop->window);
    bool is_full = window_is_fullscreen(loop->window);
    if (!is_full) loop->pointed_at = now;
    float left = (float)REST_MS - (float)(now - loop->pointed_at);
    float fading = fminf(fmaxf(-left / FADE_MS, 0), 1);
    loop->shell->is_dirty |= fading != loop->shell->fading;
    loop->shell->fading = fading;
    int next = (int)fmaxf(left, FRAME_MS);
    return is_full && fading < 1 && (due == SHELL_IDLE || next < due) ? next : due;
}

static uint64_t milliseconds(void *window)
{
    return window_milliseconds(window);
}

bool loop_run(Shell *shell, const Options *options)
{
    Loop loop = {.shell = shell,
                 .options = options,
                 .theme = shell->theme,
                 .hides_messages = shell->hides_messages};
    bool is_open = open_window(&loop);
    shell->wall = (Wall){.milliseconds = milliseconds, .state = loop.window, .stood = true};
    shell->has_buttons = true;
    if (is_open) shell->metrics = painter_metrics(loop.painter);
    while (is_open && !shell->wants_quit) {
        if (shell_is_dirty(shell)) show(&loop);
        shell->wall.spare_ms = (uint32_t)rest_of_frame(&loop);
        int due = shell_work(shell);
        obey_requests(&loop);
        due = fade_buttons(&loop, due);
        if (shell_is_dirty(shell) || due == FRAME_MS) due = due == 0 ? 0 : rest_of_frame(&loop);
        take_input(&loop, due);
    }
    shell->metrics = draw_metrics_plain();
    painter_destroy(loop.painter);
    window_destroy(loop.window);
    return is_open;
}
