/* fuzz_rdb.c -- any bytes as an RDB file. What is read of a key must be a payload that RESTORE takes. */
#include "tests/fuzz/targets.h"

#include "sim/base/assert.h"
#include "sim/rdb/rdb_file.h"

static bool take_key(void *state, const RdbKey *key, Error *err)
{
    ByteWriter payload = {0};
    Value value;
    (void)state, (void)err;
    bytes_put_u8(&payload, key->type);
    bytes_put_raw(&payload, key->body.chars, key->body.size);
    rdb_seal(&payload, 0, RDB_VERSION);
    RdbVerdict verdict = rdb_restore((Slice){(const char *)payload.bytes, (uint32_t)payload.size},
                                     RDB_VERSION_REDIS, &value, NULL);
    SIM_ASSERT(verdict == RDB_FINE);
    value_free(NULL, &value);
    bytes_deinit(&payload);
    return true;
}

static bool take_library(void *state, Slice source, Error *err)
{
    (void)state, (void)source, (void)err;
    return true;
}

int fuzz_rdb(const uint8_t *bytes, size_t size)
{
    RdbReader reader = {.take_key = take_key, .take_library = take_library};
    RdbAbout about;
    Error err = {{0}};
    if (size > UINT32_MAX) return 0;
    bool fine =
        rdb_file_read((Slice){(const char *)bytes, (uint32_t)size}, &reader, &about, NULL, &err);
    SIM_ASSERT(fine == (err.text[0] == '\0'));
    return 0;
}

__attribute__((weak)) int LLVMFuzzerTestOneInput(const uint8_t *bytes, size_t size)
{
    return fuzz_rdb(bytes, size);
}
