/* queue_ahead.h -- for callers that prefetch what the next events will need (queue.c). */
#ifndef ENGINE_QUEUE_AHEAD_H
#define ENGINE_QUEUE_AHEAD_H

#include "sim/engine/queue.h"

/* Makes `count` events known to queue_ahead, unless that is costly. Their order does not change. */
void queue_look_ahead(Queue *queue, uint32_t count);

#endif
