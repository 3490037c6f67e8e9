/* origins.c -- reports work that was copied or reset (homework.h). Neither changes a grade.
 *
 * Honest students often give equal answers, so only the random identifiers of the records are compared. */
#include "lua/classroom/homework/homework.h"

#include <inttypes.h>
#include <string.h>

/* Returns an identifier that both records have, or 0. Either record may be NULL. */
static uint64_t shared_id(const WorkRecord *a, const WorkRecord *b)
{
    for (uint32_t i = 0; a && b && i < a->ids.count; i++) {
        for (uint32_t k = 0; k < b->ids.count; k++) {
            if (a->ids.items[i] == b->ids.items[k]) return a->ids.items[i];
        }
    }
    return 0;
}

/* One student's conflicting files get a row each. */
static bool is_same_student(const Student *a, const Student *b)
{
    return strcmp(a->account, b->account) == 0 &&
           (a->account[0] || strcmp(text_chars(&a->key), text_chars(&b->key)) == 0);
}

/* The note is also in the student's feedback, so it has the identifier, and only the teacher gets the other name. */
static void note_copy(Student *student, const Student *other)
{
    Text names = {0};
    uint64_t first = 0;
    for (uint32_t i = 0; i < student->work.count; i++) {
        const WorkRecord *record = student->work.items[i].record;
        uint64_t id = shared_id(record, other->work.items[i].record);
        if (id == 0) continue;
        text_append(&names, "%s%s", first ? ", " : "", text_chars(&record->scenario));
        if (first == 0) first = id;
    }
    if (first)
        homework_note(student, text_chars(&other->paper.student),
                      "work %08" PRIx64 " is also in another student's file, so one is a copy: %s",
                      first >> 32, text_chars(&names));
    text_deinit(&names);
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
