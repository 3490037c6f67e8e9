/* course_file.h -- This module loads a course file with its scenarios, in order to publish, grade or play it.
 *
 * An entry is a file relative to the course file, or else a scenario that comes with the program. The current folder
 * has no influence. */
#ifndef OS_COURSE_FILE_H
#define OS_COURSE_FILE_H

#include "sim/base/bytes.h"
#include "viz/course/part.h"
#include "viz/course/syllabus.h"

typedef struct CourseScenario {
    Text path;
    Text name;          /* the file name without .lua; only the parts of one lesson share it */
    ByteWriter source;  /* the text of the scenario's Lua file */
    bool is_shipped;    /* the scenario comes with the program, or is an unchanged copy of one */
    bool is_assignment; /* it tests a student's program, so only `serve` can play it */
} CourseScenario;

typedef struct CourseFile {
    Text path;
    Syllabus syllabus;
    ARRAY_OF(CourseScenario) scenarios; /* one for each entry of the course file; at least one */
} CourseFile;

/* If the user's `name` is a course file, or one that comes with the program (tour, lecture), appends its path. */
bool course_file_find(const char *name, Text *path);
/* Sets the empty `path` to that of a course file that comes with the program. */
[[nodiscard]] bool course_file_find_shipped(const char *name, Text *path, Error *err);
/* Returns false and sets *err, with the file and line, if the course is invalid. Call course_file_deinit even then. */
[[nodiscard]] bool course_file_read(CourseFile *course, const char *path, Error *err);
Part course_file_part(const CourseFile *course, uint32_t index); /* not yet found in its lesson */
/* A course that has parts of lessons plays as one sequence: each entry shows its heading and step, not its title. */
bool course_file_has_parts(const CourseFile *course);
/* Finds the part of an entry in the trace of its whole lesson. An error names the course file and the line. */
[[nodiscard]] bool course_file_find_part(const CourseFile *course, uint32_t index,
                                         const Trace *trace, Part *part, Error *err);
/* Finds all parts that the course has of an entry's lesson. */
[[nodiscard]] bool course_file_find_parts(const CourseFile *course, uint32_t index,
                                          const Trace *trace, Parts *parts, Error *err);
/* Writes which chapter the entry is in, as in "2 of 5"; "" if there is only one. */
void course_file_step(const CourseFile *course, uint32_t index, char *out, size_t size);
/* Returns the heading of the entry's chapter, or else the title of the course, which may be "". */
const char *course_file_heading(const CourseFile *course, uint32_t index);
bool course_file_is_same_lesson(const CourseFile *course, uint32_t index, uint32_t other);
void course_file_deinit(CourseFile *course);

#endif
