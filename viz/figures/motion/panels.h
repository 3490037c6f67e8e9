/* panels.h -- This module draws two branches of a lesson side by side for comparison, each in a panel with its own
 * figure. A narrow area shows one at a time, and folds the other into a button. */
#ifndef MOTION_PANELS_H
#define MOTION_PANELS_H

#include "viz/figures/motion/motion.h"
#include "viz/scene/branches.h"

#define PANEL_OBJECT "branch" /* the name of the first diagram object in each branch's panel */

/* Replaces the diagram with both branches' panels. `beat` is the current beat's input. The model keeps its moment. */
void panels_draw(Diagram *diagram, const MotionSource *source, const FigureInput *beat,
                 const LessonBranch pair[2]);
bool panels_is_folded(const MotionSource *source, const LessonBranch pair[2], TraceText sentence,
                      uint32_t side);
/* Returns the button that stands for the hidden branch in a narrow area, or NULL. Its `value` is the branch's title. */
const DiagramObject *panels_find_folded(const Diagram *still);

#endif
