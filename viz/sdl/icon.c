/* icon.c -- see icon.h. */
#include "viz/sdl/icon.h"

#include <cairo.h>

#define SIZE         128
#define QUARTER_TURN 1.5707963267948966
#define BACKGROUND   0x0D1014u
#define BLUE         0x0072B2u
#define ORANGE       0xE69F00u
#define GREEN        0x009E73u

static void fill_square(cairo_t *cairo, double x, double y, double side, double radius,
                        uint32_t rgb)
{
    double left = x + radius, right = x + side - radius, top = y + radius,
           bottom = y + side - radius;
    cairo_arc(cairo, right, bottom, radius, 0, QUARTER_TURN);
    cairo_arc(cairo, left, bottom, radius, QUARTER_TURN, 2 * QUARTER_TURN);
    cairo_arc(cairo, left, top, radius, 2 * QUARTER_TURN, 3 * QUARTER_TURN);
    cairo_arc(cairo, right, top, radius, 3 * QUARTER_TURN, 4 * QUARTER_TURN);
    cairo_set_source_rgb(cairo, (rgb >> 16) / 255.0, (rgb >> 8 & 0xFF) / 255.0,
                         (rgb & 0xFF) / 255.0);
    cairo_fill(cairo);
}

static void paint(cairo_surface_t *surface)
{
    static const uint32_t owners[4][4] = {{BLUE, BLUE, BLUE, BLUE},
                                          {ORANGE, BLUE, BLUE, ORANGE},
                                          {ORANGE, ORANGE, ORANGE, ORANGE},
                                          {GREEN, GREEN, GREEN, GREEN}};
    cairo_t *cairo = cairo_create(surface);
    fill_square(cairo, 4, 4, 120, 22, BACKGROUND);
    for (int row = 0; row < 4; row++)
        for (int column = 0; column < 4; column++)
            fill_square(cairo, 20.5 + 23 * column, 20.5 + 23 * row, 18, 1.5, owners[row][column]);
    cairo_destroy(cairo);
    cairo_surface_flush(surface);
}

/* cairo's pixels have premultiplied alpha and SDL's do not. They are passed unconverted, because the error only darkens
 * the edge of the icon, which is nearly black. */
void icon_set(SDL_Window *window)
{
    cairo_surface_t *picture = cairo_image_surface_create(CAIRO_FORMAT_ARGB32, SIZE, SIZE);
    paint(picture);
    SDL_Surface *icon = SDL_CreateRGBSurfaceWithFormatFrom(
        cairo_image_surface_get_data(picture), SIZE, SIZE, 32,
        cairo_image_surface_get_stride(picture), SDL_PIXELFORMAT_ARGB8888);
    if (icon != NULL) SDL_SetWindowIcon(window, icon);
    SDL_FreeSurface(icon);
    cairo_surface_destroy(picture);
}
