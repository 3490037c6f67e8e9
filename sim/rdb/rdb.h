/* rdb.h -- These functions write and read the payloads of DUMP, RESTORE and MIGRATE in the format of redis-server, so
 * that values can be exchanged with real servers.
 *
 * The bytes equal those of the real server of that version, except for the order of a hash table, and the node
 * boundaries of a list over 8 KB that did not grow only at its tail. Full synchronization and the simulated disks use
 * images instead (image.h). */
#ifndef RDB_RDB_H
#define RDB_RDB_H

#include "sim/rdb/rdb_code.h"
#include "sim/store/keyspace.h"

void rdb_dump(const Value *value, uint8_t version, ByteWriter *out);
/* Returns the oldest RDB version, among those that nodes write, that can represent this value without loss. */
uint8_t rdb_oldest_version(const Value *value);

typedef enum RdbVerdict {
    RDB_FINE,
    RDB_BAD_SEAL, /* a wrong checksum, or an RDB version that the server cannot read */
    RDB_BAD_DATA
} RdbVerdict;
/* Decodes a DUMP payload as a server with RDB version `own` does. *value is VALUE_NONE unless it returns RDB_FINE. */
RdbVerdict rdb_restore(Slice payload, uint8_t own, Value *value, Mem *mem);
/* Does the same without computing the checksum, which a primary has verified. The network changes no byte. */
RdbVerdict rdb_restore_replicated(Slice payload, uint8_t own, Value *value, Mem *mem);

/* Writes the sources of all function libraries, as in the payload of FUNCTION DUMP. */
void rdb_put_libraries(const Keyspace *keys, ByteWriter *out);

#endif
