/* options.h -- the rows of a figure's options. Figures read them through input.h. */
#ifndef INPUT_OPTIONS_H
#define INPUT_OPTIONS_H

#include "sim/trace/narration/picture.h"

/* Removes rows up to the next one of an option, and reads that one; false if there is none. */
bool figure_take_option(TraceText *rows, const char *name, PictureRow *row);

#endif
