/* navigation.h -- a run as a part of the course: its progress, and the ways to the next lesson and
 * back to the start screen. */
#ifndef APP_NAVIGATION_H
#define APP_NAVIGATION_H

#include "viz/app/start.h"
#include "viz/screens/start/exits.h"

typedef struct Navigation {
    Start *start;
    App *app;
    Exits exits;
    bool has_script_end; /* App.ended at the last turn */
} Navigation;

/* For a run from the start screen or from the command line. */
Navigation navigation_begin(Start *start, App *app);
void navigation_end(Navigation *navigation);
/* In place of app_frame and app_input. */
void navigation_frame(Navigation *navigation, const TextMetrics *metrics);
void navigation_input(Navigation *navigation, const Input *input);
/* After input or time has passed: saves the progress, and acts on what the reader has asked for. */
Destination navigation_turn(Navigation *navigation);

#endif
