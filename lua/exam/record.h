/* record.h -- the syntax of the exam: one line as a student types it, and a whole recorded exam (docs/howto/exam.md).
 *
 * Records come back from mail programs and editors, so spaces around a line and the case of a command do not count. */
#ifndef EXAM_RECORD_H
#define EXAM_RECORD_H

#include "lua/exam/exam.h"
#include "sim/base/array.h"

typedef enum ExamLineKind {
    EXAM_LINE_EMPTY, /* or a comment */
    EXAM_LINE_LOOK,
    EXAM_LINE_CAUSE,
    EXAM_LINE_TRY,
    EXAM_LINE_REPAIR,
    EXAM_LINE_POINTS,
    EXAM_LINE_HELP,
    EXAM_LINE_SEED,
    EXAM_LINE_QUIT
} ExamLineKind;

typedef struct ExamLine {
    ExamLineKind kind;
    ExamLook look;
    uint64_t number;    /* the host from 0 on; the cause from 1 on, or 0 for none; the seed */
    const char *script; /* in the line; "" if the script follows in the next lines */
} ExamLine;

bool exam_line_read(const char *text, ExamLine *line, Error *err);
bool exam_line_ends_script(const char *text);
#define EXAM_OPEN_SCRIPT "the last script was not run; end it with a line that has only a dot"

typedef struct RecordLine {
    uint32_t number;
    Text text;
} RecordLine;

typedef struct ExamRecord {
    uint64_t seed;
    uint32_t seed_line;         /* 0: the text is no recorded exam */
    ARRAY_OF(RecordLine) lines; /* after the seed, up to "quit"; all lines if there is no seed */
    uint32_t scripts;           /* tries and repairs */
} ExamRecord;

/* The seed comes before the first command. A few other lines, such as the student's name, may come before it. */
void exam_record_read(ExamRecord *record, const char *text);
void exam_record_deinit(ExamRecord *record);

#endif
