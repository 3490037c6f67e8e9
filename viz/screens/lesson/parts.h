/* parts.h -- These functions draw the parts of the lesson screen. Each draws into the page of its
 * surface, in px of a fixed 1280 x 720 grid that is later scaled to the window. */
#ifndef LESSON_PARTS_H
#define LESSON_PARTS_H

#include "viz/screens/lesson/screen.h"
#include "viz/scene/actions.h"

#define SKIP_LABEL "Skip the question"

/* Draws the buttons Back and Next. Next is highlighted if `is_done`, that is, once the beat has finished. */
void navigation_buttons_draw(LessonScreen *screen, bool is_done);
void motion_button_draw(LessonScreen *screen, Point center);

/* Adds a Back button to `content`, and a Next button with the label `next` unless that is NULL. */
void content_add_navigation(const LessonScreen *screen, Content *content, const char *next,
                            bool is_done);

void header_draw(LessonScreen *screen);
void header_draw_lab(LessonScreen *screen, const char *clock, bool has_details);
void header_content(LessonScreen *screen, Content *content);

/* Draws a question with its choices and, once answered, its result. Returns the y of the top of the text. */
float prediction_draw(LessonScreen *screen, const Beat *beat, bool has_motion_ended);
void prediction_content(LessonScreen *screen, const Beat *beat, bool has_motion_ended,
                        Content *content);

/* The labels on the screen of a learner's task. */
#define TURN_WORKING_TEXT "Simulating\xe2\x80\xa6"
#define TURN_SOLVE_LABEL  "Show me"
#define TURN_ANSWER_LABEL "Show the answer"
#define TURN_CHECK_LABEL  "Check"
#define TURN_RUN_LABEL    "Run"
#define TURN_RETRY_LABEL  "Try again"
#define TURN_CHANGE_LABEL "Change"
#define TURN_PLAY_LABEL   "Play it"

typedef struct TryVerdict {
    TraceText text;
    bool has_won;
} TryVerdict;

bool turn_has_card(LessonScreen *screen);
bool turn_is_done(LessonScreen *screen);
/* Whether a knob offers to repeat its try, so that the learner can keep the value and change the forecast. */
bool turn_can_repeat(LessonScreen *screen);
/* Appends the question with index `card` of an exercise, after its number: "2 of 5: ...". */
void turn_append_case(const Turn *turn, uint32_t card, Text *out);
Rect turn_figure_area(LessonScreen *screen);
float turn_draw(LessonScreen *screen); /* draws the learner's task; returns the y of its text */
bool turn_is_playing(LessonScreen *screen);
FigureText moves_instruction(const Turn *turn); /* such as "Pick up to 3 moves, in order" */
/* Returns the caption of the part of the learner's try that is playing; empty if there is none. */
TraceText turn_caption(LessonScreen *screen);
/* Gets the verdict of a try. Returns false unless the try has been played to its end. */
bool turn_verdict(LessonScreen *screen, TryVerdict *verdict);
void turn_button(LessonScreen *screen, Rect rect, ButtonKind kind, const char *label,
                 int64_t argument);

/* The functions from here on lay out a learner's task, either below the figure (controls_*) or in a panel beside it. */
bool controls_fit_cases(LessonScreen *screen); /* each question of the exercise fits on one row */
bool controls_fit_moves(LessonScreen *screen); /* all moves of the challenge fit on one row */
Rect controls_figure_area(LessonScreen *screen);
Rect controls_curve_area(LessonScreen *screen); /* the area of a knob's chart and slider */
void slider_draw(LessonScreen *screen, Rect row);
void forecast_draw(LessonScreen *screen, Rect rect, uint32_t index);
float controls_draw(LessonScreen *screen);
void controls_result(LessonScreen *screen, Text *out);
void move_draw(LessonScreen *screen, Rect rect, uint32_t index);
void challenge_card_draw(LessonScreen *screen);
void exercise_card_draw(LessonScreen *screen);
void exercise_card_result(LessonScreen *screen, Text *out);

/* Returns true if a chart of the results of a knob's tries replaces the figure. It does not while a try is playing. */
bool curve_is_shown(LessonScreen *screen);
void curve_draw(LessonScreen *screen); /* draws a knob's tries into screen->turn.curve */
void curve_slider_draw(LessonScreen *screen);

void turn_content(LessonScreen *screen, Content *content);

/* The end card is the closing page of a lesson, after its last beat. */
void end_card_draw(LessonScreen *screen);
void end_card_seek(LessonScreen *screen); /* moves the model to the end of the last beat */
void end_card_content(LessonScreen *screen, Content *content);

/* The height of the panel "Your work", which shows the learner's results. */
#define WORK_CARD_HEIGHT 200.0f

void work_card_draw(LessonScreen *screen, float top);
/* Draws a small button of the panel "Your work", ending at `right`, and returns the x of its left edge. */
float work_button_draw(LessonScreen *screen, Point right, const char *label, uint32_t command);
/* Draws a one-line message about the learner's answers or their storage. Returns false if there is no such message. */
bool work_notice_draw(LessonScreen *screen, Point left, float right);

#endif
