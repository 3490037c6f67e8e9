/* client_row.c -- where the boxes of clients stand: in a row below the nodes. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#define HIDDEN -1e4f /* where no mouse finds it */

/* A workload that was stopped asks nothing until it goes on. */
static bool is_resting(const Model *model, const UiState *ui, uint32_t host)
{
    if (!ui->index) return false;
    const IndexEntry *last = run_index_last(&ui->index->rests, model->state.seq, (HostId)host);
    return last && last->is_end;
}

void stage_place_clients(const StageMap *map, const Model *model, const UiState *ui,
                         HostPlace *places)
{
    float pitch = map->client_pitch, row = map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    float x = map->field.x, height = row - (map->is_low ? 6 : 10);
    float y = map->steps.hides_clients ? HIDDEN : rect_bottom(map->field) + (row - height) / 2;
    uint32_t clients = map->clients + map->hosts - map->nodes + map->programs;
    /* Where not all fit, those that rest stand last, beyond the edge. */
    bool is_full = pitch * (float)clients > map->field.w + 0.5f;
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t host = 0; host < map->hosts + map->clients; host++) {
            bool rests = is_full && is_resting(model, ui, host);
            if (!stage_is_in_row(map, host) || rests != (turn == 1)) continue;
            Rect box = {x, y, pitch - CLIENT_GAP, height};
            places[host] = (HostPlace){rect_center(box), height / 2, box};
            x += pitch;
        }
    }
}

/* Behind the machines. Where not all fit, those that are connected stand first. */
void stage_place_programs(const StageMap *map, const Model *model, const UiState *ui,
                          StagePlan *plan)
{
    float pitch = map->client_pitch, row = map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    float x = map->field.x, room = rect_right(map->field) + 0.5f;
    float bottom = rect_bottom(map->field);
    for (uint32_t i = 0; i < plan->places.count && map->form != FORM_FIGURE; i++)
        if (stage_is_in_row(map, i)) x += pitch;
    bool is_full = x + pitch * (float)map->programs > room;
    plan->program_count = map->programs;
    for (uint32_t turn = 0; turn < 2; turn++) {
        for (uint32_t i = 0; i < map->programs; i++) {
            HostId program = (HostId)(REAL_FIRST + i);
            bool rests = is_full && real_sum(model, ui, program).connections == 0;
            if (rests != (turn == 1)) continue;
            float y = map->steps.hides_clients || x + pitch - CLIENT_GAP > room ? HIDDEN : bottom;
            float height = row - (map->is_low ? 6 : 10);
            plan->programs[i] = (Rect){x, y + (row - height) / 2, pitch - CLIENT_GAP, height};
            x += pitch;
        }
    }
}
