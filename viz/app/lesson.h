/* lesson.h -- This module plays a scenario in lesson mode, one beat at a time. A beat is a sentence or question with
 * its animated figure. The module runs the script ahead of the shown beat, and switches to the dashboard and back. */
#ifndef APP_LESSON_H
#define APP_LESSON_H

#include "viz/app/turn.h"
#include "viz/screens/lesson/screen.h"

/* A user's request to leave the lesson. The code that acts on the request resets it. */
typedef enum LessonRequest {
    REQUEST_NOTHING,
    REQUEST_NEXT_LESSON,
    REQUEST_ALL_LESSONS
} LessonRequest;

typedef struct LessonPlayer {
    LessonScreen screen;
    TurnPlayer turn;
    bool is_shown;        /* false while the dashboard is shown */
    bool is_stale;        /* the run has been replaced since the beats were read */
    bool is_slow;         /* the present beat's animation plays at quarter speed */
    bool is_still;        /* animations are off: every beat shows its final frame at once */
    bool has_reached_end; /* the user has stepped past the last beat, rather than jumped there */
    bool lacks_beats;     /* the script announces beats, but its run has none */
    Moment last;          /* the end of the script; valid once screen.is_complete */
    uint32_t slow_ms;     /* wall time left over from the last frame of slow motion */
    LessonRequest request;
} LessonPlayer;

/* Whether the script or trace announces beats. */
bool lesson_is_available(const App *app);
/* Shows the start of a beat, counted from 0, or the final summary if `beat` is past the last one. Returns false if the
 * run turns out to have no beats. */
bool lesson_show(App *app, uint32_t beat);
/* Runs the script to its end, so that all beats are known. */
void lesson_complete(App *app);
/* Ends the motion of the present beat; an open question is skipped. */
void lesson_finish_beat(App *app);
/* Switches from a beat to the dashboard at the same moment, or back to that beat (key V). */
void lesson_toggle_dashboard(App *app);

/* Points the lesson screen at the App's model, font metrics and file name. */
void lesson_bind_screen(App *app);
/* Makes later frames show only the lesson's figure, laid out in this area. */
void lesson_set_bare(App *app, Rect area);
void lesson_frame(App *app);
void lesson_pass_time(App *app, uint64_t wall_ms);
/* Whether frames or simulation are still due without any input. */
bool lesson_is_busy(App *app);
/* Starts a beat of the lesson that is shown, or its final summary if `beat` is past the last one. */
void lesson_go_to(App *app, uint32_t beat);
/* Returns the beat or goal to store in a link or as progress. A glance at a lab's summary does not change it. */
uint32_t lesson_position(const App *app);

void lesson_input(App *app, const Input *input);
void lesson_activate(App *app, Hit hit); /* acts like a click on this element */
/* Answers the open question; `choice` may be CHOICE_SKIPPED. */
void lesson_answer(App *app, int choice);

#endif
