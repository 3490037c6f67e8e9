/* page.h -- what `site` shares with `page`. */
#ifndef CLI_PAGE_H
#define CLI_PAGE_H

#include "sim/analysis/export/json.h"
#include "sim/base/bytes.h"

/* Appends a file that `make web` builds, such as "player.js". */
bool page_read_asset(const char *name, Text *out, Error *err);

/* The run of a scenario with default options, for html_append_run; the caller deletes it. NULL and *err if the scenario
 * fails in its first moment. */
cJSON *page_create_run(const char *path, const ByteWriter *source, bool *has_credentials,
                       Error *err);

#endif
