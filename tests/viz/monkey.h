/* monkey.h -- A Monkey generates seeded random input for a screen, to find crashes: keys, text, clicks, drags, the
 * wheel and resizes, in an order in which a window can deliver them. */
#ifndef TESTS_MONKEY_H
#define TESTS_MONKEY_H

#include "sim/base/rng.h"
#include "viz/sdl/input.h"
#include "viz/ui/hit.h"

typedef struct Monkey {
    Rng rng;
    int width, height; /* device px */
    float scale;
    Point at, from;        /* the mouse, and where its button went down */
    uint32_t buttons;      /* that are held */
    ARRAY_OF(Input) queue; /* the remaining inputs of a gesture, in reverse order */
    bool is_logging;       /* MONKEY_LOG: prints each input */
} Monkey;

Monkey monkey_begin(uint64_t seed, const char *screen);
void monkey_end(Monkey *monkey);
/* Returns the next random input; an INPUT_RESIZE also sets the monkey's size. `hits` (or NULL) are places to click. */
Input monkey_next(Monkey *monkey, const HitList *hits);
/* These add a gesture to the queue: a drag along a time bar, and a fault of a node through its menu. */
void monkey_plan_scrub(Monkey *monkey, Rect bar);
void monkey_plan_fault(Monkey *monkey);
const char *monkey_clipboard(Monkey *monkey); /* for KEY_PASTE */
/* Returns whether every number in the draw list is finite, and every DRAW_CLIP has its DRAW_UNCLIP. */
bool monkey_is_drawable(const DrawList *list);

#endif
