/* operations.h -- This module lists the administrative operations of a run, such as reshards, and how each has
 * ended. */
#ifndef ANALYSIS_FACTS_OPERATIONS_H
#define ANALYSIS_FACTS_OPERATIONS_H

#include "sim/base/array.h"
#include "sim/trace/moment.h"
#include "sim/trace/trace.h"

typedef struct RunOperation {
    uint64_t seq; /* its OPERATION_BEGUN record */
    SimTime begin;
    SimTime progress; /* when it last moved a slot or reached a step; at first, `begin` */
    Moment end;       /* end.seq is its OPERATION_ENDED record, or 0 while it runs */
    bool has_failed;
    bool has_steps;      /* it has recorded a list of steps */
    bool has_late_steps; /* its last step moves no slots, as when it removes the emptied nodes */
    char name[24];       /* such as "reshard" */
} RunOperation;

typedef ARRAY_OF(RunOperation) RunOperations; /* in the order of their starts */

void operations_take(RunOperations *operations, const TraceRecord *record);
/* Returns whether an operation has begun, and not yet ended, at record `seq`. */
bool operations_any_running(const RunOperations *operations, uint64_t seq);

#endif
