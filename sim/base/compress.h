/* compress.h -- These functions compress and expand Zstandard frames with libzstd, for the blocks of a trace.
 *
 * The bytes of a frame depend on the version of the library, so no result may depend on them. The browser build has no
 * libzstd: there both functions return false. */
#ifndef BASE_COMPRESS_H
#define BASE_COMPRESS_H

#include "sim/base/bytes.h"

/* Appends the bytes as a Zstandard frame. Returns false and appends nothing if that would not be shorter. */
bool compress_append(ByteWriter *out, const void *bytes, size_t size);
/* Decompresses a frame into `bytes`. Returns false unless it expands to exactly `size` bytes, and never writes more. */
bool compress_expand(const void *frame, size_t frame_size, void *bytes, size_t size);

#endif
