/* shell_line.h -- These functions recognise filters such as grep in a pasted shell command, because the output after
 * such a command may be incomplete. */
#ifndef TWIN_SHELL_LINE_H
#define TWIN_SHELL_LINE_H

#include "sim/base/slice.h"

/* Whether the line is a search command such as grep, whose pattern must not be mistaken for an error message. */
bool shell_line_searches(Slice line);
/* Whether the line prints a node list through a command that can omit lines or fields. */
bool shell_line_filters_list(Slice line);

#endif
