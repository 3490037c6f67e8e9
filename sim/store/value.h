/* value.h -- the six types of values. A Value is owned by its key and holds blocks of the Mem.
 *
 * Strings are bytes. Hashes and sets are Dicts, which keep the order of insertion. A list is an
 * array used as a ring. A sorted set is a Dict from member to score beside an array in order. A stream has
 * entries by ID.
 * Scores are IEEE doubles, as users' data are: they decide nothing in the simulation itself. */
#ifndef STORE_VALUE_H
#define STORE_VALUE_H

#include "sim/base/array.h"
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

typedef struct Dict Dict;     /* dict.h: bytes -> bytes in the order of insertion */
typedef struct List List;     /* list.h: bytes at both ends and by index */
typedef struct Zset Zset;     /* zset.h: members by score */
typedef struct Stream Stream; /* xstream.h: entries by ID */

typedef struct Blob { /* bytes that are owned */
    char *chars;
    uint32_t size;
} Blob;

/* How a string came to be, as far as OBJECT ENCODING tells it. */
typedef enum StringForm {
    STRING_WRITTEN, /* as a client wrote it: a number is kept as one */
    STRING_TEXT,    /* the result of INCRBYFLOAT: never kept as a number */
    STRING_GROWN    /* changed in place by APPEND, SETRANGE, SETBIT: raw */
} StringForm;

typedef struct ListLimit { /* of one listpack of a list */
    uint32_t bytes, count;
} ListLimit;

/* Up to here a value keeps its compact form: the directives hash-max-listpack-entries and the like.
 */
typedef struct ValueLimits {
    uint64_t hash_entries, hash_value, zset_entries, zset_value, set_entries;
    uint64_t set_packed_entries, set_packed_value; /* set-max-listpack-* */
    Profile version;    /* whose encodings and memory layout values have */
    bool is_cluster;    /* newer versions then have tables for each slot */
    uint64_t hash_seed; /* of the process (hash_order.h) */
    ListLimit list;     /* all 0: the default */
} ValueLimits;

typedef struct Value {
    ValueType type;
    StringForm form;           /* of a string */
    const ValueLimits *limits; /* of its keyspace; NULL: those of a new server */
    union {
        Blob string;
        List *list;
        Dict *set; /* its values are empty */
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

Value value_create(Mem *mem, ValueType type); /* empty; not VALUE_NONE */
uint32_t value_count(const Value *value);     /* elements; a string is one */
/* Takes a member of a set or sorted set, or a field of a hash, out; false when it is not there. */
bool value_remove(Mem *mem, Value *value, Slice member);
void value_free(Mem *mem, Value *value); /* becomes VALUE_NONE */
Value value_copy(Mem *mem, const Value *value);
bool value_equal(const Value *a, const Value *b); /* sets and hashes in any order */
const char *value_type_word(ValueType type);      /* "string", "list", ...; "none" */
/* Rough bytes in a real server's memory and in an RDB: documented in docs/reference/fidelity.md. */
uint64_t value_bytes(const Value *value);
/* The same with what its elements need beside their bytes. */
uint64_t value_memory(const Value *value);
/* OBJECT ENCODING in the version of its limits. Simplified: a change of the limits counts for values
 * that exist, too. */
const char *value_encoding(const Value *value);
/* Each element has memory of its own: a hashtable or skiplist. */
bool value_is_loose(const Value *value);
bool value_is_intset(const Value *value);
bool value_has_expiring_fields(const Value *value);
Profile value_version(const Value *value);
ListLimit value_list_limit(const Value *value);

#endif
