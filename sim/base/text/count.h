/* count.h -- the format in which users read a count. */
#ifndef BASE_COUNT_H
#define BASE_COUNT_H

#include <stdint.h>

typedef struct CountText {
    char chars[28];
} CountText;
CountText count_text(uint64_t count); /* "16,384" */

#endif
