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
    char name[24]; /* such as "reshard" */
} RunOperation;

typedef ARRAY_OF(RunOperation) RunOperations; /* in the order of their starts */

void operations_take(RunOperations *operations, const TraceRecord *record);

#endif
