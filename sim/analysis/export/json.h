/* json.h -- These functions print and parse cJSON documents whose strings may contain any bytes. cJSON itself copies
 * invalid UTF-8 into its output, which other JSON readers refuse. So strings are written with quote_json
 * (sim/base/text/quote.h), and that escaping is undone when they are read. */
#ifndef ANALYSIS_EXPORT_JSON_H
#define ANALYSIS_EXPORT_JSON_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#include <cjson/cJSON.h>

typedef enum JsonLayout { JSON_ONE_LINE, JSON_INDENTED } JsonLayout;

/* Readers keep JSON numbers as doubles. A larger integer must be written as a string. */
#define JSON_INTEGER_MAX ((INT64_C(1) << 53) - 1)
bool json_is_exact_integer(double number);
void json_add_digits(cJSON *object, const char *name, uint64_t number);

/* Adds a member whose string may contain any bytes, even NUL, to an object that json_print will print. */
void json_add_bytes(cJSON *object, const char *name, Slice bytes);

/* Appends the document, without a final line feed. */
void json_print(const cJSON *root, JsonLayout layout, Text *out);

/* Returns the document, to be freed with cJSON_Delete, or NULL if the text is not JSON. \u0000 becomes U+EF00. */
cJSON *json_parse(const char *text);
const char *json_text(const cJSON *object, const char *name); /* "" unless the member is a string */
double json_number(const cJSON *object, const char *name);    /* 0 unless the member is a number */

#endif
