/* plan.c -- where every host stands, for drawing and for the mouse. */
#include "viz/panels/stage/stage.h"

#include "viz/ui/rect.h"

#define REACH 4.0f /* px round a node that still belong to it */

void stage_plan(StagePlan *plan, const Model *model, const UiState *ui, Rect stage,
                const TextMetrics *metrics)
{
    StageMap map;
    stage_map(&map, model, ui, stage);
    array_clear(&plan->places);
    for (uint32_t i = 0; i < map.hosts; i++) array_push(NULL, &plan->places, (HostPlace){0});
    stage_plan_figure(plan, &map, model, ui, metrics);
    stage_place_programs(&map, model, ui, plan);
}

void stage_plan_deinit(StagePlan *plan)
{
    array_deinit(NULL, &plan->places);
    diagram_deinit(&plan->still);
    diagram_deinit(&plan->before);
}

HostId stage_host_at(const StagePlan *plan, Point at)
{
    HostId nearest = HOST_NONE;
    float nearest_square = 0;
    for (uint32_t i = 0; i < plan->program_count; i++)
        if (rect_contains(plan->programs[i], at)) return (HostId)(REAL_FIRST + i);
    for (uint32_t i = 0; i < plan->places.count; i++) {
        const HostPlace *place = &plan->places.items[i];
        float dx = at.x - place->at.x, dy = at.y - place->at.y;
        float square = dx * dx + dy * dy;
        if (place->radius <= 0 || !rect_contains(rect_inset(place->body, -REACH, -REACH), at))
            continue;
        if (nearest != HOST_NONE && square >= nearest_square) continue;
        nearest = (HostId)i;
        nearest_square = square;
    }
    return nearest;
}
