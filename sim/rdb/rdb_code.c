/* rdb_code.c -- see rdb_code.h. */
#include "sim/rdb/rdb_code.h"

#include "sim/base/hash/crc64.h"
#include "sim/base/placeholder.h"
#include "sim/rdb/lzf.h"

#include <inttypes.h>

#define SEAL_BYTES 10 /* version u16, checksum u64 */
/* The first byte of a length: its two highest bits, or all of it. */
#define LENGTH_14    0x40u
#define LENGTH_32    0x80u
#define LENGTH_64    0x81u
#define STRING_INT8  0xC0u
#define STRING_INT16 0xC1u
#define STRING_INT32 0xC2u
#define STRING_LZF   0xC3u

#define NUMBER_MOST   11  /* longer texts are not looked at */
#define COMPRESS_FROM 21  /* bytes */
#define LZF_GAIN_MOST 132 /* three bytes stand for 264 at most, and a few more in front */

/* --- writing --- */

static void put_reversed(ByteWriter *out, uint64_t value, int bytes)
{
    for (int shift = (bytes - 1) * 8; shift >= 0; shift -= 8)
        bytes_put_u8(out, (uint8_t)(value >> shift));
}

void rdb_put_big_endian(ByteWriter *out, uint64_t value)
{
    put_reversed(out, value, 8);
}

void rdb_put_length(ByteWriter *out, uint64_t length)
{
    if (length < 64) {
        bytes_put_u8(out, (uint8_t)length);
    } else if (length < 16384) {
        put_reversed(out, LENGTH_14 << 8 | length, 2);
    } else if (length <= UINT32_MAX) {
        bytes_put_u8(out, LENGTH_32);
        put_reversed(out, length, 4);
    } else {
        bytes_put_u8(out, LENGTH_64);
        put_reversed(out, length, 8);
    }
}

static bool put_number(ByteWriter *out, Slice string)
{
    int64_t number;
    if (string.size > NUMBER_MOST || !slice_integer(string, &number)) return false;
    if (number < INT32_MIN || number > INT32_MAX) return false;
    int bytes = number >= INT8_MIN && number <= INT8_MAX     ? 1
                : number >= INT16_MIN && number <= INT16_MAX ? 2
                                                             : 4;
    bytes_put_u8(out, (uint8_t)(bytes == 1   ? STRING_INT8
                                : bytes == 2 ? STRING_INT16
                                             : STRING_INT32));
    for (int i = 0; i < bytes; i++) bytes_put_u8(out, (uint8_t)((uint64_t)number >> (8 * i)));
    return true;
}

static bool put_compressed(ByteWriter *out, Slice string)
{
    if (string.size < COMPRESS_FROM) return false;
    uint32_t room = string.size - 4; /* else it is not worth it */
    char *packed = mem_alloc(out->mem, room);
    uint32_t size = lzf_pack(string, packed, room);
    if (size > 0) {
        bytes_put_u8(out, STRING_LZF);
        rdb_put_length(out, size);
        rdb_put_length(out, string.size);
        bytes_put_raw(out, packed, size);
    }
    mem_free(out->mem, packed, room);
    return size > 0;
}

void rdb_put_string(ByteWriter *out, Slice string)
{
    bool must_stay_legible = placeholder_read(string).keys > 0; /* for placeholder_sum */
    if (put_number(out, string) || (!must_stay_legible && put_compressed(out, string))) return;
    rdb_put_length(out, string.size);
    bytes_put_raw(out, string.chars, string.size);
}

/* --- reading --- */

static uint64_t get_reversed(ByteReader *in, int bytes)
{
    uint64_t value = 0;
    for (int i = 0; i < bytes; i++) value = value << 8 | bytes_get_u8(in);
    return in->failed ? 0 : value;
}

uint64_t rdb_get_big_endian(ByteReader *in)
{
    return get_reversed(in, 8);
}

/* `first` may be that of a string: those forms are not lengths. */
static uint64_t length_after(ByteReader *in, uint8_t first)
{
    if (first < LENGTH_14) return first;
    if (first < LENGTH_32) return (uint64_t)(first & 63) << 8 | bytes_get_u8(in);
    if (first == LENGTH_32) return get_reversed(in, 4);
    if (first == LENGTH_64) return get_reversed(in, 8);
    in->failed = true;
    return 0;
}

uint64_t rdb_get_length(ByteReader *in)
{
    uint64_t length = length_after(in, bytes_get_u8(in));
    return in->failed ? 0 : length;
}

uint64_t rdb_get_count(ByteReader *in)
{
    uint64_t count = rdb_get_length(in);
    if (count == 0 || count > in->size - in->at) in->failed = true;
    return in->failed ? 0 : count;
}

Slice rdb_get_raw(ByteReader *in, uint64_t size)
{
    if (in->failed || size > in->size - in->at || size > UINT32_MAX) {
        in->failed = true;
        return (Slice){"", 0};
    }
    Slice raw = {(const char *)in->bytes + in->at, (uint32_t)size};
    in->at += (size_t)size;
    return raw;
}

static Slice get_number(ByteReader *in, int bytes, Text *scratch)
{
    uint64_t bits = 0;
    for (int i = 0; i < bytes; i++) bits |= (uint64_t)bytes_get_u8(in) << (8 * i);
    int64_t number = bytes == 1 ? (int8_t)bits : bytes == 2 ? (int16_t)bits : (int32_t)bits;
    text_append(scratch, "%" PRId64, number);
    return (Slice){text_chars(scratch), scratch->size};
}

static Slice get_compressed(ByteReader *in, Text *scratch)
{
    uint64_t packed_size = rdb_get_length(in), size = rdb_get_length(in);
    Slice packed = rdb_get_raw(in, packed_size);
    if (size == 0 || size > (uint64_t)packed.size * LZF_GAIN_MOST || size >= INT32_MAX)
        in->failed = true;
    if (in->failed) return (Slice){"", 0};
    if (lzf_unpack(packed, text_room(scratch, (uint32_t)size), (uint32_t)size))
        text_wrote(scratch, (uint32_t)size);
    else in->failed = true;
    return (Slice){text_chars(scratch), scratch->size};
}

Slice rdb_get_string(ByteReader *in, Text *scratch)
{
    uint8_t first = bytes_get_u8(in);
    text_clear(scratch);
    switch (first) {
    case STRING_INT8: return get_number(in, 1, scratch);
    case STRING_INT16: return get_number(in, 2, scratch);
    case STRING_INT32: return get_number(in, 4, scratch);
    case STRING_LZF: return get_compressed(in, scratch);
    default: return rdb_get_raw(in, length_after(in, first));
    }
}

/* --- the seal --- */

void rdb_seal(ByteWriter *out, size_t start, uint8_t version)
{
    bytes_put_u8(out, version);
    bytes_put_u8(out, 0);
    bytes_put_u64(out, crc64_of(out->bytes + start, out->size - start));
}

bool rdb_unseal(Slice *payload, uint8_t own, bool is_verified)
{
    if (payload->size < SEAL_BYTES) return false;
    const uint8_t *bytes = (const uint8_t *)payload->chars;
    uint32_t size = payload->size - SEAL_BYTES;
    ByteReader seal = {.bytes = bytes + size, .size = SEAL_BYTES};
    uint32_t version = bytes_get_u8(&seal);
    version |= (uint32_t)bytes_get_u8(&seal) << 8;
    if (!rdb_version_reads(own, version)) return false;
    if (!is_verified && bytes_get_u64(&seal) != crc64_of(bytes, size + 2)) return false;
    payload->size = size;
    return true;
}
