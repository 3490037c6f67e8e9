/* screen.h -- A WalkScreen presents a run that has no narration, episode by episode, as one figure, two lines of text
 * and a time bar.
 *
 * It draws into the page and the hits of the lesson screen, and shares its figure with the live screen.
 * viz/app/walkthrough.c moves the model. */
#ifndef WALKTHROUGH_SCREEN_H
#define WALKTHROUGH_SCREEN_H

#include "viz/screens/live/screen.h"
#include "viz/screens/walkthrough/steps.h"

#define WALK_PHONE_AREA ((Rect){24, 46, 342, 424})

/* The actions of clicks in a walkthrough. They share a list of hits with LessonAction and LiveAction. */
typedef enum WalkAction {
    WALK_TOGGLE_PAUSE = 200,
    WALK_SCRUB,
    WALK_REPLAY,
    WALK_ZOOM_IN,
    WALK_ZOOM_OUT,
    WALK_UNDO
} WalkAction;

typedef struct Chapter {
    float x, width;
    Stretch span;
} Chapter;

typedef struct WalkScreen {
    LessonScreen *lesson;
    LiveScreen *live; /* provides the figure, and the text about the user's last action */
    const UiState *ui;
    Episodes *episodes;
    WalkSteps steps;
    uint32_t step;
    bool is_slide; /* the viewer has stepped here, so the caption covers the whole episode */
    /* The record of an unanswered question, or 0. Later chapters are hidden, because they would reveal the answer. */
    uint64_t hidden_after;
    SlotWalk followed; /* the slot followed after a click on a moving range; count is 0 if none */
    bool is_zoomed;
    uint32_t zoom;
    double speed;       /* virtual time per wall time; 0 while time is stopped */
    const char *status; /* replaces the speed in the header; NULL: none */
    Error problem;      /* why the run has ended early, or "" */
    bool can_undo;
    /* The model holds only a part of the first moment, so it is not described yet. */
    bool is_loading;

    /* Results of the last frame, in px of `grid`. */
    Rect grid;
    Transform to_window;
    ARRAY_OF(Chapter) chapters;
    Caption caption;
    Text note; /* a third line of text below the caption */
} WalkScreen;

/* Appends the frame for a window of this size. An upright window gets the layout of a phone. */
void walk_screen_frame(DrawList *list, WalkScreen *screen, float width, float height);
/* Fills an empty Content with what the last frame says and offers. */
void walk_screen_content(WalkScreen *screen, Content *content);
void walk_screen_deinit(WalkScreen *screen);
/* Returns the transform from the figure's still to the window. */
Transform walk_screen_figure_transform(const WalkScreen *screen);

const Episode *walk_screen_episode(const WalkScreen *screen);
/* The slot that the figure follows, or NULL. */
const SlotWalk *walk_screen_slot(const WalkScreen *screen);

/* caption.c: updates `caption` and `note` for the moment of the model. */
void walk_caption_read(WalkScreen *screen);

/* time_bar.c: draws only the time bar, for a browser. The list is valid until the next frame. */
const DrawList *time_bar_draw_alone(WalkScreen *screen, float width);
SimTime time_bar_time_at(const WalkScreen *screen, float x);

#endif
