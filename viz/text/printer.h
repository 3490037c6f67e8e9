/* printer.h -- A Printer collects text for a terminal, and wraps and optionally colours it.
 *
 * Control characters in the text of a script or trace are escaped as \xNN, so that they cannot control the terminal.
 * Columns are counted in characters, not bytes. */
#ifndef TEXT_PRINTER_H
#define TEXT_PRINTER_H

#include "sim/base/text/text.h"

#define PRINTER_WIDTH 80 /* columns, if the terminal's width is unknown */

typedef enum Style : uint8_t {
    STYLE_PLAIN,
    STYLE_FAINT,
    STYLE_HEADING,
    STYLE_GOOD,
    STYLE_BAD,
    STYLE_DOUBT,
    STYLE_VOTE,
    STYLE_COUNT
} Style;

typedef struct Printer {
    Text out;       /* the output so far; the owner writes and clears it */
    uint32_t width; /* columns, at least 40 */
    bool colour;
    bool is_lesson; /* in prose, **term** is bold too, and backticks are always removed */
} Printer;

/* Prints a text wrapped at the width. `first` precedes the first line, and the other lines are indented to match. A
 * line feed in the text begins a new line. */
void printer_wrap(Printer *printer, const char *first, Style first_style, const char *text,
                  Style style);
/* Like printer_wrap, for a script's text with *bold* and `code` markup. Without colour, the stars are removed and the
 * backticks stay. A star or backtick is literal if it is unpaired or precedes a space; a backslash escapes the next
 * character. */
void printer_prose(Printer *printer, const char *first, Style first_style, const char *text,
                   Style style);
/* Prints a text without wrapping or markup. Only control characters and invalid UTF-8 are escaped. */
void printer_verbatim(Printer *printer, const char *chars, uint32_t size);
/* Prints a heading of the form "--- text ---------" across the width. */
void printer_rule(Printer *printer, const char *text);
/* Prints the text, underlined with "=". */
void printer_title(Printer *printer, const char *text);

#endif
