/* start.h -- This module runs the start screen. It lists the lessons, examples, incidents and files, handles input, and
 * opens what the user chooses. */
#ifndef APP_START_H
#define APP_START_H

#include "viz/app/app.h"
#include "viz/os/scenarios.h"
#include "viz/screens/start/screen.h"

/* What the window shows next. */
typedef enum Destination {
    DESTINATION_SAME,
    DESTINATION_START,
    DESTINATION_RUN,    /* the chosen run, which start_open_run opens */
    DESTINATION_FOLDER, /* Start.path is the output folder of sweep, drill or odds */
    DESTINATION_EXAM,
    DESTINATION_QUIT
} Destination;

typedef struct Start {
    StartScreen screen;
    Scenarios scenarios;
    /* The scenario of each lesson, indexed by lesson number; NULL if its file is missing. */
    const Scenario *lessons[COURSE_NUMBER_MAX + 1];
    Text progress_path;
    uint64_t seed; /* the seed for every run that is opened */

    Text path;     /* the chosen file or folder */
    uint32_t beat; /* the beat at which the chosen lesson opens, from 0 */

    DrawList list;
    Rect window; /* the window's size at the last frame */
    bool dirty;
} Start;

/* Initializes the start screen. `progress_path`, the file of the course progress, is copied; "" keeps no progress. */
void start_init(Start *start, uint64_t seed, ThemeName theme, const char *progress_path);
void start_deinit(Start *start);
void start_frame(Start *start, float width, float height, const TextMetrics *metrics);

/* Each start_choose function selects what to open. On failure, it shows a message and returns DESTINATION_START. */
Destination start_choose_lesson(Start *start, uint32_t number, uint32_t beat);
Destination start_choose_free_play(Start *start, const char *file);
Destination start_choose_file(Start *start, const char *path);
/* Opens the chosen run. Returns false and shows a message if it cannot be read. */
bool start_open_run(Start *start, App *app);
/* Shows on the start screen why start->path cannot be opened, and returns DESTINATION_START. */
Destination start_refuse(Start *start, const Error *err);

void start_show_course(Start *start, StartAction focus);
void start_show_shipped(Start *start, StartPage page); /* lists the examples or the incidents */

/* The file chooser, in start_files.c. */
/* Lists the folder at this absolute path in the file chooser. NULL lists the previous folder, or the working folder. */
void start_show_folder(Start *start, const char *path);
void start_show_parent(Start *start);

/* The page on which a learner hands in the saved work, in start_work.c. */
void start_show_work(Start *start);
void start_hand_in(Start *start);

/* Handles a key or mouse event on the start screen, and returns the screen to show next. */
Destination start_input(Start *start, const Input *input);

#endif
