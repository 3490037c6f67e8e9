/* frame.c -- the whole frame: all panels in the order of view tokens §11, bottom to top.
 *
 * The stage comes first, since what it draws may reach under the panels; then slots, dock, card,
 * header and timeline, which do not overlap; then what lies over everything. */
#include "viz/panels/card/card.h"
#include "viz/panels/dock/dock.h"
#include "viz/scene/measured.h"
#include "viz/scene/moving_slot.h"
#include "viz/scene/procedure.h"
#include "viz/scene/scene.h"
#include "viz/scene/secret.h"
#include "viz/screens/run/screen.h"

#include "viz/panels/pictures/pictures.h"
#include "viz/panels/slots/panel.h"
#include "viz/panels/timeline/timeline.h"

#define BIN_PX     9.0f /* width of a column of the timeline's event density */
#define WIDE_LINE  3.0f /* px; wide enough for any room */
#define MORE_WIDTH 0.4f /* of what a line lacks to it */

static void build_lanes(Lanes *lanes, const Model *model, const UiState *ui, const Layout *layout)
{
    float left, right;
    scene_timeline_span(layout, ui, &left, &right);
    LaneOptions options = {.from = ui->view_from,
                           .to = ui->view_to > ui->view_from ? ui->view_to : ui->view_from + 1,
                           .until = scene_told_to(model, ui),
                           .bins = right > left ? (uint32_t)((right - left) / BIN_PX) + 1 : 1,
                           .slot = -1,
                           .max_lanes = SCENE_LANES};
    /* An operation in steps needs the row in which the density of events is otherwise. */
    if (procedure_now(model) && layout->full) options.max_lanes++;
    if (model->contest.count > 0) options.slot = model->contest.first_slot;
    MovingSlot moving;
    UiState truth = *ui; /* the run is the same, whoever looks at the cluster */
    truth.lens = LENS_TRUTH;
    if (moving_slot_find(model, &truth, &moving))
        options.moving = (LaneMoving){.is_shown = true,
                                      .hides_owner = secret_is_kept(model, ui),
                                      .slot = moving.slot,
                                      .source = moving.source,
                                      .target = moving.target,
                                      .since = model->migration.nodes.items[0].since};
    lanes_build(lanes, model, &options);
    measured_lanes(lanes, ui, &options, model->time);
}

/* Thin lines vanish on a projector in a lit room. There they are thicker, the thinnest most, and
 * those of the quietest colours take the next brighter one. */
static void strengthen_lines(DrawList *list, const Theme *theme)
{
    for (uint32_t i = 0; i < list->items.count; i++) {
        Stroke *stroke = &list->items.items[i].stroke;
        if (stroke->width <= 0) continue;
        if (stroke->width < WIDE_LINE) stroke->width += (WIDE_LINE - stroke->width) * MORE_WIDTH;
        if (stroke->color == theme->line) stroke->color = theme->line2;
        else if (stroke->color == theme->line2) stroke->color = theme->ghost;
    }
}

void scene_frame(DrawList *list, const Model *model, const UiState *ui, StagePlan *plan,
                 Lanes *lanes, const TextMetrics *metrics)
{
    Layout layout = scene_layout(ui, SCENE_LANES);
    stage_plan(plan, model, ui, layout.stage, metrics);
    bool hides_nodes = picture_hides_nodes(model, ui);
    if (hides_nodes) plan->places.count = 0; /* there is nothing to point at */
    build_lanes(lanes, model, ui, &layout);
    draw_clip(list, layout.stage);
    if (!hides_nodes) scene_stage(list, model, ui, plan, layout.stage, metrics);
    scene_picture(list, model, ui, layout.stage, metrics);
    draw_unclip(list);
    if (ui->is_bare) return;
    if (layout.dock.w <= 0 || ui->dock_over || !scene_dock_is_tall(ui))
        scene_slots(list, model, ui, &layout, metrics);
    scene_dock(list, model, ui, &layout, metrics);
    scene_card(list, model, ui, &layout, metrics);
    scene_header(list, model, ui, &layout, metrics);
    scene_timeline(list, model, lanes, ui, &layout, metrics);
    scene_overlay(list, model, ui, &layout, metrics);
    if (ui->projector) strengthen_lines(list, theme_get(ui->theme));
}
