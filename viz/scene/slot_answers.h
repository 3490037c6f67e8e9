/* slot_answers.h -- This module predicts how the source and the target of a migrating slot reply to each kind of
 * request (docs/protocol.md §9.4), for the table beside the slot map. */
#ifndef SCENE_SLOT_ANSWERS_H
#define SCENE_SLOT_ANSWERS_H

#include "viz/scene/moving_slot.h"

typedef enum AskedFor {
    ASKED_STAYED, /* a key that the source still has */
    ASKED_LEFT,   /* a key that has moved to the target */
    ASKED_NEW,    /* a write to a key that neither node has */
    ASKED_ASKING, /* a key that has moved, requested after ASKING */
    ASKED_TWO,    /* a request for two keys, of which only one has moved */
    ASKED_COUNT
} AskedFor;

typedef enum SlotAnswer {
    ANSWER_VALUE, /* the node executes the command: a value, or OK */
    ANSWER_NIL,   /* the node executes the command, but has no such key */
    ANSWER_MOVED,
    ANSWER_ASK,
    ANSWER_TRYAGAIN,
    ANSWER_DOWN,    /* the node replies with a CLUSTERDOWN error */
    ANSWER_SILENCE, /* no process answers */
    ANSWER_COUNT
} SlotAnswer;

SlotAnswer slot_answer(const Model *model, const MovingSlot *moving, HostId host, AskedFor asked);
/* Returns true if this kind of request can occur now. For example, a request for a moved key needs one to exist. */
bool slot_answer_matters(const MovingSlot *moving, AskedFor asked);

#endif
