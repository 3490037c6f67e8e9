/* matroska.c -- writes the header and the frame headers of an uncompressed Matroska video; see matroska.h. */
#include "viz/os/matroska.h"

#include <string.h>

enum {
    ID_EBML = 0x1A45DFA3,
    ID_DOC_TYPE = 0x4282,
    ID_SEGMENT = 0x18538067,
    ID_INFO = 0x1549A966,
    ID_TIMESTAMP_SCALE = 0x2AD7B1,
    ID_TRACKS = 0x1654AE6B,
    ID_TRACK_ENTRY = 0xAE,
    ID_TRACK_NUMBER = 0xD7,
    ID_TRACK_TYPE = 0x83,
    ID_DEFAULT_DURATION = 0x23E383,
    ID_CODEC = 0x86,
    ID_VIDEO = 0xE0,
    ID_PIXEL_WIDTH = 0xB0,
    ID_PIXEL_HEIGHT = 0xBA,
    ID_FOURCC = 0x2EB524,
    ID_CLUSTER = 0x1F43B675,
    ID_TIMESTAMP = 0xE7,
    ID_SIMPLE_BLOCK = 0xA3
};

#define SIZE_UNKNOWN UINT64_C(0x00FFFFFFFFFFFFFF)
#define NS_PER_MS    1000000u

static void put_big_endian(ByteWriter *out, uint64_t value, int size)
{
    while (size-- > 0) bytes_put_u8(out, (uint8_t)(value >> (8 * size)));
}

static void put_head(ByteWriter *out, uint32_t id, uint64_t size)
{
    put_big_endian(out, id, 1 + (id > 0xFF) + (id > 0xFFFF) + (id > 0xFFFFFF));
    bytes_put_u8(out, 1); /* in Matroska's encoding of sizes, 0x01 means that seven bytes follow */
    put_big_endian(out, size, 7);
}

static void put_bytes(ByteWriter *out, uint32_t id, const void *bytes, size_t size)
{
    put_head(out, id, size);
    bytes_put_raw(out, bytes, size);
}

static void put_number(ByteWriter *out, uint32_t id, uint32_t value)
{
    put_head(out, id, sizeof(value));
    put_big_endian(out, value, sizeof(value));
}

/* Writes a Matroska element whose content is the encoded elements in *children, and empties *children. */
static void put_parent(ByteWriter *out, uint32_t id, ByteWriter *children)
{
    put_bytes(out, id, children->bytes, children->size);
    bytes_deinit(children);
    *children = (ByteWriter){0};
}

void matroska_put_header(ByteWriter *out, uint32_t width, uint32_t height, uint32_t frame_ms)
{
    static const char doc_type[] = "matroska", codec[] = "V_UNCOMPRESSED";
    const uint32_t one = 1;
    bool is_little_endian = *(const uint8_t *)&one == 1;
    ByteWriter part = {0}, track = {0};
    put_bytes(&part, ID_DOC_TYPE, doc_type, strlen(doc_type));
    put_parent(out, ID_EBML, &part);
    put_head(out, ID_SEGMENT, SIZE_UNKNOWN);
    put_number(&part, ID_TIMESTAMP_SCALE, NS_PER_MS);
    put_parent(out, ID_INFO, &part);
    put_number(&track, ID_TRACK_NUMBER, 1);
    put_number(&track, ID_TRACK_TYPE, 1); /* track type 1 is video */
    put_number(&track, ID_DEFAULT_DURATION, frame_ms * NS_PER_MS);
    put_bytes(&track, ID_CODEC, codec, strlen(codec));
    put_number(&part, ID_PIXEL_WIDTH, width);
    put_number(&part, ID_PIXEL_HEIGHT, height);
    put_bytes(&part, ID_FOURCC, is_little_endian ? "BGR\0" : "\0RGB", 4);
    put_parent(&track, ID_VIDEO, &part);
    put_parent(&part, ID_TRACK_ENTRY, &track);
    put_parent(out, ID_TRACKS, &part);
}

void matroska_put_frame_head(ByteWriter *out, uint32_t ms, size_t size)
{
    static const uint8_t block[] = {0x81, 0, 0, 0x80}; /* track 1, time offset 0, keyframe flag */
    ByteWriter cluster = {0};
    put_number(&cluster, ID_TIMESTAMP, ms);
    put_head(&cluster, ID_SIMPLE_BLOCK, sizeof(block) + size);
    bytes_put_raw(&cluster, block, sizeof(block));
    put_head(out, ID_CLUSTER, cluster.size + size);
    bytes_put_raw(out, cluster.bytes, cluster.size);
    bytes_deinit(&cluster);
}
