/* orders.h -- the operator's commands (CLUSTER and MIGRATE) in a range of records. */
#ifndef MIGRATION_ORDERS_H
#define MIGRATION_ORDERS_H

#include "viz/figures/input/input.h"

typedef struct Order {
    uint64_t sent;
    HostId node;
    TraceText command;
    bool is_pending, is_ok; /* is_ok: it has been answered with OK */
} Order;

typedef struct Orders {
    const FigureInput *input;
    uint32_t next, end; /* in RunIndex.orders */
    uint64_t until;
} Orders;

/* The first 500 or so that were sent after one record and up to another. */
Orders orders_between(const FigureInput *input, uint64_t after, uint64_t until);
bool orders_take(Orders *orders, Order *order);

/* Key number `index` of a MIGRATE of this slot; empty if there is none, or for another command. */
TraceText order_key(TraceText command, uint16_t slot, uint32_t index);
/* Whether the command is CLUSTER `name`, which is in lower case. */
bool order_is(TraceText command, const char *name);
/* Whether the command changes the marks, the keys or the owner of this slot. */
bool order_moves(TraceText command, uint16_t slot);

#endif
