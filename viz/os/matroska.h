/* matroska.h -- These functions write uncompressed XRGB8888 video in Matroska (RFC 9559). ffmpeg.c pipes this format to
 * ffmpeg, because raw video has no timestamps. */
#ifndef OS_MATROSKA_H
#define OS_MATROSKA_H

#include "sim/base/bytes.h"

/* Writes the start of a Matroska file with one video track. `frame_ms` is the default duration of a frame. */
void matroska_put_header(ByteWriter *out, uint32_t width, uint32_t height, uint32_t frame_ms);
/* Begins a frame at time `ms`. The caller writes its `size` bytes of pixels next. */
void matroska_put_frame_head(ByteWriter *out, uint32_t ms, size_t size);

#endif
