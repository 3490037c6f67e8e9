/* window.h -- A Window shows the painter's pixels on the desktop, and delivers input events.
 *
 * It never draws by itself: the caller waits for input, paints if something has changed, and presents the frame. On a
 * machine without a GPU, the pixels go directly to the window, not through software OpenGL. */
#ifndef SDL_WINDOW_H
#define SDL_WINDOW_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"
#include "viz/sdl/painter.h"
#include "viz/sdl/input.h"

typedef struct Window Window;

/* Opens a resizable window of width x height logical px, or smaller if the screen is. `scale` is the UI scale that the
 * user asked for (1, 1.5, 2); a hi-DPI screen multiplies it. Returns NULL and sets *err if there is no display. */
Window *window_create(const char *title, int width, int height, float scale, Error *err);
/* Copies the text to the clipboard. */
bool window_copy(const char *text);
void window_open_file(const char *path); /* asks the desktop to open a file; the path is absolute */
/* Appends the text of the clipboard. */
void window_paste(Text *out);
/* Shows a sentence in a message box, and waits until the user closes it. */
void window_tell(const char *title, const char *sentence);
void window_destroy(Window *window); /* NULL is allowed */

/* Gets the size to paint in device px, and the scale in device px per logical px. */
void window_size(const Window *window, int *width, int *height, float *scale);
/* Gets the size in desktop px, each of which is several device px on a hi-DPI screen. Returns the UI scale, which
 * window_set_scale sets. */
float window_desktop_size(const Window *window, int *width, int *height);
void window_set_scale(Window *window, float scale); /* sets the UI scale; INPUT_RESIZE follows */
void window_set_title(Window *window, const char *title);
void window_set_fullscreen(Window *window, bool on);
bool window_is_fullscreen(const Window *window);
/* A minimized window need not be painted. INPUT_EXPOSE follows when it is restored. */
bool window_is_minimized(const Window *window);
/* Reports the text cursor's rect to the system, so that an input method (IME) shows its suggestions beside it. */
void window_set_caret(Window *window, Rect caret);

/* Waits at most timeout_ms for the next input; 0 polls, and a negative value waits indefinitely. Returns false and
 * INPUT_NOTHING on a timeout. SIGINT, SIGTERM and SIGHUP arrive as one INPUT_QUIT. */
bool window_wait(Window *window, int timeout_ms, Input *input);
/* The path of the last INPUT_DROP; valid until the next one. */
const char *window_dropped_file(const Window *window);

/* Shows the painter's last frame. A frame that is larger than window_size is cropped. */
void window_present(Window *window, const Painter *painter);

void window_pause(uint32_t milliseconds); /* sleeps, without drawing or reading input */

/* Returns the real time since the window was opened, for the main loop. */
uint64_t window_milliseconds(const Window *window);

#endif
