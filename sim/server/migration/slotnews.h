/* slotnews.h -- This module records the progress of atomic slot migrations in the trace: each new step of the source or
 * the target, and the number of keys received. It maps the states of Valkey (slotmove.h) and Redis (slottask.h) to the
 * same steps. */
#ifndef SERVER_SLOTNEWS_H
#define SERVER_SLOTNEWS_H

#include "sim/cluster/node.h"
#include "sim/trace/enums.h"

typedef struct Server Server;
typedef struct SlotMove SlotMove;
typedef struct SlotTask SlotTask;

typedef struct SlotNews { /* the progress of an atomic slot migration, as last traced */
    AtomicStep step;      /* the step that was traced last; ATOMIC_COUNT if none was */
    uint32_t keys;
    SimTime at;
} SlotNews;

void slotnews_of_move(const Server *server, SlotMove *move, NodeEnv *env);
void slotnews_of_task(const Server *server, SlotTask *task, NodeEnv *env);

#endif
