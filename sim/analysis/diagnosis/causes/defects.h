/* defects.h -- This module finds the moments at which a known defect of the servers (defects.def) has occurred in a
 * run, so that a diagnosis can name it. A trace of level 0 lacks the records that show a defect. */
#ifndef DIAGNOSIS_DEFECTS_H
#define DIAGNOSIS_DEFECTS_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/config/profile.h"

#define DEFECTS_PAGE "docs/reference/known-defects.md"

typedef struct DefectEvent {
    DefectKind defect;
    SimTime time;
    HostId host;
    uint16_t slot; /* the first slot that the defect took away or left open; SLOT_COUNT if none */
    bool is_over;  /* the damage has ended, as when the host has regained or closed the slot */
    Text text;     /* what happened, as a sentence */
} DefectEvent;
typedef ARRAY_OF(DefectEvent) DefectEvents;

/* Returns the occurrences of known server defects up to record `seq`, in order. It reads every record up to there. */
DefectEvents defect_events_find(const Trace *trace, uint64_t seq);
void defect_events_deinit(DefectEvents *events);

/* Adds a cause to *out if the defect in `event` has left a replica without keys although it looks synchronized. */
void defect_add_hidden_cause(Diagnosis *out, const DefectEvent *event, const TraceState *state);

/* defect_list_replica_slots finds the slots that the observer's table assigns to `replica` and that no heartbeat will
 * correct, since no present claim has a higher epoch (protocol.md §6.10). It returns false if there are none. */
struct DiagnosisInput;
bool defect_list_replica_slots(const struct DiagnosisInput *input, HostId observer, NodeId replica,
                               uint64_t *slots);

/* Returns whether the release has the defect. A release without a profile counts as the latest earlier profile. */
bool defect_affects(DefectKind defect, Release release);
/* Appends a phrase such as "the known defect `lost-slot` of Redis 7.0.13 to 7.2.3". */
void defect_append_name(DefectKind defect, Text *out);

#endif
