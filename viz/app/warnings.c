/* warnings.c -- see warnings.h. */
#include "viz/app/warnings.h"

#include "sim/trace/record.h"
#include "viz/app/overview.h"
#include "viz/os/report.h"
#include "viz/os/unused_options.h"
#include "viz/scene/panel.h"

#include <string.h>

/* --- options --- */

static void warn_if(bool applies, const Options *options, UnusedReason reason)
{
    if (applies) unused_options_warn(options->line, reason, NULL);
}

static void warn_of_run_options(const Options *options)
{
    const AppOptions *app = &options->app;
    warn_if(options->render, options, UNUSED_IMAGE);
    warn_if(app->enlargement == 0 || options->has_fork || options->pictures.format == RENDER_SVG,
            options, UNUSED_FITTED);
    if (options->render && options->has_fork) {
        unused_options_warn(options->line, UNUSED_BRANCH_IMAGE, NULL);
        return;
    }
    warn_if(!options->render && !options->has_fork, options, UNUSED_ONE_RUN_WINDOW);
    warn_if(options->render && options->pictures.times, options, UNUSED_WITH_AT);
    warn_if(app->as && app->select && strcmp(app->as, app->select) != 0, options,
            UNUSED_OTHER_NODE);
    warn_if(app->as && app->lens != LENS_NODE, options, UNUSED_OTHER_LENS);
    warn_if(!app->as && !app->select && app->lens == LENS_NODE, options, UNUSED_NO_NODE);
    warn_if(options->pictures.format == RENDER_SVG && !app->has_tab && !app->as &&
                app->lens == LENS_TRUTH,
            options, UNUSED_FIGURE);
}

void warnings_print_options(const Options *options)
{
    bool has_window = !options->render && !options->plot;
    warn_if(has_window, options, UNUSED_WINDOW);
    warn_if(!options->plot, options, UNUSED_NO_PLOT);
    warn_if(!options->has_fork, options, UNUSED_NO_FORK);
    warn_if(options->port == 0, options, UNUSED_NO_SERVE);
    warn_if(!has_window || (options->port == 0 && !options->exam), options, UNUSED_NO_SESSION);
    if (options->plot) unused_options_warn(options->line, UNUSED_PLOT, NULL);
    else if (options->exam) unused_options_warn(options->line, UNUSED_EXAM, NULL);
    else if (options->file && overview_is_folder(options->file))
        unused_options_warn(options->line, UNUSED_FOLDER, options->file);
    else warn_of_run_options(options);
}

/* For `slotscope fork` this omits the warning about --seed, which that command has checked itself. */
void warnings_print_trace(const Options *options, const char *path)
{
    bool is_fork = strcmp(options->line->command->name, "fork") == 0;
    unused_options_warn(options->line, is_fork ? UNUSED_TRACE_SETTINGS : UNUSED_TRACE, path);
}

void warnings_print_exam(const Options *options, uint64_t seed)
{
    if (seed != options->app.source.seed)
        unused_options_warn(options->line, UNUSED_RECORDED_EXAM, options->file);
}

/* --- runs --- */

void warnings_show_time(App *app, const char *option, SimTime time)
{
    Error warning;
    if (time < SIM_TIME_MAX && !runner_check_time(option, time, source_end(&app->source), &warning))
        report_warning(warning.text);
    if (app->source.limit.text[0] != '\0')
        app_message(app, "%s", time == SIM_TIME_MAX ? source_limit_label(&app->source).text : "");
}

static void warn_of_file(const Source *source, const Error *problem)
{
    Error warning;
    if (problem->text[0] == '\0') return;
    error_set(&warning, "%s: %s", source->name, problem->text);
    report_warning(warning.text);
}

static bool all_ignore(const Source *const *sources, uint32_t count, uint32_t setting)
{
    Error warning;
    for (uint32_t i = 0; i < count; i++)
        if (sources[i]->script && !source_ignores_setting(sources[i], setting, &warning))
            return false;
    return true;
}

void warnings_print_runs(const Source *const *sources, uint32_t count)
{
    const Source *scenario = NULL;
    Error warning;
    for (uint32_t i = 0; i < count; i++) {
        warn_of_file(sources[i], &sources[i]->limit);
        if (!scenario && sources[i]->script) scenario = sources[i];
    }
    const char *stop = scenario ? script_stop_warning(scenario->script) : NULL;
    if (stop) report_warning(stop);
    for (uint32_t i = 0; scenario && script_setting(scenario->script, i); i++)
        if (all_ignore(sources, count, i) && source_ignores_setting(scenario, i, &warning))
            report_warning(warning.text);
}

void warnings_print_app(const Options *options, const App *app)
{
    const Source *sources[] = {&app->source, NULL};
    if (!app->branches || !options->has_fork) {
        warn_if(options->render && app->ui.lens == LENS_CLIENT &&
                    panel_client(&app->model, &app->ui) == HOST_NONE,
                options, UNUSED_NO_CLIENT);
        warn_if(app->lab && options->app.enlargement > 0, options, UNUSED_FITTED);
        warnings_print_runs(sources, 1);
        return;
    }
    for (uint32_t i = 0; i < 2; i++) sources[i] = &app->branches->runs[i].source;
    if (sources[0]->status == SCRIPT_FAILED) report_warning(sources[0]->failure.text);
    warnings_print_runs(sources, 2);
}

/* --- tries --- */

static void warn_of_beat(const App *app, const char *what, TraceText text)
{
    Error problem;
    error_set(&problem, "beat %u: %s: %.*s", app->lesson.screen.beat + 1, what, (int)text.size,
              text.chars);
    warn_of_file(&app->source, &problem);
}

void warnings_print_try(const App *app)
{
    const TryBranches *branches = &app->lesson.turn.branches;
    const TurnScreen *turn = &app->lesson.screen.turn;
    if (!branches->shown || turn->source.model != &branches->model) return;
    uint64_t end = script_verdict(branches->shown);
    Records turns = records_between(&branches->index.records, TRACE_TURN, 0, end);
    Records expects =
        records_between(&branches->index.records, TRACE_EXPECT, turns.seqs[turns.count - 1], end);
    TraceRecord record;
    for (uint32_t i = 0; i < expects.count; i++) {
        trace_get(branches->model.trace, expects.seqs[i], &record);
        if (!record.u.EXPECT.held)
            warn_of_beat(app, "an expectation fails in the try", record.u.EXPECT.text);
    }
    trace_get(branches->model.trace, end, &record);
    if (turn->is_solution && !record.u.VERDICT.won)
        warn_of_beat(app, "the solution does not win", record.u.VERDICT.text);
}
