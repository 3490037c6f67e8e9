/* score.c -- see score.h. */
#include "lua/classroom/work/score.h"

bool work_answers(const WorkEntry *entry, const WorkQuestion *question)
{
    static const WorkEntryKind kinds[] = {[WORK_ASKS_PREDICTION] = WORK_PREDICTION,
                                          [WORK_ASKS_TRY] = WORK_TRY,
                                          [WORK_ASKS_EXERCISE] = WORK_ANSWER,
                                          [WORK_ASKS_CARD] = WORK_CARD,
                                          [WORK_ASKS_GOAL] = WORK_GOAL};
    return entry->kind == kinds[question->kind] && entry->number == question->number &&
           entry->part == question->part;
}

static bool reveals(const WorkEntry *entry, const WorkQuestion *question)
{
    if (question->kind == WORK_ASKS_PREDICTION) return entry->kind == WORK_OUTCOME;
    return question->kind != WORK_ASKS_GOAL && entry->kind == WORK_SOLUTION &&
           (entry->part == 0 || entry->part == question->part);
}

static uint32_t points_of(const WorkEntry *entry, const WorkQuestion *question)
{
    if (question->kind == WORK_ASKS_PREDICTION || question->kind == WORK_ASKS_CARD)
        return entry->choice == question->answer ? question->maximum : 0;
    return entry->points < question->maximum ? entry->points : question->maximum;
}

WorkMark work_mark(const WorkRecord *record, const WorkQuestion *question)
{
    WorkMark mark = {0};
    bool is_solved = false;
    for (uint32_t i = 0; i < record->entries.count; i++) {
        const WorkEntry *entry = &record->entries.items[i];
        if (entry->number != question->number) continue;
        mark.saw_solution |= reveals(entry, question);
        mark.hints += entry->kind == WORK_HINT && question->kind != WORK_ASKS_PREDICTION;
        if (!work_answers(entry, question)) continue;
        if (!mark.first) mark.first = entry;
        if (mark.saw_solution || is_solved) continue;
        uint32_t points = points_of(entry, question);
        if (mark.tries++ == 0 || question->kind == WORK_ASKS_TRY) mark.points = points;
        is_solved = points == question->maximum;
    }
    if (mark.tries == 0) mark.state = mark.first ? WORK_LATE : WORK_OPEN;
    else mark.state = mark.points == question->maximum ? WORK_RIGHT : WORK_WRONG;
    return mark;
}

WorkSummary work_score(const WorkRecord *record, const WorkQuestions *questions)
{
    WorkSummary summary = {.is_done = true, .questions = questions->hash};
    for (uint32_t i = 0; i < questions->list.count; i++) {
        WorkMark mark = work_mark(record, &questions->list.items[i]);
        summary.points += mark.points;
        summary.maximum += questions->list.items[i].maximum;
        summary.is_done &= mark.state != WORK_OPEN;
    }
    return summary;
}
