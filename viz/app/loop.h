/* loop.h -- This module owns the window of slotscope-view, and has an event loop for each screen that the window can
 * show. A loop draws only when something has changed, so an idle screen just waits for input. */
#ifndef APP_LOOP_H
#define APP_LOOP_H

#include "viz/app/options.h"
#include "viz/app/overview.h"
#include "viz/app/start.h"
#include "viz/screens/exam/screen.h"
#include "viz/screens/start/exits.h"
#include "viz/sdl/window.h"

typedef struct Loop {
    Window *window;
    Painter *painter;
    TextMetrics metrics;
    const char *progress_path;
    ThemeName theme; /* the theme of the last frame; a change is saved to disk */
    bool is_closed;  /* the window was closed by the desktop or a signal */
} Loop;

/* Reports an error, and returns the exit status for it. */
int loop_refuse(const char *sentence);
bool loop_open(Loop *loop, const Options *options); /* returns false after reporting the error */
void loop_close(Loop *loop);
/* Waits for one input event, and returns false on a timeout. Also handles quitting and the keys for full screen. */
bool loop_wait(Loop *loop, int timeout_ms, Input *input);
/* Adapts the painter to the window, and returns the window's rectangle in logical pixels. */
Rect loop_begin_frame(Loop *loop);
void loop_present(Loop *loop, const DrawList *list, ThemeName theme);
/* Paints `list` in the window, with a button that leads back to the start screen unless `exits` is NULL. */
void loop_present_with_exit(Loop *loop, const DrawList *list, ThemeName theme, Exits *exits);
bool loop_takes_exit(const Exits *exits, const Input *input);

/* The event loops for a run, in loop_run.c. */
/* Plays a run until the user leaves it. `start`, the start screen, is NULL for a run opened from another screen. */
Destination loop_run(Loop *loop, App *app, Start *start);
/* Shows a run in the window while real clients connect to its nodes. Returns the exit status. */
int loop_serve(Loop *loop, App *app, const Options *options);

/* Each runs the event loop of one screen: the results of a sweep, drill or odds, or the exam. Unless `exits` is NULL,
 * the screen has a button that leads back to the start screen. */
Destination loop_overview(Loop *loop, Overview *overview, Exits *exits);
Destination loop_exam(Loop *loop, ExamScreen *desk, const Options *options, Exits *exits);

/* The event loop of the start screen, in loop_start.c. */
/* Shows the run `first`, or the start screen if that is NULL, and then whatever the user opens, until quitting. */
void loop_course(Loop *loop, const Options *options, App *first);

#endif
