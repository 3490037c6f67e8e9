/* work_card.h -- A WorkCard holds the contents of "Your work" on the end card of a lesson or lab: results, points and
 * the form for handing in. It has no layout, so that the window and the browser can share it. viz/app/learner.h fills
 * it. */
#ifndef LESSON_WORK_CARD_H
#define LESSON_WORK_CARD_H

#include "sim/base/text/text.h"
#include "viz/figures/diagram/diagram.h"
#include "viz/ui/edit.h"

#define CARD_ROWS_MAX  3U
#define CARD_MARKS_MAX 24U

#define CARD_TITLE     "Your work"
#define CARD_NAME_HINT "Your name or student number"
#define CARD_HAND_IN   "Hand in"
#define CARD_FINISH    "Finish"

/* The commands of the panel "Your work", passed as the argument of the action LESSON_WORK. */
typedef enum CardCommand {
    CARD_OPEN, /* shows the panel "Your work" before the lab has ended */
    CARD_CLOSE,
    CARD_FOCUS_NAME,
    CARD_SUBMIT, /* the button "Hand in" */
    CARD_START_AGAIN,
    CARD_FINISH_ROW /* plus a row's index: the action that opens the first unfinished task of that results row */
} CardCommand;

typedef enum CardMark { CARD_MARK_OPEN, CARD_MARK_RIGHT, CARD_MARK_WRONG } CardMark;

typedef struct CardRow {
    const char *label; /* the kind of task, such as "Predictions" */
    CardMark marks[CARD_MARKS_MAX];
    uint32_t mark_count;
    char status[48]; /* progress, such as "Won on try 2" or "2 cards left" */
    bool is_open;    /* work remains, so the status is bold and has a Finish button */
    uint32_t beat;   /* the beat that the row's Finish button opens */
} CardRow;

typedef struct HandInForm {
    EditLine name;
    bool has_focus;
    Text message; /* plain text below the button: what it does, where the file is, or the error */
    bool has_failed;
    bool is_for_one_scenario;
} HandInForm;

typedef struct WorkCard {
    CardRow rows[CARD_ROWS_MAX];
    uint32_t row_count;  /* 0 if the scenario has no tasks, so the panel is not shown */
    char points[40];     /* the score, such as "7 of 9 points" */
    const char *storage; /* where the work is kept: "saved in this browser", "not saved" */
    bool can_hand_in;    /* false if a trace file is shown instead of a scenario */
    HandInForm form;

    bool is_early;           /* the learner has opened this panel before the lab's end */
    const char *notice;      /* a message about the learner's work or its storage, or NULL */
    const char *again_label; /* the label of the button for starting again; NULL hides it */
} WorkCard;

void work_card_points(char *text, size_t size, uint32_t points, uint32_t maximum);

/* The geometry of the form for handing in work. In the macros, `at` is its top left corner. */
#define FORM_WIDTH      344.0F
#define FORM_FIELD(at)  ((Rect){(at).x, (at).y, FORM_WIDTH, 48})
#define FORM_BUTTON(at) ((Rect){(at).x, (at).y + 60, FORM_WIDTH, 52})

void hand_in_form_reset(HandInForm *form); /* restores the default message */
/* Draws the hand-in form. Returns true if its message is too long to go below the button, and was drawn in `wide`. */
bool hand_in_form_draw(Diagram *page, const HandInForm *form, Point at, Rect wide);

#endif
