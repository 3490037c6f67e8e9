/* place.h -- the file that a name leads to, through links and `..`, whether or not it exists yet. */
#ifndef OS_PLACE_H
#define OS_PLACE_H

#include "sim/base/error.h"
#include "sim/base/text/text.h"

typedef struct Place {
    int descriptor; /* /dev/stdout, /dev/fd/3: this open file of the program itself; else -1 */
    Text path;      /* otherwise: without links */
} Place;

/* False and *err when the name leads nowhere: a folder that does not exist, a loop of links. */
bool place_find(const char *name, Place *place, Error *err);
void place_deinit(Place *place);

#endif
