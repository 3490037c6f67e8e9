/* plan.h -- the stage as its callers see it: positions of hosts, drawing and hit tests. */
#ifndef STAGE_PLAN_H
#define STAGE_PLAN_H

#include "viz/figures/motion/fit.h"
#include "viz/scene/scene.h"

#define PROGRAMS_SHOWN 8u

/* The figure that fits the moment. It stays for some seconds after its last event. */
FigureKind stage_choose_figure(const Model *model, const UiState *ui);

/* Where every host stands on the stage, for drawing and for the mouse. */
typedef struct HostPlace {
    Point at;
    float radius; /* 0: the figure does not draw this host */
    Rect body;
} HostPlace;
typedef struct StagePlan {
    ARRAY_OF(HostPlace) places; /* by HostId */
    Diagram still;              /* of the figure */
    FigureFit fit;
    bool is_changing; /* from `before` to `still`, and `part` of that is over */
    Diagram before;
    float part;
    uint32_t program_count; /* real clients have boxes below the figure (real.h) */
    Rect programs[PROGRAMS_SHOWN];
} StagePlan;
void stage_plan(StagePlan *plan, const Model *model, const UiState *ui, Rect stage,
                const TextMetrics *metrics);
/* Call it before a frame to animate the figure. While the director slows time (viz/scene/film.h), it
 * draws the still from before that span. The model ends where it was. */
void stage_plan_transition(StagePlan *plan, Model *model, const UiState *ui, Rect stage,
                           const TextMetrics *metrics);
void stage_plan_deinit(StagePlan *plan);
/* The host under a point, HOST_NONE. */
HostId stage_host_at(const StagePlan *plan, Point at);

void scene_stage(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                 Rect rect, const TextMetrics *metrics);
/* The message whose token lies under a point of the stage, as the record that sent it; 0 none. */
uint64_t scene_message_at(const Model *model, const UiState *ui, const StagePlan *plan, Rect rect,
                          const TextMetrics *metrics, Point at);

#endif
