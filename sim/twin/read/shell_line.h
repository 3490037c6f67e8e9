/* shell_line.h -- the commands in a pasted line of a shell that select parts of a text. */
#ifndef TWIN_SHELL_LINE_H
#define TWIN_SHELL_LINE_H

#include "sim/base/slice.h"

/* Whether the line runs a search such as grep, behind any prompt or none. Its pattern is not a message. */
bool shell_line_searches(Slice line);
/* Whether it prints a node list through a command that can omit lines or fields. */
bool shell_line_filters_list(Slice line);

#endif
