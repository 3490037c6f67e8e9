/* rdb_value.h -- one value in the encodings of redis-server, without what is around it in a payload or file.
 *
 *   rdb_write.c   as redis-server 7.0 writes it      rdb_read.c   the encodings of all versions
 *   rdb_stream.c  streams, both ways              rdb_hash.c   hashes whose fields expire */
#ifndef RDB_RDB_VALUE_H
#define RDB_RDB_VALUE_H

#include "sim/rdb/rdb_code.h"
#include "sim/store/value.h"

typedef enum RdbType {
    RDB_STRING = 0,
    RDB_LIST = 1, /* elements one by one, as in most of the first types */
    RDB_SET = 2,
    RDB_ZSET = 3, /* scores as texts */
    RDB_HASH = 4,
    RDB_ZSET_2 = 5, /* scores as doubles */
    RDB_MODULE = 6,
    RDB_MODULE_2 = 7,
    RDB_HASH_ZIPMAP = 9, /* the others hold whole blocks (packed.h) */
    RDB_LIST_ZIPLIST = 10,
    RDB_SET_INTSET = 11,
    RDB_ZSET_ZIPLIST = 12,
    RDB_HASH_ZIPLIST = 13,
    RDB_LIST_QUICKLIST = 14, /* of ziplists */
    RDB_STREAM_LISTPACKS = 15,
    RDB_HASH_LISTPACK = 16,
    RDB_ZSET_LISTPACK = 17,
    RDB_LIST_QUICKLIST_2 = 18, /* of listpacks */
    RDB_STREAM_LISTPACKS_2 = 19,
    RDB_SET_LISTPACK = 20,       /* version 11 */
    RDB_STREAM_LISTPACKS_3 = 21, /* a consumer has a second time */
    RDB_HASH_METADATA_RC = 22,   /* version 12: fields expire (rdb_hash.c) */
    RDB_HASH_LISTPACK_EX_RC = 23,
    RDB_HASH_METADATA = 24,
    RDB_HASH_LISTPACK_EX = 25,
    RDB_STREAM_LISTPACKS_4 = 26, /* version 13: and what producers have added, against duplicates */
    RDB_STREAM_LISTPACKS_5 = 27, /* version 14: and pending entries without a consumer */
    RDB_ARRAY = 28,
    RDB_VALKEY = 256, /* is added to the numbers from 22 on, which mean something else in Valkey */
    RDB_HASH_2 = RDB_VALKEY + 22
} RdbType;

/* The type that this byte denotes in a file or payload of this version. */
RdbType rdb_type_named(uint8_t byte, uint32_t version);
/* The first version that has this type, or RDB_VERSION if that has it. */
uint8_t rdb_type_since(RdbType type);

bool rdb_type_is_simulated(RdbType type);

/* The lowest byte of the type is written. Versions 10 and 11 omit the expiry of fields. */
RdbType rdb_type_of(const Value *value, uint8_t version);
void rdb_put_value(const Value *value, uint8_t version, ByteWriter *out);
/* Fills *value whatever comes; the caller looks at in->failed and frees it. */
void rdb_get_value(ByteReader *in, RdbType type, Value *value, Mem *mem);

void rdb_put_expiring_hash(const Dict *hash, RdbType type, ByteWriter *out);
void rdb_get_expiring_hash(ByteReader *in, RdbType type, Dict *hash, Mem *mem);

void rdb_put_stream(Stream *stream, RdbType type, ByteWriter *out);
void rdb_get_stream(ByteReader *in, RdbType type, Stream *stream, Mem *mem);

#endif
