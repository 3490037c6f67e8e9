/* icon.h -- This module draws the icons of the view from shapes, so that they do not depend on a font. Each icon fits
 * into a square of `size` px around `center`. */
#ifndef UI_ICON_H
#define UI_ICON_H

#include "viz/draw/draw.h"

typedef enum Icon {
    ICON_CHECK,   /* a check mark: a condition holds */
    ICON_WARNING, /* triangle with ! */
    ICON_CROSS,   /* a cross, for something that is down or has failed */
    ICON_PAUSE,
    ICON_PLAY,
    ICON_STEP, /* step forward by one event */
    ICON_STEP_BACK,
    ICON_LOCK,
    ICON_LOCK_OPEN,
    ICON_EYE, /* an eye: the view shows one node's beliefs */
    ICON_ARROW_RIGHT,
    ICON_COUNT
} Icon;

void icon_draw(DrawList *list, Icon icon, Point center, float size, Color color);

#endif
