/* events.h -- This module translates SDL events to Input (input.h). It tracks the buttons and the mouse position, which
 * every Input carries. */
#ifndef SDL_EVENTS_H
#define SDL_EVENTS_H

#include "viz/sdl/input.h"

#include <SDL.h>

typedef struct EventState {
    float scale;      /* SDL's coordinates per logical px */
    uint32_t buttons; /* the BUTTON_* that are held down */
    Point at;         /* logical px */
    Point from;       /* the mouse position when the first of the held buttons was pressed */
    bool is_drag;     /* the mouse has moved far enough with a button held to be a drag */
    uint32_t key;     /* the last key pressed, to which the next text event belongs */
    uint32_t held;    /* the modifier keys, such as Shift, that were held at the last key event */
    bool is_positional, is_repeat; /* see Input */
} EventState;

/* Fills in *input. Returns false for events that the view ignores. */
bool events_translate(EventState *state, const SDL_Event *event, Input *input);

/* Changes the scale, and converts the stored mouse position so that it stays in the same place on the screen. */
void events_set_scale(EventState *state, float scale);

#endif
