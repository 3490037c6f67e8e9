/* markup.h -- These functions remove the encodings and markup that mail, chat, ticket systems and terminals add to a
 * line, so that the parsers see what the server printed. */
#ifndef TWIN_MARKUP_H
#define TWIN_MARKUP_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

bool markup_is_quoted_printable(Slice text);
/* Decodes a quoted-printable line into *out. Returns true if it ends with a soft line break ("="), and so continues. */
bool markup_decode_printable(Slice line, Text *out);
/* Sets *out to the plain text of a line. Escaped line ends and <br> become line feeds; no other control character but
 * the tab is left. */
void markup_remove(Slice line, Text *out);

#endif
