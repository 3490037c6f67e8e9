/* translate.h -- turns the commands of redis-cli, and `cause b`, into the lines of a record (docs/howto/exam.md).
 *
 * Only what a student types is translated, and the result is recorded. A record is never translated: a line that an
 * earlier version refused must not change its points. */
#ifndef EXAM_TRANSLATE_H
#define EXAM_TRANSLATE_H

#include "lua/classroom/exam/exam.h"

/* Both append the result; any other text is appended as it is. A command without -h goes to *host, which
 * `redis-cli -h n2` alone changes. False and *err for a command of Redis that has no equivalent. */
bool exam_translate_line(Exam *exam, const char *line, uint32_t *host, Text *out, Error *err);
/* A line without an equivalent is appended as it is, so the script does not compile. */
bool exam_translate_script(Exam *exam, const char *script, uint32_t *host, Text *out, Error *err);

#endif
