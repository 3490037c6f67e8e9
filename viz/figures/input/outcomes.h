/* outcomes.h -- what the requests of all clients have got. */
#ifndef INPUT_OUTCOMES_H
#define INPUT_OUTCOMES_H

#include "viz/figures/input/input.h"

#define OUTCOMES_HEIGHT 46.0F /* a lower row has no marks */

typedef struct Outcomes {
    uint64_t redirects, errors; /* the trace does not count the redirects of real clients */
    uint64_t lost;              /* acknowledged writes; 0 if the trace has no observations */
} Outcomes;

Outcomes outcomes_since(const FigureInput *input, Moment since);
bool outcomes_exist(const FigureInput *input); /* whether a workload has had a result */
/* The client, a mark for each of the last quarters of a second, and the counts of the whole run. */
void outcomes_draw(Diagram *diagram, const FigureInput *input, Rect row);

#endif
