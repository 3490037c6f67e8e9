/* client_row.c -- where the boxes of real clients stand: in a row below the nodes. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#define HIDDEN -1e4f /* where no mouse finds it */

/* Where not all fit, those that are connected stand first. */
void stage_place_programs(const StageMap *map, const Model *model, const UiState *ui,
                          StagePlan *plan)
{
    float pitch = map->client_pitch, row = map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    float x = map->field.x, room = rect_right(map->field) + 0.5f;
    float bottom = rect_bottom(map->field);
    bool is_full = x + pitch * (float)map->programs > room;
    plan->program_count = map->programs;
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < map->programs; i++) {
            HostId program = (HostId)(REAL_FIRST + i);
            bool rests = is_full && real_sum(model, ui, program).connections == 0;
            if (rests != (turn == 1)) continue;
            float y = x + pitch - CLIENT_GAP > room ? HIDDEN : bottom;
            float height = row - (map->is_low ? 6 : 10);
            plan->programs[i] = (Rect){x, y + (row - height) / 2, pitch - CLIENT_GAP, height};
            x += pitch;
        }
    }
}
