/* columns_shuffled.c -- Moodle tables whose rows have their questions in different orders (columns.h).
 *
 * Each row has the text of a question in "Question 2", and its answer in "Response 2". All rows are brought into the
 * order of one of them. */
#include "lua/classroom/grading/columns.h"

#include "lua/classroom/grading/words.h"
#include "sim/base/hash/hash.h"

#include <string.h>

typedef struct Pair {
    uint32_t text_column, response_column;
    /* The question that this pair of columns holds in all rows after reordering. */
    const char *text;
    uint64_t letters; /* a hash of the question's text that ignores the order of its characters */
    const char *response; /* the current row's answer to this question; NULL until it is found */
    bool is_placed;       /* the present row's answer in these columns is assigned to a question */
} Pair;

typedef struct Ordering {
    AnswerColumns *sheet;
    const CsvTable *cells; /* the table before it was reordered */
    const Questions *questions;
    ARRAY_OF(Pair) pairs;
    uint32_t reference; /* the row whose question order the others get: the first of the fullest */
    uint32_t unsure_line; /* a line in which a question was matched by position only; or 0 */
} Ordering;

uint32_t columns_question_column(const AnswerColumns *sheet, uint32_t response)
{
    const Column *columns = sheet->columns.items;
    if (columns[response].role != ROLE_RESPONSE) return COLUMN_NONE;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        if (columns[i].role == ROLE_QUESTION && columns[i].number == columns[response].number)
            return i;
    }
    return COLUMN_NONE;
}

/* Hashes a question's characters regardless of their order: its text ends with the choices, which may be shuffled. */
static uint64_t hash_letters(const char *text)
{
    uint64_t sum = 0;
    for (; *text; text++) {
        if ((unsigned char)*text > ' ') sum += hash_u64(HASH_START, (unsigned char)*text);
    }
    return sum;
}

static void find_pairs(Ordering *ordering)
{
    const AnswerColumns *sheet = ordering->sheet;
    for (uint32_t i = 0; i < sheet->columns.count; i++) {
        Pair pair = {.text_column = columns_question_column(sheet, i), .response_column = i};
        if (pair.text_column != COLUMN_NONE) array_push(NULL, &ordering->pairs, pair);
    }
    ordering->reference = sheet->students.items[0];
    for (uint32_t i = 0, most = 0; i < sheet->students.count && most < ordering->pairs.count; i++) {
        uint32_t row = sheet->students.items[i], filled = 0;
        for (uint32_t k = 0; k < ordering->pairs.count; k++)
            filled += !columns_is_blank(
                csv_at(ordering->cells, row, ordering->pairs.items[k].text_column));
        if (filled > most) most = filled, ordering->reference = row;
    }
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        Pair *pair = &ordering->pairs.items[i];
        pair->text = csv_at(ordering->cells, ordering->reference, pair->text_column);
        pair->letters = hash_letters(pair->text);
    }
}

/* Finds the columns into which a student's answer to the question `text` belongs: still unfilled ones whose question
 * has the same characters, in any order. Of several, it takes the one with the longest common prefix. */
static Pair *find_by_letters(Ordering *ordering, Pair *own, const char *text)
{
    Pair *found = NULL;
    size_t longest = 0;
    uint64_t letters = hash_letters(text);
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        Pair *pair = &ordering->pairs.items[i];
        if (pair->response || pair->letters != letters) continue;
        size_t same = 0;
        while (text[same] && text[same] == pair->text[same]) same++;
        if (!found || same > longest || (same == longest && pair == own))
            found = pair, longest = same;
    }
    return found;
}

/* Finds the columns into which a student's answer to the question `text` belongs, if the teacher reworded it during the
 * quiz: still unfilled ones whose wording matches the same question of the scenario. */
static Pair *find_by_question(Ordering *ordering, Pair *own, const char *text)
{
    const AnswerColumns *sheet = ordering->sheet;
    uint32_t question = columns_find_question(sheet, ordering->questions, text);
    (void)own;
    if (question == QUESTION_NONE) return NULL;
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        Pair *pair = &ordering->pairs.items[i];
        if (!pair->response &&
            columns_find_question(sheet, ordering->questions, pair->text) == question)
            return pair;
    }
    return NULL;
}

