/* plan.h -- the stage as its callers see it: positions of hosts, drawing and hit tests. */
#ifndef STAGE_PLAN_H
#define STAGE_PLAN_H

#include "viz/scene/scene.h"

#define PROGRAMS_SHOWN 8u

/* Where every host stands on the stage, for drawing and for the mouse. */
typedef struct HostPlace {
    Point at;
    float radius;
} HostPlace;
typedef struct StagePlan {
    ARRAY_OF(HostPlace) places; /* by HostId */
    int form;                   /* 0 ring or zones, 1 capsules, 2 tiles */
    uint32_t program_count; /* real clients have boxes among those of client machines (real.h) */
    Rect programs[PROGRAMS_SHOWN];
} StagePlan;
void stage_plan(StagePlan *plan, const Model *model, const UiState *ui, Rect stage);
void stage_plan_deinit(StagePlan *plan);
/* The host under a point, HOST_NONE. */
HostId stage_host_at(const StagePlan *plan, Point at);

void scene_stage(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                 Rect rect, const TextMetrics *metrics);
/* The message whose token lies under a point of the stage, as the record that sent it; 0 none. */
uint64_t scene_message_at(const Model *model, const UiState *ui, const StagePlan *plan, Rect rect,
                          const TextMetrics *metrics, Point at);
/* A slot that its source is told of flies there from the map, over the panels. */
void scene_flying_slot(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                       const Layout *layout, const TextMetrics *metrics);

#endif
