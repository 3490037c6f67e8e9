/* icon.h -- This module draws the window's icon at run time, so that no image file is needed. It is the same picture as
 * .packaging/slotscope.svg. */
#ifndef SDL_ICON_H
#define SDL_ICON_H

#include <SDL.h>

/* Sets the window's icon on X11 and macOS. On Wayland, the desktop takes the icon from the .desktop file. */
void icon_set(SDL_Window *window);

#endif
