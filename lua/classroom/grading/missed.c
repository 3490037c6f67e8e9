/* missed.c -- see missed.h. */
#include "lua/classroom/grading/missed.h"

#include "sim/base/text/quote.h"

#include <stdlib.h>
#include <string.h>

#define ANSWER_HEADING "most common wrong answer"

typedef ARRAY_OF(const char *) WrongAnswers;

static int compare_answers(const void *a, const void *b)
{
    return strcmp(*(const char *const *)a, *(const char *const *)b);
}

static void find_most_common(WrongAnswers *answers, MissedQuestion *entry)
{
    if (answers->count == 0) return;
    qsort((void *)answers->items, answers->count, ARRAY_ITEM_SIZE(answers), compare_answers);
    for (uint32_t i = 0, first = 0; i < answers->count; i++) {
        if (strcmp(answers->items[i], answers->items[first]) != 0) first = i;
        if (i - first < entry->answer_count) continue;
        entry->answer = answers->items[i];
        entry->answer_count = i - first + 1;
    }
}

/* Returns a student's grade for question number `mark`; NULL if it is ungraded, undecided or worth no points. */
static const QuestionGrade *graded_mark(const GradeReport *paper, uint32_t mark)
{
    if (paper->is_ungraded || mark >= paper->marks.count || paper->marks.items[mark].is_open)
        return NULL;
    return paper->marks.items[mark].most > 0 ? &paper->marks.items[mark] : NULL;
}

/* Returns the wrong answer to item `card` (0: the whole question); "" if there is no answer, NULL if it is correct. */
static const char *wrong_answer(const QuestionGrade *mark, uint32_t card)
{
    if (mark->points == mark->most) return NULL;
    if (card == 0) return text_chars(&mark->readable);
    if (card > mark->cards.count) return "";
    const CardMark *found = &mark->cards.items[card - 1];
    return found->is_right ? NULL : text_chars(&found->readable);
}

static void add_if_missed(MissedQuestions *list, const Gradebook *book, MissedQuestion entry)
{
    WrongAnswers answers = {0};
    for (uint32_t i = 0; i < book->papers.count; i++) {
        const QuestionGrade *mark = graded_mark(&book->papers.items[i], entry.mark);
        if (!mark) continue;
        const char *answer = wrong_answer(mark, entry.card);
        entry.graded++;
        entry.missed += answer != NULL;
        entry.blank += answer && !*answer && (mark->given.size == 0 || mark->cards.count > 0);
        if (answer && *answer) array_push(NULL, &answers, answer);
    }
    entry.unanswered = entry.missed - answers.count;
    find_most_common(&answers, &entry);
    if (entry.missed > 0) array_push(NULL, list, entry);
    array_deinit(NULL, &answers);
}

static void add_question(MissedQuestions *list, const Gradebook *book, uint32_t number)
{
    const QuestionGrade *fullest = NULL; /* the grade that lists the most exercise items */
    for (uint32_t i = 0; i < book->papers.count; i++) {
        const QuestionGrade *mark = graded_mark(&book->papers.items[i], number);
        if (mark && (!fullest || mark->cards.count > fullest->cards.count)) fullest = mark;
    }
    if (!fullest) return;
    const char *question = text_chars(&fullest->question);
    MissedQuestion entry = {.name = text_chars(&fullest->name),
                            .question = {question, (uint32_t)strcspn(question, "\n")},
                            .mark = number,
                            .card_text = "",
                            .answer = ""};
    if (fullest->cards.count == 0) add_if_missed(list, book, entry);
    for (uint32_t i = 0; i < fullest->cards.count; i++) {
        entry.card = i + 1;
        entry.card_text = text_chars(&fullest->cards.items[i].text);
        add_if_missed(list, book, entry);
    }
}

/* Sorts the most missed questions first; on a tie, the one whose most common wrong answer more students gave. */
static int compare_entries(const void *first, const void *second)
{
    const MissedQuestion *a = first, *b = second;
    if (a->missed != b->missed) return a->missed > b->missed ? -1 : 1;
    if (a->answer_count != b->answer_count) return a->answer_count > b->answer_count ? -1 : 1;
    if (a->mark != b->mark) return a->mark < b->mark ? -1 : 1;
    return (a->card > b->card) - (a->card < b->card);
}

MissedQuestions missed_find(const Gradebook *book)
{
    MissedQuestions list = {0};
    if (book->is_exam || book->papers.count == 0) return list;
    for (uint32_t i = 0; i < book->papers.items[0].marks.count; i++) add_question(&list, book, i);
    if (list.count > 0) qsort(list.items, list.count, sizeof(*list.items), compare_entries);
    return list;
}

void missed_append_text(Text *out, Slice text)
{
    for (uint32_t i = 0; i < text.size; i++) {
        if (text.chars[i] != '`') text_append_bytes(out, text.chars + i, 1);
    }
}

/* --- the table --- */

static void append_cell(Text *table, Slice cell, char end)
{
    Text shown = {0};
    missed_append_text(&shown, cell);
    quote_csv(table, (Slice){text_chars(&shown), shown.size});
    text_append(table, "%c", end);
    text_deinit(&shown);
}

static void append_row(Text *table, const MissedQuestion *entry, char separator)
{
    append_cell(table, slice_of(entry->name), separator);
    if (entry->card > 0) text_append(table, "%u", entry->card);
    text_append(table, "%c%u%c%u%c%u%c", separator, entry->missed, separator, entry->graded,
                separator, entry->unanswered, separator);
    append_cell(table, slice_of(entry->answer), separator);
    text_append(table, "%u%c", entry->answer_count, separator);
    append_cell(table, entry->question, separator);
    append_cell(table, slice_of(entry->card_text), '\n');
}

void missed_table(const MissedQuestions *list, const Gradebook *book, Text *out)
{
    static const char *const headings[] = {
        "question",        "card",         "missed by", "of",
        "no valid answer", ANSWER_HEADING, "given by",  "question text"};
    Text table = {0};
    char separator = gradebook_separator(book);
    for (size_t i = 0; i < ARRAY_LENGTH(headings); i++)
        append_cell(&table, slice_of(headings[i]), separator);
    text_append(&table, "card text\n");
    for (uint32_t i = 0; i < list->count; i++) append_row(&table, &list->items[i], separator);
    gradebook_encode(&table, out);
    text_deinit(&table);
}

bool missed_is_table(const char *head)
{
    const char *heading = strstr(head, ANSWER_HEADING);
    return heading && heading < head + strcspn(head, "\n");
}
