/* steps.h -- This module parses the steps of an OPERATION_STEPS record, the plan of an operation such as a rolling
 * restart. The code that draws steps and the code that prints them share it.
 *
 * Rows are lines, and cells are separated by tabs, as in picture.h. A host is given by its number, or by `-` if it does
 * not exist yet:
 *
 *   restart  HOST              its process stops and starts again
 *   promote  HOST  OTHER       HOST takes over from OTHER, by CLUSTER FAILOVER
 *   add      HOST              a new node joins
 *   follow   HOST  OTHER       HOST becomes a replica of OTHER
 *   move     FROM  TO  SLOTS   this number of slots is migrated
 *   remove   HOST              the node leaves, and the others forget it
 *
 * A trace file is not trusted, so any other line is accepted too, and shown verbatim. */
#ifndef TRACE_STEPS_H
#define TRACE_STEPS_H

#include "sim/base/slice.h"
#include "sim/trace/trace.h"

/* lua/api/admin writes these texts into the records of an operation. Readers match them, so they must not change. */
#define OPERATION_KILLED "the operator was killed" /* the reason in OPERATION_ENDED.why */
#define OPERATION_PAUSED "it is resumed"           /* what a paused operation waits for */
/* Ends the text of what an operation waits for, if the operation was asked to stop after its present step. */
#define OPERATION_STOPS "; then it stops"
/* OPERATION_ENDED.why reports a failed command as NODE OPERATION_NO_REPLY COMMAND (CAUSE), or as
 * NODE OPERATION_REPLY_BEGIN ERROR OPERATION_REPLY_END COMMAND. Advice can follow after a semicolon. */
#define OPERATION_NO_REPLY    " did not reply to "
#define OPERATION_REPLY_BEGIN " replied \""
#define OPERATION_REPLY_END   "\" to "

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
    HostId host, other; /* for STEP_MOVE: source and target; HOST_NONE if unused */
    uint32_t slots;     /* for STEP_MOVE: the number of slots */
    TraceText words;    /* for STEP_OTHER: the text to show */
} OperationStep;

/* The parsed field `waits` of an OPERATION_STEP record: what the current step of an operation is waiting for. */
typedef struct StepWait {
    TraceText condition;
    bool is_paused, then_stops;
} StepWait;

StepWait steps_read_wait(TraceText waits);

typedef enum StepFailureKind {
    STEP_FAILURE_OTHER,
    STEP_FAILURE_NODE_UNANSWERED,    /* CLUSTER SETSLOT ... NODE got no reply */
    STEP_FAILURE_SETSLOT_NO_REPLICAS /* CLUSTER SETSLOT got the error NOREPLICAS */
} StepFailureKind;

/* The parsed field `why` of an OPERATION_ENDED record. */
typedef struct StepFailure {
    StepFailureKind kind;
    uint32_t slot; /* of a failed CLUSTER SETSLOT; otherwise SLOT_COUNT */
    /* The size of `why` without the cause of a missing reply, if it has one. */
    uint32_t brief_size;
    /* For a failed command, these point into `why`; otherwise they are empty. `error` is the first word of the error
     * reply, such as OOM, and empty if there was no reply. */
    Slice node, command, error;
} StepFailure;

StepFailure steps_read_failure(TraceText why);

/* Returns whether the operation with this name is a command of `redis-cli --cluster`, and not an operator's script. */
bool steps_is_of_redis_cli(TraceText name);

uint32_t steps_count(TraceText steps);
/* Parses step `number`, counted from 1. Returns false if there is no such step. */
bool steps_at(TraceText steps, uint32_t number, OperationStep *step);

#endif
