/* learner_card.c -- This file turns the learner's results into the rows of a lesson's final summary (learner.h). */
#include "viz/app/learner_state.h"

#include <stdio.h>

#define TRY_MARKS_MAX 6U

typedef enum Group {
    GROUP_PREDICTIONS,
    GROUP_TURNS,
    GROUP_EXERCISES,
    GROUP_GOALS,
    GROUP_COUNT
} Group;

typedef struct Counts {
    uint32_t all, cards;
    uint32_t in_state[WORK_RIGHT + 1];
    WorkMark last;
    bool hides_tries;
} Counts;

static Group group_of(WorkQuestionKind kind)
{
    static const Group groups[] = {[WORK_ASKS_PREDICTION] = GROUP_PREDICTIONS,
                                   [WORK_ASKS_TRY] = GROUP_TURNS,
                                   [WORK_ASKS_EXERCISE] = GROUP_EXERCISES,
                                   [WORK_ASKS_CARD] = GROUP_EXERCISES,
                                   [WORK_ASKS_GOAL] = GROUP_GOALS};
    return groups[kind];
}

static void add_mark(CardRow *row, WorkState state)
{
    static const CardMark marks[] = {[WORK_OPEN] = CARD_MARK_OPEN,
                                     [WORK_LATE] = CARD_MARK_WRONG,
                                     [WORK_WRONG] = CARD_MARK_WRONG,
                                     [WORK_RIGHT] = CARD_MARK_RIGHT};
    if (row->mark_count < CARD_MARKS_MAX) row->marks[row->mark_count++] = marks[state];
}

/* Fills the summary row of a lesson that has only one task, with a right or wrong symbol for each recent try. */
static void describe_tries(CardRow *row, WorkMark mark)
{
    row->mark_count = 0;
    for (uint32_t i = 1; i < mark.tries && i < TRY_MARKS_MAX; i++) add_mark(row, WORK_WRONG);
    add_mark(row, mark.state);
    if (mark.state == WORK_RIGHT)
        snprintf(row->status, sizeof(row->status), "Won on try %u", mark.tries);
    else if (mark.state == WORK_OPEN && !mark.saw_solution)
        snprintf(row->status, sizeof(row->status), "Not tried");
    else
        snprintf(row->status, sizeof(row->status), "%s",
                 mark.saw_solution ? "Solution shown" : "Not won yet");
}

static void describe(CardRow *row, Group group, const Counts *counts)
{
    static const char *const nouns[GROUP_COUNT] = {"question", "turn", "question", "goal"};
    static const char *const results[GROUP_COUNT] = {"correct", "won", "correct", "met"};
    uint32_t open = counts->in_state[WORK_OPEN];
    uint32_t late = counts->in_state[WORK_LATE];
    if (group == GROUP_TURNS && counts->all == 1 && !counts->hides_tries)
        describe_tries(row, counts->last);
    else if (open > 0)
        snprintf(row->status, sizeof(row->status), "%u %s%s left", open,
                 counts->cards == counts->all ? "card" : nouns[group], open == 1 ? "" : "s");
    else if (late > 0)
        snprintf(row->status, sizeof(row->status), "%u after the answer was shown", late);
    else
        snprintf(row->status, sizeof(row->status), "%u of %u %s", counts->in_state[WORK_RIGHT],
                 counts->all, results[group]);
}

static uint32_t beat_of(const Beats *beats, const WorkQuestion *question)
{
    if (question->kind == WORK_ASKS_GOAL) return question->number - 1;
    for (uint32_t i = 0; i < beats->count; i++) {
        if (beats->items[i].question == question->seq || beats->items[i].begin.seq == question->seq)
            return i;
    }
    return 0;
}

static void add_row(App *app, Group group)
{
    static const char *const labels[GROUP_COUNT] = {"Predictions", "Your turn", "Exercise",
                                                    "Goals"};
    Learner *self = app->learner;
    CardRow row = {.label = labels[group]};
    Counts counts = {0};
    for (uint32_t i = 0; i < self->questions.list.count; i++) {
        const WorkQuestion *question = &self->questions.list.items[i];
        if (group_of(question->kind) != group) continue;
        counts.last = work_mark(&self->record, question);
        counts.hides_tries |= question->tries_each_keystroke;
        counts.all++;
        counts.cards += question->kind == WORK_ASKS_CARD;
        counts.in_state[counts.last.state]++;
        add_mark(&row, counts.last.state);
        if (counts.last.state != WORK_OPEN || row.is_open) continue;
        row.is_open = true;
        row.beat = beat_of(&app->lesson.screen.beats, question);
    }
    if (counts.all == 0 || self->card.row_count == CARD_ROWS_MAX) return;
    describe(&row, group, &counts);
    self->card.rows[self->card.row_count++] = row;
}

void learner_fill_card(App *app)
{
    Learner *self = app->learner;
    WorkCard *card = &self->card;
    WorkSummary score = work_score(&self->record, &self->questions);
    card->row_count = 0;
    for (Group group = 0; group < GROUP_COUNT; group++) add_row(app, group);
    work_card_points(card->points, sizeof(card->points), score.points, score.maximum);
    card->storage = self->store.save && !self->has_save_failed ? self->store.label : "not saved";
}
