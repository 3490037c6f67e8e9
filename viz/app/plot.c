/* plot.c -- the measures of one or several runs as a picture: `slotscope plot`. */
#include "viz/app/app.h"

#include "sim/trace/record.h"
#include "viz/app/render.h"
#include "viz/app/warnings.h"
#include "viz/os/report.h"
#include "viz/screens/plot/plot.h"
#include "viz/sdl/painter.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

typedef struct Opened { /* a file that is part of the picture */
    Source source;
    Metrics *measure;
} Opened;

/* "careful" of "runs/careful.lua" */
static void name_of(const char *path, char *out, size_t size)
{
    const char *base = text_file_name(path);
    const char *dot = strrchr(base, '.');
    snprintf(out, size, "%.*s", (int)(dot && dot != base ? dot - base : (long)strlen(base)), base);
}

/* Whom the picture is about: all clients, or the one that was named. */
static bool find_subject(const Options *options, const char *path, PlotRun *run, Error *err)
{
    bool is_client = options->plots.client != NULL;
    const char *name = is_client ? options->plots.client : options->plots.node;
    run->kind = METRIC_ALL;
    if (!name) return true;
    run->kind = is_client ? METRIC_CLIENT : METRIC_NODE;
    HostId host = metrics_find(run->measure, run->kind, name);
    run->number = host;
    if (host != HOST_NONE) return true;
    Text names = {0};
    metrics_list_names(run->measure, run->kind, &names);
    error_set(err, "%s has no %s \"%s\"; it has %s", path, is_client ? "client" : "node", name,
              names.size > 0 ? text_chars(&names) : "none");
    text_deinit(&names);
    return false;
}

static bool open_run(const Options *options, const char *path, Opened *opened, PlotRun *run,
                     Error *err)
{
    SimTime from, to;
    if (!source_open(&opened->source, path, &options->app.source, err)) return false;
    SimTime end = source_reach(&opened->source, SIM_TIME_MAX);
    if (opened->source.status == SCRIPT_FAILED) {
        *err = opened->source.failure;
        return false;
    }
    const Trace *trace = opened->source.trace;
    opened->measure = metrics_create();
    if (opened->source.file) metrics_expect_reads(opened->measure, sim_recorded_reads(trace));
    metrics_read(opened->measure, trace);
    /* A workload that begins in the last line of a scenario gets the rest of that second. */
    if (opened->source.script && !metrics_active(opened->measure, &from, &to)) {
        end = source_reach(&opened->source, end - end % SIM_SEC + SIM_SEC);
        metrics_read(opened->measure, trace);
    }
    *run = (PlotRun){.measure = opened->measure, .end = end};
    name_of(path, run->name, sizeof(run->name));
    if (!metrics_has_operations(opened->measure))
        return error_set(
            err, "%s has a trace of level 0, which omits client operations; use --level 1", path);
    if (metrics_active(opened->measure, &from, &to)) return find_subject(options, path, run, err);
    if (metrics_has_clients(opened->measure))
        return error_set(err,
                         "%s ends at %.3f s, before a client workload has completed an operation, "
                         "so there is nothing to plot; run it longer, or raise the client's rate",
                         path, (double)end / 1e9);
    return error_set(err,
                     "%s has no client workload, so there is nothing to plot; add one with "
                     "c:client { rate = 200 }",
                     path);
}

static void set_words(const Options *options, const Opened *opened, Plot *plot)
{
    const Trace *trace = opened[0].source.trace;
    TraceState state;
    TraceRecord record;
    state_init(&state, NULL);
    trace_state_at(trace, trace_count(trace), &state);
    snprintf(plot->title, sizeof(plot->title), "%s", plot->runs[0].name);
    if (state.title_seq > 0 && plot->run_count == 1) {
        trace_get(trace, state.title_seq, &record);
        snprintf(plot->title, sizeof(plot->title), "%.*s", (int)record.u.TITLE.text.size,
                 record.u.TITLE.text.chars);
    }
    state_deinit(&state);
    if (plot->run_count > 1) snprintf(plot->title, sizeof(plot->title), "Client metrics by run");
    if (options->plots.title)
        snprintf(plot->title, sizeof(plot->title), "%s", options->plots.title);
    const char *who = options->plots.client ? options->plots.client : options->plots.node;
    snprintf(plot->subtitle, sizeof(plot->subtitle),
             "%s%s; seed %" PRIu64 "; virtual time in seconds",
             options->plots.client ? "client "
             : options->plots.node ? "node "
                                   : "",
             who ? who : "all clients", trace_header(trace)->seed);
    for (uint32_t i = 0; i < plot->run_count; i++) {
        if (metrics_lacks_reads(opened[i].measure))
            snprintf(plot->missing, sizeof(plot->missing), METRICS_NO_READS);
    }
}

static void mark_limit(const Opened *opened, Plot *plot)
{
    Text subtitle = {0};
    for (uint32_t i = 0; i < plot->run_count; i++) {
        Error label = source_limit_label(&opened[i].source);
        if (label.text[0] == '\0') continue;
        if (plot->run_count == 1) text_append(&subtitle, "%s; ", label.text);
        else text_append(&subtitle, "%s (%s); ", label.text, plot->runs[i].name);
    }
    text_append(&subtitle, "%s", plot->subtitle);
    snprintf(plot->subtitle, sizeof(plot->subtitle), "%s", text_chars(&subtitle));
    text_deinit(&subtitle);
}

static void print_warnings(const Options *options, const Opened *opened, uint32_t count)
{
    const Source *sources[PLOT_RUNS_MAX] = {0};
    bool has_scenario = false;
    for (uint32_t i = 0; i < count; i++) {
        sources[i] = &opened[i].source;
        has_scenario |= sources[i]->script != NULL;
    }
    if (has_scenario) warnings_print_runs(sources, count);
    else warnings_print_trace(options, options->file);
}

static bool paint(const Options *options, const Opened *opened, Plot *plot, Error *err)
{
    DrawList list = {0};
    float scale = render_scale(options);
    Painter *painter = painter_create(options->width, options->height, scale);
    TextMetrics metrics = painter_metrics(painter);
    plot->width = (float)options->width / scale;
    plot->height = (float)options->height / scale;
    plot->projector = plot->width < 1600 || plot->height < 900;
    plot->theme = options->app.theme;
    set_words(options, opened, plot);
    mark_limit(opened, plot);
    plot_draw(plot, &metrics, &list);
    bool ok = render_save(painter, &list, theme_get(plot->theme)->stage, "", options,
                          options->pictures.output, err);
    painter_destroy(painter);
    draw_deinit(&list);
    return ok;
}

int plot_pictures(const Options *options)
{
    static Opened opened[PLOT_RUNS_MAX];
    Plot plot = {.run_count = 0};
    Error err = {{0}};
    bool ok = true;
    for (uint32_t i = 0; i < options->plots.count && ok; i++) {
        ok = open_run(options, options->plots.files[i], &opened[i], &plot.runs[i], &err);
        plot.run_count++;
    }
    ok = ok && paint(options, opened, &plot, &err);
    if (ok) print_warnings(options, opened, plot.run_count);
    for (uint32_t i = 0; i < plot.run_count; i++) {
        metrics_destroy(opened[i].measure);
        source_close(&opened[i].source);
    }
    if (ok) report_print(stdout, "%s\n", options->pictures.output);
    else report_error("slotscope-view", err.text);
    return ok ? 0 : 2;
}
