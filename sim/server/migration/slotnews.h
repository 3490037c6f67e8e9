/* slotnews.h -- what the trace is told of atomic slot migrations: each new step of a side, and how many keys have come
 * meanwhile. Both kinds of them (slotmove.h, slottask.h) tell the same steps. */
#ifndef SERVER_SLOTNEWS_H
#define SERVER_SLOTNEWS_H

#include "sim/cluster/node.h"
#include "sim/trace/enums.h"

typedef struct Server Server;
typedef struct SlotMove SlotMove;
typedef struct SlotTask SlotTask;

typedef struct SlotNews { /* the last */
    AtomicStep step;      /* ATOMIC_COUNT: none yet */
    uint32_t keys;
    SimTime at;
} SlotNews;

void slotnews_of_move(const Server *server, SlotMove *move, NodeEnv *env);
void slotnews_of_task(const Server *server, SlotTask *task, NodeEnv *env);

#endif
