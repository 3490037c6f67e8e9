/* rdb_file.h -- This module exchanges whole RDB files with real servers. It writes dump.rdb as redis-server 7.0 does,
 * and reads the files of servers up to Redis 8.8 and Valkey 9.1 (rdb.c: rdbSaveRio and rdbLoadRio). */
#ifndef RDB_RDB_FILE_H
#define RDB_RDB_FILE_H

#include "sim/base/error.h"
#include "sim/rdb/rdb.h"

#define RDB_SKIPPED_SIZE 96

/* The keys of a file that were skipped because their type is not simulated. */
typedef struct RdbSkipped {
    uint64_t count;
    char first[RDB_SKIPPED_SIZE]; /* the first skipped key, as in: key "name" of type vectorset */
} RdbSkipped;

/* What a file says about the server that wrote it. */
typedef struct RdbAbout {
    uint64_t unix_s;
    uint64_t memory;     /* the server's used memory, in bytes */
    const char *history; /* the replication ID; NULL if the file is not for a replica */
    uint64_t offset;     /* the replication offset at which the stream continues */
    RdbSkipped skipped;  /* the keys that were not read, because their type is not simulated */
} RdbAbout;

typedef enum RdbContents { RDB_ALL_DATA, RDB_FUNCTIONS_ONLY } RdbContents;
/* Writes all databases (`keys` is database 0) in RDB version 10, which all servers read, unless hash fields expire. */
void rdb_file_write(const Keyspace *keys, RdbContents contents, const RdbAbout *about,
                    ByteWriter *out);

typedef struct RdbKey {
    uint32_t database;
    Slice name;
    uint64_t expire_ms; /* Unix time; 0 if the key does not expire */
    uint8_t type;       /* the RdbType of `body`, in an encoding that Redis 7.0 reads */
    Slice body;         /* the RDB encoding of the value, without its type byte */
    Value *value; /* the decoded value, with field expiries; RdbReader.take_key may change it */
} RdbKey;

/* Callbacks that receive the contents of a file, in order. To stop the reading, return false and set *err. */
typedef struct RdbReader {
    void *state;
    bool (*take_key)(void *state, const RdbKey *key, Error *err);
    bool (*take_library)(void *state, Slice source, Error *err);
} RdbReader;

/* Reads a file, and passes its contents to `reader`. The metadata before the first key is in *about when that key is
 * passed. On failure, returns false and sets *err to a message that says where it failed and what the user can do. */
[[nodiscard]] bool rdb_file_read(Slice file, const RdbReader *reader, RdbAbout *about, Mem *mem,
                                 Error *err);

#endif
