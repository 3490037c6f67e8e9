/* translate.h -- These functions translate redis-cli commands and `cause b` into the exam's own lines, so that students
 * can type what they would type at a real cluster (docs/howto/exam.md).
 *
 * Only what a student types is translated, and the result is recorded. A record is never translated: a line that an
 * earlier version refused must not change its points. */
#ifndef EXAM_TRANSLATE_H
#define EXAM_TRANSLATE_H

#include "lua/classroom/exam/exam.h"

/* Appends the translation of a line, or the line itself if it needs none. A command without -h goes to *host, which a
 * bare `redis-cli -h n2` changes. Returns false and sets *err for a Redis command that has no equivalent. */
bool exam_translate_line(Exam *exam, const char *line, uint32_t *host, Text *out, Error *err);
/* Translates each line of a repair script. A line without an equivalent is appended unchanged, so that the script does
 * not compile. */
bool exam_translate_script(Exam *exam, const char *script, uint32_t *host, Text *out, Error *err);

#endif
