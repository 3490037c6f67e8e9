/* count.h -- This function formats a count with thousands separators, so that all outputs show counts alike. */
#ifndef BASE_COUNT_H
#define BASE_COUNT_H

#include <stdint.h>

typedef struct CountText {
    char chars[28];
} CountText;
CountText count_text(uint64_t count); /* "16,384" */

#endif
