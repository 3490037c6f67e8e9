/* pictures.h -- These functions draw the pictures about keys and slots that a script can request outside a lesson, by
 * reusing the slots figure. `rows` are those of the PICTURE record (sim/trace/narration/picture.h). */
#ifndef SLOTS_PICTURES_H
#define SLOTS_PICTURES_H

#include "viz/figures/input/input.h"

/* --- pictures.c --- */

void slots_picture_key(Diagram *diagram, const FigureInput *input, TraceText rows);
/* Draws how a series of keys is distributed over servers. `progress` is that of the animation, from 0 to 1. */
void slots_picture_boxes(Diagram *diagram, const FigureInput *input, TraceText rows,
                         float progress);

/* --- maps.c --- */

/* Draws clients' slot maps above the true owners, with each client's number of MOVED replies since input->scene. */
void slots_picture_maps(Diagram *diagram, const FigureInput *input, TraceText rows);

#endif
