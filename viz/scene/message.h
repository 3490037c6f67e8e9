/* message.h -- These functions describe one message between nodes for the panels: its type, its contents, and whether
 * it arrived. A message is identified by the number of its MSG_SENT record. */
#ifndef SCENE_MESSAGE_H
#define SCENE_MESSAGE_H

#include "viz/model/model.h"

typedef enum MessageOutcome {
    MESSAGE_AHEAD,   /* not sent yet at this moment */
    MESSAGE_FLYING,  /* in flight */
    MESSAGE_STOPPED, /* in flight, but cut off or lost, so it has no time of arrival */
    MESSAGE_ARRIVED,
    MESSAGE_LOST
} MessageOutcome;

typedef struct MessageView {
    uint64_t seq;
    MsgKind kind;
    HostId from, to;
    uint32_t bytes;
    uint64_t epoch;
    SimTime sent, due; /* `due` is the time of arrival; 0 if unknown */
    MessageOutcome outcome;
    SimTime ended; /* when the message arrived or was lost; else 0 */
} MessageView;

/* Fills in *view. Returns false if record `seq` is not a sent message. */
bool message_view(const Model *model, uint64_t seq, MessageView *view);
/* Returns true if a fault was injected into this message. *delay is then its delay, or 0 if it was dropped. */
bool message_fault(const Trace *trace, uint64_t seq, SimSpan *delay);
/* Appends a title such as "AUTH_REQUEST n5 → n2". */
void message_title(const Model *model, const MessageView *view, Text *out);
/* Appends one or two sentences about the message's contents, with node names in *stars*. */
void message_says(const Model *model, const MessageView *view, Text *out);

#endif
