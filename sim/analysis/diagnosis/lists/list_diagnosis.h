/* list_diagnosis.h -- This module diagnoses a real cluster from its node lists (docs/howto/explain.md).
 *
 * It describes the state that the lists show and runs no simulation. Its sentences name a node by its address, and its
 * commands use the real addresses and node IDs. */
#ifndef DIAGNOSIS_LIST_DIAGNOSIS_H
#define DIAGNOSIS_LIST_DIAGNOSIS_H

#include "sim/analysis/diagnosis/diagnosis.h"

typedef struct Twin Twin; /* sim/twin/twin.h */

typedef struct Remark {
    const char *id; /* for scripts: "flags", "no-replica" */
    Text text;      /* in the markup of narration */
} Remark;
typedef ARRAY_OF(Remark) Remarks;

typedef struct NamedNode {
    char id[NODE_ID_SIZE + 1];
    Text name;     /* "10.0.0.1:6379"; "node 07c37dfe" if it has no address of its own */
    bool has_list; /* its own list is in the input */
    bool answers;  /* it has a list, or another node reaches it */
} NamedNode;

/* What the operator should collect next; empty if the input is sufficient. */
typedef struct Collection {
    Text text;     /* in the markup of narration */
    Text commands; /* lines for a shell */
} Collection;

typedef struct ListDiagnosis {
    bool is_unknown; /* the input is inconclusive, so diagnosis.impact is meaningless */
    Collection collection;
    Diagnosis diagnosis;       /* its repairs are untested and have no Lua */
    ARRAY_OF(NamedNode) nodes; /* by HostId; none if the input has no usable node list */
    Remarks disagreements;     /* between the lists of several nodes */
    Remarks risks;             /* weaknesses that do not make the cluster unhealthy */
    Remarks limits;            /* what was assumed, and what the input cannot show */
} ListDiagnosis;

/* Diagnoses the texts that `twin` has read, and calls twin_finish if they have a node list. The result does not borrow
 * from the twin. Returns false and sets *err if the texts are damaged; *out then needs no deinit. */
bool list_diagnosis_init(ListDiagnosis *out, Twin *twin, Error *err);
void list_diagnosis_deinit(ListDiagnosis *diagnosis);

#endif
