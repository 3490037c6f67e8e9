/* page.h -- These functions of `slotscope page` are also used by `slotscope site`, whose pages play scenarios in the
 * same way. */
#ifndef CLI_PAGE_H
#define CLI_PAGE_H

#include "sim/analysis/export/json.h"
#include "sim/base/bytes.h"

/* Where a page looks for secrets (secrets.h). */
typedef enum SecretSearch : uint8_t {
    SEARCH_NOTHING,  /* --allow-secrets */
    SEARCH_START,    /* the source, and the run at time 0 */
    SEARCH_WHOLE_RUN /* the source, and the run to its end */
} SecretSearch;

/* Appends a file that `make web` builds, such as "player.js". */
[[nodiscard]] bool page_read_asset(const char *name, Text *out, Error *err);

/* Returns the JSON that a page embeds to play this scenario with default options; the caller deletes it. Returns NULL
 * and sets *err if the scenario fails at its start, or if the search finds a secret. */
cJSON *page_create_run(const char *path, const ByteWriter *source, SecretSearch search, Error *err);

#endif
