/* evidence.h -- This module finds the line that a learner selected as evidence in the output of another run, so that a
 * replay can select it again.
 *
 * Lines of a log and of CLUSTER NODES contain times, so they change with the timing of a run. */
#ifndef WORK_EVIDENCE_H
#define WORK_EVIDENCE_H

#include "sim/base/text/text.h"

/* Appends the line of `output` that differs from `selected` only in numbers, and in the fewest of them. False if there
 * is none. Spaces around a line do not count. */
bool evidence_find_similar(const char *output, const char *selected, Text *line);

#endif
