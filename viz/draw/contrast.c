/* contrast.c -- see contrast.h. */
#include "viz/draw/contrast.h"

#include <math.h>

#define WHITE ((Color)0xFFFFFFFF)
#define BLACK ((Color)0x000000FF)
#define STEPS 20

static float linear(Color color, uint32_t shift)
{
    static float known[256]; /* caches the result for each channel value; 0 if not computed yet */
    uint32_t channel = color >> shift & 0xFF;
    if (known[channel] > 0) return known[channel];
    float value = (float)channel / 255;
    return known[channel] =
               value <= 0.04045f ? value / 12.92f : powf((value + 0.055f) / 1.055f, 2.4f);
}

static float luminance(Color color)
{
    return 0.2126f * linear(color, 24) + 0.7152f * linear(color, 16) + 0.0722f * linear(color, 8);
}

float color_contrast(Color a, Color b)
{
    float first = luminance(a) + 0.05f, second = luminance(b) + 0.05f;
    return first > second ? first / second : second / first;
}

Color color_readable(Color color, Color background, float least)
{
    if (color_contrast(color, background) >= least) return color;
    bool is_dark = color_contrast(WHITE, background) > color_contrast(BLACK, background);
    Color mixed = color;
    for (int step = 1; step <= STEPS && color_contrast(mixed, background) < least; step++)
        mixed = color_mix(color, is_dark ? WHITE : BLACK, (float)step / STEPS);
    return mixed;
}
