/* window.c -- see window.h.
 *
 * Pixels go to SDL's window surface: memory shared with the X server, or a texture where there is a
 * GPU. On Wayland they go through a texture of our own, because SDL before 2.28 gives the surface the
 * logical size of the window, not its size in pixels. */
#include "viz/sdl/window.h"

#include "sim/base/assert.h"
#include "sim/base/mem.h"
#include "viz/os/interrupt.h"
#include "viz/sdl/desktop.h"
#include "viz/sdl/events.h"
#include "viz/sdl/icon.h"

#include <SDL.h>

#include <dirent.h>
#include <string.h>

#define WIDTH_MIN  640
#define HEIGHT_MIN 400
#define SIGNAL_MS  200 /* a wait looks for a signal so often */

struct Window {
    SDL_Window *window;
    SDL_Renderer *renderer; /* NULL: the window surface is used */
    SDL_Texture *texture;
    float scale; /* the person's: logical px to px of the desktop */
    float unit;  /* px of the desktop to SDL's coordinates (desktop_unit) */
    EventState events;
    bool was_rescaled; /* a resize is still to be reported */
    bool has_quit;     /* a signal has been reported */
    SDL_Rect caret;
    uint64_t started_ms;
    char *dropped; /* from SDL's heap; NULL: no file has been dropped */
};

/* Is there a GPU to render with? Without one SDL's textures would be OpenGL on the CPU: 20 ms a
 * frame. */
static bool has_gpu(void)
{
    DIR *folder = opendir("/dev/dri");
    if (folder == NULL) return false;
    bool found = false;
    for (struct dirent *entry = readdir(folder); entry != NULL; entry = readdir(folder)) {
        if (strncmp(entry->d_name, "renderD", 7) == 0) found = true;
    }
    closedir(folder);
    return found;
}

/* SDL reads these when its video subsystem starts. */
static void set_early_hints(void)
{
    SDL_SetHint(SDL_HINT_NO_SIGNAL_HANDLERS, "1"); /* interrupt.h has them */
    SDL_SetHint(SDL_HINT_VIDEO_ALLOW_SCREENSAVER, "1");
    SDL_SetHint(SDL_HINT_IME_INTERNAL_EDITING, "1"); /* the input method draws unfinished text */
}

static void set_hints(void)
{
    /* Only X11 has a window surface without textures; elsewhere the hint would leave us without
     * any. A setting of the environment wins over a hint. */
    if (desktop_is("x11") && !has_gpu()) SDL_SetHint(SDL_HINT_FRAMEBUFFER_ACCELERATION, "0");
}

/* The size of the window in device px. */
static void size_in_pixels(const Window *window, int *width, int *height)
{
#if SDL_VERSION_ATLEAST(2, 26, 0)
    SDL_GetWindowSizeInPixels(window->window, width, height);
#else
    SDL_GL_GetDrawableSize(window->window, width, height); /* also works without OpenGL */
#endif
}

/* Device px per px of the desktop. It changes when the window moves to another monitor. */
static float density(const Window *window)
{
    int coordinates = 0, device = 0;
    SDL_GetWindowSize(window->window, &coordinates, NULL);
    size_in_pixels(window, &device, NULL);
    if (coordinates <= 0 || device <= 0) return window->unit; /* minimised */
    return window->unit * (float)device / (float)coordinates;
}

/* Width and height are px of the desktop. On failure SDL_GetError has the reason. */
static bool open_window(Window *window, const char *title, int width, int height)
{
    float unit = desktop_unit();
    SDL_Rect place = desktop_place((int)((float)width * unit), (int)((float)height * unit), unit);
    window->unit = unit;
    window->window =
        SDL_CreateWindow(title, place.x, place.y, place.w, place.h,
                         SDL_WINDOW_RESIZABLE | SDL_WINDOW_ALLOW_HIGHDPI | SDL_WINDOW_HIDDEN);
    if (window->window == NULL) return false;
    if (desktop_is("wayland")) {
        window->renderer = SDL_CreateRenderer(window->window, -1, 0);
        if (window->renderer == NULL) return false;
    }
    SDL_Rect smallest = desktop_place((int)(WIDTH_MIN * unit), (int)(HEIGHT_MIN * unit), unit);
    SDL_SetWindowMinimumSize(window->window, smallest.w, smallest.h);
    icon_set(window->window);
    SDL_ShowWindow(window->window);
    return true;
}

/* Without any display SDL falls back to a window in memory that nobody sees: useful only to who
 * asks for it by SDL_VIDEODRIVER. */
static bool is_visible(void)
{
    return !desktop_is("offscreen") || SDL_getenv("SDL_VIDEODRIVER") != NULL;
}

static bool no_window(Error *err, const char *reason)
{
    return error_set(err, "no window: %s; `slotscope render` makes pictures without a display",
                     reason);
}

