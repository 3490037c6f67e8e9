/* place.h -- This module resolves the name of an output through links and `..`, even if the file does not exist yet.
 * output.c needs this to recognize two names of one file. */
#ifndef OS_PLACE_H
#define OS_PLACE_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct Place {
    int descriptor; /* the descriptor that /dev/stdout or /dev/fd/N names; otherwise -1 */
    Text path;      /* the path with all links resolved */
} Place;

/* Returns false and sets *err if the name cannot be resolved, as with a missing folder or a loop of links. */
[[nodiscard]] bool place_find(const char *name, Place *place, Error *err);
void place_deinit(Place *place);

#endif
