/* refusals_internal.h -- This header defines the list of connection attempts that refusals.c keeps and
 * refusals_expand.c expands (refusals.h).
 *
 * A refusal is *booked* when its turn is part of Host.busy_until, and *applied* when the node has lost the link.
 * Refusals are booked in the order of arrival, so one Mark separates the booked ones from the others. */
#ifndef WORLD_REFUSALS_INTERNAL_H
#define WORLD_REFUSALS_INTERNAL_H

#include "sim/world/world.h"

/* A sort key for the arrival of a refused connection: the time since the cron tick, then the index of the attempt. */
typedef uint64_t Mark;
#define MARK_INDEX_BITS 16
#define MARK_END        UINT64_MAX

typedef struct Attempt {
    NetAttempt net;
    LinkId link; /* LINK_NONE until the skipped connection is really opened */
    NodeId peer;
} Attempt;

/* The bus connections that one cron tick tried to open to crashed nodes. Unused lists are pooled for all hosts. */
typedef struct Refusals {
    SimTime begun;
    SimSpan cost; /* the CPU time of the turn that handles one refused connection */
    ARRAY_OF(Attempt) attempts;
    ARRAY_OF(Mark) marks; /* when the refusal of each attempt arrives */
    /* For each of the newest inbox entries, a sort key that places it among the arrivals of refused connections. */
    ARRAY_OF(Mark) waiters;
    /* How far, in order of arrival, refusals have been charged as CPU time, and have been reported to the node. */
    Mark booked, applied;
    uint32_t booked_count;
    Mark last;           /* the sort key of the refused connection that arrives last */
    SimTime run_end;     /* when the host finishes the refusals charged to it so far */
    uint32_t run_length; /* how many of the last charged refusals are handled back to back */
    TimerId timer, wake; /* the pending EVENT_REFUSALS, and the last EVENT_WAKE posted */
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

/* Returns a sort key for entry `index` of the inbox: refused connections with a lower key arrived before it. */
static inline Mark mark_of_waiter(const Host *host, uint32_t index)
{
    const Refusals *list = host->refusals;
    uint32_t from_end = host->inbox.count - index;
    return from_end > list->waiters.count ? 0 : list->waiters.items[list->waiters.count - from_end];
}

/* Charges the host the CPU time for the refused connections that precede both `arrived` and its next input. */
void refusals_advance_to(Sim *sim, Host *host, Mark arrived);
/* Takes the host off the fast path, and recycles its list of connection attempts, which is readable until reused. */
void refusals_end_list(Sim *sim, Host *host);

#endif
