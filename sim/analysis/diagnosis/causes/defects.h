/* defects.h -- finds the moments at which a defect of defects.def has struck in a run.
 *
 * Each rests on the record of the faulty step, so a trace of level 0 has none. */
#ifndef DIAGNOSIS_DEFECTS_H
#define DIAGNOSIS_DEFECTS_H

#include "sim/analysis/diagnosis/diagnosis.h"

#define DEFECTS_PAGE "docs/reference/known-defects.md"

typedef struct DefectEvent {
    DefectKind defect;
    SimTime time;
    HostId host;
    uint16_t slot; /* the first that the host has lost, or the open one; SLOT_COUNT: none */
    bool is_over;  /* the host has since claimed or closed that slot, or has left its primary */
    Text text;     /* what happened, as a sentence */
} DefectEvent;
typedef ARRAY_OF(DefectEvent) DefectEvents;

/* Those up to record `seq`, in order. It reads all these records. */
DefectEvents defect_events_find(const Trace *trace, uint64_t seq);
void defect_events_deinit(DefectEvents *events);

/* why_defects.c: adds the cause that the state does not show, if the event has left a replica without its keys. */
void defect_add_hidden_cause(Diagnosis *out, const DefectEvent *event, const TraceState *state);

/* Sets `slots` to those that the observer assigns to a replica, at an epoch that no present claim exceeds
 * (protocol.md §6.10). False if there are none. */
struct Facts;
bool defect_list_replica_slots(const struct Facts *facts, HostId observer, NodeId replica,
                               uint64_t *slots);

/* "the known defect `lost-slot` of Redis 7.0.13 to 7.2.3" */
void defect_append_name(DefectKind defect, Text *out);

#endif
