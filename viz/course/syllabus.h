/* syllabus.h -- This module parses course files (docs/howto/site.md), both the built-in one and those of teachers:
 *
 *     # Title
 *     language: de
 *     > A paragraph for the start page
 *     ## Chapter
 *     9
 *     11 from "The network splits" to "The write is lost"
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
    const char *scenario; /* a lesson number or a file name, as written */
    const char *from,
        *to; /* the first words of the beats that bound a part (part.h); "" if not given */
    const char *about; /* the description after the "|"; "" if there is none */
    uint32_t line, chapter;
} SyllabusEntry;

typedef struct Syllabus {
    const char *title;                 /* the course's title; "" if there is none */
    const char *language;              /* a language tag such as "de"; "" if there is none */
    ARRAY_OF(const char *) paragraphs; /* the text of each line that begins with ">" */
    /* Entries before the first heading form a chapter with the title "". CourseChapter.letter is not set. */
    ARRAY_OF(CourseChapter) chapters;
    ARRAY_OF(SyllabusEntry) entries;
    Text text; /* a copy of the file, into which all strings of the Syllabus point */
} Syllabus;

/* Parses UTF-8 text; `path` appears only in error messages. Call syllabus_deinit even after a failure. */
[[nodiscard]] bool syllabus_read(Syllabus *syllabus, const char *path, const char *text,
                                 Error *err);
void syllabus_deinit(Syllabus *syllabus);

/* Returns false and sets *err unless `language` has the form of a language tag, such as de or pt-BR. */
[[nodiscard]] bool syllabus_check_language(const char *language, Error *err);

#endif
