/* frame.c -- the whole picture of a drill: what was drilled, and its parts (screen.h). */
#include "viz/screens/drill/screen.h"

#include "viz/ui/label.h"

#include <inttypes.h>
#include <stdio.h>

static void draw_header(const DrillScreen *board, const Ui *ui)
{
    char tried[80];
    const Drill *drill = &board->drill;
    uint64_t seeds = board->plan.last - board->plan.first + 1;
    if (!drill->is_finished)
        snprintf(tried, sizeof(tried), "%" PRIu64 " of %" PRIu64 " runs so far", drill->runs,
                 drill->runs_wanted);
    else if (drill->total.inferred > 0)
        snprintf(tried, sizeof(tried), "%u faults, %u inferred", drill->total.tried,
                 drill->total.inferred);
    else
        snprintf(tried, sizeof(tried), "%u faults, %" PRIu64 " seed%s each", drill->total.tried,
                 seeds, seeds == 1 ? "" : "s");
    const HeaderField fields[] = {
        {"Drill of", board->plan.scenario, 0.18f},
        {results_are_mixed(&board->results) ? "Tested by mixed releases" : "Tested", tried, 0.28f},
        {"Pass criterion",
         board->cluster.is_during ? "no lasting outage or loss during the operation"
                                  : "all slots served within 60 s, no acknowledged write lost",
         0.54f}};
    label_header(ui, (Rect){24, 0, board->width - 48, 56}, fields, ARRAY_LENGTH(fields));
}

void drill_screen_frame(DrillScreen *board, const TextMetrics *metrics)
{

    Ui ui = {.list = &board->list,
             .hits = &board->hits,
             .metrics = metrics,
             .theme = theme_get(board->theme),
             .projector = board->projector,
             .mouse = {-1000, -1000}};
    ui_begin_frame(&ui, board->width, board->height);
    draw_header(board, &ui);
    drill_screen_draw_stage(board, &ui);
    drill_screen_draw_cards(board, &ui);
    if (!board->projector) {
        drill_screen_draw_tried(board, &ui);
        drill_screen_draw_pairs(board, &ui);
    }
    board->dirty = false;
}
