/* course_file.h -- This module loads a course file together with its scenarios, for the commands `site` and `grade`.
 *
 * An entry is a file relative to the course file, or else a scenario that comes with the program. The current folder
 * has no influence. */
#ifndef OS_COURSE_FILE_H
#define OS_COURSE_FILE_H

#include "sim/base/bytes.h"
#include "viz/course/syllabus.h"

typedef struct CourseScenario {
    Text path;
    Text name;         /* the file name without .lua; unique in the course, regardless of case */
    ByteWriter source; /* the text of the scenario's Lua file */
    bool is_shipped;   /* the scenario comes with the program, or is an unchanged copy of one */
} CourseScenario;

typedef struct CourseFile {
    Syllabus syllabus;
    ARRAY_OF(CourseScenario) scenarios; /* one for each entry of the course file; at least one */
} CourseFile;

/* Returns false and sets *err, with the file and line, if the course is invalid. Call course_file_deinit even then. */
bool course_file_read(CourseFile *course, const char *path, Error *err);
void course_file_deinit(CourseFile *course);

#endif
