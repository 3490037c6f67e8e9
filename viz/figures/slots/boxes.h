/* boxes.h -- servers without slots: the remainder of a key's hash selects the server. */
#ifndef SLOTS_BOXES_H
#define SLOTS_BOXES_H

#include "sim/trace/narration/picture.h"
#include "viz/figures/input/input.h"
#include "viz/figures/slots/key_range.h"

typedef struct Boxes {
    KeyRange keys;
    bool is_single; /* the only key is keys.before */
    bool hides_remainders;
    BoxRule rule;
    PictureRow names;                /* of the servers */
    HostId hosts[PICTURE_CELLS_MAX]; /* HOST_NONE: the run has no host of that name */
    uint32_t filled;                 /* the keys are stored on so many servers; at least 1 */
} Boxes;

void boxes_draw(Diagram *diagram, const FigureInput *input, const Boxes *boxes, float progress);
void boxes_draw_rule(Diagram *diagram, uint32_t servers, Rect heading);
/* The place of a server in a grid of cards. */
Rect boxes_card(const Boxes *boxes, Rect area, uint32_t server, uint32_t columns, float gap);
/* The card of one server, without its keys. Returns the room for them. */
Rect boxes_draw_server(Diagram *diagram, const FigureInput *input, const Boxes *boxes,
                       uint32_t server, Rect card);

#endif
