/* steps.h -- the steps of an OPERATION_STEPS, as whoever draws or prints them reads them.
 *
 * Rows are lines and cells are separated by tabs, as in picture.h; a host is its number, and `-`
 * stands for one that does not exist yet:
 *
 *   restart  HOST          its process stops and starts again
 *   promote  HOST OTHER    HOST takes over from OTHER, by CLUSTER FAILOVER
 *   add      HOST          a new node joins
 *   follow   HOST OTHER    HOST becomes a replica of OTHER
 *   move     FROM TO SLOTS so many slots go
 *   remove   HOST          it leaves, and is forgotten
 *
 * A trace may come from anywhere: a line of other words is a step that is shown as it is. */
#ifndef TRACE_STEPS_H
#define TRACE_STEPS_H

#include "sim/trace/trace.h"

/* Texts that lua/api/admin writes and readers recognize. They are part of the trace format. */
#define OPERATION_KILLED "the operator was killed" /* OPERATION_ENDED.why */
#define OPERATION_PAUSED "it is resumed"           /* OPERATION_STEP.waits */
#define OPERATION_STOPS  "; then it stops"         /* ends `waits` after a request to stop */

typedef enum StepKind {
    STEP_OTHER,
    STEP_RESTART,
    STEP_PROMOTE,
    STEP_ADD,
    STEP_FOLLOW,
    STEP_MOVE,
    STEP_REMOVE
} StepKind;

typedef struct OperationStep {
    StepKind kind;
    HostId host, other; /* HOST_NONE where there is none; MOVE: from and to */
    uint32_t slots;     /* MOVE */
    TraceText words;    /* OTHER: what is shown */
} OperationStep;

/* The parts of OPERATION_STEP.waits. */
typedef struct StepWait {
    TraceText condition;
    bool is_paused, then_stops;
} StepWait;

StepWait steps_read_wait(TraceText waits);

uint32_t steps_count(TraceText steps);
/* The step of this number, the first is 1; false when there is none. */
bool steps_at(TraceText steps, uint32_t number, OperationStep *step);

#endif
