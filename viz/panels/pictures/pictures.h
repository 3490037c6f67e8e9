/* pictures.h -- This module places the illustrations that a script requests (PICTURE records; see
 * sim/trace/narration/picture.h) on the stage, the panel of the nodes. The figures draw them. A picture of acknowledged
 * writes ("receipts") appears below the nodes, and all other pictures replace the nodes. */
#ifndef PANELS_PICTURES_PICTURES_H
#define PANELS_PICTURES_PICTURES_H

#include "sim/trace/narration/picture.h"
#include "viz/figures/diagram/diagram.h"
#include "viz/scene/beats.h"
#include "viz/scene/scene.h"

typedef struct Picture {
    PictureKind kind;
    TraceText rows;
    Moment since; /* when the script requested this picture */
} Picture;

/* Returns the picture that the script is showing now; its kind is PICTURE_NONE if there is none. */
Picture picture_now(const Model *model, const UiState *state);
/* Returns true if the script's current picture is drawn instead of the nodes, rather than below them. */
bool picture_hides_nodes(const Model *model, const UiState *state);
/* Draws the script's current picture into the diagram *still, replacing its contents. */
void picture_draw_still(Diagram *still, const Model *model, const UiState *state, Rect area,
                        const TextMetrics *metrics);

#endif
