/* assignment.h -- the teacher's copies of the scenarios on which hand-in files are graded. */
#ifndef CLI_ASSIGNMENT_H
#define CLI_ASSIGNMENT_H

#include "lua/classroom/homework/assigned.h"
#include "viz/cli/cli.h"

typedef struct Assignment {
    const CommandLine *line; /* set by the caller */
    Text title;
    AssignedList scenarios;
} Assignment;

/* Copies the scenario and plays it. After an error, only assignment_deinit may follow. */
bool assignment_add(Assignment *assignment, const char *path, const ByteWriter *source, Error *err);
/* The same for all of a course file, or for one file NAME.lua. */
bool assignment_read(Assignment *assignment, const char *path, Error *err);
/* The same for those of these names that exist: with `searches_here`, in the current folder's course.txt or in that
 * folder; else among ours. */
bool assignment_search(Assignment *assignment, const char *const *names, uint32_t count,
                       bool searches_here, Error *err);
void assignment_deinit(Assignment *assignment);

uint32_t assignment_maximum(const Assignment *assignment);

#endif
