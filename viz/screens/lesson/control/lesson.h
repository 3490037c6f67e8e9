/* lesson.h -- This module plays a scenario in lesson mode, one beat at a time. A beat is a sentence or question with
 * its animated figure. The module runs the script ahead of the shown beat, and opens the run screen over it. */
#ifndef APP_LESSON_H
#define APP_LESSON_H

#include "viz/app/shell/shell.h"
#include "viz/screens/lesson/control/turn.h"
#include "viz/screens/lesson/screen.h"

/* A user's request to leave the lesson. The code that acts on the request resets it. */
typedef enum LessonRequest {
    REQUEST_NOTHING,
    REQUEST_NEXT_LESSON,
    REQUEST_ALL_LESSONS,
    REQUEST_SETUP,   /* a page must open free play with the settings of its setup */
    REQUEST_EDITOR,  /* a page must open its editor, which is its script panel */
    REQUEST_PREVIOUS /* the last beat of the previous entry of a course file */
} LessonRequest;

typedef struct LessonPlayer {
    LessonScreen screen;
    TurnPlayer turn;
    bool is_stale;        /* the run has been replaced since the beats were read */
    bool is_slow;         /* the present beat's animation plays at quarter speed */
    bool has_reached_end; /* the user has stepped past the last beat, rather than jumped there */
    bool lacks_beats;     /* the script announces beats, but its run has none */
    bool has_shown_beat;  /* screen.beat is a beat that the user has seen, not its initial value */
    uint32_t warned_question; /* the beat whose question screen.warning is about (look_ahead.c) */
    uint64_t warned_ms;       /* the wall time of the last request that got a warning */
    bool is_ungraded; /* the lesson is played in the tour or the lecture, so it has no points */
    Moment last;      /* the end of the script; valid once screen.is_complete */
    uint32_t slow_ms; /* wall time left over from the last frame of slow motion */
    LessonRequest request;
    /* The parts of this lesson that a teacher's course has. If there are any, only their questions count. */
    Parts assigned;
} LessonPlayer;

extern const ScreenKind lesson_screen_kind; /* its keys and clicks are in lesson_input.c */

/* Whether the script or trace announces beats. */
bool lesson_is_available(const App *app);
/* Shows the start of a beat, counted from 0, or the final summary if `beat` is past the last one. Returns false if the
 * run turns out to have no beats. An open question may be shown instead (look_ahead_follow_link). */
bool lesson_show(App *app, uint32_t beat);
/* Limits the lesson to a part; call it before a beat is shown. Returns false and sets *err if a beat is missing. */
[[nodiscard]] bool lesson_select_part(App *app, Part part, Error *err);
/* Runs the script to its end, so that all beats are known. */
void lesson_complete(App *app);
/* Ends the motion of the present beat; an open question is skipped. */
void lesson_finish_beat(App *app);
/* Shows the lesson's own run on the run screen, at the moment of the beat. */
void lesson_open_run(App *app);
void lesson_return(
    App *app); /* returns from the run screen to the beat, and discards the user's changes */

/* Points the lesson screen at the App's model, font metrics and file name. */
void lesson_bind_screen(App *app);
/* Makes later frames show only the lesson's figure, laid out in this area. */
void lesson_set_bare(App *app, Rect area);
void lesson_frame(App *app); /* appends to app->list */
void lesson_pass_time(App *app, uint64_t wall_ms);
/* Whether frames or simulation are still due without any input. */
bool lesson_is_busy(App *app);
/* Runs the script as far as a beat, and returns the nearest beat that can be shown. */
uint32_t lesson_find_beat(App *app, uint32_t beat);
/* Starts a beat of the lesson that is shown, or its final summary if `beat` is past the last one. */
void lesson_go_to(App *app, uint32_t beat);
/* Returns the beat or goal to store in a link or as progress. A glance at a lab's summary does not change it. */
uint32_t lesson_position(const App *app);

/* Answers the open question; `choice` may be CHOICE_SKIPPED. */
void lesson_answer(App *app, int choice);

#endif
