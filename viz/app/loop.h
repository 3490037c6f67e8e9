/* loop.h -- the window of slotscope-view, and a loop for each screen that it can show.
 *
 * Nothing is drawn when nothing has changed: a screen at rest waits for input. */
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
    ThemeName theme; /* of the last frame; a change is stored */
    bool is_closed;  /* by the desktop or a signal */
} Loop;

/* loop.c */
/* Reports an error, and returns the exit status for it. */
int loop_refuse(const char *sentence);
bool loop_open(Loop *loop, const Options *options); /* false: the reason has been reported */
void loop_close(Loop *loop);
/* window_wait, which also handles the keys for full screen. */
bool loop_wait(Loop *loop, int timeout_ms, Input *input);
/* Adapts the painter to the window; returns the window in logical px. */
Rect loop_begin_frame(Loop *loop);
void loop_present(Loop *loop, const DrawList *list, ThemeName theme);
/* The same with a control that leads to the start screen. */
void loop_present_with_exit(Loop *loop, const DrawList *list, ThemeName theme, Exits *exits);
bool loop_takes_exit(const Exits *exits, const Input *input);

/* loop_run.c */
/* Plays a run until the reader leaves it. `start` is NULL for a run of a sweep, drill or odds. */
Destination loop_run(Loop *loop, App *app, Start *start);
/* The same with real clients; returns the exit status. */
int loop_serve(Loop *loop, App *app, const Options *options);

/* loop_overview.c, loop_exam.c: with `exits`, the screen leads back to the start screen. */
Destination loop_overview(Loop *loop, Overview *overview, Exits *exits);
Destination loop_exam(Loop *loop, ExamScreen *desk, const Options *options, Exits *exits);

/* loop_start.c */
/* Shows `first`, or the start screen if that is NULL, and then whatever the reader chooses. */
void loop_course(Loop *loop, const Options *options, App *first);

#endif
