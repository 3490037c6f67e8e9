/* rdb_code.h -- what all parts of an RDB are made of: lengths, strings, times, and the seal at the end of a payload
 * (redis-server 7.0: rdb.c).
 *
 * Reading is bounded: bytes that do not fit set in->failed. */
#ifndef RDB_RDB_CODE_H
#define RDB_RDB_CODE_H

#include "sim/base/bytes.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/rdb/rdb_version.h"

/* What stands before a part of a file that is no key; numbers below them are types of values. */
typedef enum RdbMark {
    RDB_SLOT_IMPORT = 243, /* Valkey 9 */
    RDB_SLOT_SIZES = 244,  /* Redis 7.4 */
    RDB_LIBRARY = 245,     /* of functions (FUNCTION2) */
    RDB_LIBRARY_OLD = 246, /* of a release candidate of 7.0 */
    RDB_MODULE_AUX = 247,
    RDB_IDLE = 248,
    RDB_FREQUENCY = 249,
    RDB_AUX = 250, /* a name and a value about the file */
    RDB_SIZES = 251,
    RDB_EXPIRY_MS = 252,
    RDB_EXPIRY_S = 253,
    RDB_DATABASE = 254,
    RDB_END = 255
} RdbMark;

void rdb_put_length(ByteWriter *out, uint64_t length);
/* As a number if it is one, compressed if that is shorter. */
void rdb_put_string(ByteWriter *out, Slice string);
void rdb_put_big_endian(ByteWriter *out, uint64_t value);

uint64_t rdb_get_length(ByteReader *in);
/* How many elements follow: at least one, and no more than there are bytes. */
uint64_t rdb_get_count(ByteReader *in);
/* Lies among the bytes that are read, or in *scratch until that is used again. */
Slice rdb_get_string(ByteReader *in, Text *scratch);
Slice rdb_get_raw(ByteReader *in, uint64_t size);
uint64_t rdb_get_big_endian(ByteReader *in);

/* The end of a payload: the version, and a checksum of everything from `start`. */
void rdb_seal(ByteWriter *out, size_t start, uint8_t version);
/* Takes the end off; false when it is wrong, or of a version that a server of version `own` does not read. */
bool rdb_unseal(Slice *payload, uint8_t own);

#endif
