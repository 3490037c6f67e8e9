/* hit.h -- A HitList maps the clickable rectangles of a frame to actions, so that widgets need not handle input.
 *
 * A widget adds a hit for each clickable thing that it draws, and the caller asks which hit lies under the mouse. Later
 * hits lie on top, as in the draw list. The caller defines the action numbers; 0 means no action. */
#ifndef UI_HIT_H
#define UI_HIT_H

#include "sim/base/array.h"
#include "viz/draw/draw.h"

#define HIT_NONE 0u

typedef struct Hit {
    Rect rect;
    uint32_t action;  /* never HIT_NONE */
    int64_t argument; /* such as the number of a choice, a host or a slot */

} Hit;

typedef struct HitList {
    ARRAY_OF(Hit) items;
} HitList;

void hit_clear(HitList *list); /* keeps the capacity */
void hit_deinit(HitList *list);

void hit_add(HitList *list, Rect rect, uint32_t action, int64_t argument);

/* Returns the topmost clickable area at a point, or NULL. The pointer is valid until the list changes. */
const Hit *hit_at(const HitList *list, Point at);
/* Returns the clickable area with this action and argument, or NULL if the frame has none. */
const Hit *hit_find(const HitList *list, uint32_t action, int64_t argument);

#endif
