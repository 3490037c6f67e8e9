/* lzf.h -- the compression of RDB files and DUMP payloads. */
#ifndef RDB_LZF_H
#define RDB_LZF_H

#include "sim/base/slice.h"

/* Writes the compressed bytes to `out`, and returns how many there are. 0: there is no room for them. */
uint32_t lzf_pack(Slice bytes, char *out, uint32_t room);
/* False: these bytes do not stand for exactly `size` others. */
bool lzf_unpack(Slice packed, char *out, uint32_t size);

#endif
