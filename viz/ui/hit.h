/* hit.h -- what can be clicked: rect -> action with an argument.
 *
 * Widgets add a hit for each thing they draw that does something; the caller asks which one lies
 * under the mouse . Later hits lie on top, as in the draw list. What an action
 * number means is the caller's business; 0 is "nothing". */
#ifndef UI_HIT_H
#define UI_HIT_H

#include "sim/base/array.h"
#include "viz/draw/draw.h"

#define HIT_NONE 0u

typedef struct Hit {
    Rect rect;
    uint32_t action;  /* never HIT_NONE */
    int64_t argument; /* which one: choice 2, host 5, slot 866 */

} Hit;

typedef struct HitList {
    ARRAY_OF(Hit) items;
} HitList;

void hit_clear(HitList *list); /* keeps the capacity */
void hit_deinit(HitList *list);

void hit_add(HitList *list, Rect rect, uint32_t action, int64_t argument);

/* The topmost hit under the point, NULL when there is none. Borrowed until the next change. */
const Hit *hit_at(const HitList *list, Point at);
/* The hit of that action and argument, NULL when it is not on the screen. */
const Hit *hit_find(const HitList *list, uint32_t action, int64_t argument);

#endif
