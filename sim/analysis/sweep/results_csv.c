/* results_csv.c -- This file writes the results of a sweep as a CSV table (results.h). */
#include "sim/analysis/sweep/line.h"
#include "sim/base/text/quote.h"

#include <string.h>

static void put_value(Text *out, const cJSON *value)
{
    if (cJSON_IsNumber(value) || cJSON_IsBool(value)) json_print(value, JSON_ONE_LINE, out);
    else if (cJSON_IsString(value)) quote_csv(out, slice_of(value->valuestring));
}

enum { REPORTS, MEASURES, OUTCOME, FIELDS };
static const char *const fields[FIELDS] = {"reports", "measures", "outcome"};

/* Adds to each object in `columns` a member for each value of its field, in the order in which they first appear.
 * The lists of an outcome get no column, and neither do the counts that it shares with the measures. */
static void find_columns(cJSON *const *columns, const SweepResults *sorted)
{
    for (uint32_t i = 0; i < sorted->lines.count; i++) {
        cJSON *root = json_parse(sorted->lines.items[i].chars);
        for (int kind = 0; kind < FIELDS; kind++) {
            const cJSON *value;
            cJSON_ArrayForEach(value, cJSON_GetObjectItemCaseSensitive(root, fields[kind]))
            {
                if (kind == OUTCOME && (cJSON_IsArray(value) || numbers_is_measure(value->string)))
                    continue;
                if (!cJSON_GetObjectItemCaseSensitive(columns[kind], value->string))
                    cJSON_AddNullToObject(columns[kind], value->string);
            }
        }
        cJSON_Delete(root);
    }
}

/* The columns of the table in the order of their right to a name. A later one gets a suffix if its name is taken. */
typedef enum ColumnKind { COLUMN_BUILT_IN, COLUMN_SETTING, COLUMN_REPORT } ColumnKind;

typedef struct Heading {
    Text text;
    ColumnKind kind;
} Heading;
typedef ARRAY_OF(Heading) Headings;

static void add_heading(Headings *headings, ColumnKind kind, const char *name)
{
    Heading heading = {.kind = kind};
    text_append(&heading.text, "%s", name);
    array_push(NULL, headings, heading);
}

/* Returns whether another column, of at most that kind, has the same heading. */
static bool is_taken(const Headings *headings, const Heading *heading, ColumnKind most)
{
    for (uint32_t i = 0; i < headings->count; i++) {
        const Heading *other = &headings->items[i];
        if (other != heading && other->kind <= most &&
            strcmp(text_chars(&other->text), text_chars(&heading->text)) == 0)
            return true;
    }
    return false;
}

/* A name that occurs once stays as it is, because programs read the table by such names. */
static void put_headings(const SweepGroup *settings, cJSON *const *columns, Text *out)
{
    static const char *const first[] = {"seed", "end", "why"};
    Headings headings = {0};
    for (uint32_t i = 0; i < settings->count; i++)
        add_heading(&headings, COLUMN_SETTING, settings->items[i].name);
    for (size_t i = 0; i < ARRAY_LENGTH(first); i++)
        add_heading(&headings, COLUMN_BUILT_IN, first[i]);
    for (int kind = 0; kind < FIELDS; kind++) {
        for (const cJSON *column = columns[kind]->child; column; column = column->next)
            add_heading(&headings, kind == REPORTS ? COLUMN_REPORT : COLUMN_BUILT_IN,
                        column->string);
    }
    add_heading(&headings, COLUMN_BUILT_IN, "slotscope_release");
    for (uint32_t i = 0; i < headings.count; i++) {
        Heading *heading = &headings.items[i];
        bool needs_suffix =
            heading->kind != COLUMN_BUILT_IN && is_taken(&headings, heading, heading->kind);
        for (; needs_suffix; needs_suffix = is_taken(&headings, heading, COLUMN_REPORT))
            text_append(&heading->text,
                        heading->kind == COLUMN_REPORT ? " (report)" : " (setting)");
        quote_csv(out, slice_of(text_chars(&heading->text)));
        text_append(out, i + 1 < headings.count ? "," : "\n");
    }
    for (uint32_t i = 0; i < headings.count; i++) text_deinit(&headings.items[i].text);
    array_deinit(NULL, &headings);
}

static void put_incomplete(const SweepGroup *settings, cJSON *const *columns, Text *out)
{
    for (uint32_t i = 0; i < settings->count; i++) text_append(out, ",");
    text_append(out, "," RESULTS_INCOMPLETE "," RESULTS_INCOMPLETE_WHY);
    for (int kind = 0; kind < FIELDS; kind++)
        for (int i = cJSON_GetArraySize(columns[kind]); i > 0; i--) text_append(out, ",");
    text_append(out, ",\n");
}

void results_csv(const SweepResults *sorted, const SweepGroup *groups, uint64_t missing, Text *out)
{
    cJSON *columns[FIELDS] = {cJSON_CreateObject(), cJSON_CreateObject(), cJSON_CreateObject()};
    find_columns(columns, sorted);
    put_headings(&groups[0], columns, out);
    for (uint32_t i = 0; i < sorted->lines.count; i++) {
        const SweepLine *line = &sorted->lines.items[i];
        cJSON *root = json_parse(line->chars);
        for (uint32_t k = 0; k < groups[line->group].count; k++) {
            quote_csv(out, slice_of(groups[line->group].items[k].value));
            text_append(out, ",");
        }
        put_value(out, cJSON_GetObjectItemCaseSensitive(root, "seed"));
        text_append(out, ",");
        put_value(out, cJSON_GetObjectItemCaseSensitive(root, "end"));
        text_append(out, ",");
        put_value(out, cJSON_GetObjectItemCaseSensitive(root, "why"));
        for (int kind = 0; kind < FIELDS; kind++) {
            const cJSON *values = cJSON_GetObjectItemCaseSensitive(root, fields[kind]);
            for (const cJSON *column = columns[kind]->child; column; column = column->next) {
                text_append(out, ",");
                put_value(out, cJSON_GetObjectItemCaseSensitive(values, column->string));
            }
        }
        text_append(out, ",");
        quote_csv(out, slice_of(line->release));
        text_append(out, "\n");
        cJSON_Delete(root);
    }
    if (missing > 0) put_incomplete(&groups[0], columns, out);
    for (int kind = 0; kind < FIELDS; kind++) cJSON_Delete(columns[kind]);
}
