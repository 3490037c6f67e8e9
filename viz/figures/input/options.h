/* options.h -- This function scans the options of a figure, which are rows of text. It is internal to this folder:
 * figures read their options through input.h. */
#ifndef INPUT_OPTIONS_H
#define INPUT_OPTIONS_H

#include "sim/trace/narration/picture.h"

/* Reads the next row of the option `name` into *row, and advances *rows past it. Returns false if there is none. */
bool figure_take_option(TraceText *rows, const char *name, PictureRow *row);

#endif
