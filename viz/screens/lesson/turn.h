/* turn.h -- A TurnScreen is the state of a *turn*, the beat in which the learner acts: a knob, a challenge or an
 * exercise, and the try that is shown (docs/reference/lua-lessons.md#your-turn). viz/screens/lesson/control/turn.c
 * handles the input. */
#ifndef LESSON_TURN_H
#define LESSON_TURN_H

#include "sim/trace/narration/turn.h"
#include "viz/figures/motion/motion.h"
#include "viz/ui/edit.h"

/* The kinds of input that the learner can make in a task, such as picking an answer or dragging the slider. */
typedef enum TurnCommand {
    TURN_PICK, /* picks an entry of a menu, a move of a challenge, or an answer in an exercise */
    TURN_SLIDE, /* drags the slider; the clickable area is its track plus TURN_TRACK_MARGIN at each end */
    TURN_FOCUS,
    TURN_SUBMIT,
    TURN_SOLVE,
    TURN_RETRY,
    TURN_REPLAY,
    TURN_GO_TO_CARD,
    TURN_FORECAST /* the learner predicts the result of the chosen try, which then starts */
} TurnCommand;

#define TURN_ARGUMENT(command, index) ((int64_t)(index) << 8 | (command))
/* The margin at each end of the slider's track, as a fraction of the width of the slider's clickable area. */
#define TURN_TRACK_MARGIN 0.03f

typedef enum FieldFocus {
    FIELD_UNFOCUSED,
    FIELD_READY, /* the text field takes characters, but arrow keys and Space still change the beat */
    FIELD_EDITING /* the text field takes characters, arrow keys and Space */
} FieldFocus;

typedef struct TriedStop {
    uint32_t stop; /* the index of the slider position that was tried */
    MeasuredValue values[TURN_MEASURES_MAX];
} TriedStop;

typedef struct TurnScreen {
    Turn turn;

    /* What the figure shows: the lesson's own run, or a branch. */
    MotionSource source;
    Beats beats;      /* the lesson's beats up to this task, then those that play the try */
    uint32_t first;   /* the index of the task's own beat, after which the try's beats follow */
    uint32_t scene;   /* the index in `beats` of the beat that is shown */
    uint64_t verdict; /* the seq of the try's VERDICT record; 0 if there is no try */
    bool is_held;     /* the figure stays at the start of the try, so as not to reveal its result */
    bool is_working;  /* the next try is being simulated */
    bool is_solution;
    bool is_forfeited;         /* the learner saw the solution before winning */
    bool needs_forecast;       /* the chosen try waits until the learner predicts its result */
    uint32_t tries;            /* the number of tries; for an exercise, of wrong answers */
    ARRAY_OF(TriedStop) tried; /* the slider positions tried so far, in ascending order */
    Diagram curve;             /* the chart of the tries; empty unless the last frame showed it */

    /* The index of the learner's value among those that the slider or menu offers; UINT32_MAX if it is not one. */
    uint32_t choice;
    EditLine field;
    FieldFocus focus;
    char moves[TURN_MOVES_MAX + 1];
    uint32_t card;
    uint8_t answers[TURN_CARDS_MAX]; /* for each question, the chosen index plus one, or 0 */
    Text message; /* with markup: the result of an exercise, or why a try was not possible */
} TurnScreen;

#endif
