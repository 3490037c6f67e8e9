/* desktop.h -- These functions query the desktop for a window: its video driver, its scale, and the space available.
 * They keep the differences between X11, Wayland and macOS out of window.c.
 *
 * Except for desktop_identify, they need SDL's video subsystem to be started. */
#ifndef SDL_DESKTOP_H
#define SDL_DESKTOP_H

#include <SDL.h>

/* Sets the application ID (Wayland) and WM_CLASS (X11), by which a desktop finds slotscope.desktop and its icon. */
void desktop_identify(void);

/* Returns true if SDL's current video driver has this name, such as "x11", "wayland" or "offscreen". */
bool desktop_is(const char *driver);

/* Returns the number of SDL window coordinates per desktop px. It is 1 on Wayland and macOS, which scale the
 * coordinates themselves. On X11, coordinates are device px, and it is the configured resolution divided by 96 dpi. */
float desktop_unit(void);

/* Returns the rect for a new window in SDL's coordinates: width x height, or less if that does not fit the screen. */
SDL_Rect desktop_place(int width, int height, float unit);

#endif
