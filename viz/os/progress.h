/* progress.h -- A Progress is one line on standard error that shows how far a long command has come.
 *
 * The line appears only on a terminal and after the first second. It is redrawn at most five times a second, so callers
 * may update it as often as they like. */
#ifndef OS_PROGRESS_H
#define OS_PROGRESS_H

#include <stdint.h>

typedef struct Progress {
    bool is_terminal, is_visible;
    double begun, due; /* when the work began, and when the line is next redrawn, in seconds */
} Progress;

/* Seconds of real time since an arbitrary moment. */
double progress_clock(void);

Progress progress_begin(void);
/* Begins, and names at once a step that cannot report how far it has come. */
Progress progress_announce(const char *step);
/* Replaces the progress line with a printf-style text, which is cut to the width of the terminal. */
void progress_show(Progress *progress, const char *format, ...)
    __attribute__((format(printf, 2, 3)));
/* Shows a line such as "12 of 40 runs, about 9 s left". `unit` is a plural, and `detail` may be "". */
void progress_count(Progress *progress, uint64_t done, uint64_t total, const char *unit,
                    const char *detail);
/* Shows a line such as "[######--------------] 30% of walk.mp4, about 9 s left". */
void progress_bar(Progress *progress, uint64_t done, uint64_t total, const char *subject);
/* Erases the progress line. Call it before printing anything else, and when the work ends. */
void progress_clear(Progress *progress);

#endif
