/* outputs.h -- where files lie that a program is about to write; nothing that it reads may be
 * among them, and no two may be the same file. For both programs.
 *
 * A name may lead to its file through links, `..` and folders that are links. What counts is the
 * file in the end, whether it exists already or not. */
#ifndef LUA_OUTPUTS_H
#define LUA_OUTPUTS_H

#include "sim/base/error.h"
#include "sim/base/text.h"

/* Where a name leads. */
typedef struct Place {
    int descriptor; /* /dev/stdout, /dev/fd/3: this open file of the program itself; else -1 */
    Text path;      /* otherwise: without links */
} Place;

/* False and *err when it leads nowhere: a folder that does not exist, a circle of links. */
bool place_find(const char *name, Place *place, Error *err);
void place_deinit(Place *place);

typedef struct Output {
    const char *option; /* "--trace" */
    const char *name;   /* as the user wrote it; "-" is standard output */
} Output;

/* Are these outputs neither `input` ("-": standard input) nor each other, nor the file that
 * standard output goes to? Pipes, terminals and /dev/null may be named twice. */
bool outputs_apart(const char *input, const Output *outputs, uint32_t count, Error *err);
/* For what is written under its name only, a picture: the file must not be open already. */
bool output_is_closed(const Output *output, Error *err);
/* Standard output goes to the very file that is read, as in `slotscope run x.lua >> x.lua`. */
bool outputs_spare_input(const char *input, Error *err);

#endif
