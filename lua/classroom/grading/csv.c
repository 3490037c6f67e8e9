/* csv.c -- see csv.h. */
#include "lua/classroom/grading/csv.h"

#include <string.h>

#define SAMPLE_ROWS 50 /* that decide which separator a table has */

/* --- cells --- */

/* Blanks of any width that people cannot see. */
static uint32_t blank_size(const char *at, const char *end)
{
    static const char *const wide[] = {"\xc2\xa0", "\xe2\x80\x8b", "\xe2\x80\xaf", "\xef\xbb\xbf"};
    if (at < end && (*at == ' ' || *at == '\t')) return 1;
    for (size_t i = 0; i < ARRAY_LENGTH(wide); i++) {
        size_t size = strlen(wide[i]);
        if ((size_t)(end - at) >= size && memcmp(at, wide[i], size) == 0) return (uint32_t)size;
    }
    return 0;
}

static void trim(Text *cell)
{
    if (!cell->chars) return;
    const char *start = text_chars(cell), *end = start + cell->size, *last = start;
    uint32_t size;
    while ((size = blank_size(start, end)) > 0) start += size;
    for (const char *at = start; at < end; at += size ? size : 1) {
        size = blank_size(at, end);
        if (size == 0) last = at + 1;
    }
    uint32_t length = last > start ? (uint32_t)(last - start) : 0;
    if (length > 0) memmove(cell->chars, start, length);
    text_cut(cell, length);
}

/* What stands between two quotes, with "" for one of them. NULL when there is no second one: a quote in the middle of
 * a later line belongs to that line. */
static const char *read_quoted(const char *at, const char *end, char separator, Text *cell,
                               uint32_t *lines)
{
    uint32_t passed = 0;
    for (at++; at < end; at++) {
        if (*at == '"' && at + 1 < end && at[1] == '"') at++;
        else if (*at == '"') {
            if (passed > 0 && at + 1 < end && at[1] != separator && at[1] != '\n') return NULL;
            *lines += passed;
            return at + 1;
        }
        passed += *at == '\n';
        text_append_bytes(cell, at, 1);
    }
    return NULL;
}

static const char *read_cell(CsvTable *cells, const char *at, const char *end, CsvRow *row,
                             uint32_t *line)
{
    Text cell = {0};
    const char *start = at;
    uint32_t size;
    while (at < end && *at != cells->separator && (size = blank_size(at, end)) > 0) at += size;
    if (end - at > 1 && at[0] == '=' && at[1] == '"')
        at++; /* ="3-12" keeps Excel from making a date */
    if (at < end && *at == '"') {
        const char *after = read_quoted(at, end, cells->separator, &cell, line);
        if (!after) {
            row->has_open_quote = true;
            text_clear(&cell);
        }
        start = after ? after : at;
    }
    for (at = start; at < end && *at != '\n' && *at != cells->separator;) at++;
    if (at > start) text_append_bytes(&cell, start, (uint32_t)(at - start));
    trim(&cell);
    array_push(NULL, &cells->cells, cell);
    row->count++;
    return at;
}

static void read_rows(CsvTable *cells, const char *at, const char *end, uint32_t line,
                      uint32_t most)
{
    while (at < end && !cells->is_too_large) {
        CsvRow row = {.line = line, .first = cells->cells.count};
        for (;; at++) {
            at = read_cell(cells, at, end, &row, &line);
            if (cells->cells.items[cells->cells.count - 1].size > 0) row.used = row.count;
            cells->is_too_large = cells->cells.count > CSV_CELLS_MAX;
            if (at == end || *at == '\n' || cells->is_too_large) break;
        }
        if (row.used > 0 || cells->is_too_large) array_push(NULL, &cells->rows, row);
        else {
            while (cells->cells.count > row.first)
                text_deinit(&cells->cells.items[--cells->cells.count]);
        }
        cells->is_too_large |= cells->rows.count == most;
        if (at < end) at++;
        line++;
    }
}

/* --- the separator --- */

/* The largest number of rows that this separator splits into equally many cells. */
static uint32_t count_alike(const char *at, const char *end, char separator)
{
    CsvTable sample = {.separator = separator};
    uint32_t best = 0;
    read_rows(&sample, at, end, 1, SAMPLE_ROWS);
    for (uint32_t i = 0; i < sample.rows.count; i++) {
        uint32_t alike = 0, width = sample.rows.items[i].count;
        for (uint32_t k = 0; k < sample.rows.count; k++)
            alike += width > 1 && sample.rows.items[k].count == width;
        if (alike > best) best = alike;
    }
    csv_deinit(&sample);
    return best;
}

