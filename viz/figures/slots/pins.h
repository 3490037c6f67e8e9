/* pins.h -- A Pin is a key drawn as a card, with a stem to its slot on a bar. This module places pins without overlap,
 * for both forms of the slots figure. */
#ifndef SLOTS_PINS_H
#define SLOTS_PINS_H

#include "viz/figures/input/input.h"

#define PINS_MAX   64u
#define PIN_HEIGHT 32.0f
#define PIN_ROWS   3u /* most rows in which key cards are stacked above the slot bar */
#define PIN_PITCH  38.0f

typedef struct Pin {
    TraceText key;
    uint16_t slot;
    bool is_highlighted;
    Point origin; /* a newly shown card flies in from here; if x is 0, it fades in */
    Rect card;    /* where the key is drawn; its width is 0 if there is no room for it */
} Pin;

typedef struct Pins {
    Pin items[PINS_MAX];
    uint32_t count;
} Pins;

/* Makes a pin for each of the figure's keys, except patterns. Keys that the beat's sentence names are highlighted. */
void pins_read(Pins *pins, const FigureInput *input);
/* Sorts the pins by slot, and puts their cards into a row at `y`, each as near to its slot as the
 * others allow. No card covers one of the x coordinates in `gaps`, which ascend. */
void pins_place(Pins *pins, const Diagram *diagram, Rect bar, float y, const float *gaps,
                uint32_t gap_count);
/* Places each key's card above its slot, in one of PIN_ROWS rows from `y` up; for a bar too narrow for a single row. */
void pins_stack(Pins *pins, const Diagram *diagram, Rect bar, float y);
bool pins_are_placed(const Pins *pins); /* whether room was found for every key's card */
/* Whether some key's card is far to the side of its slot, so that the line between them needs more height. */
bool pins_are_displaced(const Pins *pins, Rect bar);
void pin_draw_card(Diagram *diagram, const FigureInput *input, const Pin *pin);
/* Draws each key's card, and a line from the card to the key's slot on the slot bar. */
void pins_draw(Diagram *diagram, const FigureInput *input, const Pins *pins, Rect bar);

#endif
