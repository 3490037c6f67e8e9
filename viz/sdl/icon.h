/* icon.h -- the icon of the window: the same picture as .packaging/slotscope.svg. */
#ifndef SDL_ICON_H
#define SDL_ICON_H

#include <SDL.h>

/* For X11 and macOS. On Wayland the desktop takes the icon from the .desktop file. */
void icon_set(SDL_Window *window);

#endif
