/* csv.h -- This module reads a table as spreadsheets and quiz platforms export it: with commas, semicolons or tabs
 * between the cells, and with or without quotes.
 *
 * The text is UTF-8 with line feeds (lua/syntax/source_text.h makes it so). Lines without anything in them are left
 * out. */
#ifndef GRADING_CSV_H
#define GRADING_CSV_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"

#define CSV_ROWS_MAX  20000
#define CSV_CELLS_MAX 5000000

typedef struct CsvRow {
    uint32_t line;         /* the row's line number in the file, from 1 */
    uint32_t first, count; /* the row's range in CsvTable.cells */
    uint32_t used;         /* the number of cells up to the last one that is not empty */
    bool has_open_quote;   /* an unmatched quotation mark was read as ordinary text */
} CsvRow;

typedef struct CsvTable {
    ARRAY_OF(Text) cells; /* without the quotes, and without blanks around them */
    ARRAY_OF(CsvRow) rows;
    char separator;
    bool is_too_large; /* the table has too many rows or cells, so only its beginning was read */
} CsvTable;

void csv_read(CsvTable *cells, const char *chars, uint32_t size);
void csv_copy(CsvTable *copy, const CsvTable *cells);
void csv_deinit(CsvTable *cells);
/* Replaces a cell. A row that is too short is extended first. */
void csv_set(CsvTable *cells, uint32_t row, uint32_t column, const char *text);
/* Returns the text of a cell, or "" if the row has no such column. */
const char *csv_at(const CsvTable *cells, uint32_t row, uint32_t column);
/* Appends a cell as it is. Unlike quote_csv, it adds no apostrophe to what a spreadsheet would take for a formula. */
void csv_append_verbatim(Text *out, const char *text);

#endif
