/* screen.h -- A WalkScreen presents a run without narration, episode by episode, as one figure, two lines of text and a
 * time bar.
 *
 * It borrows the drawing surface and the list of clickable areas from the LessonScreen, and the figure from the
 * LiveScreen. viz/app/walkthrough.c sets the moment that is shown. */
#ifndef WALKTHROUGH_SCREEN_H
#define WALKTHROUGH_SCREEN_H

#include "viz/screens/live/screen.h"
#include "viz/screens/walkthrough/steps.h"

#define WALK_PHONE_AREA ((Rect){24, 46, 342, 424})

/* The actions of clicks in a walkthrough. Their values must differ from those of LessonAction and LiveAction. */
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
    bool is_slide; /* the user jumped to this step, so the caption covers the whole episode */
    /* The record of an unanswered question, or 0. The time bar hides later episodes, which would reveal the answer. */
    uint64_t hidden_after;
    /* The slot whose migration is shown after the user clicked on moving slots; followed.count is 0 if none. */
    SlotWalk followed;
    bool is_zoomed;
    uint32_t zoom;
    double speed;       /* virtual time per wall time; 0 while time is stopped */
    const char *status; /* a text that the header shows instead of the playback speed, or NULL */
    Error problem;      /* why the run has ended early, or "" */
    bool can_undo;
    /* The records of time 0 are still being read, so the state is incomplete, and is neither drawn nor described. */
    bool is_loading;

    /* The whole screen in the last frame, in the px of the layout, before it is scaled to the window. */
    Rect grid;
    Transform to_window;
    ARRAY_OF(Chapter) chapters;
    Caption caption;
    Text note; /* a third line of text below the caption */
} WalkScreen;

/* Appends the frame for a window of this size. An upright window gets the layout of a phone. */
void walk_screen_frame(DrawList *list, WalkScreen *screen, float width, float height);
/* Lists the texts and controls of the last frame in an empty Content, so that a browser can show them as HTML. */
void walk_screen_content(WalkScreen *screen, Content *content);
void walk_screen_deinit(WalkScreen *screen);
/* Returns the transform from the coordinates of the figure to those of the window. */
Transform walk_screen_figure_transform(const WalkScreen *screen);

const Episode *walk_screen_episode(const WalkScreen *screen);
/* Returns the slot whose migration the figure shows step by step, or NULL if it shows the whole cluster. */
const SlotWalk *walk_screen_slot(const WalkScreen *screen);

/* Updates the texts below the figure (screen->caption and screen->note) for the moment that is shown. */
void walk_caption_read(WalkScreen *screen);

/* Draws only the time bar, for a browser. The list is valid until the next frame. */
const DrawList *time_bar_draw_alone(WalkScreen *screen, float width);
SimTime time_bar_time_at(const WalkScreen *screen, float x);

#endif
