/* migration.h -- A Migration identifies the move that the figure shows: its slots, its two nodes and its progress. All
 * parts of the figure start from it. A *mark* is the MIGRATING or IMPORTING state of a slot. */
#ifndef MIGRATION_MIGRATION_H
#define MIGRATION_MIGRATION_H

#include "viz/figures/input/input.h"

typedef enum Side { SIDE_SOURCE, SIDE_TARGET, SIDE_COUNT } Side;

typedef struct Migration {
    uint16_t slot, last_slot; /* an atomic migration may move several slots in this range */
    uint32_t slot_count;
    HostId hosts[SIDE_COUNT];
    /* In a close-up, the replica that has replaced a host with all its keys; else HOST_NONE. */
    HostId successors[SIDE_COUNT];
    HostId owner; /* the slot's current owner, which may be a third node, or HOST_NONE */
    const AtomicModel *atomic;  /* NULL unless it is an atomic migration */
    AtomicModel followed;       /* what `atomic` points to if a walkthrough chose the slot */
    bool is_marked[SIDE_COUNT]; /* MIGRATING at the source, IMPORTING at the target */
    bool is_operator_down;

    /* The record at which the migration began. In this and the following record numbers, 0 means not yet. */
    uint64_t began;
    uint64_t marked[SIDE_COUNT]; /* the node's last record that set MIGRATING or IMPORTING */
    uint64_t taken;              /* the record at which the target claimed the slot */
} Migration;

/* The slot that the figure's options name, or -1. */
int migration_named_slot(const FigureInput *input);
/* If the figure shows one slot as an example of a larger migration (walk.h), returns that migration; else NULL. */
const SlotMigration *migration_followed(const FigureInput *input);
/* Fills in *migration. Returns false if no slot is named or has migrated, or if its source or target is unknown. */
bool migration_find(const FigureInput *input, Migration *migration);
/* Puts the successors in the place of their hosts. Find the keys first, since only those hosts have recorded them. */
void migration_show_successors(const FigureInput *input, Migration *migration);

/* Returns SIDE_SOURCE or SIDE_TARGET, or SIDE_COUNT for any other host. */
Side migration_side(const Migration *migration, HostId host);
/* Whether the node believes that it owns the slot. */
bool migration_claims(const Model *model, HostId host, uint16_t slot);
/* Whether a PEER_SLOTS record is about its host's own slots. If so, sets *has_slot to whether they include `slot`. */
bool migration_own_slots(const Model *model, const TraceRecord *record, uint16_t slot,
                         bool *has_slot);

#endif
