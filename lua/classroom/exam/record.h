/* record.h -- These functions parse one line of the exam as a student types it, and a whole recorded exam
 * (docs/howto/exam.md). They run no simulation, so a file can be recognised without playing it.
 *
 * Records come back from mail programs and editors, so spaces around a line and the case of a command do not count. */
#ifndef EXAM_RECORD_H
#define EXAM_RECORD_H

#include "lua/classroom/exam/exam.h"
#include "sim/base/array.h"

typedef enum ExamLineKind {
    EXAM_LINE_EMPTY, /* a blank line or a comment */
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

/* An example of the first line of a recorded exam. Under the rules of Slotscope 1.0 it was only "seed 7". The words
 * after the seed make that release refuse a newer exam, which it would grade wrongly. */
#define EXAM_HEADER_EXAMPLE "seed 7 rules 2 attempt 1"
typedef struct ExamHeader {
    uint64_t seed;
    ExamRules rules;
    uint64_t attempt; /* the student's nth attempt at this seed; EXAM_RULES_1 do not record it */
} ExamHeader;

void exam_header_write(const ExamHeader *header, Text *out);

typedef struct ExamLine {
    ExamLineKind kind;
    ExamLook look;
    uint64_t number; /* an inspected node, from 0; or a chosen diagnosis, from 1 (0: none) */
    ExamRules rules; /* the version of the exam's rules in whose syntax the diagnosis is written */
    ExamHeader header;
    const char *script; /* a repair script given on this line; "" if it follows on the next lines */
    Slice name;         /* the student's name; points into the line */
} ExamLine;

[[nodiscard]] bool exam_line_read(const char *text, ExamLine *line, Error *err);
/* Appends the line that gives the student's name in a recorded exam. */
[[nodiscard]] bool exam_name_line(const char *name, Text *line, Error *err);
bool exam_line_ends_script(const char *text);
#define EXAM_OPEN_SCRIPT "the last script was not run; end it with a line that has only a dot"

typedef struct RecordLine {
    uint32_t number;
    Text text;
} RecordLine;

typedef struct ExamRecord {
    ExamHeader header;
    Text name;                  /* the student's name (the last one given); "" if none */
    uint32_t seed_line;         /* the number of the "seed" line; 0 if this is no recorded exam */
    ARRAY_OF(RecordLine) lines; /* from after the "seed" line (if there is one) up to "quit" */
    uint32_t scripts;           /* the number of trial and final repairs */
} ExamRecord;

/* Parses a recorded exam. Its seed must precede the first command, but may follow a few other lines, such as the
 * student's name. */
void exam_record_read(ExamRecord *record, const char *text);
void exam_record_deinit(ExamRecord *record);
/* Returns the attempt number for a new exam whose record overwrites a file. `earlier` is the beginning of that file,
 * and may be any text. */
uint64_t exam_next_attempt(const char *earlier, uint64_t seed);
/* Returns the seed, rules and attempt number of a new exam. If its file `path` (may be NULL) already records an attempt
 * at this seed, the number is the next one. */
ExamHeader exam_new_header(uint64_t seed, ExamRules rules, const char *path,
                           bool (*read_head)(const char *path, uint32_t max, Text *head));

#endif
