/* unserved.h -- This module finds the slots that are not served, whether or not a client uses them, and the periods in
 * which there are any. Their total is the metric unserved_s.
 *
 * A slot is served if slot_request.h says so for every client machine of the run. A run without one is judged from the
 * majority side. A slot that has never been served begins no period, and neither does a wait of less than OVERDUE, such
 * as the pause of a manual failover. */
#ifndef ANALYSIS_FACTS_UNSERVED_H
#define ANALYSIS_FACTS_UNSERVED_H

#include "sim/analysis/facts/slot_request.h"

#define UNSERVED_WORDS (SLOT_COUNT / 64)

typedef struct UnservedPeriod {
    SimTime from, to; /* `to` is SIM_TIME_NEVER if the period has not ended */
    uint64_t slots[UNSERVED_WORDS];
    RequestResult result; /* of a write to the first unserved slot, when the period began */
    bool is_reload;       /* all nodes have restarted, and some still load their data */
} UnservedPeriod;

/* A zero-initialized UnservedSlots is empty. */
typedef struct UnservedSlots {
    ARRAY_OF(UnservedPeriod) list;       /* sorted by time; they do not overlap */
    uint32_t served;                     /* the number of slots that accept writes now */
    uint64_t was_served[UNSERVED_WORDS]; /* at any time so far */
    SimTime changed_at;                  /* the time of the records that `list` lacks */
    bool has_changed;
    bool has_restarted; /* all nodes have been down at once, and service has not resumed since */
} UnservedSlots;

/* Fills the bit set `slots` with those that serve a GET or a SET in `state`, which may be an outline. Returns
 * what a request for the first of the other slots gets. */
SlotResult unserved_find_served(const TraceState *state, Access access,
                                uint64_t slots[UNSERVED_WORDS]);

/* Notes a record that may change the results of requests. Call it after `outline` has the record. */
void unserved_take(UnservedSlots *unserved, const TraceState *outline, const TraceRecord *record);
/* Updates the periods. Call it before a query, and before `outline` gets a record with a later time, so that the
 * records of one instant count as one change. */
void unserved_settle(UnservedSlots *unserved, const TraceState *outline);
void unserved_deinit(UnservedSlots *unserved);

/* Returns the time from `from` to `to` in which some slot was not served. `to` must not be after the run's end. */
SimSpan unserved_within(const UnservedSlots *unserved, SimTime from, SimTime to);
bool unserved_is_at(const UnservedSlots *unserved, SimTime time);

#endif
