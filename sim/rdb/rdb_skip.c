/* rdb_skip.c -- skips the parts of an RDB file that are not simulated, such as the values of modules. */
#include "sim/rdb/rdb_skip.h"

#include <stdio.h>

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
    for (int i = 0; i < RDB_TYPE_NAME_SIZE - 1; i++) name[i] = characters[id >> (58 - 6 * i) & 63];
    name[RDB_TYPE_NAME_SIZE - 1] = '\0';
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

bool rdb_skip_value(ByteReader *in, RdbType type, char name[RDB_TYPE_NAME_SIZE], Text *scratch)
{
    if (type == RDB_MODULE_2) {
        name_module_type(rdb_get_length(in), name);
        skip_module_parts(in, scratch);
    } else if (type == RDB_ARRAY) {
        snprintf(name, RDB_TYPE_NAME_SIZE, "array");
        skip_array(in, scratch);
    }
    return type == RDB_MODULE_2 || type == RDB_ARRAY;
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
