/* cache.h -- These functions prefetch memory into the processor's cache. They affect only speed, never a result. */
#ifndef BASE_CACHE_H
#define BASE_CACHE_H

#include <stddef.h>

#define CACHE_LINE 64

/* gcc assumes that a function that only prefetches has no effect, and removes its calls. The empty asm statement
 * prevents that. */
static inline void cache_fetch_line(const void *address)
{
    __builtin_prefetch(address);
#if !defined(__clang__)
    __asm__ volatile("");
#endif
}

/* Prefetches every cache line of a range, which need not be aligned. */
static inline void cache_fetch(const void *from, size_t size)
{
    const char *bytes = from;
    if (size == 0) return;
#pragma GCC unroll 4
    for (size_t at = 0; at < size; at += CACHE_LINE) cache_fetch_line(bytes + at);
    cache_fetch_line(bytes + size - 1);
}

#endif
