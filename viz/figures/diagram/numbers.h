/* numbers.h -- These functions round measured numbers as the Lua function `about` does (docs/reference/lua.md), so that
 * a figure and the sentence of its lesson agree. */
#ifndef DIAGRAM_NUMBERS_H
#define DIAGRAM_NUMBERS_H

#include "viz/figures/diagram/diagram.h"

/* Rounds to two significant digits, without decimals for values of 3 or more: "57,000", "1.2". */
CountText rounded_text(double value);
CountText rounded_span_text(SimSpan span); /* "0.9 ms", "80 ms", "7 s", "10 min" */

#endif
