/* count.c -- This file formats a count with thousands separators. */
#include "sim/base/text/count.h"

#include <inttypes.h>
#include <stdio.h>

CountText count_text(uint64_t count)
{
    CountText text = {{0}};
    char digits[21];
    int size = snprintf(digits, sizeof(digits), "%" PRIu64, count), used = 0;
    for (int i = 0; i < size; i++) {
        if (i > 0 && (size - i) % 3 == 0) text.chars[used++] = ',';
        text.chars[used++] = digits[i];
    }
    return text;
}
