/* start.h -- This module runs the start screen. It lists the lessons, examples, incidents and files, handles input, and
 * opens what the user chooses. */
#ifndef APP_START_H
#define APP_START_H

#include "viz/screens/exam/control/exam.h"
#include "viz/app/course_entry.h"
#include "viz/app/overview.h"
#include "viz/app/reload.h"
#include "viz/os/scenarios.h"
#include "viz/screens/start/screen.h"

typedef struct Start {
    StartScreen screen;
    Shell *shell;
    Scenarios scenarios;
    /* The scenario of each lesson, indexed by lesson number; NULL if its file is missing. */
    const Scenario *lessons[COURSE_NUMBER_MAX + 1];
    Text progress_path;
    FILE *log;          /* receives the Lua lines of the actions in a run; may be NULL */
    uint64_t seed;      /* the seed for every run that is opened */
    bool is_seed_given; /* the command line has given it, so it also applies to a saved scenario */

    ScriptSetting setup[SETUP_ROWS]; /* the settings of the last free play */
    uint32_t setup_count;

    Text path; /* the chosen file or folder */

    /* The course file whose entries are played in a row; it has none otherwise. */
    CourseFile playing;
    uint32_t entry;
    bool is_shipped_course;

    /* The screens that it has opened; each may be NULL. */
    App *run;
    Reload reload; /* of that run */
    Overview *overview;
    ExamPlayer *exam;
    uint64_t exam_count; /* the number of finished exams */

    App *cluster;        /* runs on the first page; NULL while that is not shown */
    uint64_t cluster_ms; /* the wall time up to which it has run */

    DrawList list;
    Rect window; /* the window's size at the last frame */
    bool dirty;
} Start;

extern const ScreenKind start_screen_kind; /* its keys and clicks are in start_input.c */

/* Pushes the start screen; the shell closes it. `progress_path`, the file of the course progress, is copied; "" keeps
 * no progress. */
void start_init(Start *start, Shell *shell, uint64_t seed, const char *progress_path);
void start_deinit(Start *start);

/* Each of these opens a screen above the start screen. On failure, it shows a message and returns false. */
bool start_choose_lesson(Start *start, uint32_t number, uint32_t beat);
bool start_choose_free_play(Start *start, const char *file);
bool start_choose_file(Start *start, const char *path);
bool start_choose_course(Start *start, const char *name); /* a course file, "tour" or "lecture" */
/* Opens an entry of start->playing, at a beat as far as its part has it. */
bool start_choose_entry(Start *start, uint32_t index, uint32_t beat);
bool start_create_scenario(Start *start, const char *from); /* copies a template or an example */
/* Shows on the start screen why start->path cannot be opened, and returns false. */
[[nodiscard]] bool start_refuse(Start *start, const Error *err);

/* The screens above it, in start_screens.c. */
void start_adopt_run(Start *start,
                     App *app); /* takes over a run of app_create, as a part of the course */
[[nodiscard]] bool
start_open_folder(Start *start, Error *err); /* start->path is the output of sweep, drill or odds */
void start_open_exam(Start *start);
void start_close_screens(Start *start, bool closes_exam); /* a finished exam is always closed */
void start_follow_run(Start *start); /* saves the progress, and opens the next lesson on request */

/* The running cluster of the first page, in start_cluster.c. */
void start_draw_cluster(Start *start);
int start_run_cluster(Start *start); /* returns the ms until it is due again, or SHELL_IDLE */
/* Handles a mouse event. A click on a node opens free play, crashes that node, and returns true. */
bool start_point_at_cluster(Start *start, const Input *input);

void start_show_home(Start *start, StartAction focus, int64_t argument);
void start_show_chapter(Start *start,
                        uint32_t index); /* the course, with the focus in this chapter */
void start_show_course(Start *start, StartAction focus);
void start_show_shipped(Start *start, StartPage page); /* lists examples, incidents or templates */

/* The file chooser, in start_files.c. */
/* Lists the folder at this absolute path in the file chooser. NULL lists the previous folder, or the working folder. */
void start_show_folder(Start *start, const char *path);
void start_show_parent(Start *start);

/* The page on which a learner hands in the saved work, in start_work.c. */
bool start_has_work(const Start *start);
void start_show_work(Start *start);
void start_hand_in(Start *start);

#endif
