/* cut.h -- A Cut is a network partition that the user is preparing, by drawing a line or a loop across the figure, or
 * by clicking on hosts. It holds the hosts of one side, so that the preview and the fault cannot differ. */
#ifndef RUN_CUT_H
#define RUN_CUT_H

#include "viz/figures/input/input.h"

#define CUT_CANCEL 1 /* the argument with which RUN_CUT_MODE never carries the cut out */

typedef struct Cut {
    bool is_choosing;     /* clicks add hosts to the side, and remove them */
    bool is_one_way;      /* only the packets that the side sends are dropped */
    ARRAY_OF(Point) path; /* the line that is being drawn, in the figure's coordinates */
    uint64_t side[BITSET_WORDS_HOSTS];
} Cut;

static inline bool cut_is_active(const Cut *cut)
{
    return cut->is_choosing || cut->path.count > 0;
}

void cut_clear(Cut *cut);
/* Extends the line, and sets the side to the hosts within a loop, or to those on the smaller side of a line. */
void cut_extend(Cut *cut, Point at, const Diagram *still, const Model *model);
void cut_toggle(Cut *cut, HostId host);
void cut_toggle_zone(Cut *cut, const Model *model, HostId host);
/* Toggles the zone whose label lies at this point of the figure, if there is one. */
void cut_toggle_label(Cut *cut, Point at, const Diagram *still, const Model *model);
/* Whether there are hosts on both sides. */
bool cut_is_ready(const Cut *cut, const Model *model);
/* Appends the names of the side's hosts, with markup: "*n1* and *n5*", or "*n1*, *n2* and 12 more". */
void cut_append_names(const Cut *cut, const Model *model, Text *out);
/* Appends two sentences with markup: who is cut off, and how many voters each side has. */
void cut_describe(const Cut *cut, const Model *model, Text *who, Text *voters);
/* Draws the line, and marks the side's hosts, in the coordinates of the figure `still`. */
void cut_draw(DrawList *list, const Cut *cut, const Diagram *still);

#endif
