/* loop.c -- what the loops of all screens share; see loop.h. */
#include "viz/app/loop.h"

#include "viz/app/progress_file.h"
#include "viz/draw/transform.h"
#include "viz/os/report.h"

#include <stdlib.h>

#define HEADER_HEIGHT 56.0f /* px; of the exam, sweep, drill and odds screens */

/* A program started from the desktop has no terminal, so its desktop file sets SLOTSCOPE_DIALOG to get a dialog. */
int loop_refuse(const char *sentence)
{
    if (getenv("SLOTSCOPE_DIALOG")) window_tell("Slotscope", sentence);
    report_error("slotscope-view", sentence);
    return 2;
}

bool loop_open(Loop *loop, const Options *options)
{
    Error err = {{0}};
    float scale = options->scale > 0 ? options->scale : 1;
    int width = (int)((float)options->width / scale);
    int height = (int)((float)options->height / scale);
    *loop = (Loop){.window = window_create("Slotscope", width, height, scale, &err)};
    if (loop->window) {
        window_desktop_size(loop->window, &width, &height);
        if (options->scale <= 0) window_set_scale(loop->window, app_natural_scale(width, height));
        window_size(loop->window, &width, &height, &scale);
        loop->painter = painter_create(width, height, scale, &err);
    }
    if (!loop->painter) {
        loop_close(loop);
        loop_refuse(err.text);
        return false;
    }
    loop->metrics = painter_metrics(loop->painter);
    loop->progress_path = text_chars(&options->progress_path);
    loop->theme = options->app.theme;
    return true;
}

void loop_close(Loop *loop)
{
    painter_destroy(loop->painter);
    window_destroy(loop->window);
}

bool loop_wait(Loop *loop, int timeout_ms, Input *input)
{
    if (!window_wait(loop->window, timeout_ms, input)) return false;
    if (input->kind == INPUT_QUIT) loop->is_closed = true;
    if (input->kind == INPUT_KEY && (input->key == KEY_F11 || input->key == KEY_F5))
        window_set_fullscreen(loop->window, !window_is_fullscreen(loop->window));
    return true;
}

Rect loop_begin_frame(Loop *loop)
{
    int width, height;
    float scale;
    window_size(loop->window, &width, &height, &scale);
    painter_resize(loop->painter, width, height, scale);
    return (Rect){0, 0, (float)width / scale, (float)height / scale};
}

void loop_present(Loop *loop, const DrawList *list, ThemeName theme)
{
    if (theme != loop->theme) progress_file_write_theme(loop->progress_path, theme);
    loop->theme = theme;
    if (window_is_minimized(loop->window)) return;
    painter_paint(loop->painter, list, theme_get(theme)->stage);
    window_present(loop->window, loop->painter);
    window_set_caret(loop->window, list->caret);
}

void loop_present_with_exit(Loop *loop, const DrawList *list, ThemeName theme, Exits *exits)
{
    DrawList both = {.caret = list->caret};
    if (exits) {
        draw_copy(&both, list, 0, list->items.count, TRANSFORM_NONE, 1);
        exits_begin(exits, theme, &loop->metrics);
        exits_add_back(exits, &both, (Rect){0, 0, EXITS_MARGIN, HEADER_HEIGHT});
    }
    loop_present(loop, exits ? &both : list, theme);
    draw_deinit(&both);
}

bool loop_takes_exit(const Exits *exits, const Input *input)
{
    return exits && input->kind == INPUT_MOUSE_UP && exits_at(exits, input->at) == EXIT_TO_START;
}
