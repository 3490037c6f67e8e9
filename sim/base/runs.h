/* runs.h -- These functions find and fill runs of equal values in a table of 16-bit numbers, such as the owners of all
 * slots. They work on whole blocks, which is faster than a loop over 16,384 single slots. */
#ifndef BASE_RUNS_H
#define BASE_RUNS_H

#include <stdint.h>

/* Returns the first index after `first` whose value differs from items[first], or `count`. */
uint32_t runs_end(const uint16_t *items, uint32_t count, uint32_t first);
/* Sets the items in [first, end) to `value`. */
void runs_fill(uint16_t *items, uint32_t first, uint32_t end, uint16_t value);

#endif
