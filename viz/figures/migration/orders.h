/* orders.h -- This iterator yields the operator's CLUSTER and MIGRATE commands (*orders*) in a range of records, each
 * with the state of its reply. The figure reads the progress of a migration from them. */
#ifndef MIGRATION_ORDERS_H
#define MIGRATION_ORDERS_H

#include "viz/figures/input/input.h"

typedef struct Order {
    uint64_t sent;
    HostId node;
    TraceText command;
    bool is_unanswered, is_ok; /* not answered yet, or never; answered with OK */
} Order;

typedef struct Orders {
    const FigureInput *input;
    uint32_t next, end; /* the range still to be read, as indices in RunIndex.orders */
    uint64_t until;
} Orders;

/* Iterates over the operator's CLUSTER and MIGRATE commands in the records (after, until]; about the first 500 only. */
Orders orders_between(const FigureInput *input, uint64_t after, uint64_t until);
bool orders_take(Orders *orders, Order *order);

/* Returns key number `index` of a MIGRATE of this slot. It is empty if there is no such key, or for another command. */
TraceText order_key(TraceText command, uint16_t slot, uint32_t index);
/* Whether the command is CLUSTER `name`; pass `name` in lower case. */
bool order_is(TraceText command, const char *name);
/* Whether the command changes this slot's MIGRATING or IMPORTING state, the place of its keys, or its owner. */
bool order_moves(TraceText command, uint16_t slot);

#endif
