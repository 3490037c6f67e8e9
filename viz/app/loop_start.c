/* loop_start.c -- the start screen in the window, and the screens that it opens; see loop.h. */
#include "viz/app/loop.h"

#include "viz/app/hand_in_form.h"

typedef struct StartLoop {
    Loop *loop;
    const Options *options;
    Start start;
    Exits exits;
    ExamScreen exam; /* stays open, so that leaving the exam loses nothing */
    bool has_exam;
    uint64_t exam_count; /* the number of finished exams */
    bool is_still;       /* the "reduced motion" setting, kept from one lesson to the next */
} StartLoop;

static void paste_name(HandInForm *form)
{
    Text text = {0};
    window_paste(&text);
    if (form->has_focus) hand_in_form_insert(form, text_chars(&text));
    text_deinit(&text);
}

static Destination show_start(StartLoop *self)
{
    Loop *loop = self->loop;
    Start *start = &self->start;
    Destination next = DESTINATION_SAME;
    window_set_title(loop->window, "Slotscope");
    start->dirty = true;
    while (next == DESTINATION_SAME || next == DESTINATION_START) {
        Input input = {0};
        if (start->dirty) {
            Rect window = loop_begin_frame(loop);
            start_frame(start, window.w, window.h, &loop->metrics);
            loop_present(loop, &start->list, start->screen.theme);
        }
        loop_wait(loop, -1, &input);
        if (input.kind == INPUT_KEY && input.key == KEY_PASTE)
            paste_name(start_screen_form(&start->screen));
        next = input.kind == INPUT_DROP
                   ? start_choose_file(start, window_dropped_file(loop->window))
                   : start_input(start, &input);
    }
    return next;
}

static Destination play(StartLoop *self, App *app)
{
    app->log = stdout;
    app->lesson.is_still = self->is_still;
    Destination next = loop_run(self->loop, app, &self->start);
    self->is_still = app->lesson.is_still;
    return next;
}

static Destination show_run(StartLoop *self)
{
    static App app;
    if (!start_open_run(&self->start, &app)) return DESTINATION_START;
    Destination next = play(self, &app);
    app_close(&app);
    return next;
}

static Destination show_folder(StartLoop *self)
{
    static Overview overview;
    Start *start = &self->start;
    Error err = {{0}};
    if (!overview_open(&overview, text_chars(&start->path), start->screen.theme, &err))
        return start_refuse(start, &err);
    Destination next = loop_overview(self->loop, &overview, &self->exits);
    start->screen.theme = overview_theme(&overview);
    overview_close(&overview);
    return next;
}

/* Opens or resumes the exam. After each finished exam, the seed of the next one is higher by 1. */
static Destination show_exam(StartLoop *self)
{
    Start *start = &self->start;
    Window *window = self->loop->window;
    int width, height;
    if (!self->has_exam &&
        !exam_screen_open(&self->exam, start->seed + self->exam_count, &start->screen.message))
        return DESTINATION_START;
    float scale = window_desktop_size(window, &width, &height);
    self->exam.theme = start->screen.theme;
    Destination next = loop_exam(self->loop, &self->exam, self->options, &self->exits);
    start->screen.theme = self->exam.theme;
    window_set_scale(window, scale);
    self->has_exam = !exam_is_over(self->exam.session.exam);
    if (!self->has_exam) {
        exam_screen_close(&self->exam);
        self->exam_count++;
    }
    return next;
}

void loop_course(Loop *loop, const Options *options, App *first)
{
    static StartLoop self;
    self = (StartLoop){.loop = loop, .options = options};
    start_init(&self.start, options->app.source.seed, options->app.theme, loop->progress_path);
    Destination next = first ? play(&self, first) : DESTINATION_START;
    while (next != DESTINATION_QUIT && !loop->is_closed) {
        next = next == DESTINATION_RUN      ? show_run(&self)
               : next == DESTINATION_FOLDER ? show_folder(&self)
               : next == DESTINATION_EXAM   ? show_exam(&self)
                                            : show_start(&self);
    }
    if (self.has_exam) exam_screen_close(&self.exam);
    exits_deinit(&self.exits);
    start_deinit(&self.start);
}
