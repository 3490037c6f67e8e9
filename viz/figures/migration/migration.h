/* migration.h -- the migration that the figure shows: its slots, its two nodes and its progress. */
#ifndef MIGRATION_MIGRATION_H
#define MIGRATION_MIGRATION_H

#include "viz/figures/input/input.h"

typedef enum Side { SIDE_SOURCE, SIDE_TARGET, SIDE_COUNT } Side;

typedef struct Migration {
    uint16_t slot, last_slot; /* an atomic migration may have several, between these two */
    uint32_t slot_count;
    HostId hosts[SIDE_COUNT];
    HostId owner;               /* any node, or HOST_NONE */
    const AtomicModel *atomic;  /* NULL unless it is an atomic migration */
    AtomicModel followed;       /* `atomic` points here if the option `follow` selects it */
    bool is_marked[SIDE_COUNT]; /* MIGRATING at the source, IMPORTING at the target */
    bool is_operator_down;

    /* Numbers of records; 0: there is none. */
    uint64_t began;
    uint64_t marked[SIDE_COUNT]; /* the last time that the side set its mark */
    uint64_t taken;              /* the target claimed the slot */
} Migration;

/* The slot that the figure's options name, or -1. */
int migration_named_slot(const FigureInput *input);
/* The whole migration of which the options follow one slot (walk.h), or NULL. */
const SlotMigration *migration_followed(const FigureInput *input);
/* False if the options name no slot and none has migrated, or if there are no two nodes. */
bool migration_find(const FigureInput *input, Migration *migration);

/* SIDE_COUNT for any other host. */
Side migration_side(const Migration *migration, HostId host);
/* Whether the node believes that it owns the slot. */
bool migration_claims(const Model *model, HostId host, uint16_t slot);
/* Whether a PEER_SLOTS record is about its host's own slots; if so, whether they include `slot`. */
bool migration_own_slots(const Model *model, const TraceRecord *record, uint16_t slot,
                         bool *has_slot);

#endif
