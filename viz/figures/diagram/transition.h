/* transition.h -- the animation from one still to the next (docs/internals/figures.md).
 *
 * Objects that both stills have move and change colour; the others fade. New messages travel
 * first, and everything else changes when they have arrived. */
#ifndef DIAGRAM_TRANSITION_H
#define DIAGRAM_TRANSITION_H

#include "viz/figures/diagram/diagram.h"

typedef struct TransitionTime { /* in ms; both are 0 if the stills look the same */
    uint32_t travel, change;
} TransitionTime;

TransitionTime transition_time(const Diagram *from, const Diagram *to);
/* Appends the frame at `part` of that time, from 0 to 1. */
void transition_draw(DrawList *list, const Diagram *from, const Diagram *to, float part);

#endif
