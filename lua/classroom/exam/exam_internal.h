/* exam_internal.h -- This header defines struct Exam for the files of lua/classroom/exam. Other code must not see it,
 * because it holds the solution. night.lua defines the cluster, the output of inspections and the functions of a repair
 * script. */
#ifndef EXAM_INTERNAL_H
#define EXAM_INTERNAL_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef struct ExamStep { /* an inspection; it takes virtual time, so exam copies repeat it */
    uint8_t host, look;
} ExamStep;

struct Exam {
    uint64_t seed;
    ExamRules rules;
    Script *script;
    /* A separate, empty run that translates typed redis-cli lines without changing the exam; NULL until needed. */
    Script *translator;
    ARRAY_OF(ExamStep) steps;
    uint32_t looks[EXAM_LOOKS], tries;
    uint32_t chosen, right; /* the student's and the correct diagnosis; EXAM_CHOICES if none */
    bool is_over, has_repaired;
    ExamOutcome outcome;
    SimTime began, ended; /* when the clients' errors began and ended */
    Text causes[EXAM_CHOICES], truth, errors;
    uint32_t failing;
};

SimSpan exam_error_time(const Exam *exam);
/* Creates a second run of the exam's scenario, and replays it up to the end of the student's last inspection. */
Script *exam_copy_night(const Exam *exam, Error *err);
[[nodiscard]] bool exam_run_on_copy(const Exam *exam, const char *script, ExamOutcome *outcome,
                                    Error *err);
/* Appends why requests fail now. Returns whether the cluster is healthy or will recover by itself. */
bool exam_append_causes(const Exam *exam, Text *out);

#endif
