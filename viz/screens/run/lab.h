/* lab.h -- A LabScreen shows one goal of a lab on the run screen, with its task, feedback and hints. The goal that is
 * shown is the beat of the lesson screen. viz/screens/run/control/lab.c runs the lab. */
#ifndef LIVE_LAB_H
#define LIVE_LAB_H

#include "viz/screens/lesson/screen.h"
#include "viz/screens/run/lab_state.h"
#include "viz/screens/run/screen.h"

typedef enum LivePace { PACE_REAL, PACE_FAST, PACE_SLOW, PACE_RESTING } LivePace;

typedef struct LabScreen {
    LessonScreen *lesson;
    LabState state;
    bool is_preparing;         /* the script is setting up the goal, so the model is not updated */
    uint32_t restored_percent; /* progress of replaying the learner's saved work; otherwise 0 */
    LivePace pace;
    uint32_t hint; /* the hint that is shown, from 1; 0 for none */
    bool has_line; /* a terminal line is hovered or selected, and can be offered as evidence */
} LabScreen;

/* Fills `content` with the texts and buttons of the lab's current goal. */
void lab_screen_content(const LabScreen *lab, Content *content);

/* Draws a lab's screen except for the figure and the terminal. Returns the area left for the side panel. */
Rect lab_screen_draw(const LabScreen *lab);

#endif
