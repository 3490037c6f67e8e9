/* recorded_internal.h -- This header declares what the files of this folder share (recorded.h). */
#ifndef DIAGNOSIS_RECORDED_INTERNAL_H
#define DIAGNOSIS_RECORDED_INTERNAL_H

#include "sim/analysis/diagnosis/diagnosis.h"
#include "sim/analysis/diagnosis/recorded/recorded.h"
#include "sim/analysis/facts/sides.h"
#include "sim/analysis/facts/slot_request.h"

typedef enum FormUse { USE_SINGLE, USE_SHARED, USE_DIAGNOSED } FormUse;

typedef struct FormRow {
    const char *id;
    CauseKind kind;
    FormUse use;
    const char *brief, *addition;
} FormRow;

const FormRow *recorded_row(CauseForm form);
/* Appends a sentence of the cause's row, with its placeholders filled in. */
void recorded_append_template(const RecordedCause *cause, const char *text, const TraceState *state,
                              Text *out);

/* Makes this cause the answer if its form precedes that of *best. If both say the same of different hosts, adds its
 * hosts to *best. */
void recorded_offer(RecordedCause *best, CauseForm form, const Clause *data);

static inline const HostState *query_host(const CauseQuery *query, HostId host)
{
    return &query->state->hosts.items[host];
}

/* Returns the witness's entry for a node. */
static inline const Belief *query_belief(const CauseQuery *query, NodeId node)
{
    return state_belief(query->state, query->witness, node);
}

/* Answers the questions on CLUSTERDOWN for the nodes in `among`, or for all if that is NULL. */
void recorded_refusal(const CauseQuery *query, const HostBits *among, RecordedCause *best);
/* Each of these answers one question of CauseQuestion. The query must have a witness. */
void recorded_block(const CauseQuery *query, RecordedCause *best);
void recorded_detection(const CauseQuery *query, RecordedCause *best);
void recorded_obstacle(const CauseQuery *query, RecordedCause *best);
void recorded_election(const CauseQuery *query, RecordedCause *best);
void recorded_refused_vote(const CauseQuery *query, RecordedCause *best);
void recorded_unreplaced(const CauseQuery *query, RecordedCause *best);
void recorded_split_brain(const CauseQuery *query, RecordedCause *best);
void recorded_unreplicated(const CauseQuery *query, RecordedCause *best);
void recorded_missing_data(const CauseQuery *query, RecordedCause *best);
void recorded_open_slot(const CauseQuery *query, RecordedCause *best);
void recorded_stale_map(const CauseQuery *query, RecordedCause *best);

#endif
