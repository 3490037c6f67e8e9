/* report.c -- see report.h. */
#include "viz/os/report.h"

#include "sim/base/quote.h"

#include <stdarg.h>

void report_error(const char *program, const char *message)
{
    fflush(stdout);
    report_print(stderr, "%s: %s\n", program, message);
}

void report_print(FILE *stream, const char *format, ...)
{
    Text raw = {0}, quoted = {0};
    va_list args, again;
    va_start(args, format);
    va_copy(again, args);
    int size = vsnprintf(NULL, 0, format, args);
    if (size > 0) {
        char *chars = text_room(&raw, (uint32_t)size + 1);
        vsnprintf(chars, (size_t)size + 1, format, again);
        quote_terminal(&quoted, (Slice){chars, (uint32_t)size}, TERMINAL_LINES);
        fputs(text_chars(&quoted), stream);
    }
    va_end(again);
    va_end(args);
    text_deinit(&raw);
    text_deinit(&quoted);
}
