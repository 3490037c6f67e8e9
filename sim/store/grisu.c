/* grisu.c -- the algorithm Grisu2, which converts a double to decimal digits. */
#include "sim/store/grisu.h"

#include <string.h>

/* The floating-point number significand * 2^exponent. */
typedef struct Binary {
    uint64_t significand;
    int exponent;
} Binary;

#define POWER_FIRST (-348)
#define POWER_STEP  8
#define POWER_COUNT 87

/* 10^-348, 10^-340, ..., 10^340, rounded to 64 bits. */
static const Binary powers[POWER_COUNT] = {
    {0xfa8fd5a0081c0288u, -1220}, {0xbaaee17fa23ebf76u, -1193}, {0x8b16fb203055ac76u, -1166},
    {0xcf42894a5dce35eau, -1140}, {0x9a6bb0aa55653b2du, -1113}, {0xe61acf033d1a45dfu, -1087},
    {0xab70fe17c79ac6cau, -1060}, {0xff77b1fcbebcdc4fu, -1034}, {0xbe5691ef416bd60cu, -1007},
    {0x8dd01fad907ffc3cu, -980},  {0xd3515c2831559a83u, -954},  {0x9d71ac8fada6c9b5u, -927},
    {0xea9c227723ee8bcbu, -901},  {0xaecc49914078536du, -874},  {0x823c12795db6ce57u, -847},
    {0xc21094364dfb5637u, -821},  {0x9096ea6f3848984fu, -794},  {0xd77485cb25823ac7u, -768},
    {0xa086cfcd97bf97f4u, -741},  {0xef340a98172aace5u, -715},  {0xb23867fb2a35b28eu, -688},
    {0x84c8d4dfd2c63f3bu, -661},  {0xc5dd44271ad3cdbau, -635},  {0x936b9fcebb25c996u, -608},
    {0xdbac6c247d62a584u, -582},  {0xa3ab66580d5fdaf6u, -555},  {0xf3e2f893dec3f126u, -529},
    {0xb5b5ada8aaff80b8u, -502},  {0x87625f056c7c4a8bu, -475},  {0xc9bcff6034c13053u, -449},
    {0x964e858c91ba2655u, -422},  {0xdff9772470297ebdu, -396},  {0xa6dfbd9fb8e5b88fu, -369},
    {0xf8a95fcf88747d94u, -343},  {0xb94470938fa89bcfu, -316},  {0x8a08f0f8bf0f156bu, -289},
    {0xcdb02555653131b6u, -263},  {0x993fe2c6d07b7facu, -236},  {0xe45c10c42a2b3b06u, -210},
    {0xaa242499697392d3u, -183},  {0xfd87b5f28300ca0eu, -157},  {0xbce5086492111aebu, -130},
    {0x8cbccc096f5088ccu, -103},  {0xd1b71758e219652cu, -77},   {0x9c40000000000000u, -50},
    {0xe8d4a51000000000u, -24},   {0xad78ebc5ac620000u, 3},     {0x813f3978f8940984u, 30},
    {0xc097ce7bc90715b3u, 56},    {0x8f7e32ce7bea5c70u, 83},    {0xd5d238a4abe98068u, 109},
    {0x9f4f2726179a2245u, 136},   {0xed63a231d4c4fb27u, 162},   {0xb0de65388cc8ada8u, 189},
    {0x83c7088e1aab65dbu, 216},   {0xc45d1df942711d9au, 242},   {0x924d692ca61be758u, 269},
    {0xda01ee641a708deau, 295},   {0xa26da3999aef774au, 322},   {0xf209787bb47d6b85u, 348},
    {0xb454e4a179dd1877u, 375},   {0x865b86925b9bc5c2u, 402},   {0xc83553c5c8965d3du, 428},
    {0x952ab45cfa97a0b3u, 455},   {0xde469fbd99a05fe3u, 481},   {0xa59bc234db398c25u, 508},
    {0xf6c69a72a3989f5cu, 534},   {0xb7dcbf5354e9beceu, 561},   {0x88fcf317f22241e2u, 588},
    {0xcc20ce9bd35c78a5u, 614},   {0x98165af37b2153dfu, 641},   {0xe2a0b5dc971f303au, 667},
    {0xa8d9d1535ce3b396u, 694},   {0xfb9b7cd9a4a7443cu, 720},   {0xbb764c4ca7a44410u, 747},
    {0x8bab8eefb6409c1au, 774},   {0xd01fef10a657842cu, 800},   {0x9b10a4e5e9913129u, 827},
    {0xe7109bfba19c0c9du, 853},   {0xac2820d9623bf429u, 880},   {0x80444b5e7aa7cf85u, 907},
    {0xbf21e44003acdd2du, 933},   {0x8e679c2f5e44ff8fu, 960},   {0xd433179d9c8cb841u, 986},
    {0x9e19db92b4e31ba9u, 1013},  {0xeb96bf6ebadf77d9u, 1039},  {0xaf87023b9bf0ee6bu, 1066}};

