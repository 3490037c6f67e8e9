/* page_file.c -- This file implements a Pager (sim/base/pager.h) with one temporary file for each block.
 *
 * Old bytes are written to the file, which is then mapped over them. The mapping is private, so a full disk causes a
 * failed write instead of a signal, and a forked child cannot change the data of its parent. */
#define _DEFAULT_SOURCE 1 /* makes <sys/mman.h> define MAP_ANONYMOUS */
#include "viz/os/spill_file.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

/* Bytes are stored in multiples of this size, which every page size divides. At least as many stay in memory. */
#define STEP ((size_t)256 << 10)

typedef struct MappedBlock {
    PagedBlock block;
    size_t stored;  /* this many bytes at the start are the same as in the file */
    int descriptor; /* -1 until the first bytes are stored */
    pid_t writer;   /* only this process writes the file; 0 once storing has failed */
} MappedBlock;

static void *map(void *address, size_t size, int flags, int descriptor)
{
    void *bytes = mmap(address, size, PROT_READ | PROT_WRITE, MAP_PRIVATE | flags, descriptor, 0);
    if (bytes != MAP_FAILED) return bytes;
    fprintf(stderr, "slotscope: out of memory: cannot map %zu bytes\n", size);
    exit(2);
}

/* Mapping all stored bytes anew also releases the pages that have been read since the last time. */
static void map_stored(PagedBlock *block)
{
    const MappedBlock *self = (MappedBlock *)block;
    if (self->stored > 0) map(self->block.bytes, self->stored, MAP_FIXED, self->descriptor);
}

static PagedBlock *block_create(size_t size)
{
    MappedBlock *self = mem_alloc(NULL, sizeof(*self));
    *self = (MappedBlock){.block = {spill_file_pager(), map(NULL, size, MAP_ANONYMOUS, -1), size},
                          .descriptor = -1,
                          .writer = getpid()};
    return &self->block;
}

static void block_grow(PagedBlock *block, size_t size)
{
    const MappedBlock *self = (MappedBlock *)block;
    PagedBlock old = *block;
    block->bytes = map(NULL, size, MAP_ANONYMOUS, -1);
    block->size = size;
    map_stored(block);
    memcpy(block->bytes + self->stored, old.bytes + self->stored, old.size - self->stored);
    munmap(old.bytes, old.size);
}

/* Returns -1 on a file system that cannot map files, and leaves half of the descriptors for other purposes. */
static int open_mappable(void)
{
    int descriptor = spill_file_open();
    if (descriptor < 0) return -1;
    void *trial = mmap(NULL, STEP, PROT_READ, MAP_PRIVATE, descriptor, 0);
    if (trial != MAP_FAILED) munmap(trial, STEP);
    if (trial != MAP_FAILED && (size_t)descriptor < (size_t)sysconf(_SC_OPEN_MAX) / 2)
        return descriptor;
    close(descriptor);
    return -1;
}

static bool store(MappedBlock *self, size_t end)
{
    if (self->writer != getpid()) return false;
    if (self->descriptor < 0) self->descriptor = open_mappable();
    if (self->descriptor < 0 ||
        !spill_file_write(self->descriptor, self->stored, self->block.bytes + self->stored,
                          end - self->stored))
        return false;
    self->stored = end;
    map_stored(&self->block);
    return true;
}

static void block_note_change(PagedBlock *block, size_t offset)
{
    MappedBlock *self = (MappedBlock *)block;
    size_t unchanged = offset / STEP * STEP;
    if (unchanged < self->stored) self->stored = unchanged;
    if (unchanged > self->stored + STEP && self->writer != 0 && !store(self, unchanged - STEP))
        self->writer = 0;
}

static const void *block_peek(const PagedBlock *block, size_t offset, size_t size, void *buffer)
{
    const MappedBlock *self = (const MappedBlock *)block;
    bool is_copied = offset + size <= self->stored &&
                     pread(self->descriptor, buffer, size, (off_t)offset) == (ssize_t)size;
    return is_copied ? buffer : block->bytes + offset;
}

static void block_destroy(PagedBlock *block)
{
    MappedBlock *self = (MappedBlock *)block;
    munmap(block->bytes, block->size);
    if (self->descriptor >= 0) close(self->descriptor);
    mem_free(NULL, self, sizeof(*self));
}

const Pager *spill_file_pager(void)
{
    static const Pager pager = {.create = block_create,
                                .grow = block_grow,
                                .note_change = block_note_change,
                                .release = map_stored,
                                .peek = block_peek,
                                .destroy = block_destroy};
    return &pager;
}
