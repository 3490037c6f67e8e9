/* table.h -- This widget draws a monospaced table with a header row, for CLUSTER NODES, lists of messages and the like.
 *
 * The caller owns the texts of the cells. A column has a fixed width, or shares the remaining width. A text that does
 * not fit ends in an ellipsis. */
#ifndef UI_TABLE_H
#define UI_TABLE_H

#include "viz/ui/ui.h"

#define TABLE_COLUMNS_MAX 16u

typedef struct TableColumn {
    const char *title; /* if this is NULL in all columns, the table has no header row */
    float width;       /* px, including the gap; 0 to share what the fixed-width columns leave */
    TextAlign align;
    bool is_strong; /* drawn in Theme.text instead of the dimmer Theme.text2 */
} TableColumn;

typedef enum TableTone { TABLE_PLAIN, TABLE_DANGER, TABLE_FAINT } TableTone;

typedef struct TableCell {
    const char *chars; /* the cell's text; NULL for an empty cell */
    TableTone tone;
} TableCell;

typedef struct Table {
    const TableColumn *columns;
    uint32_t column_count;
    const TableCell *cells; /* row_count x column_count */
    uint32_t row_count;
    uint32_t first_row; /* the first visible row, for scrolling */
    int64_t chosen_row; /* the highlighted row, or -1 */
    uint32_t action;    /* the action of a click, with the row as its argument; HIT_NONE for none */
} Table;

/* The most rows in a TableTexts, a buffer for cell texts that are formatted anew for each frame. */
#define TABLE_TEXTS_ROWS    64u
#define TABLE_TEXTS_COLUMNS 7u
typedef struct TableTexts {
    uint32_t columns, rows; /* `rows` counts the completed rows */
    char chars[TABLE_TEXTS_ROWS * TABLE_TEXTS_COLUMNS][80];
    TableCell cells[TABLE_TEXTS_ROWS * TABLE_TEXTS_COLUMNS];
} TableTexts;

/* Sets a cell of the row that is being filled, which has the index texts->rows. */
void table_fill(TableTexts *texts, uint32_t column, TableTone tone, const char *chars);

/* Draws as many rows as fit; returns the y below the last one. Columns start at rect.x. */
float table_draw(const Ui *ui, Rect rect, const Table *table);
/* Returns how many rows fit below the header row. */
uint32_t table_rows_visible(const Ui *ui, Rect rect, const Table *table);

#endif
