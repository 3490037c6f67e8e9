/* rdb_value.h -- These functions encode and decode one value in the RDB encodings of redis-server. Files and DUMP
 * payloads share them, and add their own framing. */
#ifndef RDB_RDB_VALUE_H
#define RDB_RDB_VALUE_H

#include "sim/rdb/rdb_code.h"
#include "sim/store/value.h"

typedef enum RdbType {
    RDB_STRING = 0,
    RDB_LIST = 1, /* a list stored element by element, not as a ziplist or listpack */
    RDB_SET = 2,
    RDB_ZSET = 3, /* a sorted set whose scores are stored as text */
    RDB_HASH = 4,
    RDB_ZSET_2 = 5, /* a sorted set whose scores are stored as binary doubles */
    RDB_MODULE = 6,
    RDB_MODULE_2 = 7,
    RDB_HASH_ZIPMAP = 9, /* from here on, most types store a ziplist, listpack or similar as is */
    RDB_LIST_ZIPLIST = 10,
    RDB_SET_INTSET = 11,
    RDB_ZSET_ZIPLIST = 12,
    RDB_HASH_ZIPLIST = 13,
    RDB_LIST_QUICKLIST = 14, /* a list of ziplists */
    RDB_STREAM_LISTPACKS = 15,
    RDB_HASH_LISTPACK = 16,
    RDB_ZSET_LISTPACK = 17,
    RDB_LIST_QUICKLIST_2 = 18, /* a list of listpacks */
    RDB_STREAM_LISTPACKS_2 = 19,
    RDB_SET_LISTPACK = 20,       /* since RDB version 11 */
    RDB_STREAM_LISTPACKS_3 = 21, /* adds the active time of each consumer */
    RDB_HASH_METADATA_RC = 22,   /* since RDB version 12: hashes with field expiry (rdb_hash.c) */
    RDB_HASH_LISTPACK_EX_RC = 23,
    RDB_HASH_METADATA = 24,
    RDB_HASH_LISTPACK_EX = 25,
    /* A stream since RDB version 13, which adds the IDs by which XADD detects a producer's duplicate entries. */
    RDB_STREAM_LISTPACKS_4 = 26,
    RDB_STREAM_LISTPACKS_5 = 27, /* since RDB version 14: pending entries may lack a consumer */
    RDB_ARRAY = 28,
    RDB_HASH_TEMPLATE_LISTPACK = 30, /* since RDB version 15 (rdb_template.h) */
    RDB_HASH_TEMPLATE_ARRAY = 32,
    RDB_BITMAP = 33,          /* since RDB version 17: a Roaring bitmap */
    RDB_SET_LISTPACK_EX = 34, /* this and the next are sets whose members expire */
    RDB_SET_METADATA = 35,
    /* An offset that Slotscope adds to Valkey's type numbers from 22 on, because Redis uses them for other types. */
    RDB_VALKEY = 256,
    RDB_HASH_2 = RDB_VALKEY + 22,
    RDB_PATH_HASH = RDB_VALKEY + 23 /* since RDB version 81 */
} RdbType;

/* Returns the value type that a type byte denotes in this RDB version; Redis and Valkey differ from 22 on. */
RdbType rdb_type_named(uint8_t byte, uint32_t version);
/* Returns the first RDB version that has this value type, but at least 10, the version of Redis 7.0. */
uint8_t rdb_type_since(RdbType type);

bool rdb_type_is_simulated(RdbType type);

/* Returns the type with which RDB version `version` stores the value. Only the low byte of the type is written.
 * Versions 10 and 11 omit the expiry of hash fields. */
RdbType rdb_type_of(const Value *value, uint8_t version);
void rdb_put_value(const Value *value, uint8_t version, ByteWriter *out);
/* Decodes a value. *value is set even on failure; the caller checks in->failed, and frees the value. */
void rdb_get_value(ByteReader *in, RdbType type, Value *value, Mem *mem);

void rdb_put_expiring_hash(const Dict *hash, RdbType type, ByteWriter *out);
void rdb_get_expiring_hash(ByteReader *in, RdbType type, Dict *hash, Mem *mem);

void rdb_put_stream(Stream *stream, RdbType type, ByteWriter *out);
void rdb_get_stream(ByteReader *in, RdbType type, Stream *stream, Mem *mem);

#endif
