/* turn.h -- This module implements the controls of a "turn", a beat in which the learner picks a value or answers an
 * exercise (viz/screens/lesson/turn.h draws it). A "try" is one simulation with the learner's value. */
#ifndef APP_TURN_H
#define APP_TURN_H

#include "viz/app/try_branch.h"
#include "viz/screens/lesson/turn.h"
#include "viz/sdl/input.h"

typedef struct App App; /* viz/app/app.h */

/* How a try is presented once it has been simulated. */
typedef enum TryEntrance {
    TRY_PLAYS,
    TRY_AT_END,       /* show only its final frame, as while a slider is dragged or text is typed */
    TRY_PLAYS_SCENES, /* after a drag: play it if it has several scenes, else show its final frame */
    TRY_HELD
} TryEntrance;

typedef struct TurnPlayer {
    TryBranches branches;
    TryEntrance entrance;
    bool is_own;       /* the try that was requested last is the learner's */
    ScriptTry own_try; /* the learner's try that is being simulated; .turn is 0 for other tries */
    Error failure;     /* the error of the last try in which the script failed */
    bool announces; /* skip the next turn_work, so that one frame first shows that work has begun */
} TurnPlayer;

/* Discards the tries, and prepares the present beat if it is a turn. */
void turn_open(App *app);
bool turn_is_busy(const App *app);
void turn_work(App *app);
/* Computes the try that has been requested, if there is one. */
void turn_complete(App *app);
/* Like turn_complete, but only for the learner's own try, which counts even if the learner does not wait for it. */
void turn_complete_own(App *app);
/* For an exported slide: simulates the turn's example values, which adds them to its curve. */
void turn_try_examples(App *app);

void turn_act(App *app, TurnCommand command, uint32_t index);
/* Call when a drag of the slider has ended. */
void turn_release_slider(App *app);
/* Call when the text of the turn's field has changed. */
void turn_take_text(App *app);

/* turn_input.c: returns whether the input was meant for the turn. */
bool turn_input(App *app, const Input *input);
/* Returns the turn's text field if it has the focus; otherwise NULL. */
EditLine *turn_field(App *app);

#endif
