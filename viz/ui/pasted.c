/* pasted.c -- see pasted.h. */
#include "viz/ui/pasted.h"

#include <string.h>

void pasted_normalize(const char *text, Text *out)
{
    text += strspn(text, "\r\n");
    size_t size = strlen(text);
    while (size > 0 && strchr("\r\n", text[size - 1])) size--;
    for (size_t i = 0; i < size; i++) {
        if (text[i] == '\r' && text[i + 1] == '\n') continue;
        if (text[i] == '\t') text_append(out, "  ");
        else text_append_bytes(out, text[i] == '\r' ? "\n" : &text[i], 1);
    }
}
