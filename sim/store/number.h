/* number.h -- These functions parse, add and print the floating-point numbers in users' data exactly as Redis does.
 * Scores are IEEE doubles, whose sums are the same on every machine. INCRBYFLOAT, for which redis-server uses the
 * machine's long double, is computed with integers (extended.h). */
#ifndef STORE_NUMBER_H
#define STORE_NUMBER_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/rules.h"

/* Appends a + b to `sum`, computed with a 64-bit mantissa and printed to 17 places without trailing zeros. Returns
 * NULL, or the error text: "value is not a valid float" or "increment would produce NaN or Infinity". */
const char *number_add_decimal(Slice a, Slice b, Text *sum);
bool number_is_infinite(Slice text); /* "inf", "-infinity" and so on, ignoring case */

/* Parses a score such as "1.5", "-inf", "+inf", "inf" or "3e5". Returns false for anything else, including NaN. */
bool number_read_double(Slice text, double *value);
/* Parses a floating-point argument of a command. Returns false if it is invalid, as hexadecimal is for Valkey. */
bool number_read_argument(Slice text, double *value, const Rules *rules);
/* Appends a double as redis-server 7.0 does (addReplyDouble): with "%.17g", so 1.1 becomes 1.1000000000000001. */
void number_append_double(Text *out, double value);
/* Appends a double as versions after Redis 7.0 do (d2string): with the fewest digits, so 1.1 stays 1.1. */
void number_append_shortest(Text *out, double value);
/* Appends a double with the fewest digits, like fpconv_dtoa: even an integer may get an exponent, as in 1e+15. */
void number_append_grisu(Text *out, double value);
/* Appends a score in the format that a server with these rules uses in replies. */
void number_append_score(Text *out, double value, const Rules *rules);
/* Appends a finite double with 17 decimal places, without trailing zeros (Redis: addReplyHumanLongDouble). */
void number_append_decimals(Text *out, double value);

#endif
