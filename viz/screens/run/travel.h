/* travel.h -- A Travel moves the hosts of the stage from their old places to those of a new layout.
 *
 * Everything else is drawn as in the new picture at once, so no two texts share a place. The labels and links that lie
 * in the way of a host are hidden until it has arrived. */
#ifndef RUN_TRAVEL_H
#define RUN_TRAVEL_H

#include "viz/figures/diagram/diagram.h"

#define TRAVEL_TOTAL_MS 600U

typedef struct TravelPath {
    Rect from, now, to; /* all are empty if the host is not drawn */
} TravelPath;

typedef struct Travel {
    ARRAY_OF(TravelPath) paths; /* by host */
    ARRAY_OF(Rect) swept; /* the area that each moving host passes; empty when all have arrived */
} Travel;

/* Takes the destinations from `still`. If one has changed, all hosts start from where they are, and it returns true. */
bool travel_aim(Travel *travel, const Diagram *still);
void travel_advance(Travel *travel, float part); /* from 0 to 1 */
bool travel_crosses(const Travel *travel, Rect rect);
/* Appends `still`, which must be the one last aimed at, with its hosts where they are now. */
void travel_draw(DrawList *list, const Travel *travel, const Diagram *still);
void travel_deinit(Travel *travel);

#endif
