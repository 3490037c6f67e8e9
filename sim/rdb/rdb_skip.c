/* rdb_skip.c -- skips the parts of an RDB file that are not simulated, such as the values of modules. */
#include "sim/rdb/rdb_skip.h"

#include <stdio.h>

#define MODULE_NAME_LENGTH 9

/* Skips the data of a module, in which a type tag precedes each item. */
static void skip_module_parts(ByteReader *in, Text *scratch)
{
    enum { END, SIGNED, UNSIGNED, FLOAT, DOUBLE, STRING };
    for (uint64_t part; !in->failed && (part = rdb_get_length(in)) != END;) {
        if (part == SIGNED || part == UNSIGNED) rdb_get_length(in);
        else if (part == FLOAT || part == DOUBLE) rdb_get_raw(in, part == FLOAT ? 4 : 8);
        else if (part == STRING) rdb_get_string(in, scratch);
        else in->failed = true;
    }
}

/* Decodes the name of a module's data type from its ID: nine characters of six bits each, then a ten-bit version. */
static void name_module_type(uint64_t id, char name[RDB_TYPE_NAME_SIZE])
{
    static const char characters[] =
        "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_";
    for (int i = 0; i < MODULE_NAME_LENGTH; i++) name[i] = characters[id >> (58 - 6 * i) & 63];
    name[MODULE_NAME_LENGTH] = '\0';
}

/* Skips a value of Redis's array type: count, optional ARINSERT position, and each element's index, kind and value. */
static void skip_array(ByteReader *in, Text *scratch)
{
    enum { STRING, INTEGER, DOUBLE, SHORT_STRING };
    uint64_t count = rdb_get_count(in);
    if (rdb_get_length(in) != 0) rdb_get_length(in);
    for (; count > 0 && !in->failed; count--) {
        rdb_get_length(in);
        uint64_t kind = rdb_get_length(in);
        if (kind == STRING || kind == SHORT_STRING) rdb_get_string(in, scratch);
        else if (kind == INTEGER || kind == DOUBLE) rdb_get_raw(in, 8);
        else in->failed = true;
    }
}

static void skip_expiring_set(ByteReader *in, RdbType type, Text *scratch)
{
    rdb_get_raw(in, 8); /* the earliest expiry */
    if (type == RDB_SET_LISTPACK_EX) {
        rdb_get_string(in, scratch);
        return;
    }
    for (uint64_t count = rdb_get_count(in); count > 0 && !in->failed; count--) {
        rdb_get_length(in);
        rdb_get_string(in, scratch);
    }
}

/* Skips a path hash of Valkey: for each path, its name, and its fields with their values. */
static void skip_path_hash(ByteReader *in, Text *scratch)
{
    for (uint64_t paths = rdb_get_count(in); paths > 0 && !in->failed; paths--) {
        rdb_get_string(in, scratch);
        for (uint64_t words = 2 * rdb_get_count(in); words > 0 && !in->failed; words--)
            rdb_get_string(in, scratch);
    }
}

bool rdb_skip_value(ByteReader *in, RdbType type, char name[RDB_TYPE_NAME_SIZE], Text *scratch)
{
    const char *known = NULL;
    if (type == RDB_MODULE_2) {
        name_module_type(rdb_get_length(in), name);
        skip_module_parts(in, scratch);
    } else if (type == RDB_ARRAY) {
        known = "array";
        skip_array(in, scratch);
    } else if (type == RDB_BITMAP) {
        known = "bitmap";
        rdb_get_length(in);
        rdb_get_string(in, scratch);
    } else if (type == RDB_SET_LISTPACK_EX || type == RDB_SET_METADATA) {
        known = "set with expiring members";
        skip_expiring_set(in, type, scratch);
    } else if (type == RDB_PATH_HASH) {
        known = "pathhash";
        skip_path_hash(in, scratch);
    }
    if (known) snprintf(name, RDB_TYPE_NAME_SIZE, "%s", known);
    return known || type == RDB_MODULE_2;
}

void rdb_skip_module_data(ByteReader *in, Text *scratch)
{
    rdb_get_length(in); /* the ID of the module */
    skip_module_parts(in, scratch);
}

/* Skips Valkey's RDB entry for an unfinished slot import: its name, and the first and last slot of each range. */
void rdb_skip_slot_import(ByteReader *in, Text *scratch)
{
    rdb_get_string(in, scratch);
    for (uint64_t ranges = rdb_get_length(in); ranges > 0 && !in->failed; ranges--) {
        rdb_get_length(in);
        rdb_get_length(in);
    }
}
