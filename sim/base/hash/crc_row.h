/* crc_row.h -- These macros let the compiler compute a row of a CRC table, so that no table is initialised at run time.
 *
 * A CRC is linear: the remainder of a byte is the XOR of the remainders of its bits. CRC_ROW takes the remainders of
 * the eight bits, lowest first, and expands to the remainders of all 256 bytes. */
#ifndef BASE_CRC_ROW_H
#define BASE_CRC_ROW_H

/* clang-format off */
#define CRC_ROW_2(x, a)                     (x), (x) ^ (a)
#define CRC_ROW_4(x, a, b)                  CRC_ROW_2(x, a), CRC_ROW_2((x) ^ (b), a)
#define CRC_ROW_8(x, a, b, c)               CRC_ROW_4(x, a, b), CRC_ROW_4((x) ^ (c), a, b)
#define CRC_ROW_16(x, a, b, c, d)           CRC_ROW_8(x, a, b, c), CRC_ROW_8((x) ^ (d), a, b, c)
#define CRC_ROW_32(x, a, b, c, d, e)        CRC_ROW_16(x, a, b, c, d), CRC_ROW_16((x) ^ (e), a, b, c, d)
#define CRC_ROW_64(x, a, b, c, d, e, f)     CRC_ROW_32(x, a, b, c, d, e), CRC_ROW_32((x) ^ (f), a, b, c, d, e)
#define CRC_ROW_128(x, a, b, c, d, e, f, g) CRC_ROW_64(x, a, b, c, d, e, f), CRC_ROW_64((x) ^ (g), a, b, c, d, e, f)
#define CRC_ROW(a, b, c, d, e, f, g, h)     CRC_ROW_128(0, a, b, c, d, e, f, g), CRC_ROW_128(h, a, b, c, d, e, f, g)
/* clang-format on */

#endif
