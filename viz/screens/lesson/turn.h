/* turn.h -- A TurnScreen is the state of a *turn*, the beat in which the learner acts: a knob, a challenge or an
 * exercise, and the try that is shown (docs/reference/lua.md#your-turn). viz/app/turn.c handles the input. */
#ifndef LESSON_TURN_H
#define LESSON_TURN_H

#include "sim/trace/narration/turn.h"
#include "viz/figures/motion/motion.h"
#include "viz/ui/edit.h"

/* TURN_ARGUMENT combines one of these with an index, as the argument of the action LESSON_TURN. */
typedef enum TurnCommand {
    TURN_PICK, /* a choice of a menu, a move, or an answer to a card */
    TURN_SLIDE, /* the rectangle of its hit is the slider's track, with TURN_TRACK_MARGIN at each end */
    TURN_FOCUS,
    TURN_SUBMIT,
    TURN_SOLVE,
    TURN_RETRY,
    TURN_REPLAY,
    TURN_GO_TO_CARD,
    TURN_FORECAST /* picks a forecast, and begins the try that has waited for it */
} TurnCommand;

#define TURN_ARGUMENT(command, index) ((int64_t)(index) << 8 | (command))
/* The margin at each end of the slider's track, as a fraction of the width of its hit rectangle. */
#define TURN_TRACK_MARGIN 0.03f

typedef enum FieldFocus {
    FIELD_UNFOCUSED,
    FIELD_READY,  /* the field takes characters; arrow keys and Space still change the beat */
    FIELD_EDITING /* the field also takes the arrow keys and Space */
} FieldFocus;

typedef struct TriedStop {
    uint32_t stop; /* of the slider */
    MeasuredValue values[TURN_MEASURES_MAX];
} TriedStop;

typedef struct TurnScreen {
    Turn turn;

    /* What the figure shows: the lesson's own run, or a branch. */
    MotionSource source;
    Beats beats;      /* those of the lesson up to this turn, and then the scenes of the try */
    uint32_t first;   /* the index in `beats` of the turn itself */
    uint32_t scene;   /* the index in `beats` that is shown */
    uint64_t verdict; /* the seq of the try's VERDICT record; 0 if there is no try */
    bool is_held;     /* the figure stays at the start of the try, so as not to reveal its result */
    bool is_working;  /* the next try is being simulated */
    bool is_solution;
    bool needs_forecast;       /* a try has been chosen, and waits for the learner's forecast */
    uint32_t tries;            /* the number of tries; for an exercise, of wrong answers */
    ARRAY_OF(TriedStop) tried; /* ordered by their stops */
    Diagram curve;             /* empty unless it was the figure of the last frame */

    /* The index chosen in a slider or a menu; UINT32_MAX if the value is not listed. */
    uint32_t choice;
    EditLine field;
    FieldFocus focus;
    char moves[TURN_MOVES_MAX + 1];
    uint32_t card;
    uint8_t answers[TURN_CARDS_MAX]; /* for each card, the index of the choice plus one, or 0 */
    Text message; /* with markup: the result of an exercise, or why a try was not possible */
} TurnScreen;

#endif
