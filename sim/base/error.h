/* error.h -- An Error describes invalid input in one sentence, so that a library can leave the reporting to its caller.
 * Bugs in Slotscope itself use SIM_ASSERT instead. */
#ifndef BASE_ERROR_H
#define BASE_ERROR_H

#include <stdarg.h>

typedef struct Error {
    char text[512]; /* names the invalid value, what is allowed, and the location; "" if no error */
} Error;

/* Fills *err (may be NULL) and returns false, for `return error_set(err, ...)`. A long text is cut with "...". */
bool error_set(Error *err, const char *format, ...) __attribute__((format(printf, 2, 3)));
bool error_vset(Error *err, const char *format, va_list args) __attribute__((format(printf, 2, 0)));

#endif
