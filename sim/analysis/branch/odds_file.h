/* odds_file.h -- odds.json, which `slotscope odds -o FOLDER` writes: read again, for the picture of it
 * (docs/howto/branches.md). */
#ifndef ANALYSIS_BRANCH_ODDS_FILE_H
#define ANALYSIS_BRANCH_ODDS_FILE_H

#include "sim/analysis/branch/odds.h"
#include "sim/base/error.h"

typedef struct OddsFile {
    char scenario[256];
    char when[256]; /* the end that was asked for */
    bool holds;     /* the run itself ended so */
    uint64_t seed;
    Odds odds;                  /* only moments that were played */
    ARRAY_OF(uint64_t) records; /* by step: what happened there */
} OddsFile;

/* False and *err for anything that such a file is not. */
bool odds_file_read(OddsFile *file, const char *json, Error *err);
void odds_file_deinit(OddsFile *file);

#endif
