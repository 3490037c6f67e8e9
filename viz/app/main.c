/* main.c -- slotscope-view: opens what the command line names, and shows it in a window
 * (viz/app/loop.h) or exports it (viz/app/render.h). */
#include "viz/app/exam.h"
#include "viz/app/loop.h"
#include "viz/app/progress_file.h"
#include "viz/app/render.h"
#include "viz/app/serve.h"
#include "viz/app/warnings.h"
#include "viz/app/work_folder.h"
#include "viz/os/program.h"
#include "viz/os/report.h"

#include <signal.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define STATUS_REFUSED 2

static int view_start(const Options *options)
{
    Loop loop;
    if (!loop_open(&loop, options)) return STATUS_REFUSED;
    loop_course(&loop, options, NULL);
    loop_close(&loop);
    return 0;
}

static int view_overview(const Options *options)
{
    static Overview overview;
    Error err = {{0}};
    Loop loop;
    if (!overview_open(&overview, options->file, options->app.theme, &err))
        return loop_refuse(err.text);
    bool has_window = loop_open(&loop, options);
    if (has_window) {
        loop_overview(&loop, &overview, NULL);
        loop_close(&loop);
    }
    overview_close(&overview);
    return has_window ? 0 : STATUS_REFUSED;
}

static int view_exam(const Options *options)
{
    static ExamScreen desk;
    Error err = {{0}};
    Loop loop;
    if (!exam_open(&desk, options, &err)) return loop_refuse(err.text);
    warnings_print_exam(options, exam_seed(desk.session.exam));
    int status = loop_open(&loop, options) ? 0 : STATUS_REFUSED;
    if (status == 0) {
        loop_exam(&loop, &desk, options, NULL);
        loop_close(&loop);
    }
    if (options->record && !exam_write_record(&desk, options->record, &err))
        status = loop_refuse(err.text);
    exam_screen_close(&desk);
    return status;
}

static int view_run(App *app, const Options *options)
{
    Error err = {{0}};
    Loop loop;
    int status = 0;
    if (!loop_open(&loop, options)) return STATUS_REFUSED;
    if (options->has_from) {
        play_jump(app, source_reach(&app->source, options->from));
        warnings_show_time(app, "--from", options->from);
    }
    if (options->port == 0 && !options->has_fork && !options->has_beat) {
        live_open_free_play(app, !options->wants_dashboard);
        if (!options->wants_dashboard && !lesson_show(app, 0)) walkthrough_open(app);
    }
    if (options->has_fork && !branch_open(app, &options->fork, options->until, &err))
        status = loop_refuse(err.text);
    else if (options->port > 0) status = loop_serve(&loop, app, options);
    else loop_course(&loop, options, app);
    loop_close(&loop);
    return app->source.status == SCRIPT_FAILED ? STATUS_REFUSED : status;
}

static bool show_step(App *app, const Options *options, Error *err)
{
    walkthrough_complete(app);
    uint32_t count = app->walk.screen.steps.count;
    if (options->beat == CLI_END_CARD || options->last_beat <= count) {
        if (!options->render) walkthrough_go_to(app, options->beat - 1, true);
        return true;
    }
    if (render_check_script(app, SIM_TIME_MAX, err))
        cli_describe_missing_beat(options->file, options->last_beat, count, err);
    return false;
}

static bool show_beat(App *app, const Options *options, Error *err)
{
    const LessonScreen *screen = &app->lesson.screen;
    if (walkthrough_open(app)) return show_step(app, options, err);
    if (!lesson_show(app, options->beat > 0 ? options->beat - 1 : 0))
        return walkthrough_open(app) && show_step(app, options, err);
    if (options->beat_time != SIM_TIME_NEVER)
        return error_set(err, "--beat: %s is a lesson; give the number of a beat, or use --at",
                         options->file);
    if (options->last_beat > options->beat) lesson_complete(app);
    if (options->beat == CLI_END_CARD ||
        (options->last_beat <= screen->beats.count && screen->beats.count > 0))
        return true;
    if (screen->failure) return error_set(err, "%s", screen->failure);
    cli_describe_missing_beat(options->file, options->last_beat, screen->beats.count, err);
    if (options->render || screen->course.number == 0) return false;
    report_warning(err->text); /* the lesson may have had this beat in an earlier version */
    lesson_go_to(app, 0);
    return true;
}

/* Without a choice of beats or times, a lesson is exported in lesson mode, and any other run as a walkthrough. */
static int render_run(App *app, const Options *options)
{
    if (options->has_fork) return render_futures(app, options);
    if (!options->has_beat && !options->wants_dashboard && !lesson_show(app, 0))
        walkthrough_open(app);
    return options->pictures.format >= RENDER_MP4 ? render_film(app, options)
                                                  : render_slides(app, options);
}

static void read_stored_state(Options *options)
{
    progress_file_path(getenv("XDG_STATE_HOME"), getenv("HOME"), &options->progress_path);
    if (!options->line->values[OPTION_THEME].given)
        options->app.theme = progress_file_read_theme(text_chars(&options->progress_path));
}

static int run(Options *options)
{
    static App app;
    Error err = {{0}};
    if (options->pictures.is_misnamed)
        report_print(stderr,
                     "slotscope-view: -o %s: the ending is none of " RENDER_ENDINGS
                     ", so the format is PNG\n",
                     options->pictures.output);
    warnings_print_options(options);
    if (options->plot) return plot_pictures(options);
    if (!options->render) read_stored_state(options);
    if (options->exam) return options->render ? render_exam(options) : view_exam(options);
    if (!options->file) return view_start(options);
    if (overview_is_folder(options->file))
        return options->render ? render_overview(options) : view_overview(options);
    if (options->port > 0) serve_options(options);
    options->app.source.reads_lazily =
        !options->render && !options->wants_dashboard && !options->has_beat;
    if (!app_open(&app, options->file, &options->app, &err)) return loop_refuse(err.text);
    if (!options->render || options->has_fork) app.log = stdout;
    LearnerStore store = work_folder_store(&options->progress_path);
    if (!options->render && !options->has_fork && options->port == 0) learner_attach(&app, &store);
    if (app.source.file) warnings_print_trace(options, options->file);
    int status = options->has_beat && !show_beat(&app, options, &err) ? loop_refuse(err.text)
                 : options->render                                    ? render_run(&app, options)
                                                                      : view_run(&app, options);
    if (status == 0) warnings_print_app(options, &app);
    app_close(&app);
    return status;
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
