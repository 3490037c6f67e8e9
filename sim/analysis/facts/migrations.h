/* migrations.h -- This module lists the slots that move between primaries (protocol.md §9, §13.4 and §13.6), grouped
 * into migrations. A migration is either the work of one command, or a *series*: consecutive moves without a recorded
 * plan, such as those of a real redis-cli.
 *
 * A plan *resumes* a stopped one if it gives slots to the same shards, and only migrations without a plan, such as
 * repairs, lie between them. All these are the *parts* of one migration, which has one count of its slots. */
#ifndef ANALYSIS_FACTS_MIGRATIONS_H
#define ANALYSIS_FACTS_MIGRATIONS_H

#include "sim/base/bitset.h"
#include "sim/trace/moment.h"
#include "sim/trace/state/state.h"

/* Slot moves without a plan count as one migration until no slot has been open for this long. */
#define MIGRATION_SERIES_GAP (2 * SIM_SEC)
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

/* A slot has moved as soon as its target has taken it. */
typedef struct MovedSlot {
    uint64_t seq;
    SimTime time;
    uint16_t slot;
    HostId from, to;
    uint32_t keys; /* if several slots move atomically, the first entry counts the keys of all */
    /* If an operation reports the keys after the move, the seq of that report, or UINT64_MAX until then; else 0. */
    uint64_t reported;
} MovedSlot;

static inline uint32_t moved_slot_keys(const MovedSlot *move, uint64_t seq)
{
    return move->reported <= seq ? move->keys : 0;
}

/* The period from the first IMPORTING or MIGRATING mark on a slot until both marks are removed. */
typedef struct SlotTransfer {
    Moment opened, closed; /* closed.seq is 0 while the slot is open */
    uint16_t slot;
    HostId from, to;
    uint32_t keys; /* the last recorded number of the slot's keys at the target */
} SlotTransfer;

/* Records that the source or the target of an atomic migration has reached a phase, such as connecting or done. */
typedef struct AtomicEvent {
    uint64_t seq;
    SimTime time;
    HostId source, target;
    bool is_target; /* it is the target that has reached the phase, not the source */
    AtomicStep step;
    SlotsId slots;
    uint32_t keys;
    HostId planned_source; /* the plan can name a primary that `source` has replaced */
} AtomicEvent;

/* One migration. Its lists are in the order of the trace, and contain only valid host and slot numbers. */
typedef struct SlotMigration {
    Moment begin; /* when its plan or first move was recorded; begin.seq identifies it */
    /* end.seq is 0 while it runs. A migration without a plan resumes if a slot opens within MIGRATION_SERIES_GAP. */
    Moment end;
    MigrationStatus status;
    uint64_t operation;             /* the first record of the operation, such as a reshard, or 0 */
    char name[MIGRATION_NAME_SIZE]; /* its operation, such as "reshard"; else "migration" */
    uint32_t planned;               /* number of slots in the plan; 0 without a plan */
    uint32_t open;                  /* the number of its slots that are still open */
    uint32_t
        earlier_parts;     /* if it resumes a migration, the entries before it that are its parts */
    uint32_t moved_before; /* the slots that those have moved */
    uint32_t total;        /* the planned slots of all parts */
    uint64_t resumed_at;   /* the record at which a later plan has resumed it, or 0 */
    uint64_t receivers[BITSET_WORDS(HOSTS_MAX)]; /* the targets of all parts, and their replicas */
    ARRAY_OF(PlannedRange) plan;
    ARRAY_OF(MovedSlot) moves;
    ARRAY_OF(SlotTransfer) transfers;
    ARRAY_OF(AtomicEvent) atomic;
} SlotMigration;

/* A zero-initialized Migrations is empty. */
typedef struct Migrations {
    ARRAY_OF(SlotMigration) list; /* sorted by their start; they may overlap in time */
    ARRAY_OF(struct RunningOperation) operations;
    struct TransferIndex *open; /* by slot: its migration, if open; NULL until a slot opens */
    uint64_t role_change;       /* the last record of a change of role */
    Moment closed;              /* when a node last removed a mark, which was on closed_slot */
    uint16_t closed_slot;
} Migrations;

/* Reads the next record of the trace. Call it after the record has been applied to `outline`. */
void migrations_take(Migrations *migrations, const TraceState *outline, const TraceRecord *record);
void migrations_deinit(Migrations *migrations);

/* Returns the last migration that began at or before record `seq`, or NULL. The pointer is valid until the next record
 * is read. */
const SlotMigration *migrations_last(const Migrations *migrations, uint64_t seq);
/* Returns the migration of the operation that began with record `seq`, or NULL. */
SlotMigration *migrations_of_operation(const Migrations *migrations, uint64_t seq);

/* Returns whether it only assigns slots that an earlier migration has left open, and so has no start or duration. */
static inline bool migration_only_assigns(const SlotMigration *migration)
{
    return migration->planned == 0 && migration->transfers.count == 0;
}

static inline bool atomic_step_is_final(AtomicStep step)
{
    return step == ATOMIC_DONE || step == ATOMIC_FAILED || step == ATOMIC_CANCELLED;
}

/* --- migration_resume.c --- */

/* The progress of a migration together with its earlier parts. */
typedef struct MigrationCount {
    MigrationStatus status; /* stopped, too, if this part has finished but leaves slots to move */
    uint32_t planned, moved;
} MigrationCount;

/* For migrations.c: the last migration has got its plan. */
void migrations_link_plan(Migrations *migrations, const TraceState *outline);
MigrationCount migration_count(const SlotMigration *migration, Moment at);
/* Returns the last plan up to record `seq` that resumes `migration`, or else `migration` itself. */
const SlotMigration *migrations_last_part(const Migrations *migrations,
                                          const SlotMigration *migration, uint64_t seq);

/* Whether its plan has all slots that the earlier parts have left. */
static inline bool migration_plans_rest(const SlotMigration *migration)
{
    return migration->moved_before + migration->planned >= migration->total;
}

/* --- migration_progress.c. No result depends on a record after `at`. --- */

typedef struct PairProgress {
    HostId from, to;
    uint32_t planned, moved;
    uint64_t keys;
    bool is_active; /* the migration is now moving slots from this source to this target */
} PairProgress;

/* A zero-initialized MigrationProgress is empty. */
typedef struct MigrationProgress {
    MigrationStatus status;
    uint32_t planned, moved; /* numbers of slots */
    uint64_t keys;
    uint32_t sources, targets; /* the numbers of distinct hosts that give and get slots */
    uint32_t open_slot; /* the most recently opened slot that is still open; SLOT_COUNT if none */
    bool is_atomic;
    ARRAY_OF(PairProgress) pairs; /* by source and target; the plan's order, then unplanned */
} MigrationProgress;

MigrationStatus migration_status(const SlotMigration *migration, Moment at);
/* Replaces *out with the progress of the migration at the moment `at`. */
void migration_progress(const SlotMigration *migration, Moment at, MigrationProgress *out);
void migration_progress_deinit(MigrationProgress *progress);

#endif
