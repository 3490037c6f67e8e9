/* compiles.h -- whether the bytes of a file are a scenario without a syntax error. */
#ifndef SYNTAX_COMPILES_H
#define SYNTAX_COMPILES_H

#include "sim/base/slice.h"

/* As the host compiles it: in any encoding of source_text.h, and with autocorrection. Nothing is run. */
bool scenario_compiles(Slice bytes);

#endif
