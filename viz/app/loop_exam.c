/* loop_exam.c -- the exam in the window; see loop.h. */
#include "viz/app/loop.h"

#include "viz/app/exam.h"
#include "viz/screens/exam/facts.h"

#include <math.h>

/* The exam has no small layout, so it is scaled down to fit a small window. */
static void fit_window(Window *window, float chosen)
{
    int width, height;
    window_desktop_size(window, &width, &height);
    float fits =
        fminf((float)width / EXAM_SCREEN_WIDTH_MIN, (float)height / EXAM_SCREEN_HEIGHT_MIN);
    window_set_scale(window, fminf(chosen, fmaxf(fits, 0.5f)));
}

static void show(Loop *loop, ExamScreen *desk, const Options *options, Exits *exits)
{
    /* Default to scale 1. Lessons grow with the display, for projectors, but a student sits close to the exam. */
    fit_window(loop->window, options->scale > 0 ? options->scale : 1);
    Rect window = loop_begin_frame(loop);
    exam_screen_resize(desk, window.w, window.h);
    exam_screen_frame(desk, &loop->metrics);
    loop_present_with_exit(loop, &desk->list, desk->theme, exits);
}

static void give_input(Loop *loop, ExamScreen *desk, const Options *options, const Input *input)
{
    Error err = {{0}};
    uint32_t recorded = desk->record.size;
    uint64_t begun = window_milliseconds(loop->window);
    if (input->kind == INPUT_KEY && input->key == KEY_PASTE) {
        Text text = {0};
        window_paste(&text);
        exam_screen_paste(desk, text_chars(&text));
        text_deinit(&text);
    } else {
        exam_input(desk, input);
    }
    if (desk->record.size == recorded) return;
    uint64_t took = window_milliseconds(loop->window) - begun;
    window_pause((uint32_t)(EXAM_REPLY_MS - took % EXAM_REPLY_MS));
    if (options->record && !exam_write_record(desk, options->record, &err)) loop_refuse(err.text);
}

static void replay(Loop *loop, ExamScreen *desk)
{
    static App app;
    desk->wants_replay = false;
    if (!exam_open_replay(desk, &app, &desk->message)) return;
    loop_run(loop, &app, NULL);
    app_close(&app);
    desk->dirty = true;
}

Destination loop_exam(Loop *loop, ExamScreen *desk, const Options *options, Exits *exits)
{
    Input input = {0};
    show(loop, desk, options, exits);
    while (loop_wait(loop, -1, &input) && !loop->is_closed) {
        bool is_escape = input.kind == INPUT_KEY && input.key == KEY_ESCAPE;
        if (loop_takes_exit(exits, &input) || (exits && is_escape && !desk->types &&
                                               !desk->types_name && !desk->asks && !desk->letter))
            return DESTINATION_START;
        give_input(loop, desk, options, &input);
        if (desk->wants_replay) replay(loop, desk);
        if (loop->is_closed) break;
        if (desk->dirty) show(loop, desk, options, exits);
    }
    exam_input(desk, &(Input){.kind = INPUT_QUIT});
    return DESTINATION_QUIT;
}
