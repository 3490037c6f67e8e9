/* desktop.h -- what a window must know about the desktop: its kind, its scale, and how much room it has.
 *
 * Except for desktop_identify, SDL's video subsystem must have been started. */
#ifndef SDL_DESKTOP_H
#define SDL_DESKTOP_H

#include <SDL.h>

#include <stdbool.h>

/* Sets the application ID (Wayland) and WM_CLASS (X11), by which a desktop finds slotscope.desktop and its icon. */
void desktop_identify(void);

/* Is this the name of SDL's video driver? "x11", "wayland", "offscreen". */
bool desktop_is(const char *driver);

/* SDL's window coordinates per px of the desktop. Wayland and macOS scale the coordinates themselves, so there it is 1.
 * On X11 they are device px, and it is the resolution that the user has set, divided by 96 dpi. */
float desktop_unit(void);

/* The place for a new window, in SDL's coordinates: of this size, or smaller so that it and its frame fit. */
SDL_Rect desktop_place(int width, int height, float unit);

#endif
