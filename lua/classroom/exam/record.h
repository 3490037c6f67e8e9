/* record.h -- the syntax of the exam: one line as a student types it, and a whole recorded exam (docs/howto/exam.md).
 *
 * Records come back from mail programs and editors, so spaces around a line and the case of a command do not count. */
#ifndef EXAM_RECORD_H
#define EXAM_RECORD_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef enum ExamLineKind {
    EXAM_LINE_EMPTY, /* or a comment */
    EXAM_LINE_LOOK,
    EXAM_LINE_CAUSE,
    EXAM_LINE_TRY,
    EXAM_LINE_REPAIR,
    EXAM_LINE_POINTS,
    EXAM_LINE_HELP,
    EXAM_LINE_NAME,
    EXAM_LINE_SEED,
    EXAM_LINE_QUIT
} ExamLineKind;

/* The first line. Under rules 1 it is only "seed 7", so version 1.0 refuses what it would grade wrongly. */
#define EXAM_HEADER_EXAMPLE "seed 7 rules 2 attempt 1"
typedef struct ExamHeader {
    uint64_t seed;
    ExamRules rules;
    uint64_t attempt; /* from 1 on; rules 1 do not record it */
} ExamHeader;

void exam_header_write(const ExamHeader *header, Text *out);

typedef struct ExamLine {
    ExamLineKind kind;
    ExamLook look;
    uint64_t number; /* the host from 0 on; the choice from 1 on, or 0 for none */
    ExamRules rules; /* that have this form of a choice */
    ExamHeader header;
    const char *script; /* in the line; "" if the script follows in the next lines */
    Slice name;         /* of the student; in the line */
} ExamLine;

bool exam_line_read(const char *text, ExamLine *line, Error *err);
/* Appends the line that puts this name into a record. */
bool exam_name_line(const char *name, Text *line, Error *err);
bool exam_line_ends_script(const char *text);
#define EXAM_OPEN_SCRIPT "the last script was not run; end it with a line that has only a dot"

typedef struct RecordLine {
    uint32_t number;
    Text text;
} RecordLine;

typedef struct ExamRecord {
    ExamHeader header;
    Text name;                  /* the last one given; "": none */
    uint32_t seed_line;         /* 0: the text is no recorded exam */
    ARRAY_OF(RecordLine) lines; /* after the seed, up to "quit"; all lines if there is no seed */
    uint32_t scripts;           /* tries and repairs */
} ExamRecord;

/* The seed comes before the first command. A few other lines, such as the student's name, may come before it. */
void exam_record_read(ExamRecord *record, const char *text);
void exam_record_deinit(ExamRecord *record);
/* The attempt of an exam that replaces a file. `earlier` is its start, and may be any text. */
uint64_t exam_next_attempt(const char *earlier, uint64_t seed);
/* The header of a new exam that is recorded in `path`, which may be NULL. */
ExamHeader exam_new_header(uint64_t seed, ExamRules rules, const char *path,
                           bool (*read_head)(const char *path, uint32_t max, Text *head));

#endif
