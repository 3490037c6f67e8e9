/* answers.h -- This scanner finds the replies in the bytes that a client receives, and keeps the beginning of each.
 * account.h uses it to count replies without buffering them.
 *
 *   while (answers_next(&answers, &bytes)) ... answers.first, answers.size: "+OK", "$bar", "-MOVED 5 ..."
 *
 * The bytes may arrive in pieces of any size. A RESP3 push does not count as a reply. */
#ifndef GATEWAY_ANSWERS_H
#define GATEWAY_ANSWERS_H

#include "sim/base/slice.h"

#define ANSWER_FIRST 80u /* how many bytes are kept of the beginning of each reply */

typedef struct Answers { /* the state of the scanner of replies; all zero at first */
    /* The first line of the last reply; for a bulk string, its contents. */
    char first[ANSWER_FIRST];
    char line[ANSWER_FIRST]; /* the line that is being read */
    uint8_t size, line_size;
    bool is_open, is_push;
    uint64_t values; /* the RESP values still to be read before the reply ends */
    uint64_t bulk;   /* the bytes that remain of a bulk string, including its CRLF */
} Answers;

/* Consumes bytes up to the end of the next reply. Returns false if all bytes are consumed and no reply has ended. */
bool answers_next(Answers *answers, Slice *bytes);

#endif
