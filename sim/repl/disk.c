/* disk.c -- see disk.h. */
#include "sim/repl/disk.h"

#include "sim/base/assert.h"

#include <string.h>

#define SLOWED_SPAN_MAX (24 * 3600 * SIM_SEC) /* so that further factors cannot overflow */

SimSpan disk_span(const DataDisk *disk, SimSpan normal)
{
    if (disk->slow_factor == 0 || normal >= SLOWED_SPAN_MAX) return normal;
    SimSpan slowed = normal * disk->slow_factor;
    return slowed < SLOWED_SPAN_MAX ? slowed : SLOWED_SPAN_MAX;
}

void disk_drop_aof(DataDisk *disk, Mem *mem)
{
    blob_free(mem, &disk->aof.base);
    text_deinit(&disk->aof.tail);
    disk->aof = (DiskAof){0};
    disk->changes++;
}

void disk_deinit(DataDisk *disk, Mem *mem)
{
    blob_free(mem, &disk->rdb.image);
    disk->rdb = (DiskRdb){0};
    disk->is_full = false;
    disk_drop_aof(disk, mem);
}

void disk_lose_power(DataDisk *disk)
{
    text_cut(&disk->aof.tail, disk->aof.safe);
    disk->aof.data = disk->aof.safe_data;
    disk->aof.lineage = disk->aof.safe_lineage;
    disk->changes++;
}

void disk_put_rdb(DataDisk *disk, DiskRdb rdb, Mem *mem)
{
    SIM_ASSERT(rdb.exists);
    blob_free(mem, &disk->rdb.image);
    disk->rdb = rdb;
    disk->changes++;
}

void disk_drop_rdb(DataDisk *disk, Mem *mem)
{
    blob_free(mem, &disk->rdb.image);
    disk->rdb = (DiskRdb){0};
    disk->changes++;
}

void disk_put_base(DataDisk *disk, DiskRdb base, uint32_t from, Mem *mem)
{
    DiskAof *aof = &disk->aof;
    SIM_ASSERT(from <= aof->tail.size);
    blob_free(mem, &aof->base);
    aof->base = base.image;
    aof->version = base.version;
    aof->exists = true;
    disk->changes++;
    uint32_t left = aof->tail.size - from;
    if (left > 0) memmove(aof->tail.chars, aof->tail.chars + from, left);
    text_cut(&aof->tail, left);
    if (aof->safe <= from) aof->safe_lineage = base.lineage;
    if (left == 0) aof->lineage = base.lineage;
    aof->safe = aof->safe > from ? aof->safe - from : 0;
}

void disk_append(DataDisk *disk, Slice commands, uint64_t data, Mem *mem)
{
    disk->aof.tail.mem = mem;
    if (commands.size > 0) text_append_bytes(&disk->aof.tail, commands.chars, commands.size);
    disk->aof.data = data;
}

uint64_t disk_aof_size(const DiskAof *aof)
{
    return (uint64_t)aof->base.size + aof->tail.size;
}
