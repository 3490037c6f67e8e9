/* crc64.c -- CRC-64, eight bytes at a time ("slicing by 8"). */
#include "sim/base/hash/crc64.h"

#include "sim/base/hash/crc_row.h"
#include "sim/base/endian.h"

/* remainders[k][b] is that of byte b followed by k zero bytes, for the reflected polynomial 0xAD93D23594C935A9. The
 * unit test compares the sums with those computed bit by bit. */
/* clang-format off */
static const uint64_t remainders[8][256] = {
    {CRC_ROW(0x7AD870C830358979u, 0xF5B0E190606B12F2u, 0xC038E5739841B68Fu, 0xAB28ECB46814FE75u,
             0x7D08FF3B88BE6F81u, 0xFA11FE77117CDF02u, 0xDF7ADABD7A6E2D6Fu, 0x95AC9329AC4BC9B5u)},
    {CRC_ROW(0x89E99FFD73BDDF69u, 0x388A19A9BFEC2DB9u, 0x711433537FD85B72u, 0xE22866A6FFB0B6E4u,
             0xEF09EB1EA7F6FEA3u, 0xF54AF06E177A6E2Du, 0xC1CCC68F76634F31u, 0xA8C0AB4DB4510D09u)},
    {CRC_ROW(0xF4125129CE4038BEu, 0xC37D8400C417E217u, 0xADA22E52D0B85745u, 0x701D7AF6F9E73DE1u,
             0xE03AF5EDF3CE7BC2u, 0xEB2CCD88BF0B64EFu, 0xFD00BD4226815AB5u, 0xD1585CD715952601u)},
    {CRC_ROW(0x8CE168638C796306u, 0x329BF69440655567u, 0x6537ED2880CAAACEu, 0xCA6FDA510195559Cu,
             0xBF8692F15BBD3853u, 0x545403B1EFEDE3CDu, 0xA8A80763DFDBC79Au, 0x7A092894E7201C5Fu)},
    {CRC_ROW(0x3504E58B9BA6DD1Eu, 0x6A09CB17374DBA3Cu, 0xD413962E6E9B7478u, 0x837E0A0F85A17B9Bu,
             0x2DA5324C53D5645Du, 0x5B4A6498A7AAC8BAu, 0xB694C9314F559174u, 0x4670B431C63CB183u)},
    {CRC_ROW(0xE39D1389931B9354u, 0xEC6301407EA0B5C3u, 0xF39F24D3A5D6F8EDu, 0xCC676FF4133A62B1u,
             0xB397F9BB7EE35609u, 0x4C76D525A5513F79u, 0x98EDAA4B4AA27EF2u, 0x1A8272C5CDD36E8Fu)},
    {CRC_ROW(0x62A95DE6E302EFF2u, 0xC552BBCDC605DFE4u, 0xA1FC51C8D49C2CA3u, 0x68A185C2F1AFCA2Du,
             0xD1430B85E35F945Au, 0x89DF31589E28BBDFu, 0x38E744E264C6E4D5u, 0x71CE89C4C98DC9AAu)},
    {CRC_ROW(0x381D0015C96F4444u, 0x703A002B92DE8888u, 0xE074005725BD1110u, 0xEBB126FD13EDB14Bu,
             0xFC3B6BA97F4CF1FDu, 0xD32FF101A60E7091u, 0x8D06C450148B7249u, 0x3154AEF3718177F9u)},
};
/* clang-format on */

uint64_t crc64_of(const void *bytes, size_t size)
{
    uint64_t sum = 0;
    const uint8_t *at = bytes;
    for (; size >= 8; size -= 8, at += 8) {
        sum ^= endian_read_little(at);
        sum = remainders[7][sum & 255] ^ remainders[6][sum >> 8 & 255] ^
              remainders[5][sum >> 16 & 255] ^ remainders[4][sum >> 24 & 255] ^
              remainders[3][sum >> 32 & 255] ^ remainders[2][sum >> 40 & 255] ^
              remainders[1][sum >> 48 & 255] ^ remainders[0][sum >> 56];
    }
    for (; size > 0; size--, at++) sum = sum >> 8 ^ remainders[0][(sum ^ *at) & 255];
    return sum;
}
