/* control_port.h -- The control port is a TCP port for SLOTSCOPE that belongs to no node, so that no fault affects it.
 * This module has its sockets, and control_protocol.h has its commands. */
#ifndef GATEWAY_CONTROL_PORT_H
#define GATEWAY_CONTROL_PORT_H

#include "sim/gateway/control.h"

#include <uv.h>

typedef struct ControlPort ControlPort; /* the TCP port for SLOTSCOPE commands; opaque */

/* Listens on `port`, or on a free port if that is 0. Returns NULL and sets *err on failure. `control` is borrowed. */
ControlPort *control_port_open(uv_loop_t *loop, const Control *control, const char *address,
                               uint16_t port, Error *err);
/* Closes the port and its connections; `port` may be NULL. The memory is freed when libuv's loop runs next. */
void control_port_close(ControlPort *port);
uint16_t control_port_number(const ControlPort *port);
/* Answers the requests that have been received. Call this after each step of the simulation. */
void control_port_turn(ControlPort *port);

#endif
