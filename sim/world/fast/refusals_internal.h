/* refusals_internal.h -- This header defines the list of connection attempts that refusals.c keeps and
 * refusals_expand.c expands (refusals.h).
 *
 * A refusal is *booked* when its turn is part of Host.busy_until, and *applied* when the node has lost the link.
 * Refusals are booked in the order of arrival, so one Mark separates the booked ones from the others. */
#ifndef WORLD_REFUSALS_INTERNAL_H
#define WORLD_REFUSALS_INTERNAL_H

#include "sim/world/world.h"

/* Sorts refused connections by arrival: the time since the cron tick is in the high bits, the attempt's index below. */
typedef uint64_t Mark;
#define MARK_INDEX_BITS 16
#define MARK_END        UINT64_MAX

typedef struct Attempt {
    NetAttempt net;
    LinkId link; /* set when the attempt becomes a real connection */
    NodeId peer;
} Attempt;

/* The bus connections that one cron tick tried to open to crashed nodes. Unused lists are pooled for all hosts. */
typedef struct Refusals {
    SimTime begun;
    SimSpan cost; /* the CPU time of the turn that handles one refused connection */
    ARRAY_OF(Attempt) attempts;
    ARRAY_OF(Mark) marks; /* when the refusal of each attempt arrives */
    /* For each of the newest inbox entries, its position among the refusals: those with a lower Mark came first. */
    ARRAY_OF(Mark) waiters;
    Mark booked, applied; /* refusals below these are in busy_until; have reached the node */
    uint32_t booked_count;
    Mark last;           /* the position of the refusal that arrives last */
    SimTime run_end;     /* Host.busy_until after refusals were last added to it */
    uint32_t run_length; /* the number of refusals whose turns run without a gap until run_end */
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

/* Returns the mark that separates the refusals that arrived before entry `index` of the inbox from the later ones. */
static inline Mark mark_of_waiter(const Host *host, uint32_t index)
{
    const Refusals *list = host->refusals;
    uint32_t from_end = host->inbox.count - index;
    return from_end > list->waiters.count ? 0 : list->waiters.items[list->waiters.count - from_end];
}

/* Adds the refused connections that precede both `arrived` and the host's next input to its busy time. */
void refusals_advance_to(Sim *sim, Host *host, Mark arrived);
/* Returns the host's list of connection attempts to the pool. It stays readable until another list begins. */
void refusals_end_list(Sim *sim, Host *host);

#endif
