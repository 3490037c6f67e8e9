/* prefix.h -- These functions recognise the prefixes that log viewers, chat programs, pagers and grep add to each line,
 * so that paste.c can remove them. */
#ifndef TWIN_PREFIX_H
#define TWIN_PREFIX_H

#include "sim/base/slice.h"

/* Returns the size of all prefixes of a line, including blanks and the "> " of mail. If a prefix names the origin of
 * the line (a pod, container, host or file), *origin is set to that name. */
uint32_t prefix_size(Slice line, Slice *origin);
/* Returns the size of "12 ", "12:", "12." or "12|" at the start of a line, or 0. The caller must compare adjacent lines
 * to decide whether it is a line number. */
uint32_t prefix_number(Slice line, uint32_t *number);

/* Returns the size of a prefix that is certainly a line number, as in "12:maxmemory 1gb" of grep -n, or 0. */
uint32_t prefix_lone_number(Slice line);

#endif
