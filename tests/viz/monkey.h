/* monkey.h -- A Monkey generates seeded random input for a screen, to find crashes: keys, text, clicks, drags, the
 * wheel and resizes, in an order in which a window can deliver them. */
#ifndef TESTS_MONKEY_H
#define TESTS_MONKEY_H

#include "sim/base/rng.h"
#include "viz/app/shell/shell.h"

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
/* Returns the next random input; an INPUT_RESIZE also sets the monkey's size. Most keys are those of the
 * top screen's bindings, and most clicks are on `hits`, which may be NULL. */
Input monkey_next(Monkey *monkey, const ScreenKind *screen, const HitList *hits);
/* These add a gesture to the queue: a drag along a time bar, a drag through these points, and a fault of a node
 * through its menu. */
void monkey_plan_scrub(Monkey *monkey, Rect bar);
void monkey_plan_drag(Monkey *monkey, const Point *points, size_t count);
void monkey_plan_fault(Monkey *monkey);
/* Returns whether every number in the draw list is finite, and every DRAW_CLIP has its DRAW_UNCLIP. */
bool monkey_is_drawable(const DrawList *list);

#endif
