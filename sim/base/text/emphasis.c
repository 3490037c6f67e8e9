/* emphasis.c -- This file escapes plain text so that narration does not read it as markup (emphasis.h). */
#include "sim/base/text/emphasis.h"

void emphasis_escape(Slice plain, Text *out)
{
    for (uint32_t i = 0; i < plain.size; i++) {
        char c = plain.chars[i];
        text_append(out, c == '*' || c == '`' || c == '\\' ? "\\%c" : "%c", c);
    }
}
