/* rdb_file.c -- see rdb_file.h. */
#include "sim/rdb/rdb_file.h"

#include "sim/base/bitset.h"
#include "sim/base/hash/crc64.h"
#include "sim/base/text/scan.h"
#include "sim/rdb/rdb_skip.h"
#include "sim/rdb/rdb_template.h"

#include <inttypes.h>
#include <stdio.h>
#include <string.h>

#define MAGIC_BYTES    9 /* "REDIS0010" */
#define CHECKSUM_BYTES 8 /* since version 5 */
#define NAME_SHOWN     60

/* --- writing --- */

static void put_text_about(ByteWriter *out, const char *name, const char *value)
{
    bytes_put_u8(out, RDB_AUX);
    rdb_put_string(out, slice_of(name));
    rdb_put_string(out, slice_of(value));
}

static void put_number_about(ByteWriter *out, const char *name, uint64_t value)
{
    char digits[24];
    snprintf(digits, sizeof(digits), "%" PRIu64, value);
    put_text_about(out, name, digits);
}

static void put_about(ByteWriter *out, const RdbAbout *about)
{
    put_text_about(out, "redis-ver", "7.0.15");
    put_number_about(out, "redis-bits", 64);
    put_number_about(out, "ctime", about->unix_s);
    put_number_about(out, "used-mem", about->memory);
    if (about->history) {
        put_number_about(out, "repl-stream-db", 0);
        put_text_about(out, "repl-id", about->history);
        put_number_about(out, "repl-offset", about->offset);
    }
    put_number_about(out, "aof-base", 0);
}

static void put_database(const Keyspace *keys, uint8_t version, ByteWriter *out)
{
    bytes_put_u8(out, RDB_DATABASE);
    rdb_put_length(out, keyspace_number(keys));
    bytes_put_u8(out, RDB_SIZES);
    rdb_put_length(out, keyspace_count(keys));
    rdb_put_length(out, keyspace_expires_count(keys));
    const uint64_t *trimmed = keyspace_trimmed(keys);
    for (const Key *key = keyspace_next(keys, NULL); key; key = keyspace_next(keys, key)) {
        if (trimmed && bitset_has(trimmed, key->slot)) continue;
        if (key->expire_ms > 0) {
            bytes_put_u8(out, RDB_EXPIRY_MS);
            bytes_put_u64(out, key->expire_ms);
        }
        bytes_put_u8(out, (uint8_t)rdb_type_of(&key->value, version));
        rdb_put_string(out, (Slice){key->name, key->size});
        rdb_put_value(&key->value, version, out);
    }
}

static uint8_t version_needed(const Keyspace *keys)
{
    for (; keys; keys = keyspace_next_database(keys))
        if (keyspace_expiring_hash_count(keys) > 0)
            return rdb_oldest_version(&keyspace_expiring_hash(keys, 0)->value);
    return RDB_VERSION;
}

void rdb_file_write(const Keyspace *keys, RdbContents contents, const RdbAbout *about,
                    ByteWriter *out)
{
    char magic[MAGIC_BYTES + 1];
    size_t start = out->size;
    uint8_t version = version_needed(keys);
    if (version == RDB_VERSION_VALKEY) snprintf(magic, sizeof(magic), "VALKEY%03d", version);
    else snprintf(magic, sizeof(magic), "REDIS%04d", version);
    bytes_put_raw(out, magic, MAGIC_BYTES);
    put_about(out, about);
    rdb_put_libraries(keys, out);
    for (; keys && contents == RDB_ALL_DATA; keys = keyspace_next_database(keys))
        if (keyspace_count(keys) > 0) put_database(keys, version, out);
    bytes_put_u8(out, RDB_END);
    bytes_put_u64(out, crc64_of(out->bytes + start, out->size - start));
}

/* --- reading --- */

typedef struct Reading {
    ByteReader in;
    uint32_t version, database;
    uint64_t expire_ms; /* of the next key */
    const RdbReader *reader;
    RdbAbout *about;
    Text name, other; /* keep strings that do not lie in the file as they are */
    ByteWriter older; /* a value of a newer encoding, in one of version 10 */
    RdbTemplates templates;
    ByteWriter expanded; /* a hash with a template, as an ordinary one */
    Mem *mem;
    Error *err;
} Reading;

