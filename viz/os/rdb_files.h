/* rdb_files.h -- RdbFiles are the files of --rdb. They are read once, and can be loaded into any number of runs. */
#ifndef OS_RDB_FILES_H
#define OS_RDB_FILES_H

#include "sim/base/array.h"
#include "sim/base/bitset.h"
#include "sim/base/bytes.h"
#include "sim/base/error.h"
#include "sim/base/ids.h"

typedef struct Sim Sim;

typedef struct RdbFiles {
    const char *const *paths; /* borrowed */
    ARRAY_OF(ByteWriter) contents;
    uint64_t slots[BITSET_WORDS(SLOT_COUNT)]; /* those with keys */
    bool has_warned;
} RdbFiles;

/* Returns false and sets *err if a file is unreadable or invalid. Call rdb_files_deinit in either case. */
[[nodiscard]] bool rdb_files_read(RdbFiles *files, const char *const *paths, uint32_t count,
                                  Error *err);
/* Loads the keys into the nodes that own their slots. The first call warns of data that was left out. */
[[nodiscard]] bool rdb_files_load(RdbFiles *files, Sim *sim, Error *err);
void rdb_files_deinit(RdbFiles *files);

#endif
