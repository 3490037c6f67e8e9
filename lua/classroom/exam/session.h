/* session.h -- A Session runs the exam from lines of text, whether they are typed in a terminal or read from a recorded
 * exam (docs/howto/exam.md).
 *
 *     info n3        nodes n3       log n3         inspect a node
 *     cause frozen n2                              submits the diagnosis
 *     try LINE       repair LINE                   a repair in one line, or in the lines up to a dot */
#ifndef EXAM_SESSION_H
#define EXAM_SESSION_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef enum SessionScript { SESSION_NONE, SESSION_TRY, SESSION_REPAIR } SessionScript;

/* The session keeps past inspections and repairs, so that a user interface can show them again. */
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
    Exam *exam;          /* owned by the caller */
    SessionScript reads; /* whether the next lines continue a `try` or a `repair` script */
    bool is_live;        /* an empty trial is refused; in a record, it keeps its cost */
    Text script;
    Text name; /* of the student */
    ARRAY_OF(SessionLook) looks;
    ARRAY_OF(SessionRepair) repairs;
} Session;

/* Appends the introduction that the student sees at the start of the exam. */
void session_greet(const Session *session, Text *out);
/* Executes one line, and appends its output. Returns false and sets *err, without any effect, if the line cannot be
 * executed. */
[[nodiscard]] bool session_line(Session *session, const char *line, Text *out, Error *err);
/* Ends the exam, even if the cluster was not repaired. Appends the real cause and the points. */
void session_end(Session *session, Text *out);
/* Appends the explanation that the student gets once the exam is over (debriefing.h). */
void session_debrief(const Session *session, Text *out);
void session_deinit(Session *session);

bool session_is_empty_script(const char *script);
/* Appends "Points: 75 of 100", and a line for each kind of reward or penalty that applies. */
void session_points(const Exam *exam, Text *out);

#endif
