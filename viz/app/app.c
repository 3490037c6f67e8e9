/* app.c -- opening a run, one frame of it, messages. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/screens/run/control/next_step.h"
#include "viz/screens/run/control/requests.h"
#include "viz/screens/run/control/lab.h"
#include "viz/app/learner.h"
#include "viz/screens/run/control/terminal.h"
#include "viz/course/course.h"
#include "viz/scene/markup.h"
#include "viz/scene/real.h"
#include "viz/ui/pasted.h"
#include "viz/screens/run/control/end_trials.h"

#include <math.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#define FULL_WIDTH   1600 /* logical px from which the full form is shown */
#define FULL_HEIGHT  900
#define USUAL_WIDTH  1920 /* the size that the full form is drawn for */
#define USUAL_HEIGHT 1080
#define SMALL_WIDTH  853 /* the small form is drawn for this many logical px */
#define SMALL_HEIGHT 480
#define HEAVY_HOSTS  120 /* with more, simulating needs most of the wall time */

void app_message(App *app, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    vsnprintf(app->ui.message, sizeof(app->ui.message), format, args);
    va_end(args);
    Text escaped = {0};
    markup_escape(app->ui.message, &escaped);
    run_notify(app, "%s", text_chars(&escaped));
    text_deinit(&escaped);
}

bool app_paste_line(App *app, EditLine *line, const char *text)
{
    Text plain = {0};
    pasted_normalize(text, &plain);
    bool has_lines = strchr(text_chars(&plain), '\n') != NULL,
         fits = line->size + plain.size < EDIT_SIZE;
    if (has_lines) app_message(app, "Nothing was pasted: paste one line at a time.");
    else if (!fits) app_message(app, "Nothing was pasted: the line is too long.");
    else edit_insert(line, text_chars(&plain));
    text_deinit(&plain);
    return fits && !has_lines;
}

bool app_edit_line(App *app, EditLine *line, const Input *input)
{
    EditOp op;
    if (input->kind != INPUT_TEXT && input->kind != INPUT_KEY) return false;
    if (input->kind == INPUT_TEXT) edit_insert(line, input->text);
    else if (input->key == KEY_PASTE) app_paste_line(app, line, input->pasted);
    else if (keys_edit_op(input, &op)) edit_do(line, op);
    else return input->key >= KEY_TAB && input->key < KEY_F1;
    return true;
}

void app_select(App *app, HostId host)
{
    if (host != app->ui.selected) app->ui.dock_first = 0;
    app->ui.selected = host;
    app->ui.chosen_message = 0;
    app->dirty = true;
}

HostId app_find_host(const App *app, const char *name)
{
    for (uint32_t i = 0; i < app->model.state.hosts.count; i++) {
        if (strcmp(app->model.state.hosts.items[i].name, name) == 0) return (HostId)i;
    }
    return HOST_NONE;
}

float app_natural_scale(int width, int height)
{
    bool is_full = width >= FULL_WIDTH && height >= FULL_HEIGHT;
    float by_width = (float)width / (is_full ? USUAL_WIDTH : SMALL_WIDTH);
    float by_height = (float)height / (is_full ? USUAL_HEIGHT : SMALL_HEIGHT);
    float scale = by_width < by_height ? by_width : by_height;
    if (is_full) scale = floorf(2 * scale) / 2; /* steps in which lines stay sharp */
    else if (scale > 1.5f) scale = 1.5f;
    return scale < 1 ? 1 : scale;
}

void app_resize(App *app, int width, int height, float scale)
{
    app->shell->window = (Rect){0, 0, (float)width / scale, (float)height / scale};
    app->shell->scale = scale;
    app->ui.width = app->shell->window.w;
    app->ui.height = app->shell->window.h;
    app->dirty = true;
}