static bool refuse_cut(Reading *reading, const char *what)
{
    return error_set(reading->err,
                     "%s at byte %zu is corrupt, or the file is truncated: copy it again", what,
                     reading->in.at);
}

static bool read_start(Reading *reading, Slice file)
{
    uint64_t version;
    bool is_whole = file.size >= MAGIC_BYTES;
    bool is_valkey = is_whole && memcmp(file.chars, "VALKEY", 6) == 0;
    const char *word = is_valkey ? "VALKEY" : "REDIS";
    if (!is_valkey && (!is_whole || memcmp(file.chars, word, 5) != 0))
        return error_set(reading->err,
                         "this is not an RDB file: it does not begin with REDIS or VALKEY");
    Slice digits = scan_from((Slice){file.chars, MAGIC_BYTES}, (uint32_t)strlen(word));
    if (!scan_whole_number(digits, UINT32_MAX, &version) || version == 0)
        return error_set(reading->err, "this is not an RDB file: no version follows the word %s",
                         word);
    reading->version = (uint32_t)version;
    reading->in.at = MAGIC_BYTES;
    return true;
}

/* The sum may be 0: the server had rdbchecksum no. */
static bool read_end(Reading *reading)
{
    size_t size = reading->in.at;
    if (reading->version < 5) return true;
    uint64_t sum = bytes_get_u64(&reading->in);
    if (reading->in.failed) return refuse_cut(reading, "the checksum");
    return sum == 0 || sum == crc64_of(reading->in.bytes, size) ||
           error_set(reading->err,
                     "the checksum is wrong, so the file is corrupt: copy the file again");
}

static bool read_about(Reading *reading)
{
    int64_t number;
    Slice name = rdb_get_string(&reading->in, &reading->name),
          value = rdb_get_string(&reading->in, &reading->other);
    if (reading->in.failed) return refuse_cut(reading, "an auxiliary field");
    bool is_number = slice_integer(value, &number) && number >= 0;
    if (is_number && slice_is(name, "ctime")) reading->about->unix_s = (uint64_t)number;
    if (is_number && slice_is(name, "used-mem")) reading->about->memory = (uint64_t)number;
    return true;
}

static bool read_library(Reading *reading)
{
    Slice source = rdb_get_string(&reading->in, &reading->other);
    if (reading->in.failed) return refuse_cut(reading, "a library of functions");
    return reading->reader->take_library(reading->reader->state, source, reading->err);
}

static void append_name(Text *out, Slice name)
{
    text_append(out, "key \"");
    for (uint32_t i = 0; i < name.size && i < NAME_SHOWN; i++) {
        char letter = name.chars[i];
        text_append(out, "%c", letter < ' ' || letter == 127 ? '?' : letter);
    }
    text_append(out, name.size > NAME_SHOWN ? "...\"" : "\"");
}

static bool refuse_value(Reading *reading, Slice name)
{
    Text shown = {0};
    append_name(&shown, name);
    refuse_cut(reading, text_chars(&shown));
    text_deinit(&shown);
    return false;
}

/* A value does not begin with its size, so only one of a known format can be skipped. */
static bool skip_key(Reading *reading, RdbType type, Slice name)
{
    char type_name[RDB_TYPE_NAME_SIZE];
    RdbSkipped *skipped = &reading->about->skipped;
    Text shown = {0};
    bool is_known = rdb_skip_value(&reading->in, type, type_name, &reading->other);
    if (reading->in.failed) return refuse_value(reading, name);
    append_name(&shown, name);
    if (!is_known)
        error_set(reading->err,
                  "%s at byte %zu has the unknown type %d, or the file is corrupt: copy it again, "
                  "or delete the key and save again",
                  text_chars(&shown), reading->in.at, (int)type % RDB_VALKEY);
    else if (skipped->count++ == 0)
        snprintf(skipped->first, sizeof(skipped->first), "%.70s of type %s", text_chars(&shown),
                 type_name);
    text_deinit(&shown);
    reading->expire_ms = 0;
    return is_known;
}

