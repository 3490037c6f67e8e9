/* pictures.h -- These functions draw the pictures about keys and slots that a script can request outside a lesson, by
 * reusing the slots figure. `rows` are those of the PICTURE record (sim/trace/narration/picture.h). */
#ifndef SLOTS_PICTURES_H
#define SLOTS_PICTURES_H

#include "viz/figures/input/input.h"

/* --- pictures.c --- */

void slots_picture_key(Diagram *diagram, const FigureInput *input, TraceText rows);
/* `progress` runs from 0 to 1 while the keys fall, or while their misses are counted. */
void slots_picture_boxes(Diagram *diagram, const FigureInput *input, TraceText rows,
                         float progress);

/* --- maps.c --- */

/* Redirects are counted from input->scene on. */
void slots_picture_maps(Diagram *diagram, const FigureInput *input, TraceText rows);

#endif
