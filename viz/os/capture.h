/* capture.h -- This module runs other programs, several at a time and never through a shell, and collects their output.
 * `slotscope twin --connect` runs redis-cli with it. */
#ifndef OS_CAPTURE_H
#define OS_CAPTURE_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#define CAPTURE_SIZE_MAX ((uint32_t)16 << 20) /* most bytes of stdout, and of stderr */

typedef enum CaptureEnd {
    CAPTURE_EXITED,
    CAPTURE_NOT_FOUND,
    CAPTURE_NOT_STARTED, /* the program could not be started; Capture.errors says why */
    CAPTURE_TIMED_OUT,   /* the program took too long, or Ctrl-C cancelled it */
    CAPTURE_TOO_LARGE,
} CaptureEnd;

typedef struct Capture {
    ARRAY_OF(const char *) arguments; /* borrowed; the first names the program */
    Slice input;                      /* borrowed; standard input */
    CaptureEnd end;
    Text output, errors; /* standard output and standard error */
} Capture;

/* Runs each program with this process's environment. A program that runs longer than `seconds` is killed, and its
 * output so far is kept. */
void capture_run(Capture *captures, uint32_t count, uint32_t seconds);
void capture_deinit(Capture *capture);

#endif
