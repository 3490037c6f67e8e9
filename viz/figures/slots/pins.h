/* pins.h -- A Pin is a key drawn as a card, with a stem to its slot on a bar. This module places pins without overlap,
 * for both forms of the slots figure. */
#ifndef SLOTS_PINS_H
#define SLOTS_PINS_H

#include "viz/figures/input/input.h"

#define PINS_MAX   64u
#define PIN_HEIGHT 32.0f
#define PIN_ROWS   3u /* most rows that pins_stack uses */
#define PIN_PITCH  38.0f

typedef struct Pin {
    TraceText key;
    uint16_t slot;
    bool is_highlighted;
    Point origin; /* a new pin flies in from here, or fades in if x is 0 */
    Rect card;    /* set by pins_place; its width is 0 if there is no room for it */
} Pin;

typedef struct Pins {
    Pin items[PINS_MAX];
    uint32_t count;
} Pins;

/* Reads the single keys, not the ranges, of the option `keys`. Those that the sentence names are highlighted. */
void pins_read(Pins *pins, const FigureInput *input);
/* Sorts the pins by slot, and puts their cards into a row at `y`, each as near to its slot as the
 * others allow. No card covers one of the x coordinates in `gaps`, which ascend. */
void pins_place(Pins *pins, const Diagram *diagram, Rect bar, float y, const float *gaps,
                uint32_t gap_count);
/* An alternative to pins_place for a short bar: puts each card above its slot, in one of PIN_ROWS rows from `y` up. */
void pins_stack(Pins *pins, const Diagram *diagram, Rect bar, float y);
bool pins_are_placed(const Pins *pins); /* whether every pin has room for its card */
/* Whether some card is far to the side of its slot, so that its stem needs more height. */
bool pins_are_displaced(const Pins *pins, Rect bar);
void pin_draw_card(Diagram *diagram, const FigureInput *input, const Pin *pin);
/* The cards, and their stems to the nearer edge of the bar. */
void pins_draw(Diagram *diagram, const FigureInput *input, const Pins *pins, Rect bar);

#endif