void app_start(App *app, const AppOptions *options)
{
    UiState *ui = &app->ui;
    app->shell = options->shell ? options->shell : &app->own_shell;
    app->own_shell.theme = options->theme;
    app->own_shell.enlargement = options->enlargement;
    app->own_shell.scale = 1;
    model_init(&app->model, app->source.trace);
    app_terminal_create(app);
    learner_create(app);
    ui->selected = ui->hovered = HOST_NONE;
    ui->hovered_slot = -1;
    ui->mouse_gone = true;
    ui->theme = app->shell->theme;
    ui->lens = options->lens;
    ui->tabs = &app->tabs.ui;
    app->run.screen.surface = &app->lesson.screen.surface;
    app->lesson.screen.surface.enlargement = app->shell->enlargement;
    app->run.screen.source = &app->lesson.screen.source;
    app->run.screen.ui = ui;
    if (options->has_tab || options->select || options->as)
        run_show_panel(app, options->has_tab ? options->tab : DOCK_INSPECTOR);
    app->lesson.screen.course.number = course_number(trace_header(app->source.trace)->scenario);
    app->want_select = options->select;
    app->want_as = options->as;
    app->metrics = draw_metrics_plain();
    if (app->source.file && options->source.reads_lazily) app->index.limit = SOURCE_FIRST_RECORDS;
    if (!run_has_long_start(app)) play_jump(app, 0);
    else run_index_update(&app->index, app->source.trace);
}

bool app_open(App *app, const char *path, const AppOptions *options, Error *err)
{
    memset(app, 0, sizeof(*app));
    if (!source_open(&app->source, path, &options->source, err)) {
        source_close(&app->source);
        return false;
    }
    app_start(app, options);
    return true;
}

void app_close(App *app)
{
    if (app->branches) branch_close(app);
    menu_close(app);
    learner_finish(app);
    lesson_pause_end(app);
    lab_close(app);
    shell_remove(app->shell, app, NULL);
    shell_deinit(&app->own_shell);
    source_close(&app->pause.replay);
    run_close(app);
    menu_deinit(&app->menu);
    try_branches_close(&app->lesson.turn.branches);
    lesson_screen_deinit(&app->lesson.screen);
    array_deinit(NULL, &app->lesson.assigned);
    model_deinit(&app->model);
    run_index_deinit(&app->index);
    draw_deinit(&app->list);
    array_deinit(NULL, &app->answers);
    array_deinit(NULL, &app->tallies);
    app_terminal_destroy(app);
    learner_destroy(app);
    tabs_forget_run(app);
    source_close(&app->source);
}

App *app_create(const char *path, const AppOptions *options, Error *err)
{
    App *app = mem_alloc(NULL, sizeof(*app));
    if (app_open(app, path, options, err)) return app;
    mem_free(NULL, app, sizeof(*app));
    return NULL;
}

void app_destroy(App **app)
{
    if (!*app) return;
    app_close(*app);
    mem_free(NULL, *app, sizeof(**app));
    *app = NULL;
}

void app_replace(App *app, const Source *source)
{
    AppOptions start = {source->options, app->shell == &app->own_shell ? NULL : app->shell,
                        .theme = app->shell->theme, .enlargement = app->shell->enlargement};
    CoursePlace course = app->lesson.screen.course;
    Shell shell = *app->shell;
    FILE *log = app->log;
    app_close(app);
    memset(app, 0, sizeof(*app));
    app->source = *source;
    app->log = log;
    app_start(app, &start);
    app->lesson.screen.course = course;
    app->shell->window = shell.window;
    app->shell->scale = shell.scale;
}

bool app_reopen(App *app, const SourceOptions *options)
{
    const Source *old = &app->source;
    Source source = {0};
    Error err = {{0}};
    if (!source_open_script(&source, old->name, old->text, old->text_size, options, &err)) {
        source_close(&source);
        app_message(app, "%s", err.text);
        return false;
    }
    LearnerStore store = learner_store(app);
    app_replace(app, &source);
    if (store.save) learner_attach(app, &store);
    app_present(app, 0);
    return true;
}

/* --- screens --- */

void app_present(App *app, uint32_t beat)
{
    if (lesson_show(app, beat)) return;
    run_open(app);
    app->run.may_be_lesson = true;
    free_play_open(app);
}

void app_show(App *app, const ScreenKind *kind)
{
    shell_remove(app->shell, app, NULL);
    if (kind == &run_screen_kind && lesson_is_available(app))
        shell_push(app->shell, &lesson_screen_kind, app, &app->dirty);
    shell_push(app->shell, kind, app, &app->dirty);
    app->run.screen.lab = kind == &lab_screen_kind ? &app->lab->screen : NULL;
    app->run.gesture = GESTURE_NONE;
    app->ui.hovered = HOST_NONE;
}

bool app_shows(const App *app, const ScreenKind *kind)
{
    Screen shown = shell_shown(app->shell);
    return shown.self == app && shown.kind == kind;
}

