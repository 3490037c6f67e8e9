/* screen.h -- A LessonScreen shows a lesson beat by beat: one figure and one sentence, at the reader's pace.
 *
 * The screen is laid out on a grid of 1280 x 720 and scaled to the window.
 * viz/screens/lesson/control/lesson.c runs the script and handles the keys. */
#ifndef LESSON_SCREEN_H
#define LESSON_SCREEN_H

#include "viz/course/part.h"
#include "viz/screens/surface/surface.h"
#include "viz/screens/lesson/turn.h"

#define LESSON_MARGIN  ((Rect){0, 24, 40, 32}) /* left of the header's text */
#define CHOICES_MAX    5u
#define CHOICE_SKIPPED (-1)

/* The learner's answer to a question, or the votes of a class for each choice. */
typedef struct Prediction {
    uint64_t question; /* the seq of its PREDICT record */
    int choice;        /* from 1; 0 if not answered yet; CHOICE_SKIPPED if skipped */
    bool has_hands;
    uint16_t hands[CHOICES_MAX];
} Prediction;

/* Where a lesson stands in the course. All zero for a user's own scenario. */
typedef struct CoursePlace {
    uint32_t number;
    char next_title[96]; /* the next lesson's title; "" after the last lesson */
    bool has_list;       /* a list of all lessons can be opened */
    /* If a course file plays only a part of the lesson, that has no end card. part.from is NULL otherwise. */
    Part part;
    char heading[96];  /* replaces the lesson's title in a course that has parts */
    char step[24];     /* such as "2 of 5"; replaces the number of the beat in such a course */
    bool has_previous; /* Back leads from the part's first beat to the entry before it */
} CoursePlace;

typedef struct LessonScreen {
    Surface surface;
    MotionSource source;
    Beats beats;
    bool is_complete;       /* the script has ended, so `beats` is complete */
    uint32_t beat_estimate; /* the expected number of beats, used while the script still runs */
    const char *failure;    /* the script's error message; NULL if it has not failed */
    const char *file_name;
    CoursePlace course;
    const struct WorkCard *work; /* the learner's results, for the panel "Your work" */
    bool is_lab; /* the scenario is a lab, so each beat stands for one of its goals */

    uint32_t beat;    /* an index in `beats`; beats.count means the lesson's closing page */
    uint32_t elapsed; /* ms since the beat's motion began */
    uint32_t waited;  /* ms for which the animation has waited for the learner to read */
    bool is_paused;
    uint32_t first_chip; /* the index of the first server setting that the header shows */
    ARRAY_OF(Prediction) predictions;
    uint32_t hands_at;  /* the choice (from 1) whose votes of the class are being typed in, or 0 */
    TurnScreen turn;    /* the state of the learner's task; all zero in other beats */
    FigureText warning; /* says that a point is or would be lost by looking ahead; or empty */
    bool is_preparing;  /* the cluster is being prepared for free play or the terminal */

    /* Results of drawing the last frame. Unless noted, coordinates are px of the 1280 x 720 layout grid. */
    Motion motion;
    bool is_planned; /* the beat's animation is computed; if false, the next frame does that */
} LessonScreen;

/* Appends the frame for a window of this size. */
void lesson_screen_frame(DrawList *list, LessonScreen *screen, float width, float height);
void lesson_screen_deinit(LessonScreen *screen);
/* Fills an empty Content with the texts and controls of the current beat, or of the lesson's closing page. */
void lesson_screen_content(LessonScreen *screen, Content *content);
/* Adds the message about the learner's answers or their storage, if there is one. */
void work_notice_content(const LessonScreen *screen, Content *content);
/* Appends a frame that holds only the figure, for a browser, and sets the surface's `to_room` to its transform. */
void lesson_screen_copy_bare(DrawList *list, LessonScreen *screen, float width, float height);

/* These return the first beat that can be shown, and the number after the last, which counts the end card. */
uint32_t lesson_screen_first(const LessonScreen *screen);
uint32_t lesson_screen_limit(const LessonScreen *screen);
bool lesson_screen_has_back(const LessonScreen *screen);

/* Returns the current beat's index, and whether its question is unanswered. Not for the lesson's closing page. */
Shot lesson_screen_shot(const LessonScreen *screen);
/* Returns what the figure is drawn from: the lesson's run, or the branch of a try. Call only while a beat is shown. */
const MotionSource *lesson_screen_source(const LessonScreen *screen);
/* Returns the length in ms of the current animation (of one part, if a try is playing); 0 on the closing page. */
uint32_t lesson_screen_duration(LessonScreen *screen);
bool lesson_screen_has_ended(LessonScreen *screen);
void lesson_screen_pass_time(LessonScreen *screen, uint32_t ms);
void lesson_screen_finish(LessonScreen *screen);
/* Switches the figure from one of the two branches that the lesson compares to the other. */
void lesson_screen_switch_branch(LessonScreen *screen);
void lesson_screen_replay(LessonScreen *screen);
/* Returns for how many more ms the animation waits for the learner to read the sentence; 0 if it is not waiting. */
uint32_t lesson_screen_reading_ms(LessonScreen *screen);
/* Starts the beat's animation if it is paused, or waits for the learner to read. Returns false otherwise. */
bool lesson_screen_resume(LessonScreen *screen);

typedef enum MotionControl {
    MOTION_NO_CONTROL,
    MOTION_PAUSE,
    MOTION_RESUME,
    MOTION_REPLAY
} MotionControl;

MotionControl lesson_screen_control(LessonScreen *screen); /* what the play/pause button does now */

/* Appends the frame of the title slide of an exported lesson. */
void title_page_frame(DrawList *list, LessonScreen *screen, float width, float height);

bool lesson_screen_has_turn(const LessonScreen *screen);
void lesson_screen_drop_turn(LessonScreen *screen);
const Diagram *lesson_screen_still(const LessonScreen *screen); /* the figure of the last frame */

FigureText lesson_screen_title(const LessonScreen *screen);
FigureText
lesson_screen_place(const LessonScreen *screen); /* "#10.7" for beat 7 of lesson 10, or "Beat 7" */
uint32_t
lesson_screen_beat_count(const LessonScreen *screen); /* only an estimate while the script runs */

/* Draws only the illustration of the lesson's conclusion `index`. The list is valid until the next frame. */
const DrawList *end_card_draw_objects(LessonScreen *screen, uint32_t index, Rect room);

/* A multiple-choice question of a lesson, as read from the trace. */
typedef struct LessonQuestion {
    TraceText text;
    uint32_t count;
    TraceText choices[CHOICES_MAX], reasons[CHOICES_MAX]; /* with an optional explanation each */
    int answer; /* the right choice, from 1; 0 if not known yet, or if no choice is right */
} LessonQuestion;

LessonQuestion lesson_question(const RunIndex *index, uint64_t seq);
Prediction lesson_prediction(const LessonScreen *screen, uint64_t question);
Prediction *lesson_edit_prediction(LessonScreen *screen, uint64_t question);

#endif
