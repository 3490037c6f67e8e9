/* list_problems.h -- These functions add to a diagnosis the errors that appear in its input, such as error replies and
 * log lines (sim/twin/problems.h), so that an error which the node lists do not explain is still reported. */
#ifndef DIAGNOSIS_LIST_PROBLEMS_H
#define DIAGNOSIS_LIST_PROBLEMS_H

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/twin/problems.h"

/* Adds a cause for each kind of error in the pasted text that the diagnosis does not explain, and withdraws its claim
 * that requests succeed. Call it after the search for repairs, which cannot handle a cause that names no node. */
void list_problems_review(const Lists *lists);
/* Diagnoses pasted text that has no usable node list, from its INFO output, errors and log lines alone. */
void list_problems_diagnose(ListDiagnosis *out, const Twin *twin);
/* Returns the node that an error or log line in the pasted text is about, or NODE_NONE. */
NodeId list_problems_node(const Lists *lists, const TwinProblem *problem);

/* Returns whether the input shows this problem at the node, and not its end. */
bool list_problems_has(const Lists *lists, TwinProblemKind kind, NodeId node);

/* Usage: for (EACH_PROBLEM(problem, twin)) */
#define EACH_PROBLEM(problem, twin) EACH_ITEM(TwinProblem, problem, &(twin)->problems)

#endif
