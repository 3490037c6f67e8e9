/* frame.c -- the whole picture of a drill: what was drilled, and its parts (screen.h). */
#include "viz/screens/drill/screen.h"

#include "viz/ui/label.h"

#include <inttypes.h>
#include <stdio.h>

static void draw_header(const DrillScreen *board, const Ui *ui)
{
    char tried[80];
    uint32_t faults = 0;
    for (uint32_t kind = 0; kind < DRILL_KINDS; kind++) faults += board->drill.rows[kind].tried;
    uint64_t seeds = board->plan.last - board->plan.first + 1;
    uint64_t wanted = seeds * board->plan.groups.count;
    if (board->results.lines.count < wanted)
        snprintf(tried, sizeof(tried), "%u of %" PRIu64 " runs so far", board->results.lines.count,
                 wanted);
    else
        snprintf(tried, sizeof(tried), "%u failures, %" PRIu64 " seed%s each", faults, seeds,
                 seeds == 1 ? "" : "s");
    const char *labels[] = {"Drill of", "Tried", "Survived means"};
    const char *values[] = {board->plan.scenario, tried,
                            "every slot is served within 60 s, no confirmed write is lost"};
    static const float parts[] = {0.24f, 0.26f, 0.5f};
    float x = 24, room = board->width - 48;
    ui_divider_h(ui, 0, 55, board->width);
    for (size_t i = 0; i < ARRAY_LENGTH(labels); i++) {
        label_draw(ui, (Point){x, 21}, ALIGN_LEFT, TYPE_LABEL, ui->theme->text3, labels[i]);
        label_cut(ui, (Point){x, 42}, parts[i] * room - 20, TYPE_VALUE, ui->theme->text, values[i]);
        x += parts[i] * room;
    }
}

void drill_screen_frame(DrillScreen *board, const TextMetrics *metrics)
{
    hit_clear(&board->hits);
    Ui ui = {.list = &board->list,
             .hits = &board->hits,
             .metrics = metrics,
             .theme = theme_get(board->theme),
             .projector = board->projector,
             .mouse = {-1000, -1000}};
    draw_clear(&board->list);
    draw_rect(&board->list, (Rect){0, 0, board->width, board->height}, 0, ui.theme->stage,
              STROKE_NONE);
    draw_header(board, &ui);
    drill_screen_draw_stage(board, &ui);
    drill_screen_draw_cards(board, &ui);
    if (!board->projector) {
        drill_screen_draw_tried(board, &ui);
        drill_screen_draw_pairs(board, &ui);
    }
    board->dirty = false;
}
