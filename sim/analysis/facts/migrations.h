/* migrations.h -- the slots that move between primaries (protocol.md §9, §13.4 and §13.6).
 *
 * A migration is the work of one command, or a series of moves without a plan, such as those of a real redis-cli. */
#ifndef ANALYSIS_FACTS_MIGRATIONS_H
#define ANALYSIS_FACTS_MIGRATIONS_H

#include "sim/trace/moment.h"
#include "sim/trace/state/state.h"

#define MIGRATION_SERIES_GAP (2 * SIM_SEC) /* without an open slot; it ends a series */
#define MIGRATION_NAME_SIZE  16

typedef enum MigrationStatus {
    MIGRATION_RUNNING,
    MIGRATION_FINISHED,
    MIGRATION_STOPPED
} MigrationStatus;

typedef struct PlannedRange {
    uint16_t first, last;
    HostId from, to;
} PlannedRange;

typedef struct MovedSlot {
    uint64_t seq;
    SimTime time;
    uint16_t slot;
    HostId from, to;
    uint32_t keys; /* of slots that move atomically, the first has the keys of all */
} MovedSlot;

/* A slot from its first IMPORTING or MIGRATING mark until both are removed. */
typedef struct SlotTransfer {
    Moment opened, closed; /* closed.seq is 0 while it is open */
    uint16_t slot;
    HostId from, to;
    uint32_t keys; /* the last count at the target */
} SlotTransfer;

/* One side of an atomic migration reaches a step. */
typedef struct AtomicEvent {
    uint64_t seq;
    SimTime time;
    HostId source, target;
    bool is_target; /* the side */
    AtomicStep step;
    SlotsId slots;
    uint32_t keys;
} AtomicEvent;

/* The lists are in the order of the trace. All hosts and slots in them exist. */
typedef struct SlotMigration {
    Moment begin; /* its plan, or its first step; begin.seq identifies the migration */
    Moment end;   /* seq 0 while it runs. A series resumes if a slot opens within the gap. */
    MigrationStatus status;
    uint64_t operation;             /* its OPERATION_BEGUN; 0: none */
    char name[MIGRATION_NAME_SIZE]; /* of that operation, or "migration" */
    uint32_t planned;               /* slots; 0: it has no plan */
    uint32_t open;                  /* transfers */
    ARRAY_OF(PlannedRange) plan;
    ARRAY_OF(MovedSlot) moves;
    ARRAY_OF(SlotTransfer) transfers;
    ARRAY_OF(AtomicEvent) atomic;
} SlotMigration;

/* All zero is empty. */
typedef struct Migrations {
    ARRAY_OF(SlotMigration) list; /* in the order of `begin`; they may overlap */
    ARRAY_OF(struct RunningOperation) operations;
    struct TransferIndex *open; /* by slot; NULL until one opens */
} Migrations;

/* Reads the next record; `outline` has read it already. */
void migrations_take(Migrations *migrations, const TraceState *outline, const TraceRecord *record);
void migrations_deinit(Migrations *migrations);

/* The last migration that began at or before record `seq`; NULL. Valid until the next record is read. */
const SlotMigration *migrations_last(const Migrations *migrations, uint64_t seq);
SlotMigration *migrations_of_operation(const Migrations *migrations, uint64_t seq); /* or NULL */

static inline bool atomic_step_is_final(AtomicStep step)
{
    return step == ATOMIC_DONE || step == ATOMIC_FAILED || step == ATOMIC_CANCELLED;
}

/* --- migration_progress.c. No result depends on a record after `at`. --- */

typedef struct PairProgress {
    HostId from, to;
    uint32_t planned, moved;
    uint64_t keys;
    bool is_active; /* the migration runs, and works on this pair */
} PairProgress;

/* All zero is empty. */
typedef struct MigrationProgress {
    MigrationStatus status;
    uint32_t planned, moved; /* slots */
    uint64_t keys;
    uint32_t sources, targets; /* distinct hosts in `pairs` */
    uint32_t open_slot;        /* the latest one that is still open; SLOT_COUNT: none */
    bool is_atomic;
    ARRAY_OF(PairProgress) pairs; /* in the order of the plan, then of their first slots */
} MigrationProgress;

MigrationStatus migration_status(const SlotMigration *migration, Moment at);
/* Replaces *out. */
void migration_progress(const SlotMigration *migration, Moment at, MigrationProgress *out);
void migration_progress_deinit(MigrationProgress *progress);

#endif
