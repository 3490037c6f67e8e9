/* runtime_errors.h -- This module adds a remedy to Lua's own errors, such as "attempt to index a nil value". These
 * arise from plain values, such as a list of nodes or nil, so the scenario API cannot raise an error of its own. */
#ifndef SYNTAX_RUNTIME_ERRORS_H
#define SYNTAX_RUNTIME_ERRORS_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* Appends the error `message`, which this line of the source has raised. If it is one of Lua's type errors, it gets a
 * remedy. In an example, the placeholder c.NODE becomes the node of that line, if there is no doubt which it is. */
void runtime_error_explain(Slice source, int line, const char *message, Text *out);

#endif
