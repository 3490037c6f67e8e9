/* dict.h -- A Dict maps byte strings to byte strings, and keeps them in insertion order. It stores hashes, sets and the
 * members of sorted sets.
 *
 * It consists of an array of entries and an open-addressed index. A removed entry leaves a gap, and the array is
 * compacted, in order, when a third of it is gaps. */
#ifndef STORE_DICT_H
#define STORE_DICT_H

#include "sim/base/resp/resp.h"
#include "sim/store/hash_order.h"
#include "sim/store/value.h"

typedef struct DictEntry {
    Blob field;
    Blob value;
    union {
        double score; /* the member's score, if the Dict stores a sorted set */
        /* For a hash field: its expiry in Unix milliseconds, or 0 for none. Change it only with dict_set_expiry. */
        uint64_t expire_ms;
    };
    uint64_t hash;
    bool used;
} DictEntry;

/* The largest sizes that a hash, set or sorted set has had. They decide its encoding, as Redis never converts back. */
typedef struct DictHistory {
    uint32_t most;    /* the largest number of entries that the Dict has ever had */
    uint32_t longest; /* the longest field or value, in bytes */
    bool texts;       /* some field was not an integer */
    bool expiries;    /* some field had an expiry */
    uint8_t width;    /* bytes that the widest integer needs: 2, 4 or 8 */
} DictHistory;

Dict *dict_create(Mem *mem);
void dict_destroy(Dict *dict, Mem *mem);
uint32_t dict_count(const Dict *dict);
/* Returns the entry of this field, or NULL. The pointer is valid until the next change. */
DictEntry *dict_find(const Dict *dict, Slice field);
/* Returns the entry of this field. If the field is new, creates it with an empty value and sets *added. */
DictEntry *dict_need(Dict *dict, Slice field, bool *added, Mem *mem);
void dict_set_value(Dict *dict, DictEntry *entry, Slice value, Mem *mem);
bool dict_remove(Dict *dict, Slice field, Mem *mem);
/* Iterates in insertion order: start with *at = 0; returns NULL at the end. The Dict must not change meanwhile. */
const DictEntry *dict_next(const Dict *dict, uint32_t *at);
const DictEntry *dict_at(const Dict *dict, uint32_t index); /* by insertion order, from 0 */
uint64_t dict_bytes(const Dict *dict); /* the total size of fields and values */
const DictHistory *dict_history(const Dict *dict);
/* Gives a copy the largest sizes that its original ever had, and so the same encoding. Call it before filling it. */
void dict_set_history(Dict *dict, DictHistory history);
/* The fields in the order of a real server's hash table. */
const HashOrder *dict_order(Dict *dict, const ValueLimits *limits, Mem *mem);
uint64_t dict_field_bytes(const Dict *dict);
/* Returns the bytes that the fields and the non-empty values would take in a listpack. */
uint64_t dict_packed_bytes(const Dict *dict);

/* --- hash fields that expire --- */

static inline bool dict_entry_is_expired(const DictEntry *entry, uint64_t now_ms)
{
    return entry->expire_ms != 0 && entry->expire_ms < now_ms;
}
void dict_set_expiry(Dict *dict, DictEntry *entry, uint64_t expire_ms);
void dict_note_expiries(Dict *dict); /* makes the hash's encoding one that supports field expiry */
uint32_t dict_expiring_count(const Dict *dict);
/* Returns a lower bound of the fields' expiry times, or UINT64_MAX if no field has an expiry. */
uint64_t dict_due_ms(const Dict *dict);
/* Appends the names of up to `most` expired fields, which the caller must then remove. Returns their number. Each name
 * is valid until its field is removed. */
uint32_t dict_list_expired(Dict *dict, uint64_t now_ms, uint32_t most, Slices *names, Mem *mem);

#endif
