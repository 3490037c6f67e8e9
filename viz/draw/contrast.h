/* contrast.h -- the contrast between two colours, as WCAG 2.1 defines it. */
#ifndef DRAW_CONTRAST_H
#define DRAW_CONTRAST_H

#include "viz/draw/draw.h"

#define CONTRAST_TEXT  4.5f /* the least that WCAG allows for text */
#define CONTRAST_SHAPE 3.0f /* and for graphics */

/* From 1 (equal luminance) to 21 (black and white). Alpha is ignored. */
float color_contrast(Color a, Color b);
/* `color`, made lighter or darker until its contrast with `background` is at least `least`. */
Color color_readable(Color color, Color background, float least);

#endif
