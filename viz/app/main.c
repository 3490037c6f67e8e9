/* main.c -- slotscope-view: opens what the command line names, and shows it in a window
 * (viz/app/loop.h) or exports it (viz/app/render.h). */
#include "sim/world/query/recorded_credentials.h"
#include "viz/app/loop.h"
#include "viz/app/progress_file.h"
#include "viz/app/render.h"
#include "viz/app/serve.h"
#include "viz/screens/start/control/start.h"
#include "viz/app/warnings.h"
#include "viz/app/work_folder.h"
#include "viz/os/files.h"
#include "viz/os/program.h"
#include "viz/os/report.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STATUS_REFUSED 2

static int show_window(Shell *shell, const Options *options)
{
    return loop_run(shell, options) ? 0 : STATUS_REFUSED;
}

static int view_exam(Shell *shell, const Options *options)
{
    static ExamPlayer player;
    Error err = {{0}};
    if (!exam_open(&player.desk, options, &err)) return loop_refuse(err.text);
    warnings_print_exam(options, exam_seed(player.desk.session.exam));
    player.record = options->record;
    exam_push(&player, shell);
    int status = show_window(shell, options);
    shell_deinit(shell);
    if (options->record && !exam_write_record(&player.desk, options->record, &err))
        status = loop_refuse(err.text);
    exam_screen_close(&player.desk);
    return status;
}

static int view_served(Serving *serving, App *app, const Options *options)
{
    Error err = {{0}};
    if (!serve_open(serving, app, options, &err)) return loop_refuse(err.text);
    shell_push(app->shell, &serve_screen_kind, serving, NULL);
    run_open(app);
    int status = show_window(app->shell, options);
    shell_remove(app->shell, serving, NULL);
    if (options->record && !file_write_trace(options->record, app->source.trace, &err))
        status = loop_refuse(err.text);
    else if (options->record && recorded_credentials_exist(app->source.trace))
        report_credentials(options->record);
    return status;
}

static int view_run(App *app, const Options *options)
{
    Error err = {{0}};
    if (options->has_fork || (options->wants_moment && lesson_is_available(app))) run_open(app);
    else if (!options->has_beat) app_present(app, 0);
    if (options->has_from && app->source.file) warnings_show_time(app, "--from", options->from);
    if (options->has_from) run_reach(app, options->from);
    app->run.may_be_lesson &= !options->wants_moment;
    if (options->has_fork && !branch_open(app, &options->fork, options->until, &err))
        return loop_refuse(err.text);
    return show_window(app->shell, options);
}

static bool show_step(App *app, const Options *options, Error *err)
{
    run_complete(app);
    uint32_t count = app->run.screen.steps.count;
    if (options->beat != CLI_END_CARD && options->last_beat > count) {
        if (!render_check_script(app, SIM_TIME_MAX, err)) return false;
        cli_describe_missing_beat(options->file, options->last_beat, count, err);
        return false;
    }
    if (!options->render) run_go_to(app, options->beat - 1, true);
    return true;
}

static bool show_beat(App *app, const Options *options, Error *err)
{
    const LessonScreen *screen = &app->lesson.screen;
    if (!lesson_show(app, options->beat > 0 ? options->beat - 1 : 0)) {
        run_open(app);
        return show_step(app, options, err);
    }
    if (options->beat_time != SIM_TIME_NEVER)
        return error_set(err, "--beat: %s is a lesson; give the number of a beat, or use --at",
                         options->file);
    if (options->last_beat > options->beat) lesson_complete(app);
    if (options->beat == CLI_END_CARD ||
        (options->last_beat <= screen->beats.count && screen->beats.count > 0))
        return true;
    if (screen->failure) return error_set(err, "%s", screen->failure);
    cli_describe_missing_beat(options->file, options->last_beat, screen->beats.count, err);
    return false;
}

/* Without a choice of beats or times, a lesson is exported in lesson mode, and any other run step by step. */
static int render_run(App *app, const Options *options)
{
    if (!options->has_beat && (options->wants_moment || !lesson_show(app, 0))) run_open(app);
    if (options->has_fork) return render_futures(app, options);
    return options->pictures.format >= RENDER_MP4 ? render_film(app, options)
                                                  : render_slides(app, options);
}

