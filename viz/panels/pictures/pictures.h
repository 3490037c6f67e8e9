/* pictures.h -- This module places the pictures that a script requests (PICTURE records; see
 * sim/trace/narration/picture.h) on the stage. The figures draw them. Receipts appear below the nodes, and all other
 * pictures replace the nodes. */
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

/* Returns the current picture; its kind is PICTURE_NONE if there is none. */
Picture picture_now(const Model *model, const UiState *state);
/* Returns true if the current picture replaces the nodes. */
bool picture_hides_nodes(const Model *model, const UiState *state);
/* Returns the part of the stage that the current picture leaves for the nodes. */
Rect picture_room(const Model *model, const UiState *state, Rect stage);
/* Replaces the contents of *still with the current picture. */
void picture_draw_still(Diagram *still, const Model *model, const UiState *state, Rect area,
                        const TextMetrics *metrics);
/* Draws the current picture over the stage, or below the nodes. */
void scene_picture(DrawList *list, const Model *model, const UiState *state, Rect stage,
                   const TextMetrics *metrics);

#endif
