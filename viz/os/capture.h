/* capture.h -- This module runs other programs, several at a time and never through a shell, and collects their output.
 * `slotscope twin --connect` runs redis-cli with it, and `grade` runs `serve`. */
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
    const char *folder;               /* borrowed; the working folder, or NULL */
    CaptureEnd end;
    Text output, errors; /* standard output and standard error */
} Capture;

typedef struct CaptureBatch {
    uint32_t parallel;
    /* A program that runs longer gets SIGTERM, and SIGKILL 5 s later. Its output so far is kept. */
    uint32_t seconds;
    uint32_t
        errors_kept; /* if not 0, standard error has no limit, and only its last bytes are kept */
    void *state;
    /* Both may be NULL. If `begin` returns false, the program does not start. `end` follows each `begin`. */
    bool (*begin)(void *state, uint32_t number, Capture *capture);
    void (*end)(void *state, uint32_t number, Capture *capture);
} CaptureBatch;

/* Runs each program with this process's environment. After Ctrl-C, it ends those that run, and starts no other. */
void capture_run(Capture *captures, uint32_t count, const CaptureBatch *batch);
void capture_deinit(Capture *capture);

#endif
