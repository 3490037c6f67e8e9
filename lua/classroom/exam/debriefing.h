/* debriefing.h -- A Debriefing explains to a student why a repair failed or lost writes, and shows a better one
 * (docs/howto/exam.md). It is separate from the exam because it simulates further repairs, which grading does not
 * need. */
#ifndef EXAM_DEBRIEFING_H
#define EXAM_DEBRIEFING_H

#include "lua/classroom/exam/exam.h"

typedef struct Debriefing {
    Text reason;         /* why the errors continue after the repair; empty if they do not */
    Text script;         /* a better repair script; empty if none is known */
    ExamOutcome outcome; /* of the better script, if run at the time of the student's repair */
} Debriefing;

/* Finds why the student's repair failed, and a better repair if it failed or lost writes. The exam must be over. */
void debriefing_init(Debriefing *debriefing, const Exam *exam);
void debriefing_deinit(Debriefing *debriefing);
/* Appends the outcome of the better repair, as in "It stops the errors after 4 s and loses no writes." */
void debriefing_outcome_text(const Debriefing *debriefing, Text *out);

#endif
