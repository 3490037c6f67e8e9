/* exam_internal.h -- the inside of an Exam, for the files of lua/classroom/exam only.
 *
 *   night.lua  the cluster, what a look shows, the words of a repair
 *   faults_1.lua, faults_2.lua  the faults under each version of the rules
 *   causes.c   the list of causes, and the fault of a seed
 *   exam.c     the steps of a student, and copies of the night
 *   marks.c    prices and marks
 *   debriefing.c  why a repair has failed, and a better one
 *   translate.c   commands of redis-cli as lines of the exam
 *   record.c   the syntax of a line and of a recorded exam
 *   session.c  the exam as lines of text */
#ifndef EXAM_INTERNAL_H
#define EXAM_INTERNAL_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef struct ExamStep { /* what has changed the night so far: looks take time */
    uint8_t host, look;
} ExamStep;

struct Exam {
    uint64_t seed;
    ExamRules rules;
    Script *script;
    /* An empty run, so that reading a line cannot change the exam; NULL until it is needed. */
    Script *translator;
    ARRAY_OF(ExamStep) steps;
    uint32_t looks[EXAM_LOOKS], tries;
    uint32_t chosen, right; /* choices; EXAM_CHOICES: none */
    bool is_over, has_repaired;
    ExamOutcome outcome;
    SimTime began, ended; /* the errors */
    Text causes[EXAM_CHOICES], truth, errors;
    uint32_t failing;
};

SimSpan exam_error_time(const Exam *exam);
/* The same night up to the end of the last look. */
Script *exam_copy_night(const Exam *exam, Error *err);
bool exam_run_on_copy(const Exam *exam, const char *script, ExamOutcome *outcome, Error *err);
/* Appends why requests fail now. Returns whether that ends without intervention. */
bool exam_append_causes(const Exam *exam, Text *out);

#endif
