/* navigation.h -- A Navigation wraps an App to make its run a part of the course. It saves the progress, and adds the
 * controls that lead to the next lesson and back to the start screen. */
#ifndef APP_NAVIGATION_H
#define APP_NAVIGATION_H

#include "viz/app/start.h"
#include "viz/screens/start/exits.h"

typedef struct Navigation {
    Start *start;
    App *app;
    Exits exits;
    bool has_script_end; /* the script had already ended in the previous pass of the event loop */
} Navigation;

/* Starts the navigation for a run that was opened from the start screen or from the command line. */
Navigation navigation_begin(Start *start, App *app);
void navigation_end(Navigation *navigation);
/* These two wrap app_frame and app_input, and add the controls for the next lesson and the start screen. */
void navigation_frame(Navigation *navigation, const TextMetrics *metrics);
void navigation_input(Navigation *navigation, const Input *input);
/* Call after each pass of the event loop: saves the course progress, and returns the screen to show next. */
Destination navigation_turn(Navigation *navigation);

#endif
