/* map.c -- the room of the figure on the stage. */
#include "viz/panels/stage/stage.h"

#include "viz/panels/pictures/pictures.h"
#include "viz/scene/panel.h"

#include <math.h>

#define ELECTION_WIDTH 880.0f /* of the figure's area; its meters do not fit into less */

/* Takes the title, the legend and the row of real clients off the stage. */
static void find_field(StageMap *map, const Model *model, const UiState *ui, Rect rect)
{
    map->programs = real_count(ui, model->state.seq);
    if (map->programs > PROGRAMS_SHOWN) map->programs = PROGRAMS_SHOWN;
    map->is_low = rect.h < STAGE_LOW;
    map->steps.procedure = procedure_shown(model, ui);
    float top = map->is_low ? 0 : TITLE_HEIGHT, foot = map->is_low ? 0 : LEGEND_HEIGHT;
    /* Where real clients can come, or will have come, nodes need not move for the first one. */
    if (map->programs > 0 || ui->is_served || real_pairs(ui) > 0)
        foot += map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    map->field =
        (Rect){rect.x + 24, rect.y + top, fmaxf(1, rect.w - 32), fmaxf(1, rect.h - top - foot)};
    float pitch = map->field.w / (float)(map->programs > 0 ? map->programs : 1);
    map->client_pitch = fminf(PROGRAM_PITCH, fmaxf(CLIENT_PITCH_LEAST, pitch));
    stage_steps_divide(map, model, ui, rect);
}

void stage_map(StageMap *map, const Model *model, const UiState *ui, Rect rect)
{
    *map = (StageMap){.figure = stage_choose_figure(model, ui),
                      .hosts = model->state.hosts.count,
                      .has_many_nodes = !panel_has_few_nodes(model)};
    find_field(map, model, ui, picture_room(model, ui, rect));
    if (map->figure == FIGURE_ELECTION && stage_fit(map, ui).area.w < ELECTION_WIDTH)
        map->figure = FIGURE_CLUSTER;
}
