/* report.c -- prints errors, warnings and other text with control characters escaped; see report.h. */
#include "viz/os/report.h"

#include "sim/base/text/quote.h"
#include "sim/base/text/redact.h"

#include <stdarg.h>

void report_error(const char *program, const char *message)
{
    Text shown = {0};
    redact_message(&shown, slice_of(message));
    fflush(stdout);
    report_print(stderr, "%s: %s\n", program, text_chars(&shown));
    text_deinit(&shown);
}

void report_warning(const char *message)
{
    report_error("slotscope", message);
}

void report_credentials(const char *path)
{
    report_print(stderr,
                 "slotscope: %s contains credentials; anyone who gets it can read the passwords\n",
                 strcmp(path, "-") == 0 ? "the output" : path);
}

__attribute__((format(printf, 3, 0))) static void print_quoted(FILE *stream, TerminalText kind,
                                                               const char *format, va_list args)
{
    Text raw = {0}, quoted = {0};
    va_list again;
    va_copy(again, args);
    int size = vsnprintf(NULL, 0, format, args);
    if (size > 0) {
        char *chars = text_room(&raw, (uint32_t)size + 1);
        vsnprintf(chars, (size_t)size + 1, format, again);
        quote_terminal(&quoted, (Slice){chars, (uint32_t)size}, kind);
        fputs(text_chars(&quoted), stream);
    }
    va_end(again);
    text_deinit(&raw);
    text_deinit(&quoted);
}

void report_print(FILE *stream, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    print_quoted(stream, TERMINAL_LINES, format, args);
    va_end(args);
}

void report_line(const char *format, ...)
{
    va_list args;
    va_start(args, format);
    print_quoted(stdout, TERMINAL_LINE, format, args);
    va_end(args);
    putchar('\n');
}
