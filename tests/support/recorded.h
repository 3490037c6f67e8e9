/* recorded.h -- These functions read and write files of EVAL scripts with the replies that redis-server 7.0.15 gave, so
 * that tests need no real server:
 *
 *     # what follows shows ...
 *     > return 1
 *     > + 1
 *     < :2\r\n
 *
 * Each runs as EVAL script 2 {t}a {t}b 10 abc 2.5. `build/compare --record FILE` asks a real server
 * and writes its replies into the file. */
#ifndef SUPPORT_RECORDED_H
#define SUPPORT_RECORDED_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

typedef struct Recorded {
    Text notes;  /* the comment lines before the script */
    Text script; /* without the "> " prefixes */
    Text reply;  /* as it came, with "\r" and "\n" escaped */
} Recorded;

typedef struct RecordedRows {
    ARRAY_OF(Recorded) rows;
    Text rest; /* the lines after the last script */
} RecordedRows;

#define RECORDED_WORDS 8

bool recorded_read(RecordedRows *all, const char *path);
bool recorded_write(const RecordedRows *all, const char *path);
void recorded_free(RecordedRows *all);
/* Sets `words` to the EVAL command for this row. The script's word points into the row. */
void recorded_words(const Recorded *row, Slice words[RECORDED_WORDS]);
void recorded_escape(Slice bytes, Text *out);

#endif
