/* test_crc64.c -- the tables of CRC-64 against the sum computed bit by bit. */
#include "sim/base/hash/crc64.h"
#include "sim/base/rng.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

static uint64_t sum_by_bits(const uint8_t *bytes, size_t size)
{
    uint64_t sum = 0;
    for (size_t i = 0; i < size; i++) {
        sum ^= bytes[i];
        for (int bit = 0; bit < 8; bit++)
            sum = sum >> 1 ^ (sum & 1 ? UINT64_C(0x95AC9329AC4BC9B5) : 0);
    }
    return sum;
}

static void the_check_value_is_that_of_redis(void)
{
    EXPECT_EQ_IN("123456789", crc64_of("123456789", 9), UINT64_C(0xE9C6D914C4B8D9CA));
}

static void every_entry_of_the_tables_is_right(void)
{
    for (uint32_t i = 0; i < 8 * 256; i++) {
        uint8_t word[8] = {0};
        word[i / 256] = (uint8_t)i;
        EXPECT_EQ_IN("one byte", crc64_of(word, 8), sum_by_bits(word, 8));
    }
}

static void any_size_and_alignment_gives_the_same_sum(void)
{
    uint8_t bytes[72];
    Rng rng = rng_derive(1, "crc64", 0);
    for (size_t i = 0; i < sizeof(bytes); i++) bytes[i] = (uint8_t)rng_next(&rng);
    for (size_t start = 0; start < 8; start++) {
        for (size_t size = 0; start + size <= sizeof(bytes); size++)
            EXPECT_EQ_IN("random", crc64_of(bytes + start, size), sum_by_bits(bytes + start, size));
    }
}

void test_crc64_suite(void);
void test_crc64_suite(void)
{
    CU_pSuite suite = CU_add_suite("crc64", NULL, NULL);
    CU_ADD_TEST(suite, the_check_value_is_that_of_redis);
    CU_ADD_TEST(suite, every_entry_of_the_tables_is_right);
    CU_ADD_TEST(suite, any_size_and_alignment_gives_the_same_sum);
}
