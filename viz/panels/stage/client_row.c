/* client_row.c -- where the boxes of clients stand: in a row below the nodes, each under its zone. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#include <math.h>
#include <string.h>

#define HIDDEN -1e4f /* where no mouse finds it */

static uint32_t zone_of_client(const StageMap *map, const Model *model, uint32_t host)
{
    if (!map->has_zones || map->form != FORM_RING) return ZONES_MAX;
    for (uint32_t i = 0; i < map->zone_count; i++) {
        if (strcmp(map->zone_names[i], model->state.hosts.items[host].zone) == 0) return i;
    }
    return ZONES_MAX;
}

/* The first place from `x` on where none of the clients placed so far stands. Half a pixel is no
 * overlap: rounding must not send it back to the place where it is. */
static float free_place(const StageMap *map, const bool *placed, const HostPlace *places, float x,
                        float pitch)
{
    for (uint32_t i = 0; i < map->hosts + map->clients; i++) {
        float left = places[i].at.x - (pitch - CLIENT_GAP) / 2;
        bool is_taken = placed[i] && fabsf(left - x) < pitch - 0.5f;
        if (!is_taken) continue;
        x = left + pitch;
        i = UINT32_MAX; /* once more from the first */
    }
    return x;
}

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
    float pitch = map->client_pitch;
    float row = map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    bool placed[HOSTS_MAX] = {false}, lifts = map->seats.form != MOVE_NONE && map->seats.lifts;
    float bottom = rect_bottom(lifts ? map->seats.room : map->field);
    uint32_t clients = map->clients + map->hosts - map->nodes + map->programs;
    /* Where not all fit, those that rest stand last, beyond the edge. */
    bool is_full = pitch * (float)clients > map->field.w + 0.5f;
    for (uint32_t turn = 0; turn < 3; turn++) { /* those with a zone first */
        for (uint32_t host = 0; host < map->hosts + map->clients; host++) {
            if (!stage_is_in_row(map, host)) continue;
            uint32_t zone = zone_of_client(map, model, host);
            uint32_t own_turn = zone < ZONES_MAX                         ? 0
                                : is_full && is_resting(model, ui, host) ? 2
                                                                         : 1;
            if (own_turn != turn) continue;
            float x = zone < ZONES_MAX ? map->zones[zone].x : map->field.x;
            float spare = map->field.w - pitch * (float)clients;
            bool is_between = map->seats.form != MOVE_NONE && (zone == ZONES_MAX || lifts);
            if (is_between && spare > 0) /* source and target */
                x += (map->field.x + spare / 2 - x) * map->seats.taken;
            x = free_place(map, placed, places, x, pitch);
            Point at = {x + (pitch - CLIENT_GAP) / 2, bottom + row / 2};
            if (map->steps.hides_clients) at.y = HIDDEN;
            places[host] = (HostPlace){at, row / 2 - 6};
            placed[host] = true;
        }
    }
}

/* Behind the machines. Where not all fit, those that are connected stand first. */
void stage_place_programs(const StageMap *map, const Model *model, const UiState *ui,
                          StagePlan *plan)
{
    float pitch = map->client_pitch, row = map->is_low ? CLIENT_ROW_LOW : CLIENT_ROW;
    float x = map->field.x, room = rect_right(map->field) + 0.5f;
    bool lifts = map->seats.form != MOVE_NONE && map->seats.lifts;
    float bottom = rect_bottom(lifts ? map->seats.room : map->field);
    for (uint32_t i = 0; i < plan->places.count; i++)
        if (stage_is_in_row(map, i))
            x = fmaxf(x, plan->places.items[i].at.x + (pitch + CLIENT_GAP) / 2);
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
