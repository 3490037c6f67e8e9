/* messages.h -- This module keeps the Pub/Sub messages that arrive on a script's connection until the script reads
 * them. Reading has no effect on the run, so it is not a Command. */
#ifndef WORLD_MESSAGES_H
#define WORLD_MESSAGES_H

#include "sim/base/resp/resp.h"
#include "sim/base/text/text.h"
#include "sim/base/time.h"

#define MESSAGES_UNREAD_MAX (16u << 20) /* the most unread bytes kept for one connection */

typedef struct Sim Sim;

typedef struct Messages {
    Text unread;      /* for each message: its time of arrival, its size, and its RESP bytes */
    uint32_t first;   /* the offset of the oldest message in `unread` */
    uint32_t dropped; /* messages dropped because of MESSAGES_UNREAD_MAX, and not yet reported */
    /* Whether the connection is subscribed. In RESP2, only that tells a Pub/Sub message from an array reply. */
    bool has_channels, has_shard_channels;
} Messages;

/* Consumes a RESP value that is a Pub/Sub message, or returns false if it is the reply to `command`, the oldest waiting
 * call (empty if none). SUBSCRIBE and its relatives confirm each channel, and only the first confirmation is their
 * reply, so *confirmed keeps the kind of the previous confirmation in the same packet, or NULL. */
bool messages_take(Sim *sim, Messages *messages, const RespValues *values, Slice bytes,
                   Slice command, const char **confirmed);

typedef enum ReceiveStatus {
    RECEIVE_READ,
    RECEIVE_NONE,
    RECEIVE_CLOSED,  /* there is no message, and the connection has ended */
    RECEIVE_REFUSED, /* there is no message, and the connection was never accepted */
    RECEIVE_OVERFLOW /* some messages were dropped; the next call returns those that were kept */
} ReceiveStatus;

typedef struct ReceivedMessage {
    SimTime time;
    Slice resp; /* the message as RESP; valid until the next sim_next_message or event */
    uint32_t dropped;
} ReceivedMessage;

/* Removes the oldest message of a script's connection. */
ReceiveStatus sim_next_message(Sim *sim, uint32_t conn, ReceivedMessage *message);

#endif