/* A comma loses a tie: names and numbers contain commas. */
static char find_separator(const char *at, const char *end)
{
    char found = ',';
    uint32_t best = 0;
    for (const char *separator = "\t;,|"; *separator; separator++) {
        uint32_t alike = count_alike(at, end, *separator);
        if (alike > best) best = alike, found = *separator;
    }
    return found;
}

/* Excel's first line "sep=;", also in quotes or padded to the table's width. Returns its size; 0 if there is none. */
static size_t read_separator_line(const char *at, const char *end, char *separator)
{
    const char *start = at;
    if (at < end && *at == '"') at++;
    if (end - at < 5 || memcmp(at, "sep=", 4) != 0 || at[4] == '\n') return 0;
    char named = at[4];
    for (at += 5; at < end && *at != '\n'; at++) {
        if (*at != named && *at != '"' && *at != ' ') return 0;
    }
    *separator = named;
    return (size_t)(at - start);
}

static void read_table(CsvTable *cells, const char *at, const char *end)
{
    *cells = (CsvTable){0};
    at += read_separator_line(at, end, &cells->separator);
    if (cells->separator == '\0') cells->separator = find_separator(at, end);
    read_rows(cells, at, end, 1, CSV_ROWS_MAX + 1);
}

/* A spreadsheet that expects another separator opens each line as one cell, and saves it so. */
static void unwrap(CsvTable *cells)
{
    Text inner = {0};
    uint32_t line = 1;
    for (uint32_t i = 0; i < cells->rows.count; i++) {
        if (cells->rows.items[i].used > 1) return;
    }
    for (uint32_t i = 0; i < cells->rows.count; i++) {
        for (; line < cells->rows.items[i].line; line++) text_append(&inner, "\n");
        for (const char *at = csv_at(cells, i, 0); *at; at++) line += *at == '\n';
        text_append(&inner, "%s", csv_at(cells, i, 0));
    }
    const char *start = text_chars(&inner), *end = start + inner.size;
    if (count_alike(start, end, find_separator(start, end)) > 0) {
        csv_deinit(cells);
        read_table(cells, start, end);
    }
    text_deinit(&inner);
}

void csv_read(CsvTable *cells, const char *chars, uint32_t size)
{
    read_table(cells, chars, chars + size);
    if (!cells->is_too_large) unwrap(cells);
}

void csv_copy(CsvTable *copy, const CsvTable *cells)
{
    *copy = (CsvTable){.separator = cells->separator, .is_too_large = cells->is_too_large};
    for (uint32_t i = 0; i < cells->rows.count; i++)
        array_push(NULL, &copy->rows, cells->rows.items[i]);
    for (uint32_t i = 0; i < cells->cells.count; i++) {
        Text cell = {0};
        const Text *source = &cells->cells.items[i];
        if (source->size > 0) text_append_bytes(&cell, source->chars, source->size);
        array_push(NULL, &copy->cells, cell);
    }
}

/* Moves its cells to the end of the table, unless they are there. */
static void widen_row(CsvTable *cells, CsvRow *row, uint32_t count)
{
    if (row->first + row->count < cells->cells.count) {
        for (uint32_t i = row->first; i < row->first + row->count; i++) {
            Text cell = cells->cells.items[i];
            cells->cells.items[i] = (Text){0};
            array_push(NULL, &cells->cells, cell);
        }
        row->first = cells->cells.count - row->count;
    }
    for (; row->count < count; row->count++) array_push(NULL, &cells->cells, (Text){0});
}

void csv_set(CsvTable *cells, uint32_t row, uint32_t column, const char *text)
{
    CsvRow *found = &cells->rows.items[row];
    if (column >= found->count) widen_row(cells, found, column + 1);
    Text *cell = &cells->cells.items[found->first + column];
    text_clear(cell);
    text_append(cell, "%s", text);
}

void csv_deinit(CsvTable *cells)
{
    for (uint32_t i = 0; i < cells->cells.count; i++) text_deinit(&cells->cells.items[i]);
    array_deinit(NULL, &cells->cells);
    array_deinit(NULL, &cells->rows);
}

const char *csv_at(const CsvTable *cells, uint32_t row, uint32_t column)
{
    const CsvRow *found = &cells->rows.items[row];
    return column < found->count ? text_chars(&cells->cells.items[found->first + column]) : "";
}

void csv_append_verbatim(Text *out, const char *text)
{
    const char *quote = strpbrk(text, "\"',;\t\n") ? "\"" : "";
    text_append(out, "%s", quote);
    for (; *text; text++) text_append(out, "%s%c", *text == '"' ? "\"" : "", *text);
    text_append(out, "%s", quote);
}
