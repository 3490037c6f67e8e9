/* spill.c -- This file moves rarely read bytes to a temporary file, once there are enough of them (spill.h). */
#include "sim/base/spill.h"

#include "sim/base/assert.h"
#include "sim/base/mem.h"

struct Spill {
    const SpillDevice *device;
    SpillFile *file;  /* opened only once more than SpillDevice.threshold bytes were to be stored */
    uint64_t offered; /* all bytes passed to spill_put, whether stored or not */
    uint64_t size;    /* bytes written to the file */
    bool has_failed;  /* opening or writing the file has failed, and is not tried again */
};

Spill *spill_create(const SpillDevice *device)
{
    if (!device) return NULL;
    Spill *spill = mem_alloc(NULL, sizeof(*spill));
    spill->device = device;
    return spill;
}

void spill_destroy(Spill *spill)
{
    if (!spill) return;
    if (spill->file) spill->device->close(spill->file);
    mem_free(NULL, spill, sizeof(*spill));
}

bool spill_put(Spill *spill, const void *bytes, size_t size, uint64_t *offset)
{
    if (!spill || spill->has_failed) return false;
    spill->offered += size;
    if (spill->offered <= spill->device->threshold) return false;

    if (!spill->file) spill->file = spill->device->open();
    spill->has_failed =
        !spill->file || !spill->device->write(spill->file, spill->size, bytes, size);
    if (spill->has_failed) return false;
    *offset = spill->size;
    spill->size += size;
    return true;
}

void spill_get(Spill *spill, uint64_t offset, void *bytes, size_t size)
{
    SIM_ASSERT(offset <= spill->size);
    SIM_ASSERT(size <= spill->size - offset);
    spill->device->read(spill->file, offset, bytes, size);
}
