/* sha256.h -- SHA-256, by which redis-server knows the passwords of its users. */
#ifndef BASE_SHA256_H
#define BASE_SHA256_H

#include "sim/base/slice.h"

#define SHA256_HEX_SIZE 64

void sha256_hex(Slice bytes, char hex[SHA256_HEX_SIZE + 1]);

#endif
