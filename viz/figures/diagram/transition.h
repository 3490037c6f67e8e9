/* transition.h -- This module animates from one still picture of a figure to the next, so that figures need no
 * animation code of their own.
 *
 * Objects that both stills have move and change colour; the others fade. New messages travel
 * first, and everything else changes when they have arrived. */
#ifndef DIAGRAM_TRANSITION_H
#define DIAGRAM_TRANSITION_H

#include "viz/figures/diagram/diagram.h"

typedef struct TransitionTime { /* the animation's two phases in ms; both 0 if nothing changes */
    uint32_t travel, change;
} TransitionTime;

TransitionTime transition_time(const Diagram *from, const Diagram *to);
/* Appends one frame of the transition. `part` is the elapsed fraction of transition_time, from 0 to 1. */
void transition_draw(DrawList *list, const Diagram *from, const Diagram *to, float part);

#endif
