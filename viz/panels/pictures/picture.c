/* picture.c -- which picture stands now, and which figure draws it (pictures.h). */
#include "viz/panels/pictures/pictures.h"

#include "sim/trace/record.h"
#include "viz/figures/chart/picture.h"
#include "viz/figures/cluster/receipts.h"
#include "viz/figures/motion/fit.h"
#include "viz/figures/slots/pictures.h"
#include "viz/scene/panel.h"
#include "viz/ui/rect.h"

#include <math.h>

#define FALL_SPAN     ((SimSpan)2 * SIM_SEC) /* of the keys of picture.boxes */
#define RECEIPTS      114.0f                 /* their height, in px of a figure */
#define RECEIPTS_LOW  75.0f
#define RECEIPTS_LINE 46.0f /* without the marks */
#define STAGE_LEAST   250.0f

static bool hides_nodes(PictureKind kind)
{
    return kind != PICTURE_NONE && kind != PICTURE_RECEIPTS;
}

Picture picture_now(const Model *model, const UiState *state)
{
    Picture none = {.kind = PICTURE_NONE};
    if (!state->index) return none;
    const IndexEntry *entry = run_index_last(&state->index->pictures, model->state.seq, HOST_NONE);
    if (!entry) return none;
    TraceRecord record;
    trace_get(model->trace, entry->seq, &record);
    /* Who looks at the cluster as a node believes it to be wants to see the nodes. */
    if (hides_nodes(record.u.PICTURE.kind) && panel_is_belief(model, state)) return none;
    return (Picture){record.u.PICTURE.kind, record.u.PICTURE.rows, {record.seq, record.time}};
}

bool picture_hides_nodes(const Model *model, const UiState *state)
{
    return hides_nodes(picture_now(model, state).kind);
}

static FigureFit fit_stage(const UiState *state, Rect stage)
{
    return figure_fit(stage, panel_ui(NULL, state, NULL).projector);
}

/* A strip at the bottom of the stage, at the scale of the stage's figure. */
static FigureFit fit_receipts(const UiState *state, Rect stage)
{
    FigureFit fit = fit_stage(state, stage);
    fit.area.h = stage.h < STAGE_LEAST ? RECEIPTS_LINE
                 : stage.h < STAGE_LOW ? RECEIPTS_LOW
                                       : RECEIPTS;
    fit.transform.offset.y = rect_bottom(stage) - rect_bottom(fit.area) * fit.transform.scale;
    fit.area.h -= 6;
    return fit;
}

Rect picture_room(const Model *model, const UiState *state, Rect stage)
{
    if (picture_now(model, state).kind != PICTURE_RECEIPTS) return stage;
    FigureFit fit = fit_receipts(state, stage);
    stage.h = fmaxf(floorf(transform_rect(fit.transform, fit.area).y) - stage.y, 0);
    return stage;
}

static void draw_picture(Diagram *still, const FigureInput *input, Picture picture)
{
    SimSpan age = input->model->time - picture.since.time;
    float progress = age >= FALL_SPAN ? 1 : (float)age / (float)FALL_SPAN;
    switch (picture.kind) {
    case PICTURE_KEY: slots_picture_key(still, input, picture.rows); break;
    case PICTURE_BARS: chart_picture_bars(still, input, picture.rows); break;
    case PICTURE_BOXES: slots_picture_boxes(still, input, picture.rows, progress); break;
    case PICTURE_MAPS: slots_picture_maps(still, input, picture.rows); break;
    case PICTURE_RECEIPTS: cluster_picture_receipts(still, input, picture.rows); break;
    case PICTURE_NONE:
    case PICTURE_COUNT: break;
    }
}

void picture_draw_still(Diagram *still, const Model *model, const UiState *state, Rect area,
                        const TextMetrics *metrics)
{
    Picture picture = picture_now(model, state);
    FigureInput input = {.model = model,
                         .index = state->index,
                         .area = area,
                         .scene = picture.since,
                         .begin = picture.since,
                         .end = {model->state.seq, model->time},
                         .messages = picture.since.seq};
    figure_input_prepare(&input);
    ShardPalette palette = figure_palette(&input, state->theme);
    diagram_begin(still, metrics, &palette);
    draw_picture(still, &input, picture);
    diagram_finish(still);
}

void scene_picture(DrawList *list, const Model *model, const UiState *state, Rect stage,
                   const TextMetrics *metrics)
{
    Picture picture = picture_now(model, state);
    if (picture.kind == PICTURE_NONE) return;
    bool is_whole = hides_nodes(picture.kind);
    FigureFit fit = is_whole ? fit_stage(state, stage) : fit_receipts(state, stage);
    Diagram still = {0};
    picture_draw_still(&still, model, state, fit.area, metrics);
    if (is_whole) draw_rect(list, stage, 0, theme_get(state->theme)->stage, STROKE_NONE);
    figure_fit_draw(list, &still, fit);
    diagram_deinit(&still);
}
