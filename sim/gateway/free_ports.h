/* free_ports.h -- This module chooses free TCP ports for the nodes of `serve --port 0`, and reserves them until the
 * program ends.
 *
 * A port stays reserved while its node is dead, so that the node can restart on it. On Linux no other program can bind
 * it. Elsewhere only other instances of Slotscope respect the reservation, and the ports lie below the range from which
 * the system assigns its own. */
#ifndef GATEWAY_FREE_PORTS_H
#define GATEWAY_FREE_PORTS_H

#include "sim/base/error.h"

#include <stdint.h>

typedef struct FreePorts FreePorts; /* opaque; sim/gateway/free_ports.c */

/* `ip` is the address to listen on. */
FreePorts *free_ports_create(uint32_t ip);
void free_ports_destroy(FreePorts *ports); /* NULL is allowed */

/* Returns the port of node `number` (from 1), the same at each call. Returns 0 and sets *err if none can be
 * reserved. */
uint16_t free_ports_get(FreePorts *ports, uint32_t number, Error *err);

/* A reserved port accepts a listener with SO_REUSEADDR only between these two calls. They ignore other ports, and
 * `ports` may be NULL. */
void free_ports_unlock(const FreePorts *ports, uint16_t port);
void free_ports_lock(const FreePorts *ports, uint16_t port);

#endif
