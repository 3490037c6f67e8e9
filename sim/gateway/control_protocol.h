/* control_protocol.h -- This module answers the commands of the control port: SLOTSCOPE, and what client libraries send
 * when they connect. It works on bytes and has no sockets.
 *
 * The port has no users of its own. If any node, running or not, would refuse a request to a client that has not logged
 * in, the port requires a user that one of those nodes accepts. */
#ifndef GATEWAY_CONTROL_PROTOCOL_H
#define GATEWAY_CONTROL_PROTOCOL_H

#include "sim/gateway/control.h"

#define CONTROL_REQUEST_MAX (1u << 20) /* the size of the largest request, in bytes */

typedef struct ControlClient { /* the state of a control connection; all zero at first */
    bool has_login;
    Text user, password;
    bool speaks_resp3;
    ControlCall call;
    bool is_waiting; /* a SLOTSCOPE request is still running; its bytes must be offered again */
    bool is_closing; /* the connection is to be closed once the replies so far are sent */
} ControlClient;

/* Answers the first request of `bytes` and returns its size. Returns 0 if it is incomplete, or still running. */
uint32_t control_protocol_answer(const Control *control, ControlClient *client, Slice bytes,
                                 Text *out);
void control_protocol_deinit(ControlClient *client);

#endif
