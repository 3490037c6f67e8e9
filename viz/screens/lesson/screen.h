/* screen.h -- A LessonScreen shows a lesson beat by beat: one figure and one sentence, at the reader's pace.
 *
 * The screen is laid out on a grid of 1280 x 720 and scaled to the window (docs/internals/figures.md). viz/app/lesson.c
 * runs the script and handles the keys. */
#ifndef LESSON_SCREEN_H
#define LESSON_SCREEN_H

#include "viz/draw/transform.h"
#include "viz/screens/lesson/turn.h"
#include "viz/ui/hit.h"

#define LESSON_GRID    ((Rect){0, 0, 1280, 720})
#define CHOICES_MAX    5u
#define CHOICE_SKIPPED (-1)

/* The reader's answer to a question, or a class's show of hands. */
typedef struct Prediction {
    uint64_t question; /* the seq of its PREDICT record */
    int choice;        /* from 1; 0 while it is open, or CHOICE_SKIPPED */
    bool has_hands;
    uint16_t hands[CHOICES_MAX];
} Prediction;

typedef enum LessonAction {
    LESSON_NEXT = 1,
    LESSON_BACK,
    LESSON_GO_TO,  /* argument: the index of a beat */
    LESSON_CHOOSE, /* argument: the choice */
    LESSON_DASHBOARD,
    LESSON_PLAY,
    LESSON_ALL_LESSONS,
    LESSON_MOTION,        /* pauses, resumes or replays the motion */
    LESSON_MORE_SETTINGS, /* argument: the first chip of the strip to show */
    LESSON_OTHER_BRANCH,
    LESSON_TURN, /* argument: TURN_ARGUMENT */
    LESSON_WORK  /* argument: a CardCommand */
} LessonAction;

/* Where a lesson stands in the course. All zero for a user's own scenario. */
typedef struct CoursePlace {
    uint32_t number;
    char next_title[96]; /* "": it is the last lesson */
    bool has_list;       /* a list of all lessons can be opened */
} CoursePlace;

typedef struct LessonScreen {
    MotionSource source;
    Beats beats;
    bool is_complete;       /* the script has ended, and `beats` has all of them */
    uint32_t beat_estimate; /* the expected number of beats, until is_complete */
    const char *failure;    /* the script's error message; NULL if it has not failed */
    const char *file_name;
    CoursePlace course;
    const struct WorkCard *work; /* viz/screens/lesson/work_card.h */
    bool is_lab;                 /* each beat stands for a goal, which the live screen shows */
    bool is_export; /* a slide or a film: it has no buttons, and does not ask for input */
    Rect bare_area; /* if not empty, a frame holds only the figure, and a browser shows the rest */

    uint32_t beat;    /* an index in `beats`; beats.count means the end card */
    uint32_t elapsed; /* ms since the beat's motion began */
    uint32_t waited;  /* ms for which the motion has waited for the reader of its sentence */
    bool is_paused;
    uint32_t first_chip; /* the first chip that the settings strip shows */
    ARRAY_OF(Prediction) predictions;
    uint32_t hands_at; /* the choice (from 1) whose count of hands is being typed, or 0 */
    TurnScreen turn;   /* all zero unless the beat is a turn */
    bool is_blank, shows_keys;
    bool is_preparing; /* the cluster is being prepared for free play or the terminal */

    /* Results of the last frame, in px of the grid unless noted. */
    Motion motion;
    bool is_planned; /* false: `motion` must be planned again */
    Diagram page;    /* everything except the figure */
    DrawList figure;
    Transform to_room; /* scales the figure down when a long text takes some of its room */
    HitList hits;      /* in px of the window */
} LessonScreen;

/* Appends the frame for a window of this size. */
void lesson_screen_frame(DrawList *list, LessonScreen *screen, float width, float height);
void lesson_screen_deinit(LessonScreen *screen);
bool lesson_screen_is_bare(const LessonScreen *screen);
/* Appends screen->figure as the whole frame of a bare screen, and sets screen->to_room. */
void lesson_screen_copy_bare(DrawList *list, LessonScreen *screen, float width, float height);

Shot lesson_screen_shot(const LessonScreen *screen); /* must not be called at the end card */
/* Returns what the figure is drawn from; in a turn, that may be a branch. Must not be called at the end card. */
const MotionSource *lesson_screen_source(const LessonScreen *screen);
/* Returns the length of the present motion in ms; 0 at the end card. A try has one motion for each scene. */
uint32_t lesson_screen_duration(LessonScreen *screen);
bool lesson_screen_has_ended(LessonScreen *screen);
void lesson_screen_pass_time(LessonScreen *screen, uint32_t ms);
void lesson_screen_finish(LessonScreen *screen);
void lesson_screen_switch_branch(LessonScreen *screen); /* opens the branch that is folded */
void lesson_screen_replay(LessonScreen *screen);
/* How much longer the motion waits for its sentence to be read; 0 unless it is waiting. */
uint32_t lesson_screen_reading_ms(LessonScreen *screen);
/* Starts a motion that is paused or waiting; false if it is neither. */
bool lesson_screen_resume(LessonScreen *screen);

typedef enum MotionControl {
    MOTION_NO_CONTROL,
    MOTION_PAUSE,
    MOTION_RESUME,
    MOTION_REPLAY
} MotionControl;

MotionControl lesson_screen_control(LessonScreen *screen); /* what LESSON_MOTION does now */

/* title_page.c */
void title_page_frame(DrawList *list, LessonScreen *screen, float width, float height);

/* turn.c */
bool lesson_screen_has_turn(const LessonScreen *screen);
void lesson_screen_drop_turn(LessonScreen *screen);
const Diagram *lesson_screen_still(const LessonScreen *screen); /* the figure of the last frame */

/* header.c */
/* Describes the first expectation that has failed up to the model's moment. Returns false if none has. */
bool describe_failed_check(const RunIndex *index, const Model *model, char *text, size_t size);
FigureText lesson_screen_title(const LessonScreen *screen);
FigureText
lesson_screen_place(const LessonScreen *screen); /* "#10.7", or outside the course "Beat 7" */
uint32_t
lesson_screen_beat_count(const LessonScreen *screen); /* an estimate while the script runs */

/* end_card.c: draws only the objects of a takeaway. The list is valid until the next frame. */
const DrawList *end_card_draw_objects(LessonScreen *screen, uint32_t index, Rect room);

/* question.c */
typedef struct LessonQuestion {
    TraceText text;
    uint32_t count;
    TraceText choices[CHOICES_MAX], reasons[CHOICES_MAX]; /* a reason may be empty */
    int answer; /* from 1; 0: not known yet, or none of the choices */
} LessonQuestion;

LessonQuestion lesson_question(const LessonScreen *screen, uint64_t seq);
Prediction lesson_prediction(const LessonScreen *screen, uint64_t question);
Prediction *lesson_edit_prediction(LessonScreen *screen, uint64_t question);

#endif
