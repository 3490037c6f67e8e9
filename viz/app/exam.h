/* exam.h -- These functions connect the screen of the exam "3 a.m." to the user's input, and load and save the record
 * of a session, so that it can be resumed or graded. */
#ifndef APP_EXAM_H
#define APP_EXAM_H

#include "viz/app/options.h"
#include "viz/screens/exam/screen.h"

/* Replays the lines of a saved exam session. Returns false and sets *err at the first line that fails. */
bool exam_play_record(ExamScreen *desk, const char *text, Error *err);
/* Opens the exam that the options name, and resumes the saved session if a file is given. */
bool exam_open(ExamScreen *desk, const Options *options, Error *err);
/* Opens the trace of a finished exam in the dashboard. */
bool exam_open_replay(const ExamScreen *desk, App *app, Error *err);
/* Handles one input event. Returns false if the window is closing. */
bool exam_input(ExamScreen *desk, const Input *input);
bool exam_write_record(const ExamScreen *desk, const char *path, Error *err);

#endif
