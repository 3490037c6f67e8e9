/* runs.c -- This file finds and fills runs of equal values, in blocks of fixed length that compilers vectorise. */
#include "sim/base/runs.h"

#define BLOCK 32

static bool is_block_of(const uint16_t *items, uint16_t value)
{
    uint16_t difference = 0;
    for (int i = 0; i < BLOCK; i++) difference |= items[i] ^ value;
    return difference == 0;
}

uint32_t runs_end(const uint16_t *items, uint32_t count, uint32_t first)
{
    uint16_t value = items[first];
    uint32_t end = first;
    while (count - end >= BLOCK && is_block_of(items + end, value)) end += BLOCK;
    while (end < count && items[end] == value) end++;
    return end;
}

void runs_fill(uint16_t *items, uint32_t first, uint32_t end, uint16_t value)
{
    for (; first + BLOCK <= end; first += BLOCK) {
        uint16_t *block = items + first;
        for (int i = 0; i < BLOCK; i++) block[i] = value;
    }
    for (; first < end; first++) items[first] = value;
}
