/* packed.c -- see packed.h (redis-server: listpack.c, ziplist.c, zipmap.c, intset.c). */
#include "sim/rdb/packed.h"

#include "sim/store/types/listpack.h"

#include <inttypes.h>
#include <stdio.h>

#define END           0xFF
#define LISTPACK_HEAD 6    /* size u32, elements u16 */
#define ZIPLIST_HEAD  10   /* size u32, place of the last u32, elements u16 */
#define ZIP_LONG      0xFE /* four bytes follow with the size */

/* --- parts --- */

static uint64_t get_bits(ByteReader *in, uint32_t bytes)
{
    uint64_t bits = 0;
    for (uint32_t i = 0; i < bytes; i++) bits |= (uint64_t)bytes_get_u8(in) << (8 * i);
    return bits;
}

/* An integer of so many bytes. */
static int64_t get_integer(ByteReader *in, uint32_t bytes)
{
    uint32_t free = 64 - 8 * bytes;
    return (int64_t)(get_bits(in, bytes) << free) >> free;
}

static Slice get_text(ByteReader *in, uint32_t size)
{
    if (in->failed || size > in->size - in->at) {
        in->failed = true;
        return (Slice){"", 0};
    }
    Slice text = {(const char *)in->bytes + in->at, size};
    in->at += size;
    return text;
}

static Slice number_text(Packed *packed, int64_t value)
{
    char *digits = packed->digits[packed->numbers++ % 2];
    int size = snprintf(digits, sizeof(packed->digits[0]), "%" PRId64, value);
    return (Slice){digits, (uint32_t)size};
}

/* --- an element of a listpack, and behind it its size --- */

static Slice listpack_word(Packed *packed)
{
    ByteReader *in = &packed->in;
    size_t start = in->at;
    uint32_t first = bytes_get_u8(in), low;
    Slice word;
    if (first < 0x80) word = number_text(packed, first);
    else if (first < 0xC0) word = get_text(in, first & 63);
    else if (first < 0xE0) {
        low = bytes_get_u8(in);
        int64_t value = (int64_t)((first & 31) << 8 | low);
        word = number_text(packed, value < 4096 ? value : value - 8192);
    } else if (first < 0xF0) {
        low = bytes_get_u8(in);
        word = get_text(in, (first & 15) << 8 | low);
    } else if (first == 0xF0) word = get_text(in, bytes_get_u32(in));
    else if (first <= 0xF3) word = number_text(packed, get_integer(in, first - 0xF1 + 2));
    else if (first == 0xF4) word = number_text(packed, get_integer(in, 8));
    else {
        in->failed = true;
        return (Slice){"", 0};
    }
    uint64_t size = in->at - start, told = 0;
    if (in->failed || size > UINT32_MAX) return (Slice){"", 0};
    for (uint32_t left = listpack_size_bytes((uint32_t)size); left > 0; left--)
        told = told << 7 | (bytes_get_u8(in) & 127);
    if (told != size) in->failed = true;
    return word;
}

/* --- an element of a ziplist; before it the size of the one before --- */

static Slice ziplist_word(Packed *packed)
{
    ByteReader *in = &packed->in;
    if (bytes_get_u8(in) == ZIP_LONG) bytes_get_u32(in);
    uint32_t first = bytes_get_u8(in);
    if (first < 0x40) return get_text(in, first);
    if (first < 0x80) return get_text(in, (first & 63) << 8 | bytes_get_u8(in));
    if (first == 0x80) {
        uint32_t size = 0;
        for (int i = 0; i < 4; i++) size = size << 8 | bytes_get_u8(in);
        return get_text(in, size);
    }
    switch (first) {
    case 0xC0: return number_text(packed, get_integer(in, 2));
    case 0xD0: return number_text(packed, get_integer(in, 4));
    case 0xE0: return number_text(packed, get_integer(in, 8));
    case 0xF0: return number_text(packed, get_integer(in, 3));
    case 0xFE: return number_text(packed, get_integer(in, 1));
    default: break;
    }
    if (first > 0xF0 && first < 0xFE) return number_text(packed, (int64_t)first - 0xF1);
    in->failed = true;
    return (Slice){"", 0};
}

/* --- names and values of a zipmap in turn; behind a value there may be bytes that nobody uses --- */

static Slice zipmap_word(Packed *packed)
{
    ByteReader *in = &packed->in;
    uint32_t size = bytes_get_u8(in);
    if (size == ZIP_LONG) size = bytes_get_u32(in);
    uint32_t unused = packed->is_value ? bytes_get_u8(in) : 0;
    Slice word = get_text(in, size);
    get_text(in, unused);
    packed->is_value = !packed->is_value;
    return word;
}

/* --- the whole --- */

static void open_intset(Packed *packed)
{
    packed->width = bytes_get_u32(&packed->in);
    packed->left = bytes_get_u32(&packed->in);
    bool is_width = packed->width == 2 || packed->width == 4 || packed->width == 8;
    if (!is_width || (uint64_t)packed->width * packed->left != packed->in.size - packed->in.at)
        packed->in.failed = true;
}

Packed packed_open(PackedForm form, Slice bytes)
{
    Packed packed = {.form = form,
                     .in = {.bytes = (const uint8_t *)bytes.chars, .size = bytes.size}};
    ByteReader *in = &packed.in;
    if (form == PACKED_INTSET) {
        open_intset(&packed);
        return packed;
    }
    if (form == PACKED_ZIPMAP) bytes_get_u8(in); /* how many, if they are few */
    else if (bytes_get_u32(in) != bytes.size) in->failed = true;
    get_text(in, form == PACKED_LISTPACK  ? LISTPACK_HEAD - 4
                 : form == PACKED_ZIPLIST ? ZIPLIST_HEAD - 4
                                          : 0);
    return packed;
}

static bool is_over(Packed *packed)
{
    const ByteReader *in = &packed->in;
    if (packed->form == PACKED_INTSET) return packed->left == 0;
    if (in->at == in->size) packed->in.failed = true; /* no end */
    if (in->failed || in->bytes[in->at] != END) return false;
    if (in->at + 1 != in->size || packed->is_value) packed->in.failed = true;
    return true;
}

bool packed_next(Packed *packed, Slice *word)
{
    if (packed->in.failed || is_over(packed) || packed->in.failed) return false;
    switch (packed->form) {
    case PACKED_LISTPACK: *word = listpack_word(packed); break;
    case PACKED_ZIPLIST: *word = ziplist_word(packed); break;
    case PACKED_ZIPMAP: *word = zipmap_word(packed); break;
    case PACKED_INTSET:
        packed->left--;
        *word = number_text(packed, get_integer(&packed->in, packed->width));
        break;
    }
    return !packed->in.failed;
}

bool packed_next_integer(Packed *packed, int64_t *value)
{
    Slice word;
    if (!packed_next(packed, &word)) return false;
    if (!slice_integer(word, value)) packed->in.failed = true;
    return !packed->in.failed;
}
