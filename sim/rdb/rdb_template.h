/* rdb_template.h -- Since Redis 8.10, hashes with the same fields can share a template. An RDB file then has the field
 * names once, and only the values for each key. These functions read such a hash as an ordinary one. */
#ifndef RDB_RDB_TEMPLATE_H
#define RDB_RDB_TEMPLATE_H

#include "sim/base/array.h"
#include "sim/rdb/rdb_value.h"

typedef struct RdbTemplate {
    uint64_t id;
    size_t fields_at; /* the offset in the file of the number of fields, which their names follow */
} RdbTemplate;

typedef ARRAY_OF(RdbTemplate) RdbTemplates;

/* Reads the record of a template, and adds it to *templates. */
void rdb_template_read(ByteReader *in, RdbTemplates *templates, Mem *mem);
/* Reads a value of the type RDB_HASH_TEMPLATE_LISTPACK or RDB_HASH_TEMPLATE_ARRAY, and appends it as an RDB_HASH. */
void rdb_template_expand(ByteReader *in, RdbType type, const RdbTemplates *templates,
                         ByteWriter *out, Mem *mem);

#endif
