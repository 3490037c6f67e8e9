/* json.h -- cJSON documents as text and back, with strings of any bytes.
 *
 * cJSON copies invalid UTF-8 into its output, which other JSON readers refuse. These functions
 * write strings with quote_json (sim/base/quote.h) and undo that when they read. */
#ifndef EXPORT_JSON_H
#define EXPORT_JSON_H

#include "sim/base/text.h"

#include <cjson/cJSON.h>

typedef enum JsonLayout { JSON_ONE_LINE, JSON_INDENTED } JsonLayout;

/* Appends the document, without a final line feed. */
void json_print(const cJSON *root, JsonLayout layout, Text *out);

/* Returns the document, to be freed with cJSON_Delete, or NULL if the text is not JSON. */
cJSON *json_parse(const char *text);

#endif
