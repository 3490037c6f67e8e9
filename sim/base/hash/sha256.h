/* sha256.h -- This function computes SHA-256, the form in which redis-server stores the passwords of its users. */
#ifndef BASE_SHA256_H
#define BASE_SHA256_H

#include "sim/base/slice.h"

#define SHA256_HEX_SIZE 64

void sha256_hex(Slice bytes, char hex[SHA256_HEX_SIZE + 1]);

#endif
