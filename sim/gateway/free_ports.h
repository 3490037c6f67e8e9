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

/* Ports are chosen from a range of 10000, so that no node's port is the bus port (port + 10000) of another. */
#define FREE_PORT_FIRST 32768U
#define FREE_PORT_COUNT 10000U

typedef struct FreePorts FreePorts; /* the ports reserved for the nodes; opaque */

/* Creates an empty set of port reservations. `ip` is the address on which the nodes will listen. */
FreePorts *free_ports_create(uint32_t ip);
void free_ports_destroy(FreePorts *ports); /* NULL is allowed */

/* Returns the port of node `number` (from 1), the same at each call. Returns 0 and sets *err if none can be
 * reserved. */
uint16_t free_ports_get(FreePorts *ports, uint32_t number, Error *err);

/* A listener with SO_REUSEADDR can bind a reserved port only between free_ports_unlock and free_ports_lock. Both ignore
 * ports that are not reserved, and `ports` may be NULL. */
void free_ports_unlock(const FreePorts *ports, uint16_t port);
void free_ports_lock(const FreePorts *ports, uint16_t port);

#endif
