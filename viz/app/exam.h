/* exam.h -- input and records of the exam "3 a.m.". */
#ifndef APP_EXAM_H
#define APP_EXAM_H

#include "viz/app/options.h"
#include "viz/screens/exam/screen.h"

/* Does what a recorded exam says; false and *err at the first line that cannot be done. */
bool exam_play_record(ExamScreen *desk, const char *text, Error *err);
/* Opens the exam of the options, with what is recorded of it. */
bool exam_open(ExamScreen *desk, const Options *options, Error *err);
/* Opens the night of an exam that is over in the dashboard. */
bool exam_open_replay(const ExamScreen *desk, App *app, Error *err);
/* False: the window closes. */
bool exam_input(ExamScreen *desk, const Input *input);
bool exam_write_record(const ExamScreen *desk, const char *path, Error *err);

#endif
