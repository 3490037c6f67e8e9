/* keys.h -- This module lists the keys of the migrating slot, and where each one is. Their order is that of their cells
 * on the source and the target in the figure. */
#ifndef MIGRATION_KEYS_H
#define MIGRATION_KEYS_H

#include "viz/figures/migration/counts.h"

#define MIGRATION_KEYS_MAX 64u

typedef struct MigrationKey {
    FigureText name, values[SIDE_COUNT]; /* empty if the trace does not record them */
    KeyStyle state[SIDE_COUNT];          /* KEY_SHOWN, KEY_ABSENT, KEY_AT_RISK or KEY_LOST */
    bool is_new[SIDE_COUNT];             /* the key arrived or was written during this beat */
    bool is_imported[SIDE_COUNT];        /* the key was migrated here from the other node */
    uint64_t moved; /* record of the key's last MIGRATE; 0 if none, or if keys are traced singly */
} MigrationKey;

typedef struct MigrationKeys {
    KeyCounts counts; /* counts all keys, which may be more than `items` holds */
    bool is_partial;  /* the list of named keys is full, so the slot may have more keys */
    uint32_t count;
    MigrationKey items[MIGRATION_KEYS_MAX];
} MigrationKeys;

/* Finds the slot's keys: from the records of single keys, or else from the nodes' key counts and the commands sent. */
void migration_keys_find(const FigureInput *input, const Migration *migration, MigrationKeys *keys);
/* Returns the key with this name, adding it as absent if it is new. Returns NULL if the list is full. */
MigrationKey *migration_keys_need(MigrationKeys *keys, TraceText name);

#endif
