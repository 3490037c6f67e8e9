/* recorded.h -- These functions answer questions such as "why does this node refuse requests?" from the reasons that
 * the nodes have recorded (sim/trace/observed.h) and from their tables. They use no model of what happens next, and are
 * fast enough for each frame. Captions and diagnoses both take these causes from here, so they cannot disagree. */
#ifndef DIAGNOSIS_RECORDED_H
#define DIAGNOSIS_RECORDED_H

#include "sim/analysis/diagnosis/recorded/clause.h"

typedef enum CauseForm {
    RECORDED_NONE,
#define FORM(NAME, ...) RECORDED_##NAME,
#include "sim/analysis/diagnosis/recorded/forms.def"
#undef FORM
    RECORDED_COUNT
} CauseForm;

typedef struct RecordedCause {
    CauseForm form;
    Clause data; /* the values of its sentences; `who` has the hosts that it is about */
} RecordedCause;

/* A question is about some hosts, its subjects. */
typedef enum CauseQuestion {
    WHY_BLOCKED,  /* what blocks a subject? */
    WHY_REFUSING, /* why does a subject reply CLUSTERDOWN, or another node because of a subject? */
    WHY_MAJORITY_REFUSING, /* the same, but only for nodes that reach a majority */
    WHY_SUBJECT_REFUSING,  /* the same, but only for the subjects themselves */
    WHY_NOT_FAILED,        /* why is a subject not marked FAIL? */
    WHY_NO_FAILOVER,       /* what prevents the failover of a subject? */
    WHY_ELECTING,          /* what does the election for a subject's slots wait for? */
    WHY_VOTE_REFUSED,      /* why was a subject, or a replica of one, refused a vote? */
    WHY_NOT_REPLACED,      /* why has no election for a failed subject been scheduled? */
    WHY_TWO_OWNERS,        /* does a subject still accept writes after its replacement? */
    WHY_UNREPLICATED,      /* does a subject have writes that its replicas lack? */
    WHY_DATA_MISSING,      /* who has the data that a subject's shard lacks? */
    WHY_SLOT_OPEN,         /* is a subject the source of an open slot? */
    WHY_STALE_MAP, /* does a client that is a subject, or waits, send requests to a former owner? */
    WHY_COUNT
} CauseQuestion;

typedef struct CauseQuery {
    const TraceState *state; /* it must contain the tables of all nodes */
    /* The facts of the run up to `state` or beyond. If NULL, the questions about the past have no answer. */
    const struct RunFacts *facts;
    /* Without facts: by HostId, the promoted replica that has replaced a primary, or HOST_NONE. May be NULL. */
    const HostId *successors;
    HostBits subjects;
    HostBits majority; /* the nodes that reach a quorum */
    /* The node whose table says who owns slots: the best informed one, on the majority side if possible. HOST_NONE if
     * no node runs, or all that do have just started. */
    HostId witness;
} CauseQuery;

/* Returns a query about all hosts. */
CauseQuery recorded_query(const TraceState *state, const struct RunFacts *facts);
/* Changes the subjects, and chooses a witness that knows them. */
void recorded_set_subjects(CauseQuery *query, const HostBits *subjects);
/* Returns the cause that answers the question; its form is RECORDED_NONE if there is none. */
RecordedCause recorded_find(const CauseQuery *query, CauseQuestion question);

/* Returns the hosts that store keys which clients do not see, and the number of those. Keys in transit are left out. */
Clause recorded_unseen_keys(const TraceState *state);

const char *recorded_id(CauseForm form);
const char *recorded_template(CauseForm form); /* of its short sentence */
/* Appends the short sentence of a cause. */
void recorded_append(const RecordedCause *cause, const TraceState *state, Text *out);

#endif
