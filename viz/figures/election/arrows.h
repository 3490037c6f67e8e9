/* arrows.h -- This module routes the election figure's messages between nodes that are already drawn. Its arrows avoid
 * other nodes and texts, and get labels where there is room. */
#ifndef ELECTION_ARROWS_H
#define ELECTION_ARROWS_H

#include "viz/figures/input/input.h"

#define ARROWS_MAX 12u /* most arrows in an election figure; others are left out */

typedef enum ArrowKind {
    ARROW_UNANSWERED, /* a PING without a reply */
    ARROW_REPORT,     /* a heartbeat with a failure report */
    ARROW_FAIL,
    ARROW_REQUEST, /* a request for a vote */
    ARROW_REFUSED, /* a request for a vote that was refused */
    ARROW_VOTE_SENT,
    ARROW_VOTE
} ArrowKind;

typedef struct Arrow {
    ArrowKind kind;
    HostId from, to;
    uint64_t message; /* id by which the animation matches the arrow between pictures */
    uint64_t epoch;   /* the epoch of a vote request; 0: not shown */
} Arrow;

static inline bool arrow_is_vote(Arrow arrow)
{
    return arrow.kind == ARROW_VOTE || arrow.kind == ARROW_VOTE_SENT;
}

typedef struct Arrows {
    Arrow items[ARROWS_MAX];
    uint32_t count;
} Arrows;

/* Adds the arrow if the diagram has both of its nodes. */
void arrows_add(Arrows *arrows, const Diagram *diagram, Arrow arrow);
/* Draws the arrows, after removing those for which every route would cross a node or a text. */
void arrows_draw(Diagram *diagram, const FigureInput *input, Arrows *arrows, Rect room);
void arrows_draw_ballot(Diagram *diagram, Arrow arrow, Point at);
/* Adds the message to the figure's description. */
void arrows_describe(Diagram *diagram, const FigureInput *input, Arrow arrow);

/* Whether the rectangle meets no node, text or partition of the diagram. */
bool arrows_have_room(const Diagram *diagram, Rect rect);

#endif
