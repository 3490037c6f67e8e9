/* card.h -- the inside of the card, for its tests. */
#ifndef PANELS_CARD_CARD_H
#define PANELS_CARD_CARD_H

#include "viz/scene/panel.h"

#define CHOICES_MAX      5u
#define CHOICE_SIZE      240u
#define ACTION_CHOICE    2u
#define ACTION_PROCEDURE 3u
#define WORDS_STAY       ((SimSpan)5 * SIM_SEC) /* those of a step, after the next one has begun */
#define QUESTION_FROM    0.45f /* of the full card's width, while there is a question */

typedef struct CardQuestion {
    char words[400];
    char choices[CHOICES_MAX][CHOICE_SIZE];
    uint32_t count;
    uint64_t since; /* record that asked it or, later, told its answer */
    int answer;     /* 1..; 0: none of them came true */
    bool is_open;   /* waits for the person */
    bool is_told;   /* the script has shown what happened */
} CardQuestion;

/* question.c: the question that belongs on the card now; false when there is none. */
bool card_question(const Model *model, const UiState *ui, CardQuestion *question);
void question_draw(const Ui *draw, const CardQuestion *question, const UiState *ui,
                   const Layout *layout);

void scene_card(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics);
/* UiState.card_more, for the question that is on the card now. */
float scene_card_more(const Model *model, const UiState *ui);
/* The choice of the open question under a point: 1.., 0 for none. */
int scene_choice_at(const Model *model, const UiState *ui, const Layout *layout, Point at);

/* The button of an operation in steps under a point: 1.., 0 for none. */
int scene_procedure_at(const Model *model, const UiState *ui, const Layout *layout, Point at);

#endif
