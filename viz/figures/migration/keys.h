/* keys.h -- This module lists the keys of the migrating slot, and where each one is. Their order is that of their cells
 * on the two nodes' cards. */
#ifndef MIGRATION_KEYS_H
#define MIGRATION_KEYS_H

#include "viz/figures/migration/counts.h"

#define MIGRATION_KEYS_MAX 64u

typedef struct MigrationKey {
    FigureText name, values[SIDE_COUNT]; /* empty if the trace does not record them */
    KeyStyle state[SIDE_COUNT];          /* KEY_SHOWN, KEY_ABSENT, KEY_AT_RISK or KEY_LOST */
    bool is_new[SIDE_COUNT];             /* the key arrived or was written during this beat */
    bool is_imported[SIDE_COUNT];        /* the key came from the other side */
    uint64_t moved; /* for an unwatched key, the record of its last MIGRATE; else 0 */
} MigrationKey;

typedef struct MigrationKeys {
    KeyCounts counts; /* counts all keys, which may be more than `items` holds */
    bool is_partial;  /* there may be more keys than were counted */
    uint32_t count;
    MigrationKey items[MIGRATION_KEYS_MAX];
} MigrationKeys;

/* Finds the keys from the watched keys, or else from the nodes' counts and the commands that name keys. */
void migration_keys_find(const FigureInput *input, const Migration *migration, MigrationKeys *keys);
/* Returns the key with this name, adding it as absent if it is new. Returns NULL if the list is full. */
MigrationKey *migration_keys_need(MigrationKeys *keys, TraceText name);

#endif
