/* spill.h -- A Spill moves bytes that are written once and rarely read to external storage, so that a long run
 * needs less memory.
 *
 * The libraries use no files, so the program provides a SpillDevice (viz/os/spill_file.h). Without one, or when it is
 * full, the owner of the bytes keeps them in memory: spilling never changes a result. */
#ifndef BASE_SPILL_H
#define BASE_SPILL_H

#include <stddef.h>
#include <stdint.h>

typedef struct SpillFile SpillFile; /* opaque; the implementation of SpillDevice defines it */

typedef struct SpillDevice {
    SpillFile *(*open)(void); /* creates the temporary file; returns NULL if it cannot */
    /* Appends at `offset`, the size of all successful writes so far. Returns false if nothing was stored. */
    bool (*write)(SpillFile *file, uint64_t offset, const void *bytes, size_t size);
    /* Reads back some or all bytes of one write. On failure it ends the program. */
    void (*read)(SpillFile *file, uint64_t offset, void *bytes, size_t size);
    void (*close)(SpillFile *file);
    size_t threshold; /* this many bytes stay in memory, so that a small run opens no file */
} SpillDevice;

typedef struct Spill Spill;

Spill *spill_create(const SpillDevice *device); /* borrows the device; returns NULL if it is NULL */
void spill_destroy(Spill *spill);

/* Stores a copy of the bytes and sets *offset. Returns false if they were not stored, or if `spill` is NULL; the caller
 * must then keep them in memory. */
bool spill_put(Spill *spill, const void *bytes, size_t size, uint64_t *offset);
/* Reads back some or all bytes of one spill_put. */
void spill_get(Spill *spill, uint64_t offset, void *bytes, size_t size);

#endif
