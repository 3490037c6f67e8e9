/* disk.h -- A DataDisk holds the data files of a host, dump.rdb and the append-only file, and decides what survives a
 * crash. nodes.conf is kept separately, as a NodeDisk.
 *
 * The files outlive the process. A write goes to the page cache, which survives kill -9 but not a loss of power: only
 * the fsynced part of the append-only file is then left. An RDB file and the base of an append-only file are fsynced
 * before they are renamed (rdbSave, backgroundRewriteDoneHandler), so they exist completely or not at all.
 *
 * A full disk allocates no new block. Overwriting, and appending within the last block of a file, still succeed, as on
 * ext4, xfs and tmpfs, but not on a copy-on-write file system.
 *
 * Simplified: the contents have the simulator's own format (image.h), and about the size of the real files. */
#ifndef REPL_DISK_H
#define REPL_DISK_H

#include "sim/repl/repl.h"

#define DISK_BLOCK      4096
#define DISK_FACTOR_MAX 10000

typedef struct DiskRdb {
    bool exists;
    uint8_t version; /* rdb_version.h */
    Blob image;      /* the keyspace, as written by image_save */
    uint64_t data;   /* bytes of data that have only a size and no contents (repl_feed) */
    ReplPoint point; /* replication ID and offset, if the server had some (§2.8) */
    Lineage lineage;
} DiskRdb;

/* An append-only file: a base and the commands since, like the multi-part files of redis-server. */
typedef struct DiskAof {
    bool exists;
    uint8_t version; /* of the base */
    Blob base;       /* the keyspace, as written by image_save */
    Text tail;       /* commands written since, RESP */
    uint32_t safe;   /* bytes of `tail` that have been fsynced */
    uint64_t data;   /* like DiskRdb.data, as of the last write */
    uint64_t safe_data;
    Lineage lineage, safe_lineage; /* of the whole file, and up to `safe` */
} DiskAof;

struct DataDisk {
    DiskRdb rdb;
    DiskAof aof;
    bool is_full;
    uint32_t nodes_room;  /* while the disk is full: the maximum size of nodes.conf */
    uint32_t slow_factor; /* multiplies the time of disk operations; 0 for a healthy disk */
};

/* How many bytes a file of this size may grow on a full disk. */
static inline uint64_t disk_block_rest(uint64_t size)
{
    return (DISK_BLOCK - size % DISK_BLOCK) % DISK_BLOCK;
}

/* How long work takes on this disk if it takes `normal` on a healthy one. Slowness extends it to a day at most. */
SimSpan disk_span(const DataDisk *disk, SimSpan normal);

void disk_deinit(DataDisk *disk, Mem *mem);
/* Discards what was only in the page cache. */
void disk_lose_power(DataDisk *disk);

/* Replaces dump.rdb, and takes ownership of the image. */
void disk_put_rdb(DataDisk *disk, DiskRdb rdb, Mem *mem);
/* Replaces the base of the append-only file, and takes ownership of the image. The tail is kept from byte `from` on. */
void disk_put_base(DataDisk *disk, DiskRdb base, uint32_t from, Mem *mem);
void disk_append(DataDisk *disk, Slice commands, uint64_t data, Mem *mem);
void disk_drop_aof(DataDisk *disk, Mem *mem);
void disk_drop_rdb(DataDisk *disk, Mem *mem);

uint64_t disk_aof_size(const DiskAof *aof);

#endif
