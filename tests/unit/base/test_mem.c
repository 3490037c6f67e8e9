/* test_mem.c -- blocks of a Mem are zeroed and disjoint, also when they are cut from freed ones. */
#include "sim/base/mem.h"
#include "sim/base/rng.h"
#include "tests/support/lone_node.h"

#include <CUnit/CUnit.h>

#include <string.h>

#define BLOCK_COUNT 400

typedef struct Block {
    unsigned char *bytes;
    size_t size;
    unsigned char fill;
} Block;

static bool is_filled(const Block *block, unsigned char fill)
{
    return block->size == 0 || (block->bytes[0] == fill &&
                                memcmp(block->bytes, block->bytes + 1, block->size - 1) == 0);
}

/* Frees random blocks, and allocates others in their place. */
static void churn(Mem *mem, Block *blocks, Rng *rng, uint32_t size_max)
{
    for (uint32_t i = 0; i < 2 * BLOCK_COUNT; i++) {
        Block *block = &blocks[rng_below(rng, BLOCK_COUNT)];
        EXPECT_EQ_IN("kept", is_filled(block, block->fill), true);
        mem_free(mem, block->bytes, block->size);
        block->size = 1 + rng_below(rng, size_max);
        block->bytes = mem_alloc(mem, block->size);
        EXPECT_EQ_IN("zeroed", is_filled(block, 0), true);
        EXPECT_EQ_IN("aligned", (uintptr_t)block->bytes % alignof(max_align_t), 0);
        block->fill = (unsigned char)(1 + rng_below(rng, 255));
        memset(block->bytes, block->fill, block->size);
    }
}

static void tiny_blocks_reuse_a_freed_buffer(void)
{
    const size_t size = 8192, tiny = 128;
    Mem *mem = mem_create();
    unsigned char *buffer = mem_alloc(mem, size);
    mem_free(mem, buffer, size);

    for (size_t at = 0; at < size; at += tiny)
        CU_ASSERT_PTR_EQUAL(mem_alloc(mem, tiny), buffer + at);

    CU_ASSERT_PTR_EQUAL(mem_alloc(mem, size), buffer + size);
    EXPECT_EQ_IN("used", mem_used(mem), 2 * size);
    mem_destroy(mem);
}

static void blocks_stay_apart_across_a_restore(void)
{
    Block blocks[BLOCK_COUNT] = {{0}}, saved[BLOCK_COUNT];
    Rng rng = rng_derive(1, "mem", 0);
    Mem *mem = mem_create();
    churn(mem, blocks, &rng, 20000);
    churn(mem, blocks, &rng, 100);
    MemImage *image = mem_save(mem);
    memcpy(saved, blocks, sizeof(saved));
    churn(mem, blocks, &rng, 300);

    mem_load(mem, image);

    churn(mem, saved, &rng, 300);
    churn(mem, saved, &rng, 20000);
    mem_image_destroy(image);
    mem_destroy(mem);
}

static uint32_t count_other_than(const unsigned char *bytes, size_t size, unsigned char value)
{
    uint32_t count = 0;
    for (size_t i = 0; i < size; i += 1021) count += bytes[i] != value;
    return count + (bytes[size - 1] != value);
}

/* The pages of large blocks are released while the blocks move, and when they are freed. */
static void large_blocks_keep_their_bytes_and_come_back_zero(void)
{
    size_t size = ((size_t)17 << 20) + 5;
    Mem *mem = mem_create();
    unsigned char *first = memset(mem_alloc(mem, size), 7, size);

    unsigned char *grown = mem_resize(mem, first, size, 2 * size);
    unsigned char *again = mem_alloc(mem, size);

    EXPECT_EQ_IN("moved", count_other_than(grown, size, 7), 0);
    EXPECT_EQ_IN("added", count_other_than(grown + size, size, 0), 0);
    CU_ASSERT_PTR_EQUAL(again, first);
    EXPECT_EQ_IN("reused", count_other_than(again, size, 0), 0);
    mem_destroy(mem);
}

/* realloc may return memory that was in use. */
static void large_heap_blocks_grow_with_zeros(void)
{
    size_t size = ((size_t)5 << 20) + 5;
    for (int round = 0; round < 3; round++) {
        unsigned char *block = memset(mem_alloc(NULL, size), 7, size);

        block = mem_resize(NULL, block, size, 2 * size);

        EXPECT_EQ_IN("kept", count_other_than(block, size, 7), 0);
        EXPECT_EQ_IN("added", count_other_than(block + size, size, 0), 0);
        mem_free(NULL, memset(block, 9, 2 * size), 2 * size);
    }
}

void test_mem_suite(void);
void test_mem_suite(void)
{
    CU_pSuite suite = CU_add_suite("mem", NULL, NULL);
    CU_ADD_TEST(suite, tiny_blocks_reuse_a_freed_buffer);
    CU_ADD_TEST(suite, blocks_stay_apart_across_a_restore);
    CU_ADD_TEST(suite, large_blocks_keep_their_bytes_and_come_back_zero);
    CU_ADD_TEST(suite, large_heap_blocks_grow_with_zeros);
}
