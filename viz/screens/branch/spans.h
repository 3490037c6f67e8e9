/* spans.h -- These functions build the adjacent bars of a timeline, for the branch screen and the curve. A label is
 * shown only where it fits into its own bar, and the line of the current time never crosses a label. */
#ifndef SCREENS_BRANCH_SPANS_H
#define SCREENS_BRANCH_SPANS_H

#include "viz/panels/timeline/timeline.h"

LaneSpan span_of(SimTime from, SimTime to, const char *text);
/* Adds a span to the lane. If the line at `now` would cross its label, the span is split there. */
void spans_add(const Plot *plot, Lane *lane, const LaneSpan *span, SimTime now);
/* A lane without a name, to be freed by spans_free. */
Lane spans_lane(void);
void spans_free(Lane *lane);

#endif
