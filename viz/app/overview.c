/* overview.c -- a folder of many runs (docs/howto/sweeps.md, docs/howto/twin.md): a sweep as
 * dots, a drill as weak places, odds as a curve, and the way from there to one run and back. */
#include "viz/app/app.h"

#include "viz/app/overview.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>

#define RELOAD_MS 1000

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

bool overview_open(Overview *overview, const char *folder, Shell *shell, Error *err)
{
    static const ScreenKind *const kinds[] = {&sweep_screen_kind, &drill_screen_kind,
                                              &odds_screen_kind};
    bool *const flags[] = {&overview->cloud.dirty, &overview->board.dirty, &overview->curve.dirty};
    *overview = (Overview){.folder = folder, .shell = shell};
    if (is_there(folder, "odds.json", NULL)) overview->kind = OVERVIEW_CURVE;
    else if (is_there(folder, "cluster.json", NULL)) overview->kind = OVERVIEW_DRILL;
    bool fine = false;
    switch (overview->kind) {
    case OVERVIEW_SWEEP: fine = sweep_open(&overview->cloud, folder, err); break;
    case OVERVIEW_DRILL: fine = drill_open(&overview->board, folder, err); break;
    case OVERVIEW_CURVE: fine = curve_read(&overview->curve, folder, err); break;
    }
    if (fine) shell_push(shell, kinds[overview->kind], overview, flags[overview->kind]);
    return fine;
}

void overview_close_run(void *overview)
{
    app_destroy(&((Overview *)overview)->run);
}

void overview_resume(void *overview, Shell *shell)
{
    (void)shell;
    overview_close_run(overview);
}

void overview_close(Overview *overview)
{
    overview_close_run(overview);
    shell_remove(overview->shell, overview, NULL);
    switch (overview->kind) {
    case OVERVIEW_SWEEP: sweep_screen_close(&overview->cloud); break;
    case OVERVIEW_DRILL: drill_screen_close(&overview->board); break;
    case OVERVIEW_CURVE: curve_close(&overview->curve); break;
    }
}

void overview_frame(void *self, Shell *shell)
{
    Overview *overview = self;
    const TextMetrics *metrics = &shell->metrics;
    float width = shell->window.w, height = shell->window.h;
    SweepScreen *cloud = &overview->cloud;
    DrillScreen *board = &overview->board;
    Curve *curve = &overview->curve;
    if (width < LAYOUT_WIDTH_MIN) width = LAYOUT_WIDTH_MIN;
    if (height < LAYOUT_HEIGHT_MIN) height = LAYOUT_HEIGHT_MIN;
    cloud->theme = board->theme = curve->theme = shell->theme;
    bool projector = width < 1600 || height < 900;
    switch (overview->kind) {
    case OVERVIEW_SWEEP:
        if (width != cloud->width || height != cloud->height)
            sweep_screen_resize(cloud, width, height, projector);
        sweep_screen_frame(cloud, metrics);
        shell->drawn = (ScreenFrame){&cloud->list, &cloud->hits, HEADER_MARGIN};
        return;
    case OVERVIEW_DRILL:
        if (width != board->width || height != board->height)
            drill_screen_resize(board, width, height, projector);
        drill_screen_frame(board, metrics);
        shell->drawn = (ScreenFrame){&board->list, &board->hits, HEADER_MARGIN};
        return;
    case OVERVIEW_CURVE: break;
    }
    if (width != curve->width || height != curve->height)
        curve_resize(curve, width, height, projector);
    curve_frame(curve, metrics);
    shell->drawn = (ScreenFrame){&curve->list, &curve->hits, HEADER_MARGIN};
}

int overview_work(void *self, Shell *shell)
{
    Overview *overview = self;
    size_t size;
    uint64_t now = shell->wall.milliseconds(shell->wall.state);
    if (overview->run || overview->kind == OVERVIEW_CURVE) return SHELL_IDLE;
    if (now < overview->read_at + RELOAD_MS) return RELOAD_MS;
    overview->read_at = now;
    if (overview->kind == OVERVIEW_DRILL) drill_reload(&overview->board, overview->folder);
    else if (is_there(overview->folder, "results.jsonl", &size) &&
             size != overview->cloud.read_size)
        sweep_reload(&overview->cloud, overview->folder);
    return RELOAD_MS;
}

/* --- one run --- */

typedef struct Chosen { /* a run of the plan */
    const SweepPlan *plan;
    uint32_t group;
    DrillExample example;
} Chosen;

static Chosen chosen_of(const Overview *overview)
{
    const DrillScreen *board = &overview->board;
    bool is_drill = overview->kind == OVERVIEW_DRILL;
    uint32_t fault = is_drill ? drill_screen_chosen(board) : DRILL_NONE;
    if (fault != DRILL_NONE) return (Chosen){&board->plan, fault, *drill_screen_example(board)};
    if (is_drill) return (Chosen){.plan = &board->plan, .group = DRILL_NONE};
    const SweepScreenRun *run = &overview->cloud.runs.items[overview->cloud.chosen];
    return (Chosen){&overview->cloud.plan, run->group, {.seed = run->seed, .at = run->at}};
}

static App *open_run(Overview *overview, Error *err)
{
    Chosen run = chosen_of(overview);
    overview->shown = run.example;
    if (run.group >= run.plan->groups.count) return NULL;
    if (overview->kind == OVERVIEW_DRILL && overview->board.cluster.rdb.count > 0) {
        error_set(err, "a window cannot load the files of --rdb; write a trace with the command in "
                       "the drill's report, and view that");
        return NULL;
    }
    AppOptions options = {.source = {.seed = run.example.seed, .reads_lazily = true},
                          .shell = overview->shell};
    options.source.setting_count =
        drill_example_settings(run.plan, run.group, &overview->shown, options.source.settings);
    Text path = {0};
    text_append(&path, "%s/scenario.lua", overview->folder);
    App *app = app_create(text_chars(&path), &options, err);
    text_deinit(&path);
    if (!app) return NULL;
    SimTime at = (SimTime)(run.example.at * 1e9);
    run_open(app);
    run_reach(app, at > SIM_SEC ? at - SIM_SEC : 0);
    return app;
}

void overview_push_run(Overview *overview, bool without)
{
    Error *err = &overview->shell->problem;
    overview->run = overview->kind == OVERVIEW_CURVE ? curve_open_run(overview, without, err)
                                                     : open_run(overview, err);
    if (overview->run) overview->run->ui.paused = true;
}
