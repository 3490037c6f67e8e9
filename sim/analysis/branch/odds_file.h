/* odds_file.h -- This module reads the odds.json that `slotscope odds -o FOLDER` writes, so that its curve can be drawn
 * (docs/howto/sweeps.md). */
#ifndef ANALYSIS_BRANCH_ODDS_FILE_H
#define ANALYSIS_BRANCH_ODDS_FILE_H

#include "sim/analysis/branch/odds.h"
#include "sim/base/error.h"

typedef struct OddsFile {
    char scenario[256];
    char when[256]; /* the condition whose probability was measured, such as "lost > 0" */
    bool holds;     /* the condition `when` was true in the original run */
    uint64_t seed;
    Odds odds;                  /* only moments whose branches were run */
    ARRAY_OF(uint64_t) records; /* for each jump in probability: the number of its trace record */
} OddsFile;

/* Returns false and sets *err if `json` is not a valid odds.json, or is that of an interrupted search. */
[[nodiscard]] bool odds_file_read(OddsFile *file, const char *json, Error *err);
void odds_file_deinit(OddsFile *file);

#endif
