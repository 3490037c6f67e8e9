/* overview.c -- a folder of many runs (docs/howto/sweeps.md, docs/howto/twin.md): a sweep as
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

size_t overview_results_size(const char *folder)
{
    size_t size = 0;
    is_there(folder, "results.jsonl", &size);
    return size;
}

bool overview_is_reload_due(Overview *overview)
{
    const Wall *wall = &overview->shell->wall;
    uint64_t now = wall->milliseconds(wall->state);
    if (now < overview->read_at + OVERVIEW_RELOAD_MS) return false;
    overview->read_at = now;
    return true;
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
    *overview = (Overview){.folder = folder, .shell = shell};
    if (is_there(folder, "odds.json", NULL)) overview->kind = OVERVIEW_CURVE;
    else if (is_there(folder, "cluster.json", NULL)) overview->kind = OVERVIEW_DRILL;
    bool fine = false;
    switch (overview->kind) {
    case OVERVIEW_SWEEP: fine = sweep_open(&overview->cloud, folder, err); break;
    case OVERVIEW_DRILL: fine = drill_open(&overview->board, folder, err); break;
    case OVERVIEW_CURVE: fine = curve_read(&overview->curve, folder, err); break;
    }
    if (fine) shell_push(shell, kinds[overview->kind], overview, &overview->page.dirty);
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
    app_destroy(&overview->stage.app);
    results_page_deinit(&overview->page);
    switch (overview->kind) {
    case OVERVIEW_SWEEP: sweep_screen_close(&overview->cloud); break;
    case OVERVIEW_DRILL: drill_screen_close(&overview->board); break;
    case OVERVIEW_CURVE: curve_close(&overview->curve); break;
    }
}

/* --- the page --- */

const Binding overview_scroll_keys[] = {{{KEY_DOWN}, RESULTS_SCROLL, 1, "Scroll down"},
                                        {{KEY_UP}, RESULTS_SCROLL, -1, "Scroll up"},
                                        {{KEY_PAGE_DOWN}, RESULTS_PAGE, 1, "Next page"},
                                        {{KEY_PAGE_UP}, RESULTS_PAGE, -1, "Previous page"},
                                        {{0}, 0, 0, NULL}};

void overview_begin_page(Overview *overview)
{
    const Shell *shell = overview->shell;
    overview->page.surface.enlargement = shell->enlargement;
    results_page_begin(&overview->page, &shell->metrics, shell->theme, shell->window);
}

void overview_finish_page(Overview *overview)
{
    ResultsPage *page = &overview->page;
    results_page_finish(page);
    Rect margin = transform_rect(page->to_window, (Rect){0, 0, MARGIN, 52});
    overview->shell->drawn = (ScreenFrame){&page->list, &page->surface.hits, margin};
}

bool overview_turn_wheel(Overview *overview, const Input *input)
{
    return input->kind == INPUT_WHEEL &&
           results_page_act(&overview->page,
                            (Hit){.action = RESULTS_SCROLL, .argument = -input->notches});
}

bool overview_close_banner(void *overview)
{
    ResultsPage *page = &((Overview *)overview)->page;
    return page->surface.banner.title.text[0] &&
           results_page_act(page, (Hit){.action = RUN_CLOSE_BANNER});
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

App *overview_create_run(const Overview *overview, DrillExample *example, Shell *shell, Error *err)
{
    Chosen run = chosen_of(overview);
    *example = run.example;
    if (run.group >= run.plan->groups.count) return NULL;
    if (overview->kind == OVERVIEW_DRILL && overview->board.cluster.rdb.count > 0) {
        error_set(err, "a window cannot load the files of --rdb; write a trace with the command in "
                       "the drill's report, and view that");
        return NULL;
    }
    AppOptions options = {.source = {.seed = run.example.seed, .reads_lazily = true},
                          .shell = shell};
    options.source.setting_count =
        drill_example_settings(run.plan, run.group, example, options.source.settings);
    Text path = {0};
    text_append(&path, "%s/scenario.lua", overview->folder);
    App *app = app_create(text_chars(&path), &options, err);
    text_deinit(&path);
    return app;
}

static App *open_run(Overview *overview, Error *err)
{
    Error problem = {{0}};
    App *app = overview_create_run(overview, &overview->shown, overview->shell, &problem);
    results_page_warn(&overview->page, problem.text[0] ? OVERVIEW_RUN_REFUSED : "", problem.text);
    if (problem.text[0]) *err = problem;
    if (!app) return NULL;
    SimTime at = (SimTime)(overview->shown.at * 1e9);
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
