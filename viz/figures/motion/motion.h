/* motion.h -- A Motion is the animation of one beat of a lesson. It spreads the beat's virtual time, whether
 * microseconds or minutes, over a few seconds on the screen.
 *
 * A motion is a sequence of steps. In a transition, virtual time stands still and one picture turns into the next. In a
 * wait, virtual time passes evenly and each frame is a new picture. A frame depends only on the trace, the beat and the
 * elapsed time. */
#ifndef MOTION_MOTION_H
#define MOTION_MOTION_H

#include "viz/figures/input/input.h"

#define MOTION_MS_MAX 4000u

/* What the figures of a lesson are drawn from. Drawing seeks `model` to other moments. */
typedef struct MotionSource {
    Model *model;
    const RunIndex *index;
    const Beats *beats;
    const TextMetrics *metrics;
    ThemeName theme;
    Rect area;      /* the area of the figure */
    Rect beat_area; /* the figure's area in ordinary beats, which are not the learner's turn */
    /* A narrow area shows one of two compared branches at a time. True if the user has switched to the other. */
    bool shows_other_branch;
} MotionSource;

/* One stage of a beat. A beat with a question has two shots: the open question, and then its motion. */
typedef struct Shot {
    uint32_t beat;
    bool is_open;
} Shot;

typedef struct MotionStep {
    bool is_wait;
    Moment from, to;
    uint32_t ms;
} MotionStep;

typedef struct Motion {
    Shot shot;
    ARRAY_OF(MotionStep) steps; /* steps[0] is the transition from the previous picture */
    uint32_t ms;                /* total duration of the steps */
    Diagram from, to;           /* the pictures before and after the step being played */
    uint32_t cached;
} Motion;

/* Replaces the diagram with the still picture of a beat (or of its open question) at one moment. */
void motion_still(Diagram *diagram, const MotionSource *source, Shot shot, Moment moment);

/* Plans the animation steps of a beat, or of its open question. Call it again when the theme or text metrics change. */
void motion_plan(Motion *motion, const MotionSource *source, Shot shot);
/* Appends the frame after `elapsed` ms, and leaves the model at that frame's moment. Once `elapsed` reaches motion->ms,
 * motion->to is the final picture. */
void motion_draw(DrawList *list, Motion *motion, const MotionSource *source, uint32_t elapsed);
void motion_deinit(Motion *motion);

#endif