static bool read_key(Reading *reading, uint8_t mark)
{
    Value value;
    ByteReader *in = &reading->in;
    RdbType type = rdb_type_named(mark, reading->version);
    Slice name = rdb_get_string(in, &reading->name);
    if (in->failed) return refuse_cut(reading, "the name of a key");
    ByteReader expanded;
    if (type == RDB_HASH_TEMPLATE_LISTPACK || type == RDB_HASH_TEMPLATE_ARRAY) {
        reading->expanded.size = 0;
        rdb_template_expand(in, type, &reading->templates, &reading->expanded, reading->mem);
        if (in->failed) return refuse_value(reading, name);
        expanded = (ByteReader){.bytes = reading->expanded.bytes, .size = reading->expanded.size};
        in = &expanded;
        type = RDB_HASH;
    }
    if (!rdb_type_is_simulated(type)) return skip_key(reading, type, name);
    size_t start = in->at;
    rdb_get_value(in, type, &value, reading->mem);
    Slice body = {(const char *)in->bytes + start, (uint32_t)(in->at - start)};
    if (!in->failed && rdb_type_since(type) > RDB_VERSION) {
        reading->older.size = 0;
        rdb_put_value(&value, RDB_VERSION, &reading->older);
        type = rdb_type_of(&value, RDB_VERSION);
        body = (Slice){(const char *)reading->older.bytes, (uint32_t)reading->older.size};
    }
    RdbKey key = {reading->database, name, reading->expire_ms, (uint8_t)type, body, &value};
    reading->expire_ms = 0;
    bool fine = in->failed ? refuse_value(reading, name)
                           : reading->reader->take_key(reading->reader->state, &key, reading->err);
    value_free(reading->mem, &value);
    return fine;
}

/* One part of the file, whose mark has been read. */
static bool read_part(Reading *reading, uint8_t mark)
{
    ByteReader *in = &reading->in;
    switch (mark) {
    case RDB_LIBRARY: return read_library(reading);
    case RDB_MODULE_AUX:
        rdb_skip_module_data(in, &reading->other);
        return !in->failed || refuse_cut(reading, "the data of a module");
    case RDB_SLOT_IMPORT:
        if (reading->version < RDB_VERSION_VALKEY) return read_key(reading, mark);
        rdb_skip_slot_import(in, &reading->other);
        break;
    case RDB_TEMPLATE:
        if (reading->version >= RDB_VERSION_VALKEY) return read_key(reading, mark);
        rdb_template_read(in, &reading->templates, reading->mem);
        break;
    case RDB_NO_EVICTION: break;
    case RDB_AUX: return read_about(reading);
    case RDB_IDLE: rdb_get_length(in); break;
    case RDB_FREQUENCY: bytes_get_u8(in); break;
    case RDB_EXPIRY_MS: reading->expire_ms = bytes_get_u64(in); break;
    case RDB_EXPIRY_S: reading->expire_ms = (uint64_t)bytes_get_u32(in) * 1000; break;
    case RDB_DATABASE: reading->database = (uint32_t)rdb_get_length(in); break;
    case RDB_SLOT_SIZES: rdb_get_length(in); [[fallthrough]];
    case RDB_SIZES:
        rdb_get_length(in);
        rdb_get_length(in);
        break;
    default: return read_key(reading, mark);
    }
    return !in->failed || refuse_cut(reading, "an opcode");
}

bool rdb_file_read(Slice file, const RdbReader *reader, RdbAbout *about, Mem *mem, Error *err)
{
    Reading reading = {.in = {.bytes = (const uint8_t *)file.chars, .size = file.size},
                       .reader = reader,
                       .about = about,
                       .name = {.mem = mem},
                       .other = {.mem = mem},
                       .older = {.mem = mem},
                       .expanded = {.mem = mem},
                       .mem = mem,
                       .err = err};
    *about = (RdbAbout){0};
    bool fine = read_start(&reading, file), is_over = false;
    while (fine && !is_over) {
        uint8_t mark = bytes_get_u8(&reading.in);
        is_over = mark == RDB_END;
        if (reading.in.failed) fine = refuse_cut(&reading, "the next key");
        else fine = is_over ? read_end(&reading) : read_part(&reading, mark);
    }
    text_deinit(&reading.name);
    text_deinit(&reading.other);
    bytes_deinit(&reading.older);
    bytes_deinit(&reading.expanded);
    array_deinit(mem, &reading.templates);
    return fine;
}
