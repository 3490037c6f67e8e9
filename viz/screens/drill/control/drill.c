/* drill.c -- the screen of a drill's folder (docs/howto/twin.md): reading it, simulating the run on its stage, and
 * choosing a failure. */
#include "viz/app/app.h"

#include "viz/app/overview.h"
#include "viz/ui/rect.h"

#include <stdlib.h>
#include <string.h>

static bool read_folder(const char *folder, SweepPlan *plan, SweepResults *results,
                        DrillCluster *cluster, Error *err)
{
    size_t size;
    char *text = overview_read_text(folder, "cluster.json", err);
    bool fine = text && cluster_read(cluster, text, err);
    free(text);
    if (!fine) return false;
    if (overview_read(folder, plan, results, &size, err)) return true;
    cluster_deinit(cluster);
    return false;
}

/* A drill that still runs tells what it has so far. */
static void read_repaired(DrillScreen *board, const char *folder)
{
    Text path = {0};
    SweepPlan plan;
    SweepResults results = {0};
    DrillCluster cluster;
    Error err = {{0}};
    text_append(&path, "%s/" DRILL_REPAIRED, folder);
    if (read_folder(text_chars(&path), &plan, &results, &cluster, &err)) {
        results_sort(&results);
        drill_screen_add_repaired(board, &plan, &results, &cluster);
        plan_deinit(&plan);
        results_deinit(&results);
    }
    text_deinit(&path);
}

bool drill_open(DrillScreen *board, const char *folder, Error *err)
{
    SweepPlan plan;
    SweepResults results = {0};
    DrillCluster cluster;
    if (!read_folder(folder, &plan, &results, &cluster, err)) return false;
    drill_screen_open(board, &plan, &results, &cluster);
    read_repaired(board, folder);
    return true;
}

static bool reload(Overview *overview)
{
    DrillScreen fresh, *board = &overview->board;
    Error err = {{0}};
    if ((board->drill.is_finished && !board->is_repairing) ||
        !drill_open(&fresh, overview->folder, &err))
        return false;
    drill_screen_replace(board, &fresh);
    hit_clear(&overview->page.surface.hits); /* their indexes are those of the old results */
    overview->page.dirty = true;
    return true;
}

/* --- the stage of a drill during an operation --- */

/* Returns a moment within the operation: just after the run's failure, or else when another run has its failure.
 * Without any, or for a lasting outage, it is the end of the script. */
static SimTime stage_time(const DrillScreen *board)
{
    if (drill_screen_shows_end(board)) return SIM_TIME_MAX;
    double at = drill_screen_example(board)->at;
    for (uint32_t i = 0; i < board->drill.faults.count && at <= 0; i++)
        at = board->drill.faults.items[i].example.at;
    return at > 0 ? (SimTime)(at * 1e9) + SIM_MS : SIM_TIME_MAX;
}

/* Opens the selected run, unless the stage has it already. */
static void follow_selection(Overview *overview)
{
    const DrillScreen *board = &overview->board;
    StageRun *stage = &overview->stage;
    uint32_t fault = board->cluster.is_during ? drill_screen_chosen(board) : DRILL_NONE;
    if (fault == DRILL_NONE || board->cluster.rdb.count > 0) {
        app_destroy(&stage->app);
        *stage = (StageRun){0};
        return;
    }
    const DrillExample *example = drill_screen_example(board);
    if (stage->time == stage_time(board) && stage->example.seed == example->seed &&
        strcmp(stage->example.fault, example->fault) == 0)
        return;
    Error err = {{0}};
    app_destroy(&stage->app);
    *stage = (StageRun){.example = *example, .time = stage_time(board)};
    stage->app = overview_create_run(overview, &stage->example, NULL, &err);
    results_page_warn(&overview->page, stage->app ? "" : OVERVIEW_RUN_REFUSED, err.text);
}

bool drill_advance_stage(Overview *overview)
{
    StageRun *stage = &overview->stage;
    follow_selection(overview);
    if (!stage->app || stage->is_ready) return false;
    Source *source = &stage->app->source;
    source_run_slice(source, stage->time);
    run_index_update(&stage->app->index, source->trace);
    bool has_arrived = source_end(source) >= stage->time && !source_is_suspended(source);
    if (!has_arrived && source->status == SCRIPT_RUNNING && !source->limit.text[0]) return true;
    if (source->status == SCRIPT_FAILED && stage->time != SIM_TIME_MAX) {
        results_page_warn(&overview->page, OVERVIEW_RUN_REFUSED, source->failure.text);
        app_destroy(&stage->app);
        return false;
    }
    play_jump(stage->app, stage->time);
    stage->is_ready = overview->page.dirty = true;
    return false;
}

