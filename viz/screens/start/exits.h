/* exits.h -- Exits are the controls that lead to the start screen or the next lesson. They are drawn over another
 * screen, so that this screen need not know about the course. */
#ifndef START_EXITS_H
#define START_EXITS_H

#include "viz/figures/diagram/diagram.h"
#include "viz/ui/hit.h"

#define EXITS_MARGIN 16.0f /* the narrowest margin of a header, in logical px */

typedef enum Exit { EXIT_NOT_TAKEN, EXIT_TO_START, EXIT_TO_NEXT_LESSON } Exit;

typedef struct Exits {
    Diagram diagram;
    HitList hits; /* the last frame's clickable areas, in window px; each action is an Exit */
} Exits;

/* Begins a new frame, and removes the controls of the previous one. */
void exits_begin(Exits *exits, ThemeName theme, const TextMetrics *metrics);
/* Adds a back arrow in the middle of `margin`, which is the space left of a header's text. */
void exits_add_back(Exits *exits, DrawList *list, Rect margin);
/* Adds the bar of buttons shown when a lesson that plays in the dashboard has ended. `next_title` may be "". */
void exits_add_lesson_end(Exits *exits, DrawList *list, Rect window, uint32_t number,
                          const char *next_title);
Exit exits_at(const Exits *exits, Point at);
void exits_deinit(Exits *exits);

/* These draw an outlined button and an arrow, also for the start screen. `direction` is -1 for left and 1 for right. */
void exits_button(Diagram *diagram, Rect rect, const char *label);
void exits_chevron(Diagram *diagram, Point center, float direction, Color color);

#endif
