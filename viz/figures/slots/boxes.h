/* boxes.h -- This module draws servers without slots, where the remainder of a key's hash selects the server. Lessons
 * use it to show why slots are needed. */
#ifndef SLOTS_BOXES_H
#define SLOTS_BOXES_H

#include "sim/trace/narration/picture.h"
#include "viz/figures/input/input.h"
#include "viz/figures/slots/key_range.h"

typedef struct Boxes {
    KeyRange keys;
    bool is_single; /* one key is shown, not a pattern such as "k{1..9}"; keys.before names it */
    bool hides_remainders;
    BoxRule rule;
    PictureRow names;                /* the names of the servers */
    HostId hosts[PICTURE_CELLS_MAX]; /* HOST_NONE if the run has no host of that name */
    uint32_t filled; /* the number of servers when the keys were stored; at least 1 */
} Boxes;

void boxes_draw(Diagram *diagram, const FigureInput *input, const Boxes *boxes, float progress);
void boxes_draw_rule(Diagram *diagram, uint32_t servers, Rect heading);
/* Returns the rectangle of a server's box, in a grid with this many columns. */
Rect boxes_card(const Boxes *boxes, Rect area, uint32_t server, uint32_t columns, float gap);
/* Draws the box of one server without its keys, and returns the room for them. */
Rect boxes_draw_server(Diagram *diagram, const FigureInput *input, const Boxes *boxes,
                       uint32_t server, Rect card);

#endif
