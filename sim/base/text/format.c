/* format.c -- This file is a faster snprintf for common formats, and leaves the others to vsnprintf (format.h). */
#include "sim/base/text/format.h"

#include "sim/base/assert.h"
#include "sim/base/text/scan.h"

#include <stdint.h>
#include <stdio.h>
#include <string.h>

#define DIGITS_MAX 20 /* decimal digits of the largest uint64_t */

/* The state of the fast snprintf. Its helpers return false to give up, and vsnprintf then formats the whole text. */
typedef struct Formatter {
    char *at;
    const char *end; /* the last byte, which is kept for the NUL */
    va_list args;
} Formatter;

static bool put_char(Formatter *out, char c)
{
    if (out->at == out->end) return false;
    *out->at++ = c;
    return true;
}

static bool put_bytes(Formatter *out, const char *bytes, size_t size)
{
    if (size > (size_t)(out->end - out->at)) return false;
    memcpy(out->at, bytes, size);
    out->at += size;
    return true;
}

static bool put_unsigned(Formatter *out, uint64_t value)
{
    size_t count = 1;
    for (uint64_t limit = 10; count < DIGITS_MAX && value >= limit; limit *= 10) count++;
    if (count > (size_t)(out->end - out->at)) return false;
    for (size_t i = count; i-- > 0; value /= 10) out->at[i] = (char)('0' + value % 10);
    out->at += count;
    return true;
}

static bool put_signed(Formatter *out, int64_t value)
{
    if (value >= 0) return put_unsigned(out, (uint64_t)value);
    return put_char(out, '-') && put_unsigned(out, 0 - (uint64_t)value);
}

static bool put_string(Formatter *out)
{
    const char *chars = va_arg(out->args, const char *);
    return chars && put_bytes(out, chars, strlen(chars));
}

static bool skip(const char **format, char c)
{
    if (**format != c) return false;
    ++*format;
    return true;
}

/* Formats "%.*s" or "%.NNs" (two digits); *format points after "%.". The string also ends at a NUL. */
static bool put_limited_string(Formatter *out, const char **format)
{
    const char *digits = *format;
    int limit = -1;
    if (skip(format, '*')) {
        limit = va_arg(out->args, int);
    } else if (scan_is_digit(digits[0]) && scan_is_digit(digits[1])) {
        limit = (digits[0] - '0') * 10 + (digits[1] - '0');
        *format += 2;
    }
    if (limit < 0 || !skip(format, 's')) return false;
    const char *chars = va_arg(out->args, const char *);
    if (!chars) return false;
    const char *end = memchr(chars, '\0', (size_t)limit);
    return put_bytes(out, chars, end ? (size_t)(end - chars) : (size_t)limit);
}

/* Formats %lu, %ld, %llu or %lld; *format points after "%l". */
static bool put_long(Formatter *out, const char **format)
{
    if (skip(format, 'u')) return put_unsigned(out, va_arg(out->args, unsigned long));
    if (skip(format, 'd')) return put_signed(out, va_arg(out->args, long));
    if (!skip(format, 'l')) return false;
    if (skip(format, 'u')) return put_unsigned(out, va_arg(out->args, unsigned long long));
    return skip(format, 'd') && put_signed(out, va_arg(out->args, long long));
}

/* Formats one conversion. *format points after the percent sign, and is advanced past the conversion. */
static bool put_conversion(Formatter *out, const char **format)
{
    switch (*(*format)++) {
    case 's': return put_string(out);
    case 'u': return put_unsigned(out, va_arg(out->args, unsigned));
    case 'd': return put_signed(out, va_arg(out->args, int));
    case 'l': return put_long(out, format);
    case 'z': return skip(format, 'u') && put_unsigned(out, va_arg(out->args, size_t));
    case '.': return put_limited_string(out, format);
    case 'c': return put_char(out, (char)va_arg(out->args, int));
    case '%': return put_char(out, '%');
    default: return false;
    }
}

static bool put_all(Formatter *out, const char *format)
{
    while (*format != '\0') {
        char c = *format++;
        if (!(c == '%' ? put_conversion(out, &format) : put_char(out, c))) return false;
    }
    *out->at = '\0';
    return true;
}

size_t format_into_v(char *out, size_t size, const char *format, va_list args)
{
    SIM_ASSERT(size > 0);
    Formatter formatter;
    formatter.at = out;
    formatter.end = out + size - 1;
    va_copy(formatter.args, args);
    bool is_done = put_all(&formatter, format);
    va_end(formatter.args);
    if (is_done) return (size_t)(formatter.at - out);
    int whole = vsnprintf(out, size, format, args);
    SIM_ASSERT(whole >= 0);
    return (size_t)whole;
}

size_t format_into(char *out, size_t size, const char *format, ...)
{
    va_list args;
    va_start(args, format);
    size_t whole = format_into_v(out, size, format, args);
    va_end(args);
    return whole;
}
