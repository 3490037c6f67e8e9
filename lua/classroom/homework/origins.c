/* origins.c -- reports work that was copied or reset (homework.h). Neither changes a grade.
 *
 * Honest students often give equal answers, so only the random identifiers of the records are compared. */
#include "lua/classroom/homework/homework.h"

#include <string.h>

/* Returns whether the records have an identifier in common. Either record may be NULL. */
static bool shares_id(const WorkRecord *a, const WorkRecord *b)
{
    for (uint32_t i = 0; a && b && i < a->ids.count; i++) {
        for (uint32_t k = 0; k < b->ids.count; k++) {
            if (a->ids.items[i] == b->ids.items[k]) return true;
        }
    }
    return false;
}

/* One student's conflicting files get a row each. */
static bool is_same_student(const Student *a, const Student *b)
{
    return strcmp(a->account, b->account) == 0 &&
           (a->account[0] || strcmp(text_chars(&a->key), text_chars(&b->key)) == 0);
}

/* Both students may be innocent, so only the teacher gets this note. */
static void note_copy(Student *student, const Student *other)
{
    Text line = {0};
    for (uint32_t i = 0; i < student->work.count; i++) {
        const WorkRecord *record = student->work.items[i].record;
        if (!shares_id(record, other->work.items[i].record)) continue;
        if (line.size > 0) text_append(&line, ", ");
        else
            text_append(&line, "shares saved work with %s, so one may have copied: ",
                        text_chars(&other->paper.student));
        text_append(&line, "%s", text_chars(&record->scenario));
    }
    if (line.size > 0) homework_note_privately(student, text_chars(&line));
    text_deinit(&line);
}

static void note_resets(Student *student)
{
    for (uint32_t i = 0; i < student->work.count; i++) {
        const WorkRecord *record = student->work.items[i].record;
        if (record && record->resets > 0)
            homework_note(student, "", "earlier work on %s was reset %u time%s",
                          text_chars(&record->scenario), record->resets,
                          record->resets == 1 ? "" : "s");
    }
}

void homework_note_origins(Homework *homework)
{
    Student *students = homework->students.items;
    for (uint32_t i = 0; i < homework->students.count; i++) {
        note_resets(&students[i]);
        for (uint32_t k = 0; k < homework->students.count; k++) {
            if (!is_same_student(&students[i], &students[k])) note_copy(&students[i], &students[k]);
        }
    }
}
