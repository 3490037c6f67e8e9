/* compress.h -- Zstandard frames, through libzstd.
 *
 * The bytes of a frame depend on the version of the library, so no result may depend on them. The browser build has no
 * libzstd: there both functions return false. */
#ifndef BASE_COMPRESS_H
#define BASE_COMPRESS_H

#include "sim/base/bytes.h"

/* Appends a frame that is shorter than the bytes. False: there is none, and `out` has its old size. */
bool compress_append(ByteWriter *out, const void *bytes, size_t size);
/* False unless the frame holds exactly `size` bytes. It never writes more. */
bool compress_expand(const void *frame, size_t frame_size, void *bytes, size_t size);

#endif
