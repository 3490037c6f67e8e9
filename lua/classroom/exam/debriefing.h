/* debriefing.h -- what a student learns after a repair that has failed or has lost writes (docs/howto/exam.md).
 *
 * It simulates further repairs, so grading does without it. */
#ifndef EXAM_DEBRIEFING_H
#define EXAM_DEBRIEFING_H

#include "lua/classroom/exam/exam.h"

typedef struct Debriefing {
    Text reason;         /* why the errors continue after the repair; empty if they do not */
    Text script;         /* a better repair, in the words of the exam; empty if none is known */
    ExamOutcome outcome; /* of that one, at the moment of the student's repair */
} Debriefing;

/* The exam must be over. */
void debriefing_init(Debriefing *debriefing, const Exam *exam);
void debriefing_deinit(Debriefing *debriefing);
/* "It stops the errors after 4 s and loses no writes." */
void debriefing_outcome_text(const Debriefing *debriefing, Text *out);

#endif
