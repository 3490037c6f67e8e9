/* compress.c -- This file compresses and expands the blocks of a trace with libzstd (compress.h). */
#include "sim/base/compress.h"

#if defined(__EMSCRIPTEN__) && !defined(SLOTSCOPE_NPM)

bool compress_append(ByteWriter *out, const void *bytes, size_t size)
{
    (void)out, (void)bytes, (void)size;
    return false;
}

bool compress_expand(const void *frame, size_t frame_size, void *bytes, size_t size)
{
    (void)frame, (void)frame_size, (void)bytes, (void)size;
    return false;
}

#else

#include <zstd.h>

#define LEVEL 1 /* the fastest standard level, because a run compresses while it simulates */

bool compress_append(ByteWriter *out, const void *bytes, size_t size)
{
    if (size < 2) return false;
    uint8_t *frame = bytes_begin(out, size - 1);
    size_t frame_size = ZSTD_compress(frame, size - 1, bytes, size, LEVEL);
    if (ZSTD_isError(frame_size)) return false;
    bytes_end(out, frame + frame_size);
    return true;
}

bool compress_expand(const void *frame, size_t frame_size, void *bytes, size_t size)
{
    size_t found = ZSTD_decompress(bytes, size, frame, frame_size);
    return !ZSTD_isError(found) && found == size;
}

#endif
