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
    TURN_TEXT, /* a knob whose value the learner types into a text field */
    TURN_CHALLENGE,
    TURN_EXERCISE, /* an exercise that the learner answers in a text field */
    TURN_CARDS     /* an exercise of several cards, each answered by picking a choice */
} TurnKind;

typedef struct TurnChoice { /* one option that a lesson's task offers to the learner */
    TraceText value, label;
} TurnChoice;

typedef struct TurnCard {
    TraceText text, answer, reason;
} TurnCard;

typedef struct TurnMeasure { /* a quantity that is plotted against the value of a slider */
    TraceText title, note;
    TraceText unit;     /* the text after each plotted number, with any leading space */
    TraceText relation; /* how the plotted value must compare with its target, in words; or empty */
    uint64_t max, goal; /* the plotted quantity's maximum and target, in thousandths of its unit */
} TurnMeasure;

typedef struct MeasuredValue {
    uint64_t number; /* a quantity measured in a try, in thousandths of its unit */
    bool meets_goal;
} MeasuredValue;

typedef struct TurnTry { /* a learner's try, parsed from VERDICT.value */
    TraceText value;
    uint32_t forecast; /* the learner's prediction, counted from 1; 0 if none was made */
    uint32_t value_count;
    MeasuredValue values[TURN_MEASURES_MAX];
} TurnTry;

/* A parsed TURN record. Texts that the record lacks are empty. */
typedef struct Turn {
    Text copy; /* stores this Turn's texts, because a growing trace may move the originals */
    TurnKind kind;
    TraceText name, goal, label, hint, solution;
    uint32_t limit; /* for a challenge: the most moves that the learner may make in one try */
    bool can_play;  /* the learner can watch a simulation of each question of the exercise */
    ARRAY_OF(TurnChoice) choices;
    ARRAY_OF(TurnCard) cards;
    TraceText first_hint; /* an exercise's first hint; the second one gives away the answer */
    TraceText question, forecasts[TURN_FORECASTS_MAX];
    uint32_t forecast_count, measure_count;
    TurnMeasure measures[TURN_MEASURES_MAX];
    ARRAY_OF(TraceText) examples; /* the knob values that exported slides demonstrate */
} Turn;

/* Parses the TURN record `seq` into *turn, which must be zeroed or hold an earlier result. */
void turn_read(Turn *turn, const Trace *trace, uint64_t seq);
void turn_deinit(Turn *turn);
/* The index of the choice with this value; UINT32_MAX if there is none. */
uint32_t turn_find_choice(const Turn *turn, TraceText value);
TurnTry turn_read_try(TraceText rows);

#endif
