/* value.h -- A Value holds the data of one key, in one of the six Redis types, so that generic code can copy, compare,
 * measure and free it. The key owns the Value, whose memory comes from the keyspace's Mem.
 *
 * A string is a Blob, hashes and sets are Dicts, and the other types are List, Zset and Stream. Scores are IEEE
 * doubles. They are users' data, and decide nothing in the simulation itself. */
#ifndef STORE_VALUE_H
#define STORE_VALUE_H

#include "sim/base/array.h"
#include "sim/base/placeholder.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"
#include "sim/config/rules.h"

typedef enum ValueType {
    VALUE_NONE,
    VALUE_STRING,
    VALUE_LIST,
    VALUE_SET,
    VALUE_ZSET,
    VALUE_HASH,
    VALUE_STREAM
} ValueType;

typedef struct Dict Dict;     /* the contents of a hash or set (dict.h) */
typedef struct List List;     /* the contents of a list (list.h) */
typedef struct Zset Zset;     /* the contents of a sorted set (zset.h) */
typedef struct Stream Stream; /* the contents of a stream (xstream.h) */

typedef struct Blob { /* a byte string that owns its memory, unlike a Slice */
    char *chars;
    uint32_t size;
} Blob;

/* How a string was produced, which decides its OBJECT ENCODING. */
typedef enum StringForm {
    STRING_WRITTEN, /* as a client wrote it; an integer has the encoding "int" */
    STRING_TEXT,    /* the result of INCRBYFLOAT, which never has the encoding "int" */
    STRING_GROWN    /* changed in place by APPEND, SETRANGE or SETBIT: always "raw" */
} StringForm;

typedef struct ListLimit { /* the maximum size of one listpack in a list */
    uint32_t bytes, count;
} ListLimit;

/* The limits up to which a value keeps its compact encoding, from hash-max-listpack-entries and similar directives. */
typedef struct ValueLimits {
    uint64_t hash_entries, hash_value, zset_entries, zset_value, set_entries;
    uint64_t set_packed_entries, set_packed_value; /* set-max-listpack-entries and -value */
    Family version;     /* the server version whose encodings and memory layout apply */
    bool is_cluster;    /* in cluster mode, versions after Redis 7.0 have a table for each slot */
    uint64_t hash_seed; /* the hash seed of this process (hash_order.h) */
    ListLimit list;     /* from list-max-listpack-size; all zero means the default */
    /* From Valkey 9.2 on, a listpack can hold fields that expire, and a large sorted set is a B-tree. */
    bool has_newer_encodings;
    bool has_slot_histograms; /* rules_have_slot_histograms */
} ValueLimits;

typedef struct Value {
    ValueType type;
    StringForm form;           /* how a string was produced, which decides its OBJECT ENCODING */
    const ValueLimits *limits; /* the size limits of compact encodings; NULL means the defaults */
    union {
        Blob string;
        List *list;
        Dict *set; /* the members are the Dict's fields; its values are empty */
        Dict *hash;
        Zset *zset;
        Stream *stream;
    } u;
} Value;

Blob blob_copy(Mem *mem, Slice bytes);
void blob_free(Mem *mem, Blob *blob);
static inline Slice blob_slice(Blob blob)
{
    return (Slice){blob.chars, blob.size};
}

Value value_create(Mem *mem, ValueType type); /* an empty value; `type` must not be VALUE_NONE */
uint32_t value_count(const Value *value);     /* the number of elements; 1 for a string */
/* Removes a member from a set or sorted set, or a field from a hash. Returns false if it does not exist. */
bool value_remove(Mem *mem, Value *value, Slice member);
void value_free(Mem *mem, Value *value); /* leaves the value with the type VALUE_NONE */
Value value_copy(Mem *mem, const Value *value);
bool value_equal(const Value *a, const Value *b); /* ignores the order in sets and hashes */
const char *value_type_word(ValueType type); /* the reply to TYPE, such as "string" or "none" */
Represented value_represented(const Value *value); /* all 0 unless the value is a placeholder */
/* Returns the approximate size of the value's contents, in memory and in an RDB file (docs/reference/fidelity.md).
 * For a placeholder, this is the size of one of the values that it represents. */
uint64_t value_bytes(const Value *value);
/* Returns the approximate bytes of the value's contents, plus the memory overhead of each element. */
uint64_t value_memory(const Value *value);
/* Returns the OBJECT ENCODING in the server's version. Simplified: changed limits also apply to existing values. */
const char *value_encoding(const Value *value);
/* Is the value "loose": encoded as a hashtable or skiplist, in which each element has its own allocation? */
bool value_is_loose(const Value *value);
bool value_is_intset(const Value *value);
bool value_has_expiring_fields(const Value *value);
Family value_version(const Value *value);
ListLimit value_list_limit(const Value *value);

#endif
