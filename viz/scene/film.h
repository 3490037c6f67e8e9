/* film.h -- This module converts virtual time to playback time, from which animations take their progress. So an
 * animation is at the same point whenever the same moment is shown.
 *
 * A slot can move in a millisecond, and a role changes instantly. To make such events visible, the director
 * (viz/app/director.c) nearly stops virtual time while the figure changes, while the first key of a migration travels,
 * and when the first ASK arrives. A Film lists these slow periods. */
#ifndef SCENE_FILM_H
#define SCENE_FILM_H

#include "viz/scene/scene.h"

#define FILM_SLOW_PACE 100u /* virtual ns per real ms while playback is slowed for an event */
#define FIGURE_HOLD    ((SimSpan)5 * SIM_SEC) /* a figure stays this long after its last event */
#define FILM_LONG_MS   1e6f /* a playback time by which every animation has ended */

/* Finds the periods, up to the model's time, in which playback is slowed so that short events can be seen. */
void film_find(const Model *model, const UiState *ui, Film *out);
/* Returns how many ms playback takes from one virtual time to another, at the current speed and including the periods
 * in which playback is slowed (ui->film). */
float film_ms(const UiState *ui, SimTime from, SimTime to);
/* Returns the progress (0..1) at `to` of an animation that began at `from` and lasts `ms` of playback time. It is 1 if
 * `from` is SIM_TIME_NEVER. */
float film_part(const UiState *ui, SimTime from, SimTime to, float ms);

#endif
