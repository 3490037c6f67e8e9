/* card.h -- The card is the panel that shows the script's narration, its questions, and the plan of an operation. This
 * header declares its entry points, and what its files and tests share. */
#ifndef PANELS_CARD_CARD_H
#define PANELS_CARD_CARD_H

#include "viz/scene/panel.h"

#define CHOICES_MAX      5u
#define CHOICE_SIZE      240u
#define ACTION_CHOICE    2u
#define ACTION_PROCEDURE 3u
/* How long the narration of one step of the script stays on the card after the next step has begun. */
#define WORDS_STAY    ((SimSpan)5 * SIM_SEC)
#define QUESTION_FROM 0.45f /* where a question begins, as a share of the card's width */

typedef struct CardQuestion {
    char words[400];
    char choices[CHOICES_MAX][CHOICE_SIZE];
    uint32_t count;
    uint64_t since; /* the record that asked the question, or later revealed its answer */
    int answer;     /* the correct choice, counted from 1; 0 if no choice came true */
    bool is_open;   /* the question awaits the user's answer */
    bool is_told;   /* the answer has been revealed */
} CardQuestion;

/* Gets the question that the card should show now. Returns false if there is none (question.c). */
bool card_question(const Model *model, const UiState *ui, CardQuestion *question);
void question_draw(const Ui *draw, const CardQuestion *question, const UiState *ui,
                   const Layout *layout);

void scene_card(DrawList *list, const Model *model, const UiState *ui, const Layout *layout,
                const TextMetrics *metrics);
/* Returns the extra height that the narration card needs, in the small layout, for the choices of its question. */
float scene_card_more(const Model *model, const UiState *ui);
/* Returns which choice of the unanswered question is at the position `at`, counted from 1; 0 if there is none. */
int scene_choice_at(const Model *model, const UiState *ui, const Layout *layout, Point at);

/* Returns which button on the card of a multi-step operation is at the position `at`, from 1; 0 if there is none. */
int scene_procedure_at(const Model *model, const UiState *ui, const Layout *layout, Point at);

#endif
