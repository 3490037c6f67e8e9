/* spans.h -- These functions build the adjacent bars of a timeline, for the branch screen and the curve. A label is
 * shown only where it fits into its own bar, and the line of the current time never crosses a label. */
#ifndef SCREENS_BRANCH_SPANS_H
#define SCREENS_BRANCH_SPANS_H

#include "viz/panels/timeline/timeline.h"

LaneSpan span_of(SimTime from, SimTime to, const char *text);
/* Adds a labelled bar to a row of the timeline. If the line of the time `now` would cross the label, splits the bar. */
void spans_add(const Plot *plot, Lane *lane, const LaneSpan *span, SimTime now);
/* Returns an empty timeline row without a name. The caller must free it with spans_free. */
Lane spans_lane(void);
void spans_free(Lane *lane);

#endif
