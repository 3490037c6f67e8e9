/* messages.h -- This module keeps the Pub/Sub messages that arrive on a script's connection until the script reads
 * them. Reading has no effect on the run, so it is not a Command. */
#ifndef WORLD_MESSAGES_H
#define WORLD_MESSAGES_H

#include "sim/base/resp/resp.h"
#include "sim/base/text/text.h"
#include "sim/base/time.h"

#define MESSAGES_UNREAD_MAX (16u << 20) /* bytes for each connection */

typedef struct Sim Sim;

typedef struct Messages {
    Text unread;      /* for each message: its time of arrival, its size, and its RESP bytes */
    uint32_t first;   /* the offset of the oldest message in `unread` */
    uint32_t dropped; /* messages dropped because of MESSAGES_UNREAD_MAX, and not yet reported */
    /* In RESP2, an array is a message only while subscribed. */
    bool has_channels, has_shard_channels;
} Messages;

/* For calls.c: consumes one value that has arrived, or returns false if it is the reply to a call. `command` is the
 * line of the oldest waiting call, or empty. *confirmed is the kind of the confirmation that came just before in the
 * same packet, or NULL: SUBSCRIBE and its relatives send one for each channel, and only the first is their reply. */
bool messages_take(Sim *sim, Messages *messages, const RespValues *values, Slice bytes,
                   Slice command, const char **confirmed);

typedef enum ReceiveStatus {
    RECEIVE_READ,
    RECEIVE_NONE,
    RECEIVE_CLOSED,  /* there is no message, and the connection has ended */
    RECEIVE_REFUSED, /* there is no message, and the connection was never accepted */
    RECEIVE_OVERFLOW /* `dropped` messages were not kept; the next call goes on with the others */
} ReceiveStatus;

typedef struct ReceivedMessage {
    SimTime time;
    Slice resp; /* valid until the next call, or until the simulator runs again */
    uint32_t dropped;
} ReceivedMessage;

/* Removes the oldest message of a script's connection. */
ReceiveStatus sim_next_message(Sim *sim, uint32_t conn, ReceivedMessage *message);

#endif
