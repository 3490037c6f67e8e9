/* rdb.c -- see rdb.h (redis-server 7.0: cluster.c, createDumpPayload and restoreCommand). */
#include "sim/rdb/rdb.h"

#include "sim/rdb/rdb_value.h"

void rdb_dump(const Value *value, uint8_t version, ByteWriter *out)
{
    size_t start = out->size;
    bytes_put_u8(out, (uint8_t)rdb_type_of(value, version));
    rdb_put_value(value, version, out);
    rdb_seal(out, start, version);
}

uint8_t rdb_oldest_version(const Value *value)
{
    if (!value_has_expiring_fields(value)) return RDB_VERSION;
    return value_version(value) == FAMILY_VALKEY ? RDB_VERSION_VALKEY : RDB_VERSION_REDIS;
}

/* Bytes behind the value are passed over, as redis-server does. */
static RdbVerdict restore(Slice payload, uint8_t own, bool is_verified, Value *value, Mem *mem)
{
    *value = (Value){0};
    if (!rdb_unseal(&payload, own, is_verified)) return RDB_BAD_SEAL;
    ByteReader in = {.bytes = (const uint8_t *)payload.chars, .size = payload.size};
    RdbType type = rdb_type_named(bytes_get_u8(&in), own);
    if (!rdb_version_reads(own, rdb_type_since(type))) return RDB_BAD_DATA;
    rdb_get_value(&in, type, value, mem);
    if (!in.failed) return RDB_FINE;
    value_free(mem, value);
    return RDB_BAD_DATA;
}

RdbVerdict rdb_restore(Slice payload, uint8_t own, Value *value, Mem *mem)
{
    return restore(payload, own, false, value, mem);
}

RdbVerdict rdb_restore_replicated(Slice payload, uint8_t own, Value *value, Mem *mem)
{
    return restore(payload, own, true, value, mem);
}

void rdb_put_libraries(const Keyspace *keys, ByteWriter *out)
{
    for (uint32_t i = 0; i < keyspace_library_count(keys); i++) {
        bytes_put_u8(out, RDB_LIBRARY);
        rdb_put_string(out, keyspace_library(keys, i));
    }
}
