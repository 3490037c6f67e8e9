/* numbers.h -- measured numbers, rounded as `about` rounds them in sentences (docs/reference/lua.md). */
#ifndef DIAGRAM_NUMBERS_H
#define DIAGRAM_NUMBERS_H

#include "viz/figures/diagram/diagram.h"

/* Two significant digits, and no decimals from 3 on: "57,000", "1.2". */
CountText rounded_text(double value);
CountText rounded_span_text(SimSpan span); /* "0.9 ms", "80 ms", "7 s", "10 min" */

#endif
