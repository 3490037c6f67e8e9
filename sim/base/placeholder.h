/* placeholder.h -- A placeholder is a short string value that represents large values, or many keys, without their
 * bytes. With placeholders, a cluster of any size fits into the simulator (docs/reference/fidelity.md).
 *
 * Its text states what it represents, as in "<placeholder keys=3663 memory=1966080>". So it needs no special treatment
 * in DUMP, replication or files. The code that counts memory, bytes or time adds what the text states. */
#ifndef BASE_PLACEHOLDER_H
#define BASE_PLACEHOLDER_H

#include "sim/base/array.h"
#include "sim/base/slice.h"
#include "sim/base/text/text.h"

#define PLACEHOLDER_KEYS_MAX   (UINT64_C(1) << 32) /* the most real keys of one node */
#define PLACEHOLDER_MEMORY_MAX (UINT64_C(1) << 42) /* the most bytes that they can take */
#define PLACEHOLDER_MEMORY_MIN 32                  /* the fewest bytes that one key can take */

/* The size of a real node's data. */
typedef struct DataSize {
    uint64_t keys, expiring; /* all keys, and those with an expiry */
    uint64_t memory;         /* their part of used_memory */
    uint64_t overhead;       /* the rest of used_memory; 0 if unknown */
    uint64_t unmeasured; /* the part of `memory` that a measurement of the slots has not found */
} DataSize;

/* Keys of equal size that are spread evenly over the slots that a node has in a range. Ranges may overlap. */
typedef struct DataRange {
    uint16_t first, last;
    uint64_t keys, memory;
} DataRange;
typedef ARRAY_OF(DataRange) DataRanges;

/* What one or more placeholders represent. All fields are 0 if there is none. */
typedef struct Represented {
    uint64_t keys;
    uint64_t more_keys;  /* the keys beyond the placeholders themselves */
    uint64_t memory;     /* their part of used_memory */
    uint64_t bytes;      /* their size in a file or on the network */
    uint64_t mean_bytes; /* that size for one real key of each placeholder */
} Represented;

void placeholder_append(uint64_t keys, uint64_t memory, Text *out);
Represented placeholder_read(Slice value);
/* Adds up the placeholders within serialized data, such as a snapshot or commands in RESP. */
Represented placeholder_sum(Slice bytes);

/* Appends the size as a Lua table, for the option `keys` of a cluster. */
void placeholder_append_option(const DataSize *size, const DataRanges *ranges, Text *out);

bool placeholder_is_model(uint64_t total);
/* Returns whether a cluster of `total` keys is a scale model, and if so appends a phrase that explains it. */
bool placeholder_describe_model(uint64_t total, Text *out);
/* Returns the number of placeholders for a node with `keys` of the cluster's `total` keys. */
uint32_t placeholder_count(uint64_t keys, uint64_t total);
/* The same for a range of a node that would have `count` placeholders in all. */
uint32_t placeholder_range_count(const DataRange *range, const DataSize *size, uint32_t count);

#endif