/* Grisu scales a number until its binary exponent is in this range, so that its integer part fits into 32 bits. */
#define EXPONENT_MIN (-60)
#define EXPONENT_MAX (-32)

#define HIDDEN_BIT    (UINT64_C(1) << 52)
#define EXPONENT_BIAS 1075

static Binary decompose(double value)
{
    uint64_t bits;
    memcpy(&bits, &value, sizeof(bits));
    int exponent = (int)(bits >> 52 & 0x7FF);
    uint64_t fraction = bits & (HIDDEN_BIT - 1);
    if (exponent == 0) return (Binary){fraction, 1 - EXPONENT_BIAS};
    return (Binary){fraction | HIDDEN_BIT, exponent - EXPONENT_BIAS};
}

static Binary normalize(Binary number)
{
    while (number.significand >> 63 == 0)
        number = (Binary){number.significand << 1, number.exponent - 1};
    return number;
}

/* The upper 64 bits of the product, rounded. */
static uint64_t multiply(uint64_t a, uint64_t b)
{
    uint64_t a_low = a & UINT32_MAX, a_high = a >> 32, b_low = b & UINT32_MAX, b_high = b >> 32;
    uint64_t middle = (a_low * b_low >> 32) + (a_high * b_low & UINT32_MAX) +
                      (a_low * b_high & UINT32_MAX) + (UINT64_C(1) << 31);
    return a_high * b_high + (a_high * b_low >> 32) + (a_low * b_high >> 32) + (middle >> 32);
}

/* Returns the index of the power of ten that scales a number with this binary exponent into the range that digit
 * generation needs. Two can fit and give different last digits, so the search starts where the real servers' does. */
static int find_power(int exponent)
{
    int estimate = (int)((int64_t)-(exponent + POWER_COUNT) * 301029995664 / 1000000000000);
    int index = (estimate - POWER_FIRST) / POWER_STEP;
    while (exponent + powers[index].exponent + 64 < EXPONENT_MIN) index++;
    while (exponent + powers[index].exponent + 64 > EXPONENT_MAX) index--;
    return index;
}

/* The numbers that parse back to the double being printed form an interval. These are distances from its upper end. */
typedef struct Distances {
    uint64_t digits; /* how far the digits so far are below the largest acceptable number */
    uint64_t value;
    uint64_t lower; /* the width of the range of numbers that parse back to the same value */
} Distances;

/* Decrements the last digit, whose weight is `unit`, as long as that brings the digits closer to the exact value. */
static void round_last(Decimal *out, Distances to, uint64_t unit)
{
    while (to.digits < to.value && to.lower - to.digits >= unit &&
           (to.digits + unit < to.value || to.value - to.digits > to.digits + unit - to.value)) {
        out->digits[out->count - 1]--;
        to.digits += unit;
    }
}

static void add_digit(Decimal *out, uint64_t digit)
{
    if (digit > 0 || out->count > 0) out->digits[out->count++] = (char)('0' + digit);
}

/* Generates the decimal digits of the largest number that parses back to the value being printed, and stops as soon as
 * the digits so far parse back to it too. to.digits is that number, in fixed point with `shift` fractional bits. */
static void generate(Decimal *out, Distances to, int shift)
{
    uint64_t one = UINT64_C(1) << shift, divisor = 1000000000;
    for (int place = 9; place >= 0; place--, divisor /= 10) {
        uint64_t digit = (to.digits >> shift) / divisor;
        add_digit(out, digit);
        to.digits -= digit * divisor << shift;
        if (to.digits > to.lower) continue;
        out->exponent += place;
        round_last(out, to, divisor << shift);
        return;
    }
    do {
        to = (Distances){to.digits * 10, to.value * 10, to.lower * 10};
        add_digit(out, to.digits >> shift);
        to.digits &= one - 1;
        out->exponent--;
    } while (to.digits >= to.lower);
    round_last(out, to, one);
}

Decimal grisu_digits(double value)
{
    Binary exact = decompose(value);
    Binary upper = normalize((Binary){2 * exact.significand + 1, exact.exponent - 1});
    /* At a power of two, the next lower double is half as far away as the next higher one. */
    int steps = exact.significand == HIDDEN_BIT ? 2 : 1;
    uint64_t lower = ((exact.significand << steps) - 1)
                     << (exact.exponent - steps - upper.exponent);
    int index = find_power(upper.exponent);
    Binary power = powers[index];
    uint64_t top = multiply(upper.significand, power.significand) - 1;
    Distances to = {.digits = top,
                    .value = top - multiply(normalize(exact).significand, power.significand),
                    .lower = top - (multiply(lower, power.significand) + 1)};
    Decimal decimal = {.exponent = -(POWER_FIRST + index * POWER_STEP)};
    generate(&decimal, to, -(upper.exponent + power.exponent + 64));
    return decimal;
}
