/* start.h -- the start screen: what it lists, its input, and opening what was chosen. */
#ifndef APP_START_H
#define APP_START_H

#include "viz/app/app.h"
#include "viz/os/scenarios.h"
#include "viz/screens/start/screen.h"

/* What the window shows next. */
typedef enum Destination {
    DESTINATION_SAME,
    DESTINATION_START,
    DESTINATION_RUN,    /* start_open_run opens it */
    DESTINATION_FOLDER, /* Start.path is the output folder of sweep, drill or odds */
    DESTINATION_EXAM,
    DESTINATION_QUIT
} Destination;

typedef struct Start {
    StartScreen screen;
    Scenarios scenarios;
    const Scenario *lessons[COURSE_NUMBER_MAX + 1]; /* by number; NULL: its file is missing */
    Text progress_path;
    uint64_t seed; /* of every run */

    Text path;     /* what was chosen */
    uint32_t beat; /* where it opens, from 0 */

    DrawList list;
    Rect window; /* of the last frame */
    bool dirty;
} Start;

/* `progress_path` is copied; with "", no progress is kept. */
void start_init(Start *start, uint64_t seed, ThemeName theme, const char *progress_path);
void start_deinit(Start *start);
void start_frame(Start *start, float width, float height, const TextMetrics *metrics);

/* These three return DESTINATION_START, with a message on the screen, if it cannot be opened. */
Destination start_choose_lesson(Start *start, uint32_t number, uint32_t beat);
Destination start_choose_free_play(Start *start, const char *file);
Destination start_choose_file(Start *start, const char *path);
/* Opens what was chosen. False, with a message on the screen, if it cannot be read. */
bool start_open_run(Start *start, App *app);
/* Shows why `path` cannot be opened. */
Destination start_refuse(Start *start, const Error *err);

void start_show_course(Start *start, StartAction focus);
void start_show_shipped(Start *start, StartPage page); /* the examples or the incidents */

/* start_files.c */
/* Shows an absolute path in the file chooser; NULL: the one shown last, or the working folder. */
void start_show_folder(Start *start, const char *path);
void start_show_parent(Start *start);

/* start_work.c */
void start_show_work(Start *start);
void start_hand_in(Start *start);

/* start_input.c */
Destination start_input(Start *start, const Input *input);

#endif
