/* pictures.h -- what a script shows beside its words (PICTURE; sim/trace/narration/picture.h has its rows).
 *
 * The figures draw all pictures. Receipts stand below the nodes, and the others in place of them. */
#ifndef PANELS_PICTURES_PICTURES_H
#define PANELS_PICTURES_PICTURES_H

#include "sim/trace/narration/picture.h"
#include "viz/figures/diagram/diagram.h"
#include "viz/scene/beats.h"
#include "viz/scene/scene.h"

typedef struct Picture {
    PictureKind kind;
    TraceText rows;
    Moment since; /* when the script showed it */
} Picture;

/* The picture that stands now; PICTURE_NONE: there is none. */
Picture picture_now(const Model *model, const UiState *state);
/* Does it stand in place of the nodes? */
bool picture_hides_nodes(const Model *model, const UiState *state);
/* What it leaves of the stage for the nodes. */
Rect picture_room(const Model *model, const UiState *state, Rect stage);
/* Replaces the diagram with its still. */
void picture_draw_still(Diagram *still, const Model *model, const UiState *state, Rect area,
                        const TextMetrics *metrics);
/* Draws it over the stage, or below the nodes. */
void scene_picture(DrawList *list, const Model *model, const UiState *state, Rect stage,
                   const TextMetrics *metrics);

#endif
