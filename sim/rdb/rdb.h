/* rdb.h -- the form in which redis-server gives values away: the payloads of DUMP, RESTORE and MIGRATE.
 *
 *   rdb_code.h   lengths, strings, the seal     rdb_value.h  a value in each encoding
 *   packed.h     small values as blocks         lzf.h        compression
 *   rdb_version.h  who reads what
 *
 * Bytes are those that the server of that version writes, apart from the order of a hash table, and from the
 * nodes of a list that has more than 8 KB and did not grow at its tail alone. Nodes among themselves use images
 * (image.h). */
#ifndef RDB_RDB_H
#define RDB_RDB_H

#include "sim/rdb/rdb_code.h"
#include "sim/store/keyspace.h"

void rdb_dump(const Value *value, uint8_t version, ByteWriter *out);
/* The oldest version that a node writes and that loses nothing of the value of one of its keys. */
uint8_t rdb_oldest_version(const Value *value);

typedef enum RdbVerdict {
    RDB_FINE,
    RDB_BAD_SEAL, /* a wrong checksum, or a later version */
    RDB_BAD_DATA
} RdbVerdict;
/* As a server of version `own` does it. *value is VALUE_NONE unless all is fine. */
RdbVerdict rdb_restore(Slice payload, uint8_t own, Value *value, Mem *mem);

/* The sources of all libraries of functions, as in the payload of FUNCTION DUMP. */
void rdb_put_libraries(const Keyspace *keys, ByteWriter *out);

#endif