/* Starts SDL's video subsystem and opens the window; on failure neither remains. */
static bool start_video(Window *window, const char *title, int width, int height, Error *err)
{
    if (SDL_InitSubSystem(SDL_INIT_VIDEO) != 0) return no_window(err, SDL_GetError());
    set_hints();
    if (is_visible() && open_window(window, title, width, height)) return true;
    no_window(err, is_visible() ? SDL_GetError()
                                : "there is no display (is DISPLAY or WAYLAND_DISPLAY set?)");
    if (window->window != NULL) SDL_DestroyWindow(window->window);
    window->window = NULL;
    SDL_QuitSubSystem(SDL_INIT_VIDEO);
    return false;
}

/* SDL 2 prefers X11, but a scaled Wayland desktop enlarges the pixels of X11 windows, which blurs them.
 * Before 2.24, SDL cannot take back the choice of a driver, so it keeps its preference. */
static bool start_wayland(Window *window, const char *title, int width, int height)
{
#if SDL_VERSION_ATLEAST(2, 24, 0)
    Error ignored;
    if (SDL_getenv("WAYLAND_DISPLAY") == NULL || SDL_getenv("SDL_VIDEODRIVER") != NULL)
        return false;
    SDL_SetHint(SDL_HINT_VIDEODRIVER, "wayland");
    bool is_open = start_video(window, title, width, height, &ignored);
    SDL_ResetHint(SDL_HINT_VIDEODRIVER);
    return is_open;
#else
    (void)window, (void)title, (void)width, (void)height;
    return false;
#endif
}

Window *window_create(const char *title, int width, int height, float scale, Error *err)
{
    SIM_ASSERT(scale > 0);
    Window *window = mem_alloc(NULL, sizeof(*window));
    width = (int)((float)width * scale);
    height = (int)((float)height * scale);
    set_early_hints();
    desktop_identify();
    if (!start_wayland(window, title, width, height) &&
        !start_video(window, title, width, height, err)) {
        mem_free(NULL, window, sizeof(*window));
        return NULL;
    }
    window->scale = scale;
    window->events = (EventState){.scale = scale * window->unit, .at = {-1, -1}};
    window->started_ms = SDL_GetTicks64();
    SDL_StartTextInput(); /* all keys that type something are read as text */
    interrupt_catch();
    return window;
}

bool window_copy(const char *text)
{
    return SDL_SetClipboardText(text) == 0;
}

void window_open_file(const char *path)
{
    Text url = {0};
    text_append(&url, "file://");
    for (const unsigned char *at = (const unsigned char *)path; *at; at++)
        text_append(&url, SDL_isalnum(*at) || strchr("/-_.", *at) ? "%c" : "%%%02X", *at);
    SDL_OpenURL(text_chars(&url));
    text_deinit(&url);
}

void window_paste(Text *out)
{
    char *text = SDL_GetClipboardText();
    if (text != NULL) text_append(out, "%s", text);
    SDL_free(text);
}

void window_tell(const char *title, const char *sentence)
{
    SDL_ShowSimpleMessageBox(SDL_MESSAGEBOX_ERROR, title, sentence, NULL);
}

void window_destroy(Window *window)
{
    if (window == NULL) return;
    if (window->renderer != NULL) SDL_DestroyRenderer(window->renderer); /* with its texture */
    SDL_free(window->dropped);
    SDL_DestroyWindow(window->window);
    SDL_QuitSubSystem(SDL_INIT_VIDEO);
    mem_free(NULL, window, sizeof(*window));
}

void window_size(const Window *window, int *width, int *height, float *scale)
{
    size_in_pixels(window, width, height);
    if (*width < 1) *width = 1; /* minimised */
    if (*height < 1) *height = 1;
    *scale = window->scale * density(window);
}

float window_desktop_size(const Window *window, int *width, int *height)
{
    float scale;
    window_size(window, width, height, &scale);
    *width = (int)((float)*width / density(window));
    *height = (int)((float)*height / density(window));
    return window->scale;
}

void window_set_scale(Window *window, float scale)
{
    SIM_ASSERT(scale > 0);
    if (scale == window->scale) return;
    window->scale = scale;
    events_set_scale(&window->events, scale * window->unit);
    window->was_rescaled = true;
}

void window_set_title(Window *window, const char *title)
{
    SDL_SetWindowTitle(window->window, title);
}

void window_set_fullscreen(Window *window, bool on)
{
    /* A refusal of the desktop leaves the window as it is; there is nothing to tell. */
    (void)SDL_SetWindowFullscreen(window->window, on ? SDL_WINDOW_FULLSCREEN_DESKTOP : 0);
}

bool window_is_fullscreen(const Window *window)
{
    return (SDL_GetWindowFlags(window->window) & SDL_WINDOW_FULLSCREEN_DESKTOP) != 0;
}

bool window_is_minimized(const Window *window)
{
    return (SDL_GetWindowFlags(window->window) & (SDL_WINDOW_MINIMIZED | SDL_WINDOW_HIDDEN)) != 0;
}

