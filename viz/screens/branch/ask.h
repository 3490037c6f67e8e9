/* ask.h -- An Ask is a modal dialog: a question with answers that the user selects by number, arrow key or mouse. An
 * answer may lead to a line of text input. */
#ifndef BRANCH_ASK_H
#define BRANCH_ASK_H

#include "viz/screens/surface/surface.h"
#include "viz/ui/edit.h"

#define ASK_ROWS 9U

typedef struct AskRow {
    char words[80];
    char about[96]; /* an explanation of the answer, or "" */
} AskRow;

typedef struct Ask {
    char title[96];
    AskRow rows[ASK_ROWS];
    uint32_t count, chosen;
    bool is_typing; /* the dialog shows a text field instead of the list of answers */
    EditLine line;
    char wrong[200]; /* why the last answer was rejected, or "" */
} Ask;

/* Adds an answer with a printf-style text. */
AskRow *ask_add(Ask *ask, const char *format, ...) __attribute__((format(printf, 2, 3)));
void ask_step(Ask *ask, int direction);
/* Draws the dialog in the centre of `grid`. A click on an answer has `action`, with its number from 1. */
void ask_draw(Surface *surface, const Ask *ask, Rect grid, uint32_t action);

#endif
