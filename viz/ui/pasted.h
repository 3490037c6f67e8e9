/* pasted.h -- text from the clipboard, made ready for a line or an editor. */
#ifndef UI_PASTED_H
#define UI_PASTED_H

#include "sim/base/text/text.h"

/* Appends the text with "\n" as its line ends and spaces for its tabs, without line ends at either end. */
void pasted_normalize(const char *text, Text *out);

#endif
