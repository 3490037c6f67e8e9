/* desktop.c -- see desktop.h. */
#include "viz/sdl/desktop.h"

#include <math.h>
#include <string.h>

/* Must match the name of .packaging/slotscope.desktop, and its StartupWMClass. */
#define APPLICATION_ID "slotscope"
#define USUAL_DPI      96.0f
#define MM_PER_INCH    25.4f
#define UNIT_MAX       4.0f

/* The desktop px left free for the title bar and borders, whose true size is unknown until the window is shown. */
#define FRAME_WIDTH  16
#define FRAME_HEIGHT 64
#define PANEL_HEIGHT 48 /* px left free for task bars, whose size Wayland does not report */

void desktop_identify(void)
{
    SDL_SetHint(SDL_HINT_APP_NAME, "Slotscope");
    /* Set the application ID: by a hint for SDL 3 (under sdl2-compat), and through the environment for SDL 2. */
    SDL_SetHint("SDL_APP_ID", APPLICATION_ID);
    SDL_setenv("SDL_VIDEO_X11_WMCLASS", APPLICATION_ID, 0);
    SDL_setenv("SDL_VIDEO_WAYLAND_WMCLASS", APPLICATION_ID, 0);
}

bool desktop_is(const char *driver)
{
    const char *current = SDL_GetCurrentVideoDriver();
    return current != NULL && strcmp(current, driver) == 0;
}

/* --- the resolution of X11 --- */

/* SDL 2 reports the physical resolution of a monitor, not the user's setting. So we ask Xlib, which is loaded at run
 * time as SDL does it: the program must start without it. */
typedef struct Xlib {
    void *(*open_display)(const char *name);
    int (*close_display)(void *display);
    char *(*get_default)(void *display, const char *program, const char *option);
    int (*default_screen)(void *display);
    int (*height)(void *display, int screen);
    int (*height_mm)(void *display, int screen);
} Xlib;

/* Stores the address of a library's function in *function. It uses memcpy, because ISO C forbids the cast. */
static bool load_function(void *library, const char *name, void *function)
{
    void *address = SDL_LoadFunction(library, name);
    memcpy(function, (const void *)&address, sizeof(address));
    return address != NULL;
}

static bool load_xlib(void *library, Xlib *xlib)
{
    return load_function(library, "XOpenDisplay", (void *)&xlib->open_display) &&
           load_function(library, "XCloseDisplay", (void *)&xlib->close_display) &&
           load_function(library, "XGetDefault", (void *)&xlib->get_default) &&
           load_function(library, "XDefaultScreen", (void *)&xlib->default_screen) &&
           load_function(library, "XDisplayHeight", (void *)&xlib->height) &&
           load_function(library, "XDisplayHeightMM", (void *)&xlib->height_mm);
}

/* Returns the dpi that the desktop publishes as the X resource Xft.dpi, or else the X server's own (X -dpi 192). */
static float read_dpi(const Xlib *xlib, void *display)
{
    const char *resource = xlib->get_default(display, "Xft", "dpi");
    float dpi = resource != NULL ? (float)SDL_atof(resource) : 0;
    if (dpi > 0) return dpi;
    int screen = xlib->default_screen(display), height_mm = xlib->height_mm(display, screen);
    return height_mm > 0 ? (float)xlib->height(display, screen) * MM_PER_INCH / (float)height_mm
                         : USUAL_DPI;
}

static float x11_dpi(void)
{
    Xlib xlib;
    float dpi = USUAL_DPI;
    void *library = SDL_LoadObject("libX11.so.6");
    if (library == NULL) return dpi;
    void *display = load_xlib(library, &xlib) ? xlib.open_display(NULL) : NULL;
    if (display != NULL) {
        dpi = read_dpi(&xlib, display);
        xlib.close_display(display);
    }
    SDL_UnloadObject(library);
    return dpi;
}

/* On X11, the scale is the dpi divided by 96, rounded down to a multiple of 0.5 so that lines stay sharp. A small
 * tolerance makes 191 dpi count as 192, because the X server rounds the screen's size to whole mm. */
float desktop_unit(void)
{
    if (!desktop_is("x11")) return 1;
    float halves = floorf(2 * x11_dpi() / USUAL_DPI + 0.1f);
    return fminf(fmaxf(halves / 2, 1), UNIT_MAX);
}

/* --- room --- */

SDL_Rect desktop_place(int width, int height, float unit)
{
    SDL_Rect usable;
    if (SDL_GetDisplayUsableBounds(0, &usable) != 0)
        return (SDL_Rect){SDL_WINDOWPOS_CENTERED, SDL_WINDOWPOS_CENTERED, width, height};
    int reserved_height = FRAME_HEIGHT + (desktop_is("wayland") ? PANEL_HEIGHT : 0);
    int room_width = SDL_max(usable.w - (int)(FRAME_WIDTH * unit), usable.w / 2);
    int room_height = SDL_max(usable.h - (int)((float)reserved_height * unit), usable.h / 2);
    SDL_Rect place = {.w = SDL_min(width, room_width), .h = SDL_min(height, room_height)};
    place.x = usable.x + (usable.w - place.w) / 2;
    place.y = usable.y + (usable.h - place.h) / 3; /* above centre, to allow for a title bar */
    return place;
}
