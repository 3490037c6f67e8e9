/* film.h -- how long something has been on the screen: wall time as the film takes it.
 *
 * A slot can move in a millisecond, and a role changes in no time. So that it can be seen, the director
 * lets virtual time nearly stand while the figure on the stage changes, and when the first key of a
 * migration travels or the first ASK arrives. An animation takes its time from here, so it is in the
 * same place whenever the same moment is shown. */
#ifndef SCENE_FILM_H
#define SCENE_FILM_H

#include "viz/scene/scene.h"

#define FILM_SLOW_PACE 100u                   /* virtual ns a wall ms: 1/10000 */
#define FIGURE_HOLD    ((SimSpan)5 * SIM_SEC) /* a figure stays so long after its last event */
#define FILM_LONG_MS   1e6f                   /* by now all has landed */

/* The slow spans up to the model's moment. */
void film_find(const Model *model, const UiState *ui, Film *out);
/* Wall ms from a moment to another, both of the same move. */
float film_ms(const UiState *ui, SimTime from, SimTime to);
/* How far something is that takes so many ms: 0..1; 1 for SIM_TIME_NEVER, when nobody knows. */
float film_part(const UiState *ui, SimTime from, SimTime to, float ms);

#endif
