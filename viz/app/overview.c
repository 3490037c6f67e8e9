/* overview.c -- a folder of many runs (docs/howto/sweeps.md, docs/howto/drill.md, docs/howto/branches.md): a sweep as
 * dots, a drill as weak places, odds as a curve, and the way from there to one run and back. */
#include "viz/app/app.h"

#include "viz/app/overview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

/* --- the folder --- */

static bool is_there(const char *folder, const char *name, size_t *size)
{
    Text path = {0};
    struct stat about;
    text_append(&path, "%s/%s", folder, name);
    bool there = stat(text_chars(&path), &about) == 0;
    if (there && size) *size = (size_t)about.st_size;
    text_deinit(&path);
    return there;
}

char *overview_read_text(const char *folder, const char *name, Error *err)
{
    size_t size;
    Text path = {0};
    text_append(&path, "%s/%s", folder, name);
    char *text = source_read_file(text_chars(&path), &size, err);
    text_deinit(&path);
    return text;
}

bool overview_is_folder(const char *path)
{
    return is_there(path, "sweep.json", NULL) || is_there(path, "odds.json", NULL);
}

bool overview_read(const char *folder, SweepPlan *plan, SweepResults *results, size_t *size,
                   Error *err)
{
    char *text = overview_read_text(folder, "sweep.json", err);
    bool fine = text && plan_read(plan, text, err);
    free(text);
    if (!fine) return false;
    text = overview_read_text(folder, "results.jsonl", err);
    if (!text) {
        plan_deinit(plan);
        return false;
    }
    *size = strlen(text);
    results_read(results, text, plan->groups.items, plan->groups.count);
    free(text);
    return true;
}

/* --- the picture --- */

bool overview_open(Overview *overview, const char *folder, ThemeName theme, Error *err)
{
    *overview = (Overview){.folder = folder};
    if (is_there(folder, "odds.json", NULL)) overview->kind = OVERVIEW_CURVE;
    else if (is_there(folder, "cluster.json", NULL)) overview->kind = OVERVIEW_DRILL;
    bool fine = false;
    switch (overview->kind) {
    case OVERVIEW_SWEEP: fine = sweep_open(&overview->cloud, folder, err); break;
    case OVERVIEW_DRILL: fine = drill_open(&overview->board, folder, err); break;
    case OVERVIEW_CURVE: fine = curve_read(&overview->curve, folder, err); break;
    }
    overview->cloud.theme = overview->board.theme = overview->curve.theme = theme;
    return fine;
}

void overview_close(Overview *overview)
{
    switch (overview->kind) {
    case OVERVIEW_SWEEP: sweep_screen_close(&overview->cloud); break;
    case OVERVIEW_DRILL: drill_screen_close(&overview->board); break;
    case OVERVIEW_CURVE: curve_close(&overview->curve); break;
    }
}

const DrawList *overview_frame(Overview *overview, float width, float height,
                               const TextMetrics *metrics)
{
    SweepScreen *cloud = &overview->cloud;
    DrillScreen *board = &overview->board;
    Curve *curve = &overview->curve;
    if (width < LAYOUT_WIDTH_MIN) width = LAYOUT_WIDTH_MIN;
    if (height < LAYOUT_HEIGHT_MIN) height = LAYOUT_HEIGHT_MIN;
    bool projector = width < 1600 || height < 900;
    switch (overview->kind) {
    case OVERVIEW_SWEEP:
        if (width != cloud->width || height != cloud->height)
            sweep_screen_resize(cloud, width, height, projector);
        sweep_screen_frame(cloud, metrics);
        return &cloud->list;
    case OVERVIEW_DRILL:
        if (width != board->width || height != board->height)
            drill_screen_resize(board, width, height, projector);
        drill_screen_frame(board, metrics);
        return &board->list;
    case OVERVIEW_CURVE: break;
    }
    if (width != curve->width || height != curve->height)
        curve_resize(curve, width, height, projector);
    curve_frame(curve, metrics);
    return &curve->list;
}

ThemeName overview_theme(const Overview *overview)
{
    return overview->kind == OVERVIEW_SWEEP   ? overview->cloud.theme
           : overview->kind == OVERVIEW_DRILL ? overview->board.theme
                                              : overview->curve.theme;
}

bool *overview_dirty(Overview *overview)
{
    return overview->kind == OVERVIEW_SWEEP   ? &overview->cloud.dirty
           : overview->kind == OVERVIEW_DRILL ? &overview->board.dirty
                                              : &overview->curve.dirty;
}

OverviewWish overview_input(Overview *overview, const Input *input)
{
    switch (overview->kind) {
    case OVERVIEW_SWEEP: return sweep_input(&overview->cloud, input);
    case OVERVIEW_DRILL: return drill_input(&overview->board, input);
    case OVERVIEW_CURVE: break;
    }
    return curve_input(&overview->curve, overview->folder, input);
}

void overview_reload(Overview *overview)
{
    size_t size;
    if (overview->kind == OVERVIEW_DRILL) drill_reload(&overview->board, overview->folder);
    if (overview->kind != OVERVIEW_SWEEP) return;
    bool grew =
        is_there(overview->folder, "results.jsonl", &size) && size != overview->cloud.read_size;
    if (grew) sweep_reload(&overview->cloud, overview->folder);
}

/* --- one run --- */

void overview_command(const Overview *overview, Text *out)
{
    switch (overview->kind) {
    case OVERVIEW_SWEEP: sweep_screen_command(&overview->cloud, out); break;
    case OVERVIEW_DRILL: drill_screen_command(&overview->board, out); break;
    case OVERVIEW_CURVE: curve_command(&overview->curve, out); break;
    }
}

typedef struct Chosen { /* a run of the plan */
    const SweepPlan *plan;
    uint32_t group;
    uint64_t seed;
    double at; /* seconds */
} Chosen;

static Chosen chosen_of(const Overview *overview)
{
    const DrillScreen *board = &overview->board;
    bool is_drill = overview->kind == OVERVIEW_DRILL;
    uint32_t fault = is_drill ? drill_screen_chosen(board) : DRILL_NONE;
    if (fault != DRILL_NONE) {
        const DrillFault *row = &board->drill.faults.items[fault];
        return (Chosen){&board->plan, fault, row->seed, row->at};
    }
    if (is_drill) return (Chosen){.plan = &board->plan, .group = DRILL_NONE};
    const SweepScreenRun *run = &overview->cloud.runs.items[overview->cloud.chosen];
    return (Chosen){&overview->cloud.plan, run->group, run->seed, run->at};
}

bool overview_open_run(const Overview *overview, OverviewWish wish, App *app, Error *err)
{
    if (overview->kind == OVERVIEW_CURVE)
        return curve_open_run(&overview->curve, overview->folder, wish == WISH_WITHOUT, app, err);
    Chosen run = chosen_of(overview);
    if (run.group >= run.plan->groups.count) return error_set(err, "there is no run to open");
    AppOptions options = {.source.seed = run.seed, .theme = overview_theme(overview)};
    options.source.setting_count =
        plan_settings(run.plan, &run.plan->groups.items[run.group], options.source.settings);
    Text path = {0};
    text_append(&path, "%s/scenario.lua", overview->folder);
    bool fine = app_open(app, text_chars(&path), &options, err);
    text_deinit(&path);
    if (!fine) return false;
    SimTime at = (SimTime)(run.at * 1e9);
    play_jump(app, source_reach(&app->source, at > SIM_SEC ? at - SIM_SEC : 0));
    app->ui.paused = true;
    return true;
}
