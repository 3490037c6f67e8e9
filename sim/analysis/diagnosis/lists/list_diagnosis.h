/* list_diagnosis.h -- This module diagnoses a real cluster from its node lists (docs/howto/explain.md).
 *
 * It describes the state that the lists show and runs no simulation. Its sentences name a node by its address, and its
 * commands use the real addresses and node IDs. */
#ifndef DIAGNOSIS_LIST_DIAGNOSIS_H
#define DIAGNOSIS_LIST_DIAGNOSIS_H

#include "sim/analysis/diagnosis/diagnosis.h"

typedef struct Twin Twin; /* the model of a real cluster, read from pasted text */

typedef struct Remark {
    const char *id; /* a fixed name for programs, such as "no-replica" */
    Text text;      /* the remark, with markup: *n1* is a node, and `x` a command */
} Remark;
typedef ARRAY_OF(Remark) Remarks;

typedef struct NamedNode {
    char id[NODE_ID_SIZE + 1];
    Text name;     /* as "10.0.0.1:6379", or "node 07c37dfe" if it has no address of its own */
    bool has_list; /* the input has the node list that this node itself printed */
    bool answers;  /* the node has printed a list, or another node's list shows it reachable */
} NamedNode;

/* The advice on which further output the operator should collect from the cluster; empty if the input is sufficient. */
typedef struct Collection {
    Text text;     /* the advice, with markup: *n1* is a node, and `x` a command */
    Text commands; /* shell commands that collect the missing output */
} Collection;

typedef struct ListDiagnosis {
    bool is_unknown; /* the input is inconclusive, so diagnosis.impact is meaningless */
    Release assumed; /* the release that was used if the input names none; otherwise 0.0 */
    Collection collection;
    Diagnosis diagnosis;       /* its repairs are untested, and have only shell commands, no Lua */
    ARRAY_OF(NamedNode) nodes; /* by HostId; none if the input has no usable node list */
    Remarks disagreements;     /* where the node lists of different nodes contradict each other */
    Remarks risks;             /* weaknesses that do not make the cluster unhealthy */
    Remarks limits;            /* what was assumed, and what the input cannot show */
} ListDiagnosis;

/* Diagnoses the texts that `twin` has read, and calls twin_finish if they have a node list. The result does not borrow
 * from the twin. Returns false and sets *err if the texts are damaged; *out then needs no deinit. */
[[nodiscard]] bool list_diagnosis_init(ListDiagnosis *out, Twin *twin, Error *err);
void list_diagnosis_deinit(ListDiagnosis *diagnosis);

#endif