bool app_is_covered(const App *app)
{
    const Shell *shell = app->shell;
    return shell->is_blank || shell->shows_keys ||
           (shell->stack.count > 0 && shell_top(shell).kind->is_overlay);
}

int app_work(void *self, Shell *shell)
{
    App *app = self;
    /* An App can have several screens on the stack, and must advance only once. */
    if (shell_shown(shell).self != app || app->worked == shell->pass) return SHELL_IDLE;
    app->worked = shell->pass;
    play_turn(app, &shell->wall);
    app_terminal_take_copied(app, &shell->copied);
    if (app->source.status == SCRIPT_FAILED && !app->has_reported)
        shell->problem = app->source.failure;
    app->has_reported |= app->source.status == SCRIPT_FAILED;
    shell->is_heavy = run_is_shown(app) && app->model.hosts.count > HEAVY_HOSTS;
    if (!play_is_busy(app)) return SHELL_IDLE;
    return tabs_are_busy(app) || end_trials_have_work(app) || requests_have_work(app) ||
                   (run_is_shown(app) && !lab_is_shown(app) && run_has_work(app))
               ? 0
               : FRAME_MS;
}

const Diagram *app_still(const App *app)
{
    return run_is_shown(app) ? &app->run.screen.figure.still
                             : lesson_screen_still(&app->lesson.screen);
}

void app_input(App *app, const Input *input)
{
    shell_input(app->shell, input);
}

/* --- frames --- */

/* Nodes named on the command line are chosen as soon as they exist. */
static void obey_names(App *app)
{
    HostId host = app->want_select ? app_find_host(app, app->want_select) : HOST_NONE;
    if (host != HOST_NONE) {
        app->ui.selected = host;
        app->want_select = NULL;
    }
    host = app->want_as ? app_find_host(app, app->want_as) : HOST_NONE;
    if (host != HOST_NONE) {
        app->ui.selected = host;
        app->ui.lens = LENS_NODE;
        app->want_as = NULL;
    }
}

static void request_title(App *app)
{
    TraceRecord record;
    uint64_t seq = app->model.state.title_seq;
    if (seq == app->title_seq || seq == 0) return;
    app->title_seq = seq;
    trace_get(app->source.trace, seq, &record);
    text_clear(&app->shell->title);
    text_append(&app->shell->title, "%.*s - Slotscope", (int)record.u.TITLE.text.size,
                record.u.TITLE.text.chars);
}

/* Keeps the selection, and the view of the selected host, valid at the moment that is shown. */
static void follow_selection(App *app)
{
    UiState *ui = &app->ui;
    if (!run_is_shown(app) || app->run.pending.action || app->run.screen.is_loading) return;
    obey_names(app);
    if (ui->lens == LENS_NODE && ui->selected == HOST_NONE && !app->want_select &&
        app->model.hosts.count > 0)
        ui->selected = 0;
    if (ui->selected >= app->model.hosts.count && !real_is_program(ui->selected))
        ui->selected = HOST_NONE;
    model_look_at(&app->model,
                  ui->selected != HOST_NONE ? ui->selected : app->run.screen.figure.subject);
}

static void report_failed_copy(App *app)
{
    if (!app->shell->has_copy_failed) return;
    app->shell->has_copy_failed = false;
    text_clear(&app->run.screen.script.notice);
    app_message(app, "Nothing was copied: the clipboard is not available.");
}

void app_begin_frame(App *app)
{
    UiState *ui = &app->ui;
    const Shell *shell = app->shell;
    LessonScreen *lesson = &app->lesson.screen;
    if (app->metrics.state != shell->metrics.state || ui->theme != shell->theme)
        lesson->is_planned = false;
    app->metrics = shell->metrics;
    ui->theme = lesson->source.theme = shell->theme;
    ui->width = shell->window.w;
    ui->height = shell->window.h;
    ui->scale = shell->scale;
    ui->index = &app->index;
    ui->bus = source_bus_log(&app->source);
    ui->known_to = source_end(&app->source);
    follow_selection(app);
    report_failed_copy(app);
    learner_update(app);
    request_title(app);
    draw_clear(&app->list);
}

void app_frame(App *app, const TextMetrics *metrics)
{
    app->shell->metrics = *metrics;
    shell_frame(app->shell);
}
