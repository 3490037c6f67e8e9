/* rdb_file.h -- whole RDB files: dump.rdb as redis-server 7.0 writes it, and what servers up to Redis 8.8 and
 * Valkey 9.1 have written (rdb.c, rdbSaveRio and rdbLoadRio). */
#ifndef RDB_RDB_FILE_H
#define RDB_RDB_FILE_H

#include "sim/base/error.h"
#include "sim/rdb/rdb.h"

#define RDB_SKIPPED_SIZE 96

/* Keys whose type is not simulated. */
typedef struct RdbSkipped {
    uint64_t count;
    char first[RDB_SKIPPED_SIZE]; /* key "name" of type vectorset */
} RdbSkipped;

/* What a file says about the server that wrote it. */
typedef struct RdbAbout {
    uint64_t unix_s;
    uint64_t memory;     /* that it used */
    const char *history; /* replication ID; NULL: the file is not for a replica */
    uint64_t offset;     /* the stream goes on behind it */
    RdbSkipped skipped;  /* while reading */
} RdbAbout;

typedef enum RdbContents { RDB_ALL_DATA, RDB_FUNCTIONS_ONLY } RdbContents;
/* `keys` is database 0. The file has version 10, which all servers read, unless hash fields expire. */
void rdb_file_write(const Keyspace *keys, RdbContents contents, const RdbAbout *about,
                    ByteWriter *out);

typedef struct RdbKey {
    uint32_t database;
    Slice name;
    uint64_t expire_ms; /* Unix; 0: never */
    uint8_t type;       /* of an encoding that 7.0 reads, and ... */
    Slice body;         /* ... the value in it: with a seal, a payload for RESTORE */
    Value *value;       /* the same, and with the expiry of its fields; may be changed */
} RdbKey;

/* Who gets what is read, in order. False ends the reading, with a sentence in *err. */
typedef struct RdbReader {
    void *state;
    bool (*take_key)(void *state, const RdbKey *key, Error *err);
    bool (*take_library)(void *state, Slice source, Error *err);
} RdbReader;

/* *about has what stands before the first key when that is taken. False with a sentence that names the place and what
 * can be done. */
bool rdb_file_read(Slice file, const RdbReader *reader, RdbAbout *about, Mem *mem, Error *err);

#endif
