/* events.h -- SDL events as Input; keeps what every input carries: buttons and the mouse. */
#ifndef SDL_EVENTS_H
#define SDL_EVENTS_H

#include "viz/sdl/input.h"

#include <SDL.h>

typedef struct EventState {
    float scale;      /* SDL's coordinates per logical px */
    uint32_t buttons; /* held */
    Point at;         /* logical px */
    Point from;       /* where the first button held went down */
    bool is_drag;     /* it has moved since, further than a shaky hand */
    uint32_t key;     /* pressed last; the text that follows belongs to it */
    uint32_t held;    /* SDL's modifiers at the last key event */
    bool is_keypad;   /* of the number pad */
} EventState;

/* Fills in *input; false for events that mean nothing to us. */
bool events_translate(EventState *state, const SDL_Event *event, Input *input);

/* Another scale: the mouse stays where it is on the screen. */
void events_set_scale(EventState *state, float scale);

#endif
