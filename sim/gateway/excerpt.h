/* excerpt.h -- These functions format a request or reply of which only the beginning was kept as one readable line, for
 * the samples that account.h reports. */
#ifndef GATEWAY_EXCERPT_H
#define GATEWAY_EXCERPT_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* Appends a request such as `SET foo "two words"`, with an ellipsis where it was cut. */
void excerpt_request(Slice bytes, Text *out);
/* Appends the beginning of a reply from answers.h, such as "+OK", without its control characters. */
void excerpt_reply(Slice first, Text *out);

#endif
