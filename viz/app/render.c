/* render.c -- what all exports share, and the screens that are a single picture; see render.h. */
#include "viz/app/app.h"

#include "viz/screens/exam/control/exam.h"
#include "viz/app/overview.h"
#include "viz/app/render.h"
#include "viz/app/warnings.h"
#include "viz/os/report.h"
#include "viz/sdl/painter.h"
#include "viz/screens/run/control/end_trials.h"

#include <math.h>
#include <stdio.h>
#include <string.h>

float render_scale(const Options *options)
{
    return options->scale > 0 ? options->scale : app_natural_scale(options->width, options->height);
}

bool render_check_names(const App *app, Error *err)
{
    const char *name = app->want_select ? app->want_select : app->want_as;
    if (!name) return true;
    uint32_t count = 0;
    const char *first = "";
    for (uint32_t i = 0; i < app->model.state.hosts.count; i++) {
        const HostState *host = &app->model.state.hosts.items[i];
        if (host->status != PROCESS_NEVER && count++ == 0) first = host->name;
    }
    return error_set(err, "there is no node \"%s\" at %.3f s; the run has %u node%s%s%s", name,
                     (double)app->time / 1e9, count, count == 1 ? "" : "s",
                     count > 0 ? ", the first is " : "", first);
}

bool render_check_script(const App *app, SimTime time, Error *err)
{
    if (app->source.status != SCRIPT_FAILED || source_end(&app->source) > time) return true;
    *err = app->source.failure;
    return false;
}

/* An image that is too small for two branches shows all of their smallest layout, reduced. */
static float fitting_scale(const Options *options)
{
    return fminf(render_scale(options),
                 fminf((float)options->width / (options->has_fork ? LAYOUT_WIDTH_MIN : 1),
                       (float)options->height / LAYOUT_HEIGHT_MIN));
}

Painter *render_begin(App *app, const Options *options)
{
    Painter *painter = painter_create(options->width, options->height, fitting_scale(options));
    if (app) render_attach(app, options, painter);
    return painter;
}

void render_attach(App *app, const Options *options, Painter *painter)
{
    app_resize(app, options->width, options->height, fitting_scale(options));
    app->metrics = painter_metrics(painter);
    app->lesson.screen.is_planned = false;
    if (app->lab || options->pictures.format < RENDER_MP4)
        app->shell->is_still = run_is_shown(app) || app->lab;
    /* An image, and any export with --tab, shows the screen as the window does, with its buttons. */
    app->ui.is_export = options->pictures.format != RENDER_PNG;
    app->lesson.screen.surface.is_export = app->ui.is_export && !options->app.has_tab;
    app->run.screen.hides_time_bar =
        app->lesson.screen.surface.is_export && options->pictures.format < RENDER_MP4;
}

void render_frame(App *app, Painter *painter)
{
    TextMetrics metrics = painter_metrics(painter);
    do {
        app_frame(app, &metrics);
        tab_why_work(app);
        end_trials_work(app, NULL);
    } while (tabs_are_busy(app) || tab_why_has_work(app) || app->dirty);
}

bool render_save(Painter *painter, const DrawList *list, Color background, const char *description,
                 const Options *options, const char *name, Error *err)
{
    RenderFormat format = options->pictures.format;
    if (format == RENDER_PNG) {
        painter_paint(painter, list, background);
        return painter_save_png(painter, name, err);
    }
    Document *document =
        format == RENDER_PDF ? document_create_pdf(painter) : document_create_svg(painter);
    document_add_page(document, list, background, description);
    bool ok = document_save(document, name, err);
    document_destroy(document);
    return ok;
}

int render_fail(const Error *err)
{
    report_error("slotscope-view", err->text);
    return 2;
}

int render_overview(const Options *options)
{
    Error err = {{0}};
    static Overview overview;
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale);
    Shell shell = {.theme = options->app.theme,
                   .enlargement = options->app.enlargement,
                   .metrics = painter_metrics(painter),
                   .window = {0, 0, (float)options->width / scale, (float)options->height / scale}};
    bool ok = overview_open(&overview, options->file, &shell, &err);
    if (ok) {
        overview.page.surface.is_export = true;
        while (overview.kind == OVERVIEW_DRILL && drill_advance_stage(&overview)) continue;
        ok = render_save(painter, shell_frame(&shell), theme_get(shell.theme)->stage, "", options,
                         options->pictures.output, &err);
        overview_close(&overview);
    }
    shell_deinit(&shell);
    if (ok) report_print(stdout, "%s\n", options->pictures.output);
    painter_destroy(painter);
    return ok ? 0 : render_fail(&err);
}

int render_exam(const Options *options)
{
    Error err = {{0}};
    static ExamScreen desk;
    float scale = options->scale > 0 ? options->scale : 1;
    if (!exam_open(&desk, options, &err)) return render_fail(&err);
    warnings_print_exam(options, exam_seed(desk.session.exam));
    Painter *painter = painter_create(options->width, options->height, scale);
    TextMetrics metrics = painter_metrics(painter);
    exam_screen_resize(&desk, (float)options->width / scale, (float)options->height / scale);
    exam_screen_frame(&desk, &metrics);
    bool ok = render_save(painter, &desk.list, theme_get(desk.theme)->stage, "", options,
                          options->pictures.output, &err);
    painter_destroy(painter);
    exam_screen_close(&desk);
    if (!ok) return render_fail(&err);
    report_print(stdout, "%s\n", options->pictures.output);
    return 0;
}

/* Both futures are played to their end first, since the picture says how they end. */
int render_futures(App *app, const Options *options)
{
    Error err = {{0}};
    Painter *painter = render_begin(app, options);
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
        ok = render_save(painter, &app->list, theme_get(app->ui.theme)->stage, "", options,
                         options->pictures.output, &err);
    }
    if (ok) report_print(stdout, "%s\n", options->pictures.output);
    painter_destroy(painter);
    return ok ? 0 : render_fail(&err);
}
