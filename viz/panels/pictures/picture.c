/* picture.c -- which picture stands now, and which figure draws it (pictures.h). */
#include "viz/panels/pictures/pictures.h"

#include "sim/trace/record.h"
#include "viz/figures/chart/picture.h"
#include "viz/figures/cluster/receipts.h"
#include "viz/figures/slots/pictures.h"
#include "viz/scene/panel.h"

#define FALL_SPAN ((SimSpan)2 * SIM_SEC) /* of the keys of picture.boxes */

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
