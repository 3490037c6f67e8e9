/* format.h -- These functions are a faster snprintf for the formats that requests, keys and replies use.
 *
 * %s, %.*s, %.40s, %c, %% and decimal integers without flags or a width are formatted here. Any other format, and any
 * text that does not fit, goes to the C library, so the result is always that of snprintf. */
#ifndef BASE_FORMAT_H
#define BASE_FORMAT_H

#include <stdarg.h>
#include <stddef.h>

/* Like snprintf, returns the size of the whole text without its NUL, even if only a part fits. `size` is at least 1. */
size_t format_into(char *out, size_t size, const char *format, ...)
    __attribute__((format(printf, 3, 4)));
size_t format_into_v(char *out, size_t size, const char *format, va_list args)
    __attribute__((format(printf, 3, 0)));

#endif
