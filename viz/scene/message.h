/* message.h -- a message between nodes in words: what it is, what it says, what became of it.
 *
 * A message is named by the record that sent it (MSG_SENT). */
#ifndef SCENE_MESSAGE_H
#define SCENE_MESSAGE_H

#include "viz/model/model.h"

typedef enum MessageOutcome {
    MESSAGE_AHEAD,   /* not sent yet at this moment */
    MESSAGE_FLYING,  /* under way */
    MESSAGE_STOPPED, /* under way, and nobody knows when it will arrive */
    MESSAGE_ARRIVED,
    MESSAGE_LOST
} MessageOutcome;

typedef struct MessageView {
    uint64_t seq;
    MsgKind kind;
    HostId from, to;
    uint32_t bytes;
    uint64_t epoch;
    SimTime sent, due; /* due 0: nobody knows */
    MessageOutcome outcome;
    SimTime ended; /* when it arrived or was lost; else 0 */
} MessageView;

/* False when the record is none of a message. */
bool message_view(const Model *model, uint64_t seq, MessageView *view);
/* Whether that message was delayed, or with a *delay of 0 dropped. */
bool message_fault(const Trace *trace, uint64_t seq, SimSpan *delay);
/* "AUTH_REQUEST  n5 → n2" */
void message_title(const Model *model, const MessageView *view, Text *out);
/* One or two sentences, with names in *stars*. */
void message_says(const Model *model, const MessageView *view, Text *out);

#endif
