/* refusals_internal.h -- This header defines the list of connection attempts that refusals.c keeps and
 * refusals_expand.c expands (refusals.h).
 *
 * A refusal is *booked* when its turn is part of Host.busy_until, and *applied* when the node has lost the link.
 * Refusals are booked in the order of arrival, so one Mark separates the booked ones from the others. */
#ifndef WORLD_REFUSALS_INTERNAL_H
#define WORLD_REFUSALS_INTERNAL_H

#include "sim/world/world.h"

/* A position in the order of arrival: the time since the tick in the high bits, the index of the attempt in the low. */
typedef uint64_t Mark;
#define MARK_INDEX_BITS 16
#define MARK_END        UINT64_MAX

typedef struct Attempt {
    NetAttempt net;
    LinkId link; /* set when the list is expanded */
    NodeId peer;
} Attempt;

/* The connection attempts of one tick. Unused lists are kept in a pool for all hosts. */
typedef struct Refusals {
    SimTime begun;
    SimSpan cost; /* the CPU time of one refusal's turn */
    ARRAY_OF(Attempt) attempts;
    ARRAY_OF(Mark) marks; /* one for each attempt */
    /* For each of the last entries of the inbox: the refusals before this mark arrived earlier. */
    ARRAY_OF(Mark) waiters;
    Mark booked, applied; /* the refusals before these marks are booked, and applied */
    uint32_t booked_count;
    Mark last;           /* the highest of `marks` */
    SimTime run_end;     /* Host.busy_until after the last booking */
    uint32_t run_length; /* the number of refusals whose turns run without a gap until run_end */
    TimerId timer, wake; /* EVENT_REFUSALS; the last EVENT_WAKE */
    struct Refusals *next_idle;
} Refusals;

static inline Mark mark_at(const Refusals *list, SimTime time, uint32_t index)
{
    return ((time - list->begun) << MARK_INDEX_BITS) + index;
}

static inline SimTime time_at(const Refusals *list, Mark mark)
{
    return list->begun + (mark >> MARK_INDEX_BITS);
}

static inline uint32_t index_at(Mark mark)
{
    return (uint32_t)(mark & ((1u << MARK_INDEX_BITS) - 1));
}

static inline uint32_t count_before(const Refusals *list, Mark limit)
{
    uint32_t count = 0;
    if (limit > list->last) return list->marks.count;
    for (uint32_t i = 0; i < list->marks.count; i++) count += list->marks.items[i] < limit;
    return count;
}

/* Returns the mark that separates the refusals that arrived before entry `index` of the inbox from the later ones. */
static inline Mark mark_of_waiter(const Host *host, uint32_t index)
{
    const Refusals *list = host->refusals;
    uint32_t from_end = host->inbox.count - index;
    return from_end > list->waiters.count ? 0 : list->waiters.items[list->waiters.count - from_end];
}

/* As refusals_advance, given that the refusals before the mark `arrived` have arrived. */
void refusals_advance_to(Sim *sim, Host *host, Mark arrived);
/* Returns the host's list to the pool. Host.refusals stays readable until another list begins. */
void refusals_end_list(Sim *sim, Host *host);

#endif
