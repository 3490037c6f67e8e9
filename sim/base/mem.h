/* mem.h -- This module is the allocator of the library. It never returns NULL for lack of memory.
 *
 * A Mem is the memory of one simulator. Everything a Sim owns comes from its Mem, so a snapshot is a copy of the Mem's
 * blocks, and a restore writes them back *in place*: every pointer stays valid, and no state can be missed. mem == NULL
 * means the plain heap (views, tools, tests), without snapshots. Blocks come from size classes with LIFO free lists.
 * Allocation is deterministic, but no simulation state may depend on an address. */
#ifndef BASE_MEM_H
#define BASE_MEM_H

#include <stddef.h>

typedef struct Mem Mem;
typedef struct MemImage MemImage; /* a saved copy of a Mem's contents */

Mem *mem_create(void);
void mem_destroy(Mem *mem); /* frees every block; NULL is allowed */

/* Returns zeroed memory, aligned for any type, or NULL for size 0. If memory runs out, the program exits with a
 * message. */
void *mem_alloc(Mem *mem, size_t size);
/* `size` must be the size with which the block was allocated. `block` may be NULL. */
void mem_free(Mem *mem, void *block, size_t size);
/* Grows or shrinks; a grown tail is zeroed. Returns the possibly moved block. */
void *mem_resize(Mem *mem, void *block, size_t old_size, size_t new_size);

size_t mem_used(const Mem *mem); /* bytes handed out and not freed; 0 for NULL */

/* Copies everything the Mem holds now. The image belongs to the caller (plain heap). */
MemImage *mem_save(const Mem *mem);
/* Restores the contents that mem_save copied. Blocks that were allocated since then become invalid. */
void mem_load(Mem *mem, const MemImage *image);
void mem_image_destroy(MemImage *image);

#endif
