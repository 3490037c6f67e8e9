/* report.h -- These functions print messages that contain a user's text. They escape control characters
 * (sim/base/text/quote.h), so that the text cannot control the terminal. */
#ifndef OS_REPORT_H
#define OS_REPORT_H

#include <stdio.h>

/* Prints "program: message" and a line feed to standard error, after flushing standard output.
 * Passwords are redacted. */
void report_error(const char *program, const char *message);
/* Prints "slotscope: message" to standard error, for a problem that does not change the exit status. */
void report_warning(const char *message);
/* Warns that the file just written contains passwords. */
void report_credentials(const char *path);

/* As fprintf, but control characters other than line feed and tab are escaped. */
void report_print(FILE *stream, const char *format, ...) __attribute__((format(printf, 2, 3)));
/* Prints exactly one line to standard output: line feeds in the text are escaped, too. */
void report_line(const char *format, ...) __attribute__((format(printf, 1, 2)));

#endif