static void read_stored_state(Options *options)
{
    progress_file_path(getenv("XDG_STATE_HOME"), getenv("HOME"), &options->progress_path);
    if (!options->line->values[OPTION_THEME].given)
        options->app.theme = (ThemeName)progress_file_read_choice(
            text_chars(&options->progress_path), CHOICE_THEME, THEME_COUNT - 1);
}

/* Opens the run that the command line names. In a window, the start screen lies below it, unless clients are served. */
static int open_run(Options *options, Start *start)
{
    Error err = {{0}};
    Serving serving = {0};
    if (options->port > 0 && !serve_prepare(&serving, options, &err)) return loop_refuse(err.text);
    bool shows_times = options->pictures.times && !options->has_fork;
    options->app.source.reads_lazily = (!options->render || shows_times) && !options->has_beat;
    App *app = app_create(options->file, &options->app, &err);
    if (!app) {
        serve_close(&serving);
        return loop_refuse(err.text);
    }
    if (!options->render || options->has_fork) app->log = stdout;
    LearnerStore store = work_folder_store(&options->progress_path);
    if (start && !options->has_fork) learner_attach(app, &store);
    if (start) start_adopt_run(start, app);
    if (app->source.file) warnings_print_trace(options, options->file);
    int status = options->has_beat && !show_beat(app, options, &err) ? loop_refuse(err.text)
                 : options->render                                   ? render_run(app, options)
                 : options->port > 0 ? view_served(&serving, app, options)
                                     : view_run(app, options);
    int graded = serve_close(&serving);
    if (status == 0) status = graded;
    if (start && start->run != app) return status; /* the user has left this run */
    if (!options->render && app->source.status == SCRIPT_FAILED) status = STATUS_REFUSED;
    if (status == 0) warnings_print_app(options, app);
    if (!start) app_destroy(&app);
    return status;
}

static int view(Options *options)
{
    static Start start;
    static Shell shell;
    Error err = {{0}};
    int status;
    read_stored_state(options);
    shell.theme = options->app.theme;
    shell.enlargement = options->app.enlargement;
    shell.hides_messages =
        progress_file_read_choice(text_chars(&options->progress_path), CHOICE_HIDES_MESSAGES, 1);
    options->app.shell = &shell;
    if (!options->exam && options->port == 0)
        start_init(&start, &shell, options->app.source.seed, text_chars(&options->progress_path));
    start.is_seed_given = !options->app.source.is_default_seed;
    start.log = stdout;
    if (options->exam) {
        status = view_exam(&shell, options);
    } else if (options->is_course) {
        status = start_choose_course(&start, options->file)
                     ? show_window(&shell, options)
                     : loop_refuse(start.screen.message.text);
    } else if (options->file && !overview_is_folder(options->file)) {
        status = open_run(options, options->port == 0 ? &start : NULL);
    } else {
        if (options->file) text_append(&start.path, "%s", options->file);
        bool is_open = !options->file || start_open_folder(&start, &err);
        status = is_open ? show_window(&shell, options) : loop_refuse(err.text);
    }
    shell_deinit(&shell);
    return status;
}

static int run(Options *options)
{
    warnings_print_options(options);
    if (options->plot) return plot_pictures(options);
    if (!options->render) return view(options);
    if (options->exam) return render_exam(options);
    if (options->is_course) return render_course(options);
    return overview_is_folder(options->file) ? render_overview(options) : open_run(options, NULL);
}

static int print_version(int argc)
{
    if (argc > 2) return loop_refuse("--version takes no arguments");
    program_print_version("slotscope-view");
    return 0;
}

int main(int argc, char **argv)
{
    CommandLine line;
    Options options = {0};
    Error err = {{0}};
    int status = 0;
    if (argc > 1 && strcmp(argv[1], "--version") == 0) return print_version(argc);
    program_reserve_standard_streams();
    signal(SIGXFSZ, SIG_IGN); /* the write fails instead, and the temporary file is removed */
    if (!options_parse(argc, argv, &line, &options, &err)) status = loop_refuse(err.text);
    else if (line.wants_help) cli_print_help(line.command);
    else status = run(&options);
    text_deinit(&options.progress_path);
    command_line_deinit(&line);
    return status;
}
