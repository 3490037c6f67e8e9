/* spans.h -- bars of a timeline that follow each other without gaps: each word has the room of its own bar, and the
 * line of the present goes through none. */
#ifndef SCREENS_BRANCH_SPANS_H
#define SCREENS_BRANCH_SPANS_H

#include "viz/panels/timeline/timeline.h"

LaneSpan span_of(SimTime from, SimTime to, const char *text);
/* Adds it as it is drawn while the handle stands at `now`. */
void spans_add(const Plot *plot, Lane *lane, const LaneSpan *span, SimTime now);
/* A lane without a name, to be freed by spans_free. */
Lane spans_lane(void);
void spans_free(Lane *lane);

#endif
