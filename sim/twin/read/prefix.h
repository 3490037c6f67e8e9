/* prefix.h -- what log viewers, chat programs, pagers and grep put in front of each line. */
#ifndef TWIN_PREFIX_H
#define TWIN_PREFIX_H

#include "sim/base/slice.h"

/* The size of all prefixes of a line, including blanks and the "> " of mail. If one names the origin of
 * the line (a pod,
 * container, host or file), *origin is set to that name. */
uint32_t prefix_size(Slice line, Slice *origin);
/* The size of "12 ", "12:", "12." or "12|" at the start of a line, or 0. Only its neighbours show whether it is a line
 * number. */
uint32_t prefix_number(Slice line, uint32_t *number);

/* The size of a line number that needs no neighbours, as in "12:maxmemory 1gb" of grep -n, or 0. */
uint32_t prefix_lone_number(Slice line);

#endif
