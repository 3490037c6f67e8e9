/* plan.h -- These functions draw the stage, the panel that shows the nodes and their messages, and find what lies under
 * the mouse in it. They are the panel's interface; stage.h has its internals. */
#ifndef STAGE_PLAN_H
#define STAGE_PLAN_H

#include "viz/figures/motion/fit.h"
#include "viz/scene/scene.h"

#define PROGRAMS_SHOWN 8u

/* Returns the figure that suits the current moment. A figure stays for some seconds after its last event. */
FigureKind stage_choose_figure(const Model *model, const UiState *ui);

/* The position of one host on the stage, for drawing and for hit tests. */
typedef struct HostPlace {
    Point at;
    float radius; /* 0 if the figure does not draw this host */
    Rect body;
} HostPlace;
typedef struct StagePlan {
    ARRAY_OF(HostPlace) places; /* where each host is drawn, by HostId */
    Diagram still;              /* the figure for the current moment */
    FigureFit fit;
    bool is_changing; /* the figure `before` is turning into `still`, with progress `part` (0..1) */
    Diagram before;
    float part;
    uint32_t program_count; /* number of real clients that have a box below the figure */
    Rect programs[PROGRAMS_SHOWN];
} StagePlan;
void stage_plan(StagePlan *plan, const Model *model, const UiState *ui, Rect stage,
                const TextMetrics *metrics);
/* Prepares an animated transition; call it before each frame. While playback slows down to show a change
 * (viz/scene/film.h), it draws the figure from before the change into plan->before. The model ends where it was. */
void stage_plan_transition(StagePlan *plan, Model *model, const UiState *ui, Rect stage,
                           const TextMetrics *metrics);
void stage_plan_deinit(StagePlan *plan);
/* Returns the host under a point, or HOST_NONE. */
HostId stage_host_at(const StagePlan *plan, Point at);

void scene_stage(DrawList *list, const Model *model, const UiState *ui, const StagePlan *plan,
                 Rect rect, const TextMetrics *metrics);
/* Returns the MSG_SENT record of the in-flight message that is drawn at `at`; 0 if there is none. */
uint64_t scene_message_at(const Model *model, const UiState *ui, const StagePlan *plan, Rect rect,
                          const TextMetrics *metrics, Point at);

#endif
