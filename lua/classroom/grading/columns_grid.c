/* columns_grid.c -- reads Google Forms grids, which have a column "Question [card]" for each item of an exercise. */
#include "lua/classroom/grading/columns.h"

#include "lua/classroom/grading/cells.h"

#include <string.h>

/* Returns the only question that has an item (card) with this label, or QUESTION_NONE. */
static uint32_t question_with_card(const Questions *questions, const char *label)
{
    uint32_t found = QUESTION_NONE, count = 0;
    for (uint32_t i = 0; i < questions->count; i++) {
        if (cells_find_card(&questions->items[i], label) > 0) found = i, count++;
    }
    return count == 1 ? found : QUESTION_NONE;
}

/* Sets the column's question and item (card) from a heading "Question [item]". Both parts may contain brackets, so each
 * "[" is tried until the item is a known one. */
static void read_heading(const AnswerColumns *sheet, const Questions *questions,
                         const char *heading, Column *column)
{
    Text title = {0}, label = {0};
    for (const char *at = strchr(heading, '['); at && column->card == 0; at = strchr(at + 1, '[')) {
        text_clear(&title);
        text_clear(&label);
        text_append(&title, "%.*s", (int)(at - heading), heading);
        text_append(&label, "%.*s", (int)strlen(at) - 2, at + 1);
        uint32_t question = columns_find_question(sheet, questions, text_chars(&title));
        if (question == QUESTION_NONE && strcspn(text_chars(&label), " ") < label.size)
            question = question_with_card(questions, text_chars(&label));
        if (question == QUESTION_NONE || questions->items[question].most < 2) continue;
        column->card = cells_find_card(&questions->items[question], text_chars(&label));
        column->question = question;
        column->is_in_grid = true;
    }
    text_deinit(&title);
    text_deinit(&label);
}

static bool is_in_grid(const Column *column, uint32_t question)
{
    return column->is_in_grid && column->question == question;
}

/* Returns whether the question has one column for each item (card), and all recognised columns are in item order. */
static bool is_in_card_order(const AnswerColumns *sheet, uint32_t question, uint32_t card_count)
{
    uint32_t position = 0;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        if (!is_in_grid(column, question)) continue;
        position++;
        if (column->card != 0 && column->card != position) return false;
    }
    return position == card_count;
}

static uint32_t column_of_card(const AnswerColumns *sheet, uint32_t question, uint32_t card)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        const Column *column = &sheet->columns.items[i];
        if (is_in_grid(column, question) && column->card == card) return i;
    }
    return COLUMN_NONE;
}

static void accept_grid(AnswerColumns *sheet, uint32_t question, uint32_t card_count)
{
    bool is_ordered = is_in_card_order(sheet, question, card_count);
    for (uint32_t i = 0, position = 0; i < sheet->columns.count; i++) {
        Column *column = &sheet->columns.items[i];
        if (!is_in_grid(column, question)) continue;
        column->is_by_position = is_ordered && column->card == 0;
        if (is_ordered) column->card = ++position;
        column->is_in_grid = column->card > 0 && column_of_card(sheet, question, column->card) == i;
        if (column->is_in_grid) column->kind = COLUMN_ANSWER;
    }
}

void columns_match_grids(AnswerColumns *sheet, const Questions *questions)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        Column *column = &sheet->columns.items[i];
        const char *heading = columns_heading(sheet, i);
        size_t size = strlen(heading);
        if (column->kind == COLUMN_ABOUT && !column->is_companion && size > 0 &&
            size <= HEADING_SIZE_MAX && heading[size - 1] == ']')
            read_heading(sheet, questions, heading, column);
    }
    for (uint32_t i = 0; i < questions->count; i++) accept_grid(sheet, i, questions->items[i].most);
}

/* --- one answer from all columns --- */

typedef ARRAY_OF(uint32_t) CardColumns;

static void join_row(AnswerColumns *sheet, const CardColumns *columns, uint32_t row,
                     uint32_t target)
{
    Text answer = {0};
    for (uint32_t i = 0; i < columns->count; i++) {
        cells_append_card(&answer, csv_at(sheet->cells, row, columns->items[i]));
        if (columns->items[i] != COLUMN_NONE) columns_set_cell(sheet, row, columns->items[i], "");
    }
    if (cells_has_card(&answer)) columns_set_cell(sheet, row, target, text_chars(&answer));
    text_deinit(&answer);
}

static void join_grid(AnswerColumns *sheet, const Questions *questions, uint32_t first)
{
    CardColumns columns = {0};
    uint32_t question = sheet->columns.items[first].question;
    const char *name = text_chars(&questions->items[question].name);
    for (uint32_t card = 1; card <= questions->items[question].most; card++) {
        uint32_t column = column_of_card(sheet, question, card);
        array_push(NULL, &columns, column);
        if (column == COLUMN_NONE) {
            error_set(columns_add_remark(sheet, true),
                      "card %u of \"%s\" has no column, and scores 0; head its column \"%s [%u]\"",
                      card, name, name, card);
            continue;
        }
        if (sheet->columns.items[column].is_by_position)
            error_set(columns_add_remark(sheet, false),
                      "the column \"%.200s\" is graded as card %u of \"%s\"",
                      columns_heading(sheet, column), card, name);
        columns_set_cell(sheet, sheet->heading_row, column, name);
        sheet->columns.items[column].is_in_grid = false;
    }
    for (uint32_t i = 0; i < sheet->students.count; i++)
        join_row(sheet, &columns, sheet->students.items[i], first);
    array_deinit(NULL, &columns);
}

void columns_join_grids(AnswerColumns *sheet, const Questions *questions)
{
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (sheet->columns.items[i].is_in_grid) join_grid(sheet, questions, i);
    }
}
