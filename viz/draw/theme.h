/* theme.h -- A Theme names the colours of the view. Drawing code uses these names, so that it works
 * with the dark, the light and the high-contrast theme.
 *
 * Hues are reserved for shards, except vermillion, which means danger. Text never has a shard's hue. Colour alone
 * never carries a meaning: a letter, a texture or a shape always says the same. */
#ifndef DRAW_THEME_H
#define DRAW_THEME_H

#include "viz/draw/draw.h"

typedef enum ThemeName { THEME_DARK, THEME_LIGHT, THEME_CONTRAST, THEME_COUNT } ThemeName;

#define SHARD_HUES    6
#define NEUTRAL_TINTS 4

typedef struct Theme {
    ThemeName name;
    Color stage, panel, raised, well, line, line2, ghost;
    Color text, text2, text3;
    /* The background and the text colour of highlighted elements, which are light on a dark theme and vice versa. */
    Color invert, ink;
    Color danger, danger_ink, danger_text, danger_bg;
    Color hull1;
    Color shard[SHARD_HUES], shard_ink[SHARD_HUES];
    Color neutral[NEUTRAL_TINTS];
    /* The colours to mix with for emphasis (`white`) and for dimming (`black`). They are
     * swapped in the light theme, where `white` is #15181C and `black` is #FFFFFF. */
    Color white, black;
} Theme;

const Theme *theme_get(ThemeName name);

#endif
