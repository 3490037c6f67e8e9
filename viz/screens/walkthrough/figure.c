/* figure.c -- draws the figure for a step of a walkthrough: the cluster, one migrating slot, or the end card. */
#include "viz/screens/walkthrough/parts.h"

#include <inttypes.h>

#define SLOT_SCALE ((float)TEXT_SIZE_DENSE / TEXT_SIZE_SMALL)
/* The smallest area in which the migration figure is drawn in portrait orientation. */
#define SLOT_PORTRAIT ((Rect){40, 64, 434, 506})
/* The figure of a slot's migration draws messages from this many records earlier, to include its first command. */
#define COMMAND_RECORDS 100U

/* Returns the migration figure's area in an upright window: as tall as possible while its text stays legible. */
static Rect portrait_area(Rect room)
{
    Rect area = SLOT_PORTRAIT;
    area.h += fmaxf(floorf(figure_frame(room).h / SLOT_SCALE - figure_frame(area).h), 0);
    return area;
}

static void choose_slot(FigureInput *input, const SlotWalk *slot)
{
    uint64_t first = slot->steps[0].at.seq;
    input->kind = FIGURE_MIGRATION;
    input->area = figure_is_portrait(input) ? portrait_area(input->area)
                  : figure_is_narrow(input) ? FIGURE_NARROW
                                            : FIGURE_AREA;
    input->rows = trace_text(slot->rows);
    input->messages = first > COMMAND_RECORDS ? first - COMMAND_RECORDS : 0;
    input->begin = slot->steps[0].at;
    for (uint32_t i = 1; i < slot->count && slot->steps[i].at.seq <= input->end.seq; i++)
        input->begin = slot->steps[i - 1].at;
}

static void choose_cluster(FigureInput *input, const WalkScreen *screen)
{
    const Episode *episode = walk_screen_episode(screen);
    Text *rows = &screen->live->figure.rows;
    text_clear(rows);
    text_append(rows, "show\tservice\nhide\toperator\n");
    if (episode->kind == EPISODE_MIGRATION && episode->record > 0)
        text_append(rows, "migration\t%" PRIu64 "\n", episode->record);
    if (screen->is_zoomed) text_append(rows, "zoom\t%" PRIu32 "\n", screen->zoom);
    input->kind = FIGURE_CLUSTER;
    input->rows = live_text(rows);
    input->begin =
        screen->is_slide ? episode->begin : episodes_begin_at(screen->episodes, input->end);
    input->messages = input->end.seq;
    if (!input->is_question) input->caption = &screen->caption;
}

static void draw_end_card(WalkScreen *screen, const FigureInput *input)
{
    LessonScreen *lesson = screen->lesson;
    LiveFigure *figure = &screen->live->figure;
    ShardPalette palette = figure_palette(input, lesson->source.theme);
    palette.by_position = !palette.all_have_hues;
    diagram_begin(&figure->still, lesson->source.metrics, &palette);
    walk_end_draw(&figure->still, screen,
                  screen->live->has_terminal ? input->area : figure_frame(input->area));
    diagram_finish(&figure->still);
    figure->change_ms = 0;
    draw_copy(&lesson->figure, &figure->still.list, 0, figure->still.list.items.count,
              TRANSFORM_NONE, 1);
}

Rect walk_figure_draw(WalkScreen *screen, Rect area)
{
    LessonScreen *lesson = screen->lesson;
    const Model *model = lesson->source.model;
    const SlotWalk *slot = walk_screen_slot(screen);
    FigureInput input = {.model = model,
                         .index = lesson->source.index,
                         .area = area,
                         .end = {model->state.seq, model->time},
                         .is_question = screen->ui->question_open};
    draw_clear(&lesson->figure);
    if (screen->is_loading) {
        diagram_begin(&screen->live->figure.still, lesson->source.metrics, &lesson->page.palette);
        return area;
    }
    if (slot) choose_slot(&input, slot);
    else choose_cluster(&input, screen);
    figure_input_prepare(&input);
    if (walk_screen_episode(screen)->kind == EPISODE_END) draw_end_card(screen, &input);
    else live_figure_show(&lesson->figure, screen->live, &lesson->source, &input);
    return input.area;
}
