/* parts.h -- These functions draw the parts of the lesson screen; the live screen and the walkthrough reuse them. Each
 * draws into screen->page, in px of the grid. */
#ifndef LESSON_PARTS_H
#define LESSON_PARTS_H

#include "viz/screens/lesson/content.h"
#include "viz/scene/actions.h"

#define MARGIN        40.0f
#define CONTENT_WIDTH 1200.0f
#define BUTTON_HEIGHT 52.0f

/* text.c */
typedef struct Prose {
    float size, line; /* the font size and the line height */
    float width;
    FontFace face;
    Color color;
} Prose;

/* The prose functions measure and draw text with markup, in which the names of nodes become glyphs. */
uint32_t prose_lines(LessonScreen *screen, Prose prose, TraceText text);
float prose_width(LessonScreen *screen, Prose prose, TraceText text); /* of its widest line */
void prose_draw(LessonScreen *screen, Prose prose, Point top_left, TraceText text);
void prose_draw_emphasized(LessonScreen *screen, Prose prose, Point top_left, TraceText text,
                           Color emphasis);
/* Draws the main text of a beat, and returns its top. A third line takes room from the figure. */
float sentence_draw(LessonScreen *screen, TraceText text);

/* buttons.c */
typedef enum ButtonKind { BUTTON_OUTLINED, BUTTON_FILLED, BUTTON_DISABLED } ButtonKind;

float button_width(const LessonScreen *screen, const char *label, LessonAction action);
/* LESSON_NEXT adds a chevron to the label, and LESSON_BACK is only a chevron. */
void button_draw(LessonScreen *screen, Rect rect, ButtonKind kind, const char *label,
                 LessonAction action);
void keycap_draw(LessonScreen *screen, Point center, const char *key, Color on);
/* Draws Back and Next. Next is filled once the beat is done. */
void navigation_buttons_draw(LessonScreen *screen, bool is_done);
void motion_button_draw(LessonScreen *screen, Point center);
/* Draws one of several answers, with a centred label. */
void option_draw(LessonScreen *screen, Rect rect, TraceText label, float size, bool is_chosen);

/* content.c: adds Back, and Next with the label `next` unless that is NULL. */
void content_add_navigation(const LessonScreen *screen, Content *content, const char *next,
                            bool is_done);

/* header.c */
void header_draw(LessonScreen *screen);
/* Draws the header of a lesson in a `state` such as "paused", or with NULL that of a run without beats. Returns the
 * rectangle of the clock. */
Rect header_draw_paused(LessonScreen *screen, const char *state, const char *clock,
                        uint32_t terminal_action);
void header_draw_lab(LessonScreen *screen, const char *clock, bool has_dashboard);
void header_content(LessonScreen *screen, Content *content);

/* question.c: returns the top of what it has drawn. */
float prediction_draw(LessonScreen *screen, const Beat *beat, bool has_motion_ended);
void prediction_content(LessonScreen *screen, const Beat *beat, bool has_motion_ended,
                        Content *content);

/* turn.c */
#define TURN_WORKING_TEXT    "Simulating\xe2\x80\xa6"
#define TURN_SOLVE_LABEL     "Show me"
#define TURN_ANSWER_LABEL    "Show the answer"
#define TURN_CHECK_LABEL     "Check"
#define TURN_RUN_LABEL       "Run"
#define TURN_RETRY_LABEL     "Try again"
#define TURN_CHANGE_LABEL    "Change"
#define TURN_PLAY_LABEL      "Play it"
#define TURN_NEXT_CASE_LABEL "Next case"

typedef struct TryVerdict {
    TraceText text;
    bool has_won;
} TryVerdict;

bool turn_has_card(LessonScreen *screen);
bool turn_is_done(LessonScreen *screen);
void turn_append_case(const Turn *turn, uint32_t card, Text *out); /* with the prefix "2 of 5:" */
Rect turn_figure_area(LessonScreen *screen);
float turn_draw(LessonScreen *screen); /* returns the top of the text below the figure */
bool turn_is_playing(LessonScreen *screen);
FigureText moves_instruction(const Turn *turn); /* "Pick up to 3, in order" */
/* Returns the caption of the scene that is playing; empty if there is none. */
TraceText turn_caption(LessonScreen *screen);
/* Gets the verdict of a try. Returns false unless the try has been played to its end. */
bool turn_verdict(LessonScreen *screen, TryVerdict *verdict);
void turn_button(LessonScreen *screen, Rect rect, ButtonKind kind, const char *label,
                 int64_t argument);

/* turn_controls.c, turn_card.c. The *_result functions append text with markup, which may be empty. */
bool controls_fit_cases(LessonScreen *screen); /* each case fits into one row with its choices */
bool controls_fit_moves(LessonScreen *screen); /* all moves fit into one row with the buttons */
Rect controls_figure_area(LessonScreen *screen);
Rect controls_curve_area(LessonScreen *screen); /* with its slider */
void slider_draw(LessonScreen *screen, Rect row);
void forecast_draw(LessonScreen *screen, Rect rect, uint32_t index);
float controls_draw(LessonScreen *screen);
void controls_result(LessonScreen *screen, Text *out);
void move_draw(LessonScreen *screen, Rect rect, uint32_t index);
void challenge_card_draw(LessonScreen *screen);
void exercise_card_draw(LessonScreen *screen);
void exercise_card_result(LessonScreen *screen, Text *out);

/* turn_curve.c */
/* Returns true if the curve of the tries replaces the figure. It does not while a scene is playing. */
bool curve_is_shown(LessonScreen *screen);
void curve_draw(LessonScreen *screen); /* into screen->turn.curve */
void curve_slider_draw(LessonScreen *screen);

/* turn_content.c */
void turn_content(LessonScreen *screen, Content *content);

/* end_card.c */
void end_card_draw(LessonScreen *screen);
void end_card_seek(LessonScreen *screen); /* moves the model to the end of the last beat */
void end_card_content(LessonScreen *screen, Content *content);

/* work_card.c */
#define WORK_CARD_HEIGHT 200.0f

void work_card_draw(LessonScreen *screen, float top);
/* Draws a small button for a CardCommand, and returns its left edge. */
float work_button_draw(LessonScreen *screen, Point right, const char *label, uint32_t command);
/* Draws the notice about stored work. Returns false if there is none. */
bool work_notice_draw(LessonScreen *screen, Point left, float right);
void work_notice_content(const LessonScreen *screen, Content *content);

/* key_help.c */
typedef struct KeyHelp {
    const char *keys, *action;
} KeyHelp;

/* Draws a list of keys. A row without keys is replaced by the user actions that apply to `targets`. */
void key_list_draw(LessonScreen *screen, const KeyHelp *list, size_t count, ActionTargets targets);
void key_help_draw(LessonScreen *screen);

#endif
