/* pdf_alternatives.h -- This file gives the figures of a finished PDF their alternative texts, which cairo cannot
 * do. */
#ifndef SDL_PDF_ALTERNATIVES_H
#define SDL_PDF_ALTERNATIVES_H

#include "sim/base/bytes.h"

/* Appends an incremental update (ISO 32000-1, 7.5.6) to a PDF that cairo has written without object streams.
 * `descriptions` has one line of UTF-8 for each Figure tag, in their order. */
void pdf_alternatives_append(ByteWriter *pdf, const char *descriptions);

#endif