/* The last resort for reordering a student's answers: one stays in its columns (`own`) if its question `text`, or the
 * question expected there, matches none of the scenario, as happens with a translation. */
static Pair *find_by_position(Ordering *ordering, Pair *own, const char *text)
{
    bool is_unknown =
        columns_find_question(ordering->sheet, ordering->questions, text) == QUESTION_NONE ||
        columns_find_question(ordering->sheet, ordering->questions, own->text) == QUESTION_NONE;
    return is_unknown && !own->response ? own : NULL;
}

/* One pass of reordering a student's row: `find` gives the columns of the question for each answer that earlier passes
 * could not assign. Returns whether it assigned any. */
static bool place_responses(Ordering *ordering, uint32_t row,
                            Pair *(*find)(Ordering *, Pair *, const char *))
{
    bool has_placed = false;
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        Pair *own = &ordering->pairs.items[i];
        if (own->is_placed) continue;
        Pair *target = find(ordering, own, csv_at(ordering->cells, row, own->text_column));
        if (!target) continue;
        target->response = csv_at(ordering->cells, row, own->response_column);
        own->is_placed = has_placed = true;
        ordering->sheet->is_shuffled |= target != own;
    }
    return has_placed;
}

static bool order_row(Ordering *ordering, uint32_t row, Error *err)
{
    const CsvTable *cells = ordering->cells;
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        Pair *pair = &ordering->pairs.items[i];
        pair->response = NULL;
        pair->is_placed = columns_is_blank(csv_at(cells, row, pair->text_column)) &&
                          columns_is_blank(csv_at(cells, row, pair->response_column));
    }
    place_responses(ordering, row, find_by_letters);
    place_responses(ordering, row, find_by_question);
    if (place_responses(ordering, row, find_by_position))
        ordering->unsure_line = cells->rows.items[row].line;
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        const Pair *pair = &ordering->pairs.items[i];
        if (!pair->is_placed)
            return error_set(err,
                             "%u: line %u lacks the question \"%.80s\"; students with different "
                             "questions need separate tables",
                             cells->rows.items[row].line,
                             cells->rows.items[ordering->reference].line,
                             csv_at(cells, row, pair->text_column));
        columns_set_cell(ordering->sheet, row, pair->text_column, pair->text);
        columns_set_cell(ordering->sheet, row, pair->response_column,
                         pair->response ? pair->response : "");
    }
    return true;
}

static bool check_unambiguous(const Ordering *ordering, Error *err)
{
    if (ordering->unsure_line > 0)
        return error_set(err,
                         "%u: the questions are shuffled, and their texts differ from those in "
                         "line %u; make them equal",
                         ordering->unsure_line,
                         ordering->cells->rows.items[ordering->reference].line);
    for (uint32_t i = 0; i < ordering->pairs.count; i++) {
        const char *text = ordering->pairs.items[i].text;
        for (uint32_t k = 0; k < i && !columns_is_blank(text); k++) {
            if (words_same(text, ordering->pairs.items[k].text))
                return error_set(err,
                                 "%u: the questions are shuffled, and two have the text \"%.80s\"; "
                                 "replace each with the name of its question",
                                 ordering->cells->rows.items[ordering->reference].line, text);
        }
    }
    return true;
}

bool columns_unshuffle(AnswerColumns *sheet, const Questions *questions, Error *err)
{
    Ordering ordering = {.sheet = sheet, .cells = sheet->cells, .questions = questions};
    bool ok = true;
    find_pairs(&ordering);
    for (uint32_t i = 0; ok && i < sheet->students.count; i++)
        ok = order_row(&ordering, sheet->students.items[i], err);
    if (ok && sheet->is_shuffled) {
        ok = check_unambiguous(&ordering, err);
        error_set(columns_add_remark(sheet, false),
                  "the questions are shuffled; all rows are read in the order of line %u",
                  ordering.cells->rows.items[ordering.reference].line);
    }
    array_deinit(NULL, &ordering.pairs);
    return ok;
}
