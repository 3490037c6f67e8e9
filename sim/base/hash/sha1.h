/* sha1.h -- These functions compute SHA-1 (FIPS 180-4). A server needs it to name the scripts in its cache (protocol.md
 * §1.7), and for DEBUG DIGEST-VALUE. */
#ifndef BASE_SHA1_H
#define BASE_SHA1_H

#include "sim/base/slice.h"

#define SHA1_SIZE     20
#define SHA1_HEX_SIZE 40

void sha1(Slice bytes, uint8_t digest[SHA1_SIZE]);
/* The hash as 40 lower-case digits and a NUL. */
void sha1_hex(Slice bytes, char hex[SHA1_HEX_SIZE + 1]);

#endif
