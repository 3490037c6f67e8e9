/* lzf.h -- These functions wrap LZF, the algorithm with which redis-server compresses strings in RDB files and DUMP
 * payloads. */
#ifndef RDB_LZF_H
#define RDB_LZF_H

#include "sim/base/slice.h"

/* Compresses `bytes` into `out`, and returns the compressed size, or 0 if that would exceed `room`. */
uint32_t lzf_pack(Slice bytes, char *out, uint32_t room);
/* Decompresses `packed` into `out`. Returns false unless the result has exactly `size` bytes. */
bool lzf_unpack(Slice packed, char *out, uint32_t size);

#endif
