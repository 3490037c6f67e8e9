/* exam.h -- These functions connect the screen of the exam "3 a.m." to the user's input, and load and save the record
 * of a session, so that it can be resumed or graded. */
#ifndef APP_EXAM_H
#define APP_EXAM_H

#include "viz/app/options.h"
#include "viz/screens/exam/screen.h"

typedef struct ExamPlayer {
    ExamScreen desk;
    const char *record; /* the file that gets the session after each step, or NULL */
    App *replay;        /* the night's run, while it is shown above the exam */
} ExamPlayer;

extern const ScreenKind exam_screen_kind;
void exam_push(ExamPlayer *player, Shell *shell);

/* Replays the lines of a saved exam session. Returns false and sets *err at the first line that fails. */
[[nodiscard]] bool exam_play_record(ExamScreen *desk, const char *text, Error *err);
/* Opens the exam that the options name, and resumes the saved session if a file is given. */
[[nodiscard]] bool exam_open(ExamScreen *desk, const Options *options, Error *err);
[[nodiscard]] bool exam_write_record(const ExamScreen *desk, const char *path, Error *err);

#endif
