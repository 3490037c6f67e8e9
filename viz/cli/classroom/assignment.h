/* assignment.h -- the teacher's copies of the scenarios on which hand-in files are graded. */
#ifndef CLI_ASSIGNMENT_H
#define CLI_ASSIGNMENT_H

#include "lua/classroom/work/score.h"
#include "viz/cli/cli.h"

#define ASSIGNED_NONE UINT32_MAX

typedef struct Assigned {
    Text path;
    ByteWriter source;
    WorkRecord blank; /* has the name, title, edition, seed and settings that are expected */
    Script *script;   /* a lesson has ended; a lab has listed its goals */
    WorkQuestions questions;
    uint32_t cpu_seconds; /* for one try or goal */
} Assigned;

typedef struct Assignment {
    const CommandLine *line; /* set by the caller */
    Text title;
    ARRAY_OF(Assigned) scenarios;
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

/* The scenario that a record is about, also if its file was renamed; or ASSIGNED_NONE. */
uint32_t assignment_find(const Assignment *assignment, const WorkRecord *record);
uint32_t assignment_maximum(const Assignment *assignment);

#endif