/* --- keys and clicks --- */

static const Binding keys[] = {
    {{KEY_RETURN, 'o'}, RESULTS_OPEN, 0, "Open the selected failure's run"},
    {{KEY_RIGHT}, RESULTS_STEP, 1, "Next failure"},
    {{KEY_LEFT}, RESULTS_STEP, -1, "Previous failure"},
    {{'r'}, DRILL_SCREEN_REPAIR, 0, "Repair the twin, and repeat the drill"},
    {{'c'}, RESULTS_COPY, 0, "Copy the run's command"},
    {{0}, 0, 0, NULL}};

static void act(void *self, Shell *shell, Hit hit)
{
    Overview *overview = self;
    DrillScreen *board = &overview->board;
    switch (hit.action) {
    case RESULTS_OPEN: overview_push_run(overview, false); break;
    case RESULTS_COPY: drill_screen_command(board, &shell->copied); break;
    case RESULTS_STEP:
        drill_screen_step(board, (int)hit.argument);
        overview->page.reveals_chosen = true;
        break;
    case DRILL_SCREEN_PLACE:
    case DRILL_SCREEN_ROW:
    case DRILL_SCREEN_FAULT:
        if (drill_screen_selects(board, (DrillAction)hit.action, (uint32_t)hit.argument))
            overview_push_run(overview, false);
        board->selection = (DrillSelection){(DrillAction)hit.action, (uint32_t)hit.argument};
        break;
    case DRILL_SCREEN_REPAIR:
        if (drill_screen_can_repair(board) &&
            !drill_repair(board, overview->folder, &shell->problem))
            results_page_warn(&overview->page, "The twin cannot be retested", shell->problem.text);
        break;
    default: results_page_act(&overview->page, hit); break;
    }
}

/* In the figure, the pointer selects, so that one click opens a run. */
static bool input(void *self, Shell *shell, const Input *event)
{
    Overview *overview = self;
    DrillScreen *board = &overview->board;
    ResultsPage *page = &overview->page;
    bool is_click =
        event->kind == INPUT_MOUSE_UP && event->button == BUTTON_LEFT && !event->is_drag;
    if (!shell->drawn.hits || (event->kind != INPUT_MOUSE_MOVE && !is_click))
        return overview_turn_wheel(overview, event);
    const Hit *hit = hit_at(shell->drawn.hits, event->at);
    Point at = transform_invert(page->to_window, event->at);
    if (!hit || !rect_contains(page->area, at)) return false;
    DrillSelection pointed = {(DrillAction)hit->action, (uint32_t)hit->argument};
    if (hit->action == DRILL_SCREEN_PAIRS)
        pointed = (DrillSelection){DRILL_SCREEN_FAULT, drill_screen_pair_at(board, at)};
    if (pointed.index == DRILL_NONE) return true;
    if (!drill_screen_selects(board, pointed.action, pointed.index)) {
        board->selection = pointed;
        page->reveals_chosen = pointed.action == DRILL_SCREEN_PLACE;
        page->dirty = true;
    }
    if (is_click) overview_push_run(overview, false);
    return true;
}

static void frame(void *self, Shell *shell)
{
    Overview *overview = self;
    const StageRun *run = &overview->stage;
    (void)shell;
    follow_selection(overview);
    DrillStage stage = {.is_loading = run->app && !run->is_ready};
    if (run->app && run->is_ready) stage = (DrillStage){&run->app->model, &run->app->index, false};
    overview_begin_page(overview);
    drill_screen_frame(&overview->board, stage, &overview->page);
    overview_finish_page(overview);
}

static int work(void *self, Shell *shell)
{
    Overview *overview = self;
    if (overview->run) return SHELL_IDLE;
    uint64_t until = shell->wall.milliseconds(shell->wall.state) + FRAME_MS;
    while (drill_advance_stage(overview)) {
        if (shell->wall.milliseconds(shell->wall.state) >= until) return 0;
    }
    /* Not before the stage is ready: its script reads its settings from the plan, which a reload frees. */
    if (!overview_is_reload_due(overview) || !reload(overview)) return OVERVIEW_RELOAD_MS;
    return 0; /* the new results may select another run */
}

const ScreenKind drill_screen_kind = {.title = "A drill",
                                      .keys = {keys, overview_scroll_keys, quit_keys},
                                      .unfocused = {RUN_NOTHING, DRILL_SCREEN_PAIRS},
                                      .frame = frame,
                                      .input = input,
                                      .act = act,
                                      .back = overview_close_banner,
                                      .work = work,
                                      .resume = overview_resume,
                                      .close = overview_close_run};
