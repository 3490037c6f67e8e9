/* queue_heap.h -- A QueueHeap is a plain implementation of the event queue (queue.h): a 4-ary heap of (time, seq).
 * Tests compare the simulator's timing wheel with it, and a benchmark measures how much faster the wheel is. */
#ifndef SUPPORT_QUEUE_HEAP_H
#define SUPPORT_QUEUE_HEAP_H

#include "sim/engine/queue.h"

typedef struct QueueHeap QueueHeap;

QueueHeap *queue_heap_create(Mem *mem);
void queue_heap_destroy(QueueHeap *heap);
void queue_heap_post(QueueHeap *heap, Event event);
TimerId queue_heap_arm(QueueHeap *heap, Event event);
bool queue_heap_cancel(QueueHeap *heap, TimerId timer);
bool queue_heap_pop(QueueHeap *heap, SimTime until, Event *event);
SimTime queue_heap_next_time(QueueHeap *heap);
uint32_t queue_heap_count(const QueueHeap *heap);

#endif
