/* excerpt.h -- requests and replies of which only the beginning was kept, as a line for people. */
#ifndef GATEWAY_EXCERPT_H
#define GATEWAY_EXCERPT_H

#include "sim/base/slice.h"
#include "sim/base/text/text.h"

/* "SET foo \"two words\"", with an ellipsis where it was cut. */
void excerpt_request(Slice bytes, Text *out);
/* As answers.h gives it: "+OK"; control characters are left out. */
void excerpt_reply(Slice first, Text *out);

#endif
