/* turn.h -- the learner's turn in lesson mode: what its controls do (viz/screens/lesson/turn.h). */
#ifndef APP_TURN_H
#define APP_TURN_H

#include "viz/app/try_branch.h"
#include "viz/screens/lesson/turn.h"
#include "viz/sdl/input.h"

typedef struct App App; /* viz/app/app.h */

/* How a try appears when it has been computed. */
typedef enum TryEntrance {
    TRY_PLAYS,
    TRY_AT_END,       /* while a slider is dragged or a text is typed */
    TRY_PLAYS_SCENES, /* after a drag: at its end, unless it has several scenes */
    TRY_HELD
} TryEntrance;

typedef struct TurnPlayer {
    TryBranches branches;
    TryEntrance entrance;
    bool is_own;       /* the try that was requested last is the learner's */
    ScriptTry own_try; /* that is being computed; its turn is 0 for any other try */
    Error failure;     /* of the last try in which the script has failed */
    bool announces; /* the next turn of work is skipped, so that a frame says that it has begun */
} TurnPlayer;

/* Discards the tries, and prepares the present beat if it is a turn. */
void turn_open(App *app);
bool turn_is_busy(const App *app);
void turn_work(App *app);
/* Computes the try that has been requested, if there is one. */
void turn_complete(App *app);
/* The same only for a try of the learner, which counts even if she does not wait for it. */
void turn_complete_own(App *app);
/* For a slide: adds the examples of a knob to its curve. */
void turn_try_examples(App *app);

void turn_act(App *app, TurnCommand command, uint32_t index);
/* A drag has ended. */
void turn_release_slider(App *app);
/* The text of the field has changed. */
void turn_take_text(App *app);

/* turn_input.c: returns whether the input was meant for the turn. */
bool turn_input(App *app, const Input *input);
/* The field, if it has the focus; else NULL. */
EditLine *turn_field(App *app);

#endif
