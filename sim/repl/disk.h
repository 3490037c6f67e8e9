/* disk.h -- what the disk of a host holds of its data: dump.rdb and the append-only file.
 *
 * The files outlive the process. A write lands in the page cache, which outlives kill -9 but not
 * the loss of power: of the append-only file only what was forced to disk is left then. An RDB and
 * the base of an append-only file are forced to disk before they get their names (rdbSave,
 * backgroundRewriteDoneHandler), so they are there whole or not at all. nodes.conf is kept beside
 * them, as a NodeDisk.
 *
 * A full disk takes no new block. What is written over old bytes, and what still fits into the last
 * block of a file, succeeds: so it is on ext4, xfs and tmpfs, not on a file system that copies on write.
 *
 * Simplified: the contents are our own form (image.h), of about the size of the real files. */
#ifndef REPL_DISK_H
#define REPL_DISK_H

#include "sim/repl/repl.h"

#define DISK_BLOCK      4096
#define DISK_FACTOR_MAX 10000

typedef struct DiskRdb {
    bool exists;
    uint8_t version; /* rdb_version.h */
    Blob image;      /* image_save */
    uint64_t data;   /* bytes of data without contents (repl_feed) */
    ReplPoint point; /* replication ID and offset, if the server had some (§2.8) */
    Lineage lineage;
} DiskRdb;

/* A base, and the commands since, as redis-server's multi-part files are. */
typedef struct DiskAof {
    bool exists;
    uint8_t version; /* of the base */
    Blob base;       /* image_save */
    Text tail;       /* commands written since, RESP */
    uint32_t safe;   /* bytes of `tail` that are on the disk for good */
    uint64_t data;   /* as above, as of the last write */
    uint64_t safe_data;
    Lineage lineage, safe_lineage; /* of the whole file, and up to `safe` */
} DiskAof;

struct DataDisk {
    DiskRdb rdb;
    DiskAof aof;
    bool is_full;
    uint32_t nodes_room;  /* full: nodes.conf may have so many bytes */
    uint32_t slow_factor; /* it takes so many times as long; 0: normal */
};

/* How many bytes a file of this size may grow on a full disk. */
static inline uint64_t disk_block_rest(uint64_t size)
{
    return (DISK_BLOCK - size % DISK_BLOCK) % DISK_BLOCK;
}

/* How long work takes on this disk if it takes `normal` on a healthy one. Slowness extends it to a day at most. */
SimSpan disk_span(const DataDisk *disk, SimSpan normal);

void disk_deinit(DataDisk *disk, Mem *mem);
/* The page cache is gone. */
void disk_lose_power(DataDisk *disk);

/* Replaces dump.rdb; takes the image over. */
void disk_put_rdb(DataDisk *disk, DiskRdb rdb, Mem *mem);
/* A new base; what was written since `from` bytes of the tail stays. Takes the image over. */
void disk_put_base(DataDisk *disk, DiskRdb base, uint32_t from, Mem *mem);
void disk_append(DataDisk *disk, Slice commands, uint64_t data, Mem *mem);
void disk_drop_aof(DataDisk *disk, Mem *mem);
void disk_drop_rdb(DataDisk *disk, Mem *mem);

uint64_t disk_aof_size(const DiskAof *aof);

#endif
