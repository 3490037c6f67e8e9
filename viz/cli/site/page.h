/* page.h -- These functions of `slotscope page` are also used by `slotscope site`, whose pages play scenarios in the
 * same way. */
#ifndef CLI_PAGE_H
#define CLI_PAGE_H

#include "sim/analysis/export/json.h"
#include "sim/base/bytes.h"

/* Appends a file that `make web` builds, such as "player.js". */
bool page_read_asset(const char *name, Text *out, Error *err);

/* Returns the JSON that a page embeds to play this scenario with default options; the caller deletes it. Returns NULL
 * and sets *err if the scenario fails at its start. */
cJSON *page_create_run(const char *path, const ByteWriter *source, bool *has_credentials,
                       Error *err);

#endif
