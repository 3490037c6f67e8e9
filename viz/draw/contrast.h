/* contrast.h -- These functions compute the contrast of two colours as WCAG 2.1 defines it, so that text and shapes can
 * be kept readable on any background. */
#ifndef DRAW_CONTRAST_H
#define DRAW_CONTRAST_H

#include "viz/draw/draw.h"

#define CONTRAST_TEXT  4.5f /* the least contrast ratio that WCAG allows for text */
#define CONTRAST_SHAPE 3.0f /* the least contrast ratio that WCAG allows for graphics */

/* Returns the contrast ratio, from 1 (equal luminance) to 21 (black and white). Alpha is ignored. */
float color_contrast(Color a, Color b);
/* `color`, made lighter or darker until its contrast with `background` is at least `least`. */
Color color_readable(Color color, Color background, float least);

#endif
