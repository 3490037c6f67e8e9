/* columns_cells.c -- rewrites the cells of a class table, so that each holds a plain answer (columns.h). */
#include "lua/classroom/grading/columns.h"

#include "lua/classroom/grading/cells.h"

#include <string.h>

void columns_set_cell(AnswerColumns *sheet, uint32_t row, uint32_t column, const char *text)
{
    if (strcmp(csv_at(sheet->cells, row, column), text) == 0) return;
    if (!sheet->rewritten) {
        sheet->rewritten = mem_alloc(NULL, sizeof(*sheet->rewritten));
        csv_copy(sheet->rewritten, sheet->cells);
        sheet->cells = sheet->rewritten;
    }
    csv_set(sheet->rewritten, row, column, text);
}

bool columns_is_canvas(const AnswerColumns *sheet, uint32_t column)
{
    const char *heading = columns_heading(sheet, column),
               *points = columns_heading(sheet, column + 1);
    size_t digits = strspn(heading, "0123456789");
    return digits > 0 && heading[digits] == ':' && *points &&
           points[strspn(points, "0123456789.,")] == '\0';
}

/* Rewrites a comma-separated Canvas answer as a line for each item of the exercise. If it has too few, the teacher gets
 * a message instead, because Canvas omits an unanswered dropdown without showing which one. */
static void read_list(AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t row, uint32_t number,
                      Text *cell)
{
    Text cards = {0};
    const Question *question = &quiz->questions->items[number];
    uint32_t count = cells_read_list(text_chars(cell), question->most, &cards);
    if (count == question->most) {
        text_clear(cell);
        text_append(cell, "%s", text_chars(&cards));
    } else if (count > 1 && cells_has_card(&cards) &&
               quiz->fit(quiz->state, number, text_chars(&cards)) != FIT_MALFORMED) {
        ColumnRemark remark = {.line = sheet->cells->rows.items[row].line, .is_error = true};
        error_set(&remark.text,
                  "\"%s\" has %u of %u answers, and Canvas does not export which are missing; "
                  "insert - for each",
                  text_chars(&question->name), count, question->most);
        array_push(NULL, &sheet->remarks, remark);
    }
    text_deinit(&cards);
}

static void clean_cell(AnswerColumns *sheet, const ColumnQuiz *quiz, uint32_t row, uint32_t index)
{
    Text cell = {0};
    const Column *column = &sheet->columns.items[index];
    text_append(&cell, "%s", csv_at(sheet->cells, row, index));
    cells_strip_html(&cell);
    if (column->kind == COLUMN_ANSWER && quiz->questions->items[column->question].most > 1) {
        if (!cells_read_pairs(&cell, &quiz->questions->items[column->question]) &&
            columns_is_canvas(sheet, index))
            read_list(sheet, quiz, row, column->question, &cell);
        if (!cells_has_card(&cell)) text_clear(&cell);
    }
    cells_unescape_commas(&cell);
    /* A cell that is already correct is not rewritten, since it may only look like Canvas or Moodle notation. */
    const char *original = csv_at(sheet->cells, row, index);
    bool stays = strcmp(original, text_chars(&cell)) == 0 ||
                 (column->kind == COLUMN_ANSWER &&
                  quiz->fit(quiz->state, column->question, original) == FIT_RIGHT);
    if (!stays) columns_set_cell(sheet, row, index, text_chars(&cell));
    text_deinit(&cell);
}

void columns_clean_cells(AnswerColumns *sheet, const ColumnQuiz *quiz)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (sheet->columns.items[i].kind < COLUMN_ANSWER) continue;
        for (uint32_t k = 0; k < sheet->students.count; k++)
            clean_cell(sheet, quiz, sheet->students.items[k], i);
    }
}
