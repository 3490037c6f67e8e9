/* rdb_code.h -- These functions encode and decode the primitives that RDB files and payloads share: lengths, strings,
 * times, and the "seal", which is a payload's footer of version and checksum (redis-server 7.0: rdb.c). Readers check
 * their bounds, and set in->failed on invalid input. */
#ifndef RDB_RDB_CODE_H
#define RDB_RDB_CODE_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/rdb/rdb_version.h"

/* The opcodes that introduce the parts of an RDB file other than keys. Bytes below these denote the type of a key. */
typedef enum RdbMark {
    RDB_NO_EVICTION = 241, /* BLESS has protected the next key; since Redis 8.12 */
    RDB_TEMPLATE = 242,    /* the fields of a hash template; since Redis 8.10 */
    RDB_SLOT_IMPORT = 243, /* an unfinished atomic slot import; written by Valkey 9 */
    RDB_SLOT_SIZES = 244,  /* the key counts of one slot; written since Redis 7.4 */
    RDB_LIBRARY = 245,     /* a function library (RDB_OPCODE_FUNCTION2) */
    RDB_LIBRARY_OLD = 246, /* a function library from a release candidate of Redis 7.0 */
    RDB_MODULE_AUX = 247,
    RDB_IDLE = 248,
    RDB_FREQUENCY = 249,
    RDB_AUX = 250, /* a metadata field, with a name and a value */
    RDB_SIZES = 251,
    RDB_EXPIRY_MS = 252,
    RDB_EXPIRY_S = 253,
    RDB_DATABASE = 254,
    RDB_END = 255
} RdbMark;

void rdb_put_length(ByteWriter *out, uint64_t length);
/* Writes a string. It is encoded as an integer if possible, or compressed if that is shorter. */
void rdb_put_string(ByteWriter *out, Slice string);
void rdb_put_big_endian(ByteWriter *out, uint64_t value);

uint64_t rdb_get_length(ByteReader *in);
/* Reads the element count of a collection. Fails if it is 0, or larger than the number of bytes left. */
uint64_t rdb_get_count(ByteReader *in);
/* Reads a string. The result points into the input, or into *scratch until that is used again. */
Slice rdb_get_string(ByteReader *in, Text *scratch);
Slice rdb_get_raw(ByteReader *in, uint64_t size);
uint64_t rdb_get_big_endian(ByteReader *in);

/* Appends the footer of a DUMP payload: the RDB version, and a checksum of everything from offset `start`. */
void rdb_seal(ByteWriter *out, size_t start, uint8_t version);
/* Strips the footer of a DUMP payload. Returns false on a bad checksum, or if RDB version `own` cannot read it.
 * With is_verified, the checksum is not computed again. */
bool rdb_unseal(Slice *payload, uint8_t own, bool is_verified);

#endif
