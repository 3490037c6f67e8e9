/* translate.h -- These functions translate redis-cli commands and short forms such as `cause b` into the commands of
 * the exam, so that students can type what they would type at a real cluster (docs/howto/exam.md).
 *
 * Only what a student types is translated, and the result is recorded. A recorded exam is never translated again: a
 * line that an earlier version refused must not change its points. */
#ifndef EXAM_TRANSLATE_H
#define EXAM_TRANSLATE_H

#include "lua/classroom/exam/exam.h"

/* Appends the exam's command for a typed line, or the line if it needs no translation. *host is the node for commands
 * without -h; `redis-cli -h n2` alone changes it. Returns false and sets *err if the exam has no equivalent. */
[[nodiscard]] bool exam_translate_line(Exam *exam, const char *line, uint32_t *host, Text *out,
                                       Error *err);
/* Translates each redis-cli line of a student's repair script into the exam's Lua. A line without an equivalent is
 * appended unchanged, so that the script does not compile. */
[[nodiscard]] bool exam_translate_script(Exam *exam, const char *script, uint32_t *host, Text *out,
                                         Error *err);

#endif
