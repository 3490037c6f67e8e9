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

/* loop.c */
/* Reports an error, and returns the exit status for it. */
int loop_refuse(const char *sentence);
bool loop_open(Loop *loop, const Options *options); /* returns false after reporting the error */
void loop_close(Loop *loop);
/* Waits for input like window_wait, and also handles quitting and the keys for full screen. */
bool loop_wait(Loop *loop, int timeout_ms, Input *input);
/* Adapts the painter to the window, and returns the window's rectangle in logical pixels. */
Rect loop_begin_frame(Loop *loop);
void loop_present(Loop *loop, const DrawList *list, ThemeName theme);
/* Like loop_present, but adds a button that leads to the start screen, unless `exits` is NULL. */
void loop_present_with_exit(Loop *loop, const DrawList *list, ThemeName theme, Exits *exits);
bool loop_takes_exit(const Exits *exits, const Input *input);

/* loop_run.c */
/* Plays a run until the reader leaves it. `start` is NULL for a run of a sweep, drill or odds. */
Destination loop_run(Loop *loop, App *app, Start *start);
/* Like loop_run, while serving real clients. Returns the exit status. */
int loop_serve(Loop *loop, App *app, const Options *options);

/* These run the screen of an output folder or of the exam. With `exits`, the screen leads back to the start screen. */
Destination loop_overview(Loop *loop, Overview *overview, Exits *exits);
Destination loop_exam(Loop *loop, ExamScreen *desk, const Options *options, Exits *exits);

/* loop_start.c */
/* Shows `first`, or the start screen if that is NULL, and then whatever the reader chooses. */
void loop_course(Loop *loop, const Options *options, App *first);

#endif
