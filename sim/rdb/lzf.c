/* lzf.c -- liblzf, built into the program: its Debian package has the sources for this purpose.
 *
 * The shared library would not do. It starts with a table of whatever lay on the stack before, so the
 * same bytes can be compressed in two ways, and equal runs would no longer be equal. */
#include "sim/rdb/lzf.h"

#define LZF_STATE_ARG 1
#define AVOID_ERRNO   1
#define STRICT_ALIGN  1
#include <lzf_c.c>
#include <lzf_d.c>

#define WINDOW   3          /* bytes that choose a place of the table */
#define ALL_FROM (1u << 15) /* bytes: then it is quicker to clear all places */

/* Clears the places that these bytes will look at: the table is large, and most texts are short. */
static void clear(LZF_STATE table, Slice bytes)
{
    const u8 *at = (const u8 *)bytes.chars;
    if (bytes.size >= ALL_FROM) memset(table, 0, sizeof(LZF_STATE));
    for (uint32_t i = WINDOW; i <= bytes.size && bytes.size < ALL_FROM; i++, at++) {
        uint32_t window = (uint32_t)at[0] << 16 | (uint32_t)at[1] << 8 | at[2];
        table[IDX(window)] = 0;
    }
}

uint32_t lzf_pack(Slice bytes, char *out, uint32_t room)
{
    LZF_STATE table;
    clear(table, bytes); /* cppcheck-suppress uninitvar ; it writes there */
    return lzf_compress(bytes.chars, bytes.size, out, room, table);
}

bool lzf_unpack(Slice packed, char *out, uint32_t size)
{
    return lzf_decompress(packed.chars, packed.size, out, size) == size;
}
