/* pasted.h -- This module normalizes text from the clipboard, whose line ends and tabs an input line or an editor
 * cannot use as they are. */
#ifndef UI_PASTED_H
#define UI_PASTED_H

#include "sim/base/text/text.h"

/* Appends the text with "\n" as its line ends and spaces for its tabs, without line ends at either end. */
void pasted_normalize(const char *text, Text *out);

#endif
