/* render.c -- pictures without a display: the frame at given times, painted to PNG files. */
#include "viz/app/app.h"

#include "viz/app/exam.h"
#include "viz/app/overview.h"
#include "viz/app/render.h"
#include "viz/os/report.h"
#include "viz/sdl/painter.h"

#include <stdio.h>
#include <string.h>

float render_scale(const Options *options)
{
    return options->scale > 0 ? options->scale : app_natural_scale(options->width, options->height);
}

/* Names on the command line that no node has. */
static bool know_names(const App *app, Error *err)
{
    const char *name = app->want_select ? app->want_select : app->want_as;
    if (!name) return true;
    error_set(err, "there is no node \"%s\" at %.3f s; the run has %u nodes%s%s", name,
              (double)app->time / 1e9, app->model.state.hosts.count,
              app->model.state.hosts.count ? ", the first is " : "",
              app->model.state.hosts.count ? app->model.state.hosts.items[0].name : "");
    return false;
}

static bool paint(App *app, Painter *painter, SimTime time, const char *name, Error *err)
{
    if (app->source.status == SCRIPT_FAILED && source_end(&app->source) <= time) {
        *err = app->source.failure;
        return false;
    }
    play_jump(app, time);
    TextMetrics metrics = painter_metrics(painter);
    do {
        tab_why_work(app);
        app_frame(app, &metrics);
    } while (tabs_are_busy(app) || tab_why_has_work(app));
    if (!know_names(app, err)) return false;
    painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
    if (!painter_save_png(painter, name, err)) return false;
    report_print(stdout, "%s  t = %.6f s\n", name, (double)app->time / 1e9);
    return true;
}

static int fail(const Error *err)
{
    report_error("slotscope-view", err->text);
    return 2;
}

int render_overview(const Options *options)
{
    Error err = {{0}};
    static Overview overview;
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale, &err);
    if (!painter) return fail(&err);
    bool ok = overview_open(&overview, options->file, options->app.theme, &err);
    if (ok) {
        TextMetrics metrics = painter_metrics(painter);
        const DrawList *list = overview_frame(&overview, (float)options->width / scale,
                                              (float)options->height / scale, &metrics);
        painter_paint(painter, list, theme_get(overview_theme(&overview))->stage);
        ok = painter_save_png(painter, options->pictures.output, &err);
        overview_close(&overview);
    }
    if (ok) report_print(stdout, "%s\n", options->pictures.output);
    painter_destroy(painter);
    return ok ? 0 : fail(&err);
}

int render_exam(const Options *options)
{
    Error err = {{0}};
    static ExamScreen desk;
    float scale = options->scale > 0 ? options->scale : 1;
    if (!exam_open(&desk, options, &err)) return fail(&err);
    Painter *painter = painter_create(options->width, options->height, scale, &err);
    if (painter) {
        TextMetrics metrics = painter_metrics(painter);
        exam_screen_resize(&desk, (float)options->width / scale, (float)options->height / scale);
        exam_screen_frame(&desk, &metrics);
        painter_paint(painter, &desk.list, theme_get(desk.theme)->stage);
        painter_save_png(painter, options->pictures.output, &err);
        painter_destroy(painter);
    }
    exam_screen_close(&desk);
    if (err.text[0]) return fail(&err);
    report_print(stdout, "%s\n", options->pictures.output);
    return 0;
}

/* Both futures are played to their end first, since the picture says how they end. */
int render_futures(App *app, const Options *options)
{
    Error err = {{0}};
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale, &err);
    if (!painter) return fail(&err);
    app_resize(app, options->width, options->height, scale);
    SimTime time = 0;
    bool is_best = strcmp(options->pictures.times, "best") == 0;
    bool ok = (is_best || text_parse_time(options->pictures.times, &time, &err)) &&
              branch_open(app, &options->fork, options->until, &err);
    while (ok && branch_works(app)) branch_work(app);
    if (ok && !app->branches) ok = error_set(&err, "--do: %s", app->what_if.ask.wrong);
    if (ok) {
        TextMetrics metrics = painter_metrics(painter);
        branch_screen_seek(&app->branches->picture, is_best ? branch_telling_moment(app) : time);
        app_frame(app, &metrics);
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        ok = painter_save_png(painter, options->pictures.output, &err);
    }
    if (ok) report_print(stdout, "%s\n", options->pictures.output);
    painter_destroy(painter);
    return ok ? 0 : fail(&err);
}

int render_beats(App *app, const Options *options)
{
    Error err = {{0}};
    Text name = {0};
    const LessonScreen *screen = &app->lesson.screen;
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale, &err);
    if (!painter) return fail(&err);
    TextMetrics metrics = painter_metrics(painter);
    app_resize(app, options->width, options->height, scale);
    lesson_complete(app); /* the progress bar counts all beats */
    uint32_t count = options->beat > 0 ? 1 : screen->beats.count;
    bool ok = true;
    for (uint32_t i = 0; i < count && ok; i++) {
        lesson_go_to(app, options->beat > 0 ? options->beat - 1 : i);
        lesson_finish_beat(app);
        app_frame(app, &metrics);
        painter_paint(painter, &app->list, theme_get(app->ui.theme)->stage);
        options_picture_name(options->pictures.output, i, count, &name);
        ok = painter_save_png(painter, text_chars(&name), &err);
        if (ok && options->beat == CLI_END_CARD)
            report_print(stdout, "%s  end card\n", text_chars(&name));
        else if (ok) report_print(stdout, "%s  beat %u\n", text_chars(&name), screen->beat + 1);
    }
    if (ok && screen->failure && (options->beat == 0 || options->beat == CLI_END_CARD))
        ok = error_set(&err, "%s", screen->failure);
    text_deinit(&name);
    painter_destroy(painter);
    return ok ? 0 : fail(&err);
}

int render_pictures(App *app, const Options *options)
{
    Error err = {{0}};
    const char *times = options->pictures.times;
    uint32_t count = options_picture_count(times);
    if (count == 0) {
        error_set(&err, "--at requires one or more times, as in --at 12.5,14.25s,end");
        return fail(&err);
    }
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale, &err);
    if (!painter) return fail(&err);
    app_resize(app, options->width, options->height, scale);
    app->ui.paused = true;
    bool ok = true;
    Text word = {0}, name = {0};
    for (uint32_t i = 0; i < count && ok; i++) {
        SimTime time = 0;
        times += strspn(times, ",");
        text_clear(&word);
        text_append_bytes(&word, times, (uint32_t)strcspn(times, ","));
        times += word.size;
        options_picture_name(options->pictures.output, i, count, &name);
        ok = text_parse_time(text_chars(&word), &time, &err) &&
             paint(app, painter, source_reach(&app->source, time), text_chars(&name), &err);
    }
    text_deinit(&word);
    text_deinit(&name);
    painter_destroy(painter);
    return ok ? 0 : fail(&err);
}
