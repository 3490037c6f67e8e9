/* runs.h -- runs of equal values in a table of 16-bit numbers, such as the owners of all slots. */
#ifndef BASE_RUNS_H
#define BASE_RUNS_H

#include <stdint.h>

/* The first index after `first` with another value than items[first], or `count`. */
uint32_t runs_end(const uint16_t *items, uint32_t count, uint32_t first);
/* Sets the items from `first` to before `end`. */
void runs_fill(uint16_t *items, uint32_t first, uint32_t end, uint16_t value);

#endif