void window_set_caret(Window *window, Rect caret)
{
    float scale = window->events.scale;
    SDL_Rect rect = {(int)(caret.x * scale), (int)(caret.y * scale), (int)(caret.w * scale) + 1,
                     (int)(caret.h * scale)};
    if (rect.h <= 0 || SDL_RectEquals(&rect, &window->caret)) return;
    window->caret = rect;
    SDL_SetTextInputRect(&rect);
}

/* ---- input ---- */

/* Moves of the mouse that wait in the queue become one: only where it is now matters. */
static void merge_motion(SDL_Event *event)
{
    SDL_Event next;
    SDL_PumpEvents();
    while (SDL_PeepEvents(&next, 1, SDL_PEEKEVENT, SDL_FIRSTEVENT, SDL_LASTEVENT) == 1 &&
           next.type == SDL_MOUSEMOTION) {
        SDL_PeepEvents(event, 1, SDL_GETEVENT, SDL_MOUSEMOTION, SDL_MOUSEMOTION);
    }
}

bool window_wait(Window *window, int timeout_ms, Input *input)
{
    if (window->was_rescaled) {
        window->was_rescaled = false;
        *input = (Input){.kind = INPUT_RESIZE, .at = window->events.at};
        return true;
    }
    uint64_t until = SDL_GetTicks64() + (timeout_ms > 0 ? (uint64_t)timeout_ms : 0);
    SDL_Event event;
    for (;;) {
        if (interrupt_signal != 0 && !window->has_quit) {
            window->has_quit = true;
            *input = (Input){.kind = INPUT_QUIT, .is_signal = true, .at = window->events.at};
            return true;
        }
        uint64_t now = SDL_GetTicks64();
        int left = until > now ? (int)(until - now) : 0;
        bool is_last = timeout_ms >= 0 && left <= SIGNAL_MS;
        if (SDL_WaitEventTimeout(&event, is_last ? left : SIGNAL_MS) == 0) {
            if (is_last) break;
            continue;
        }
        if (event.type == SDL_DROPTEXT) SDL_free(event.drop.file);
        if (event.type == SDL_DROPFILE) {
            SDL_free(window->dropped);
            window->dropped = event.drop.file;
            *input = (Input){.kind = INPUT_DROP, .at = window->events.at};
            return true;
        }
        if (event.type == SDL_MOUSEMOTION) merge_motion(&event);
        if (events_translate(&window->events, &event, input)) return true;
    }
    *input = (Input){.kind = INPUT_NOTHING, .at = window->events.at};
    return false;
}

const char *window_dropped_file(const Window *window)
{
    return window->dropped ? window->dropped : "";
}

/* ---- output ---- */

static int least(int a, int b)
{
    return a < b ? a : b;
}

static void present_texture(Window *window, const Painter *painter)
{
    int width = 0, height = 0, pitch = 0, had_width = 0, had_height = 0;
    const uint32_t *pixels = painter_pixels(painter, &width, &height, &pitch);
    if (window->texture != NULL)
        SDL_QueryTexture(window->texture, NULL, NULL, &had_width, &had_height);
    if (width != had_width || height != had_height) {
        if (window->texture != NULL) SDL_DestroyTexture(window->texture);
        window->texture = SDL_CreateTexture(window->renderer, SDL_PIXELFORMAT_RGB888,
                                            SDL_TEXTUREACCESS_STREAMING, width, height);
    }
    if (window->texture == NULL) return;
    SDL_UpdateTexture(window->texture, NULL, pixels, pitch);
    SDL_RenderCopy(window->renderer, window->texture, NULL, NULL);
    SDL_RenderPresent(window->renderer);
}

void window_present(Window *window, const Painter *painter)
{
    if (window->renderer != NULL) {
        present_texture(window, painter);
        return;
    }
    SDL_Surface *surface = SDL_GetWindowSurface(window->window);
    if (surface == NULL) return; /* between two sizes; a resize follows */
    int width = 0, height = 0, pitch = 0;
    const uint32_t *pixels = painter_pixels(painter, &width, &height, &pitch);
    bool must_lock = SDL_MUSTLOCK(surface);
    if (must_lock && SDL_LockSurface(surface) != 0) return;
    /* Copies rows when the format is the same, as it nearly always is. */
    SDL_ConvertPixels(least(width, surface->w), least(height, surface->h), SDL_PIXELFORMAT_RGB888,
                      pixels, pitch, surface->format->format, surface->pixels, surface->pitch);
    if (must_lock) SDL_UnlockSurface(surface);
    SDL_UpdateWindowSurface(window->window);
}

void window_pause(uint32_t milliseconds)
{
    SDL_Delay(milliseconds);
}

uint64_t window_milliseconds(const Window *window)
{
    return SDL_GetTicks64() - window->started_ms;
}
