/* turn.h -- This module implements the controls of a "turn", a beat in which the learner picks a value or answers an
 * exercise (viz/screens/lesson/turn.h draws it). A "try" is one simulation with the learner's value. */
#ifndef APP_TURN_H
#define APP_TURN_H

#include "viz/screens/lesson/control/try_branch.h"
#include "viz/screens/lesson/turn.h"
#include "viz/sdl/input.h"
#include "viz/ui/hit.h"

typedef struct App App;

/* How a try is presented once it has been simulated. */
typedef enum TryEntrance {
    TRY_PLAYS,
    TRY_AT_END,       /* show only its final frame, as while a slider is dragged or text is typed */
    TRY_PLAYS_SCENES, /* play the try if it has several beats; else show only its final frame */
    TRY_HELD
} TryEntrance;

typedef struct TurnPlayer {
    TryBranches branches;
    TryEntrance entrance;
    bool is_own;       /* the last requested try is the learner's, not an example or the solution */
    ScriptTry own_try; /* the learner's try that is being simulated; .turn is 0 for other tries */
    Error failure;     /* the error of the last try in which the script failed */
    bool announces;    /* delay simulating the try by one frame, so that "busy" is drawn first */
} TurnPlayer;

/* Discards earlier tries, and sets up the controls if the current beat is a task for the learner. */
void turn_open(App *app);
bool turn_is_busy(const App *app);
void turn_work(App *app);
/* Computes the try that has been requested, if there is one. */
void turn_complete(App *app);
/* Finishes simulating the learner's own try, if there is one: it is scored even if the learner does not wait for it. */
void turn_complete_own(App *app);
/* For an exported slide: tries the task's example values, so that the plot of results by value is not empty. */
void turn_try_examples(App *app);

void turn_act(App *app, TurnCommand command, uint32_t index);
/* Call when a drag of the slider has ended. */
void turn_release_slider(App *app);
/* Call when the learner has edited the text field of the task. */
void turn_take_text(App *app);

/* Handles a key or mouse event for the learner's task, and returns whether it has consumed the event. */
bool turn_input(App *app, const Input *input);
/* Returns the text field of the learner's task if it has the focus; otherwise NULL. */
EditLine *turn_field(App *app);
/* Performs an action that has a meaning in the task on the screen. Returns false for any other. */
bool turn_takes_action(App *app, Hit hit);

#endif
