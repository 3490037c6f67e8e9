/* syllabus.h -- the one reader of course files (docs/howto/site.md):
 *
 *     # Title
 *     language: de
 *     ## Chapter
 *     9
 *     mine.lua | A line about it
 *
 * It opens no file; viz/os/course_file.h finds the scenarios. */
#ifndef COURSE_SYLLABUS_H
#define COURSE_SYLLABUS_H

#include "sim/base/array.h"
#include "sim/base/text/text.h"
#include "viz/course/course.h"

#define SYLLABUS_ENTRIES_MAX 200u

typedef struct SyllabusEntry {
    const char *scenario; /* as written */
    const char *about;    /* "": none */
    uint32_t line, chapter;
} SyllabusEntry;

typedef struct Syllabus {
    const char *title;    /* "": none */
    const char *language; /* "": none */
    /* Entries before the first heading form a chapter with the title "". No chapter has a letter. */
    ARRAY_OF(CourseChapter) chapters;
    ARRAY_OF(SyllabusEntry) entries;
    Text text; /* holds all strings */
} Syllabus;

/* Reads UTF-8 text; `path` is for messages. The caller releases the syllabus in either case. */
bool syllabus_read(Syllabus *syllabus, const char *path, const char *text, Error *err);
void syllabus_deinit(Syllabus *syllabus);

/* False and *err unless it has the form of a language tag, such as de or pt-BR. */
bool syllabus_check_language(const char *language, Error *err);

#endif
