/* list_problems.h -- what a diagnosis makes of the problems that its input reports (sim/twin/problems.h). */
#ifndef DIAGNOSIS_LIST_PROBLEMS_H
#define DIAGNOSIS_LIST_PROBLEMS_H

#include "sim/analysis/diagnosis/lists/lists.h"
#include "sim/twin/problems.h"

/* Adds a cause for each kind of problem that the causes so far do not explain, and withdraws the claim that requests
 * succeed. The new causes need not have a node, so this follows the repairs. */
void list_problems_review(const Lists *lists);
/* The whole diagnosis of an input that has no usable node list. */
void list_problems_diagnose(ListDiagnosis *out, const Twin *twin);
/* The node that a problem is about; NODE_NONE. */
NodeId list_problems_node(const Lists *lists, const TwinProblem *problem);

/* `for (EACH_PROBLEM(problem, twin))` */
#define EACH_PROBLEM(problem, twin)                                                                \
    const TwinProblem *problem = (twin)->problems.items;                                           \
    (problem) && (problem) < (twin)->problems.items + (twin)->problems.count;                      \
    (problem)++

#endif
