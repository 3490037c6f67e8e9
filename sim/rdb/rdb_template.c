/* rdb_template.c -- see rdb_template.h. */
#include "sim/rdb/rdb_template.h"

#include "sim/rdb/packed.h"

void rdb_template_read(ByteReader *in, RdbTemplates *templates, Mem *mem)
{
    Text name = {.mem = mem};
    RdbTemplate added = {.id = rdb_get_length(in)};
    added.fields_at = in->at;
    for (uint64_t count = rdb_get_count(in); count > 0 && !in->failed; count--)
        rdb_get_string(in, &name);
    if (!in->failed) array_push(mem, templates, added);
    text_deinit(&name);
}

static const RdbTemplate *find(const RdbTemplates *templates, uint64_t id)
{
    for (uint32_t i = 0; i < templates->count; i++) {
        if (templates->items[i].id == id) return &templates->items[i];
    }
    return nullptr;
}

void rdb_template_expand(ByteReader *in, RdbType type, const RdbTemplates *templates,
                         ByteWriter *out, Mem *mem)
{
    Text name = {.mem = mem}, values = {.mem = mem};
    Packed packed = {0};
    int64_t id = -1;
    bool is_packed = type == RDB_HASH_TEMPLATE_LISTPACK;
    if (is_packed) {
        packed = packed_open(PACKED_LISTPACK, rdb_get_string(in, &values));
        in->failed |= !packed_next_integer(&packed, &id);
    }
    const RdbTemplate *found = find(templates, is_packed ? (uint64_t)id : rdb_get_length(in));
    ByteReader fields = {.bytes = in->bytes, .size = in->size, .at = found ? found->fields_at : 0};
    uint64_t count = found ? rdb_get_count(&fields) : 0;
    in->failed |= !found;
    rdb_put_length(out, count);
    for (; count > 0 && !in->failed; count--) {
        Slice value = {0};
        if (is_packed) in->failed = !packed_next(&packed, &value);
        else value = rdb_get_string(in, &values);
        rdb_put_string(out, rdb_get_string(&fields, &name));
        rdb_put_string(out, value);
    }
    text_deinit(&name);
    text_deinit(&values);
}
