/* glob.h -- This module matches the glob patterns of KEYS, SCAN and PSUBSCRIBE, like stringmatchlen in Redis's util.c.
 * It supports *, ?, [a-z], [^a] and \x. */
#ifndef STORE_GLOB_H
#define STORE_GLOB_H

#include "sim/base/slice.h"

/* Does `text` match `pattern`? The time is polynomial, even for a pattern with many stars. */
bool glob_matches(Slice pattern, Slice text);

#endif
