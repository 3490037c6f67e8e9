/* slot_answers.h -- This module predicts how the source and the target of a migrating slot reply to each kind of
 * request (docs/protocol.md §9.4), for the table beside the slot map. */
#ifndef SCENE_SLOT_ANSWERS_H
#define SCENE_SLOT_ANSWERS_H

#include "viz/scene/moving_slot.h"

typedef enum AskedFor {
    ASKED_STAYED, /* a request for a key that is still on the migration's source */
    ASKED_LEFT,   /* a request for a key that has already moved to the migration's target */
    ASKED_NEW,    /* a write to a key that neither the migration's source nor its target has */
    ASKED_ASKING, /* a request after ASKING for a key that has already migrated */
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
/* Returns true if the migrating slot has the keys that this kind of request needs, such as a key that has moved. */
bool slot_answer_matters(const MovingSlot *moving, AskedFor asked);

#endif
