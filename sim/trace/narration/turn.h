/* turn.h -- This module parses a TURN record, the part of a lesson in which the learner acts: a knob (an adjustable
 * value), a challenge or an exercise (docs/reference/trace.md). lua/api/turns.lua writes its rows. */
#ifndef TRACE_TURN_H
#define TRACE_TURN_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "sim/trace/trace.h"

#define TURN_MOVES_MAX     12u
#define TURN_CARDS_MAX     32u
#define TURN_MEASURES_MAX  2u
#define TURN_FORECASTS_MAX 5u

typedef enum TurnKind {
    TURN_SLIDER,
    TURN_MENU,
    TURN_TEXT, /* a text field; this and the two kinds above are knobs */
    TURN_CHALLENGE,
    TURN_EXERCISE, /* with a text field */
    TURN_CARDS     /* an exercise with one card for each letter */
} TurnKind;

typedef struct TurnChoice { /* a value of a knob, a move, or an answer to a card */
    TraceText value, label;
} TurnChoice;

typedef struct TurnCard {
    TraceText text, answer, reason;
} TurnCard;

typedef struct TurnMeasure { /* a quantity that is plotted against the value of a slider */
    TraceText title, note;
    TraceText unit;     /* appended to a number; includes any leading space */
    TraceText relation; /* how the value must compare with the goal, in words; empty if no goal */
    uint64_t max, goal; /* in thousandths of the unit */
} TurnMeasure;

typedef struct MeasuredValue {
    uint64_t number; /* in thousandths */
    bool meets_goal;
} MeasuredValue;

typedef struct TurnTry { /* the field `value` of a VERDICT record */
    TraceText value;
    uint32_t forecast; /* the learner's prediction, counted from 1; 0 if none was made */
    uint32_t value_count;
    MeasuredValue values[TURN_MEASURES_MAX];
} TurnTry;

/* A parsed TURN record. Texts that the record lacks are empty. */
typedef struct Turn {
    Text copy; /* owns the texts below, because a growing trace may move the originals */
    TurnKind kind;
    TraceText name, goal, label, hint, solution;
    uint32_t limit; /* of the moves in one try */
    bool can_play;  /* the learner can run the scene of a card */
    ARRAY_OF(TurnChoice) choices;
    ARRAY_OF(TurnCard) cards;
    TraceText first_hint; /* of an exercise, whose `hint` gives the answer away */
    TraceText question, forecasts[TURN_FORECASTS_MAX];
    uint32_t forecast_count, measure_count;
    TurnMeasure measures[TURN_MEASURES_MAX];
    ARRAY_OF(TraceText) examples; /* the values that exported slides demonstrate */
} Turn;

/* Parses the TURN record `seq` into *turn, which must be zeroed or hold an earlier result. */
void turn_read(Turn *turn, const Trace *trace, uint64_t seq);
void turn_deinit(Turn *turn);
/* The index of the choice with this value; UINT32_MAX if there is none. */
uint32_t turn_find_choice(const Turn *turn, TraceText value);
TurnTry turn_read_try(TraceText rows);

#endif
