/* progress.c -- a progress line on standard error; see progress.h. */
#include "viz/os/progress.h"

#include "sim/base/error.h"
#include "sim/base/text/quote.h"

#include <inttypes.h>
#include <stdarg.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <time.h>
#include <unistd.h>

#define DELAY    1.0 /* seconds before the progress line first appears */
#define INTERVAL 0.2
#define ERASE    "\r\033[K"

constexpr uint64_t SAMPLE_MIN = 3; /* the first units of work say little about the others */

double progress_clock(void)
{
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return (double)now.tv_sec + (double)now.tv_nsec / 1e9;
}

Progress progress_begin(void)
{
    double now = progress_clock();
    const char *term = getenv("TERM");
    bool can_erase = isatty(STDERR_FILENO) && !(term && strcmp(term, "dumb") == 0);
    return (Progress){.is_terminal = can_erase, .begun = now, .due = now + DELAY};
}

Progress progress_announce(const char *step)
{
    Progress progress = progress_begin();
    progress.due = 0;
    progress_show(&progress, "%s", step);
    return progress;
}

/* Returns the usable width of the terminal. The line must not wrap, or it could not be erased. */
static int columns(void)
{
    struct winsize size;
    return ioctl(STDERR_FILENO, TIOCGWINSZ, &size) == 0 && size.ws_col > 0 ? size.ws_col - 1 : 79;
}

void progress_show(Progress *progress, const char *format, ...)
{
    if (!progress->is_terminal || progress_clock() < progress->due) return;
    Error line;
    Text quoted = {0};
    va_list args;
    va_start(args, format);
    error_vset(&line, format, args);
    va_end(args);
    quote_terminal(&quoted, slice_of(line.text), TERMINAL_LINE);
    fprintf(stderr, ERASE "%.*s", columns(), text_chars(&quoted));
    text_deinit(&quoted);
    progress->is_visible = true;
    progress->due = progress_clock() + INTERVAL;
}

typedef struct TimeLeft {
    char chars[48];
} TimeLeft;

static TimeLeft time_left(const Progress *progress, uint64_t done, uint64_t total)
{
    TimeLeft left = {""};
    if (done < SAMPLE_MIN || done > total) return left;
    double seconds = (progress_clock() - progress->begun) / (double)done * (double)(total - done);
    if (seconds >= 1) snprintf(left.chars, sizeof(left.chars), ", about %.0f s left", seconds);
    return left;
}

void progress_count(Progress *progress, uint64_t done, uint64_t total, const char *unit,
                    const char *detail)
{
    progress_show(progress, "%" PRIu64 " of %" PRIu64 " %s%s%s%s", done, total, unit,
                  *detail ? ", " : "", detail, time_left(progress, done, total).chars);
}

void progress_bar(Progress *progress, uint64_t done, uint64_t total, const char *subject)
{
    static const char full[] = "####################", empty[] = "--------------------";
    int percent = done < total ? (int)(done * 100 / total) : 100, filled = percent / 5;
    progress_show(progress, "[%.*s%s] %d%% of %s%s", filled, full, empty + filled, percent, subject,
                  time_left(progress, done, total).chars);
}

void progress_clear(Progress *progress)
{
    if (progress->is_visible) fputs(ERASE, stderr);
    progress->is_visible = false;
    progress->due = progress_clock() + DELAY;
}
