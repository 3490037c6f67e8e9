/* monkey.h -- random input for a screen of the window, from a seed: keys, text, clicks, drags, the
 * wheel and resizes, in the order in which a window can deliver them. */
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
    ARRAY_OF(Input) queue; /* the rest of a gesture, the next input last */
    bool is_logging;       /* MONKEY_LOG: prints each input */
} Monkey;

Monkey monkey_begin(uint64_t seed, const char *screen);
void monkey_end(Monkey *monkey);
/* After INPUT_RESIZE the monkey has the new size. `hits` (may be NULL) are places worth a click. */
Input monkey_next(Monkey *monkey, const HitList *hits);
/* These add a gesture to the queue: a drag along a time bar, and a fault of a node through its menu. */
void monkey_plan_scrub(Monkey *monkey, Rect bar);
void monkey_plan_fault(Monkey *monkey);
const char *monkey_clipboard(Monkey *monkey); /* for KEY_PASTE */
/* Every number of the picture is finite, and every clip ends. */
bool monkey_is_drawable(const DrawList *list);

#endif
