/* assignment.h -- An Assignment is the set of scenarios on which hand-in files are graded. These functions find and
 * read the teacher's files, and play them with the options of the command line. */
#ifndef CLI_ASSIGNMENT_H
#define CLI_ASSIGNMENT_H

#include "lua/classroom/homework/assigned.h"
#include "viz/cli/cli.h"

typedef struct Assignment {
    const CommandLine *line; /* the command line of `grade`; set by the caller */
    Text title;
    AssignedList scenarios;
} Assignment;

/* Adds a copy of the scenario, and plays it to find its questions. After an error, call only assignment_deinit. */
[[nodiscard]] bool assignment_add(Assignment *assignment, const char *path,
                                  const ByteWriter *source, Error *err);
/* Adds all scenarios of a course file, or the one scenario of a file NAME.lua. */
[[nodiscard]] bool assignment_read(Assignment *assignment, const char *path, Error *err);
/* Adds the scenarios with these names, skipping those that are not found. With `searches_here`, the current folder's
 * course.txt and the folder itself are searched before the shipped scenarios. */
[[nodiscard]] bool assignment_search(Assignment *assignment, const char *const *names,
                                     uint32_t count, bool searches_here, Error *err);
void assignment_deinit(Assignment *assignment);

uint32_t assignment_maximum(const Assignment *assignment);

#endif
