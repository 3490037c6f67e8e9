/* session.h -- the exam as lines of text: typed in a terminal, or recorded in a file (docs/howto/exam.md).
 *
 *     info n3        nodes n3       log n3         looks
 *     cause frozen n2                              what is broken
 *     try LINE       repair LINE                   a repair in one line, or in the lines up to a dot */
#ifndef EXAM_SESSION_H
#define EXAM_SESSION_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef enum SessionScript { SESSION_NONE, SESSION_TRY, SESSION_REPAIR } SessionScript;

/* What was done so far: for a form of the exam that shows it again. */
typedef struct SessionLook {
    uint32_t host;
    ExamLook look;
    SimTime time;
    Text reply;
} SessionLook;
typedef struct SessionRepair {
    SimTime time;
    Text script;
    ExamOutcome outcome;
    bool is_real;
} SessionRepair;

typedef struct Session {
    Exam *exam;          /* of the caller */
    SessionScript reads; /* the lines that come belong to this script */
    Text script;
    Text name; /* of the student */
    ARRAY_OF(SessionLook) looks;
    ARRAY_OF(SessionRepair) repairs;
} Session;

/* What the student finds at the beginning. */
void session_greet(const Session *session, Text *out);
/* Carries out one line, and appends what is to be shown. False and *err when it cannot be done; nothing has happened
 * then. */
bool session_line(Session *session, const char *line, Text *out, Error *err);
/* Nothing more comes: the errors go on if they were not repaired. Appends truth and marks. */
void session_end(Session *session, Text *out);
/* Appends the debriefing (debriefing.h) of an exam that is over. */
void session_debrief(const Session *session, Text *out);
void session_deinit(Session *session);

/* "Points: 75 of 100" and a line for each item. */
void session_points(const Exam *exam, Text *out);

#endif
