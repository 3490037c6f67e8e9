/* number.c -- numbers in users' data: sums, and doubles as Redis reads and prints them. */
#include "sim/store/number.h"

#include "sim/config/rule.h"
#include "sim/store/extended.h"
#include "sim/store/grisu.h"

#include <errno.h>
#include <math.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

/* --- decimals --- */

bool number_is_infinite(Slice text)
{
    if (text.size > 0 && (text.chars[0] == '-' || text.chars[0] == '+'))
        text = (Slice){text.chars + 1, text.size - 1};
    return slice_is(text, "inf") || slice_is(text, "infinity");
}

const char *number_add_decimal(Slice a, Slice b, Text *sum)
{
    Extended left, right;
    bool left_infinite = number_is_infinite(a), right_infinite = number_is_infinite(b);
    if ((!left_infinite && !extended_read(a, &left)) ||
        (!right_infinite && !extended_read(b, &right))) {
        return "value is not a valid float";
    }
    if (left_infinite || right_infinite) return "increment would produce NaN or Infinity";
    extended_append(extended_add(left, right), sum);
    return NULL;
}

/* --- doubles --- */

bool number_read_double(Slice text, double *value)
{
    char chars[128];
    char *end;
    if (text.size == 0 || text.size >= sizeof(chars)) return false;
    memcpy(chars, text.chars, text.size);
    chars[text.size] = '\0';
    if (memchr(chars, '\0', text.size)) return false;
    if (chars[0] == ' ' || (chars[0] >= '\t' && chars[0] <= '\r')) return false;
    errno = 0;
    *value = strtod(chars, &end);
    bool beyond = errno == ERANGE && (isinf(*value) || fpclassify(*value) == FP_ZERO);
    return *end == '\0' && end != chars && !isnan(*value) && !beyond;
}

bool number_read_argument(Slice text, double *value, const Rules *rules)
{
    if (!number_read_double(text, value)) return false;
    bool is_hexadecimal = memchr(text.chars, 'x', text.size) || memchr(text.chars, 'X', text.size);
    return !is_hexadecimal || !rule_on(rules, RULE_ARGUMENTS_OF_VALKEY) ||
           rule_on(rules, RULE_COMMANDS_OF_VALKEY_9_2);
}

void number_append_double(Text *out, double value)
{
    text_append(out, "%.17g", value); /* infinities come out as inf and -inf */
}

static void append_zeros(Text *out, int count)
{
    for (int i = 0; i < count; i++) text_append(out, "0");
}

/* Chooses between the plain and the scientific notation as the servers do. */
static void append_decimal(Text *out, const Decimal *decimal)
{
    int point = decimal->count + decimal->exponent, magnitude = abs(point - 1);
    if (decimal->exponent >= 0 && magnitude < decimal->count + 7) {
        text_append(out, "%s", decimal->digits);
        append_zeros(out, decimal->exponent);
    } else if (decimal->exponent >= 0 || (decimal->exponent <= -7 && magnitude >= 4)) {
        text_append(out, "%c%s%se%+d", decimal->digits[0], decimal->count > 1 ? "." : "",
                    decimal->digits + 1, point - 1);
    } else if (point > 0) {
        text_append(out, "%.*s.%s", point, decimal->digits, decimal->digits + point);
    } else {
        text_append(out, "0.");
        append_zeros(out, -point);
        text_append(out, "%s", decimal->digits);
    }
}

void number_append_grisu(Text *out, double value)
{
    if (isnan(value)) {
        text_append(out, "nan");
    } else if (isinf(value) || fpclassify(value) == FP_ZERO) {
        number_append_double(out, value);
    } else {
        Decimal decimal = grisu_digits(value);
        if (value < 0) text_append(out, "-");
        append_decimal(out, &decimal);
    }
}

void number_append_shortest(Text *out, double value)
{
    /* cppcheck-suppress incorrectLogicOperator ; it misreads a negative hexadecimal float */
    bool is_integer = value >= -0x1p62 && value <= 0x1p62 && value == (double)(int64_t)value;
    if (is_integer) text_append(out, "%.0f", value);
    else number_append_grisu(out, value);
}

void number_append_score(Text *out, double value, const Rules *rules)
{
    if (rule_on(rules, RULE_SHORTEST_SCORES)) number_append_shortest(out, value);
    else number_append_double(out, value);
}

void number_append_decimals(Text *out, double value)
{
    text_append(out, "%.17f", value);
    uint32_t size = out->size;
    while (out->chars[size - 1] == '0') size--;
    text_cut(out, out->chars[size - 1] == '.' ? size - 1 : size);
}
