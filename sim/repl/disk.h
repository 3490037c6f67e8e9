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
    uint8_t version; /* the RDB version in which the file counts as written */
    Blob image;      /* the keyspace, as written by image_save */
    uint64_t data;   /* the size of filler data, which is simulated without keys or contents */
    ReplPoint point; /* the replication ID and offset stored in the file, if any (§2.8) */
    Lineage lineage;
} DiskRdb;

/* An append-only file: a base and the commands since, like the multi-part files of redis-server. */
typedef struct DiskAof {
    bool exists;
    uint8_t version; /* the RDB version of the base file */
    Blob base;       /* the keyspace, as written by image_save */
    Text tail;       /* the commands appended since the base was written, in RESP */
    uint32_t safe;   /* bytes of `tail` that have been fsynced */
    uint64_t data;   /* the size of filler data (simulated without keys) at the last write */
    uint64_t safe_data;
    /* Identify the client writes that the whole file contains, and those that its fsynced part contains. */
    Lineage lineage, safe_lineage;
} DiskAof;

struct DataDisk {
    DiskRdb rdb;
    DiskAof aof;
    uint32_t changes; /* how often a file was replaced, deleted or truncated */
    bool is_full;
    uint32_t nodes_room;  /* while the disk is full: the maximum size of nodes.conf */
    uint32_t slow_factor; /* multiplies the time of disk operations; 0 for a healthy disk */
};

/* Returns the free bytes in the last block of a file of this size: all that it can grow on a full disk. */
static inline uint64_t disk_block_rest(uint64_t size)
{
    return (DISK_BLOCK - size % DISK_BLOCK) % DISK_BLOCK;
}

/* Returns how long an operation that normally takes `normal` takes on this disk. A slowdown is capped at a day. */
SimSpan disk_span(const DataDisk *disk, SimSpan normal);

void disk_deinit(DataDisk *disk, Mem *mem);
/* Simulates a loss of power: discards the part of the append-only file that was not fsynced. */
void disk_lose_power(DataDisk *disk);

/* Replaces dump.rdb, and takes ownership of rdb.image. */
void disk_put_rdb(DataDisk *disk, DiskRdb rdb, Mem *mem);
/* Replaces the snapshot with which the AOF begins, and takes ownership of base.image. Of the commands after the old
 * snapshot, keeps those from byte `from` on. */
void disk_put_base(DataDisk *disk, DiskRdb base, uint32_t from, Mem *mem);
void disk_append(DataDisk *disk, Slice commands, uint64_t data, Mem *mem);
void disk_drop_aof(DataDisk *disk, Mem *mem);
void disk_drop_rdb(DataDisk *disk, Mem *mem);

uint64_t disk_aof_size(const DiskAof *aof);

#endif
