/* json.c -- see json.h. */
#include "sim/analysis/export/json.h"

#include "sim/base/text/quote.h"
#include "sim/base/text/utf8.h"

#include <inttypes.h>
#include <math.h>
#include <stdio.h>
#include <string.h>

/* --- writing --- */

bool json_is_exact_integer(double number)
{
    return fabs(number) <= (double)JSON_INTEGER_MAX && number == floor(number);
}

static void print_value(const cJSON *value, JsonLayout layout, uint32_t depth, Text *out);

static void begin_line(JsonLayout layout, uint32_t depth, Text *out)
{
    if (layout == JSON_ONE_LINE) return;
    text_append(out, "\n");
    for (uint32_t i = 0; i < depth; i++) text_append(out, "\t");
}

static void print_members(const cJSON *parent, JsonLayout layout, uint32_t depth, Text *out)
{
    bool is_object = cJSON_IsObject(parent);
    text_append(out, is_object ? "{" : "[");
    for (const cJSON *member = parent->child; member; member = member->next) {
        if (is_object) {
            begin_line(layout, depth + 1, out);
            quote_json(out, slice_of(member->string));
            text_append(out, layout == JSON_INDENTED ? ":\t" : ":");
        }
        print_value(member, layout, depth + 1, out);
        if (member->next) text_append(out, layout == JSON_INDENTED && !is_object ? ", " : ",");
    }
    if (is_object) begin_line(layout, depth, out);
    text_append(out, is_object ? "}" : "]");
}

static void print_value(const cJSON *value, JsonLayout layout, uint32_t depth, Text *out)
{
    if (cJSON_IsObject(value) || cJSON_IsArray(value)) {
        print_members(value, layout, depth, out);
    } else if (cJSON_IsString(value)) {
        quote_json(out, slice_of(value->valuestring));
    } else if (cJSON_IsNumber(value) && json_is_exact_integer(value->valuedouble)) {
        /* Print integers here, since cJSON would keep only 15 digits of them. */
        text_append(out, "%" PRId64, (int64_t)value->valuedouble);
    } else {
        char *literal = cJSON_PrintUnformatted(value);
        text_append(out, "%s", literal);
        cJSON_free(literal);
    }
}

void json_add_bytes(cJSON *object, const char *name, Slice bytes)
{
    Text quoted = {0};
    quote_json(&quoted, bytes);
    cJSON_AddRawToObject(object, name, text_chars(&quoted));
    text_deinit(&quoted);
}

void json_add_digits(cJSON *object, const char *name, uint64_t number)
{
    char digits[24];
    snprintf(digits, sizeof(digits), "%" PRIu64, number);
    cJSON_AddStringToObject(object, name, digits);
}

void json_print(const cJSON *root, JsonLayout layout, Text *out)
{
    print_value(root, layout, 0, out);
}

/* --- reading --- */

/* Undoes the escaping of invalid UTF-8, in place: each code point that stands for a raw byte becomes that byte. */
static void restore_bytes(char *string)
{
    Slice text = slice_of(string);
    uint32_t kept = 0;
    for (uint32_t at = 0; at < text.size;) {
        uint32_t c, size = utf8_decode(text, at, &c);
        if (size > 0 && c >= QUOTE_JSON_BYTE + 0x80 && c <= QUOTE_JSON_BYTE + 0xFF) {
            string[kept++] = (char)(c - QUOTE_JSON_BYTE);
            at += size;
        } else {
            string[kept++] = string[at++];
        }
    }
    string[kept] = '\0';
}

/* Restores the raw bytes in all strings of a document. cJSON limits the depth that it parses, and so this recursion. */
static void restore_strings(cJSON *first)
{
    for (cJSON *value = first; value; value = value->next) {
        if (value->string) restore_bytes(value->string);
        if (cJSON_IsString(value)) restore_bytes(value->valuestring);
        restore_strings(value->child);
    }
}

cJSON *json_parse(const char *text)
{
    /* A cJSON string would end at \u0000, so that escape is replaced with \uef00 before parsing. */
    Text copy = {0};
    text_append(&copy, "%s", text);
    for (uint32_t at = 0; at < copy.size; at++) {
        if (copy.chars[at] != '\\' || strncmp(&copy.chars[++at], "u0000", 5) != 0) continue;
        copy.chars[at + 1] = 'e';
        copy.chars[at + 2] = 'f';
    }
    cJSON *root = cJSON_Parse(text_chars(&copy));
    restore_strings(root);
    text_deinit(&copy);
    return root;
}

const char *json_text(const cJSON *object, const char *name)
{
    const char *text = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(object, name));
    return text ? text : "";
}

double json_number(const cJSON *object, const char *name)
{
    const cJSON *item = cJSON_GetObjectItemCaseSensitive(object, name);
    return cJSON_IsNumber(item) ? item->valuedouble : 0;
}
