/* xgroup.c -- see xgroup.h (redis-server 7.0: streamCG, streamConsumer and streamNACK in stream.h). */
#include "sim/store/types/xgroup.h"

#include "sim/base/assert.h"

/* --- groups --- */

static uint32_t place_of_group(const XGroups *groups, Slice name)
{
    uint32_t at = 0;
    array_search(at, 0, groups->count, slice_compare(blob_slice(groups->items[at].name), name) < 0);
    return at;
}

XGroup *xgroup_find(const XGroups *groups, Slice name)
{
    uint32_t at = place_of_group(groups, name);
    bool found = at < groups->count && slice_equal(blob_slice(groups->items[at].name), name);
    return found ? &groups->items[at] : NULL;
}

XGroup *xgroup_add(XGroups *groups, Slice name, Mem *mem)
{
    uint32_t at = place_of_group(groups, name);
    if (xgroup_find(groups, name)) return NULL;
    array_push(mem, groups, (XGroup){0});
    for (uint32_t i = groups->count - 1; i > at; i--) groups->items[i] = groups->items[i - 1];
    groups->items[at] = (XGroup){.name = blob_copy(mem, name), .read = XGROUP_READ_UNKNOWN};
    return &groups->items[at];
}

static void free_group(XGroup *group, Mem *mem)
{
    for (uint32_t i = 0; i < group->consumers.count; i++)
        blob_free(mem, &group->consumers.items[i].name);
    array_deinit(mem, &group->consumers);
    rank_tree_deinit(&group->pending, mem);
    blob_free(mem, &group->name);
}

void xgroup_remove(XGroups *groups, XGroup *group, Mem *mem)
{
    free_group(group, mem);
    array_remove(groups, (uint32_t)(group - groups->items));
}

void xgroups_free(XGroups *groups, Mem *mem)
{
    for (uint32_t i = 0; i < groups->count; i++) free_group(&groups->items[i], mem);
    array_deinit(mem, groups);
}

/* --- consumers --- */

static uint32_t place_of_consumer(const XGroup *group, Slice name)
{
    uint32_t at = 0;
    array_search(at, 0, group->consumers.count,
                 slice_compare(blob_slice(group->consumers.items[at].name), name) < 0);
    return at;
}

XConsumer *xgroup_consumer(XGroup *group, Slice name)
{
    uint32_t at = place_of_consumer(group, name);
    if (at == group->consumers.count) return NULL;
    return slice_equal(blob_slice(group->consumers.items[at].name), name)
               ? &group->consumers.items[at]
               : NULL;
}

XConsumer *xgroup_add_consumer(XGroup *group, Slice name, Mem *mem)
{
    uint32_t at = place_of_consumer(group, name);
    SIM_ASSERT(!xgroup_consumer(group, name));
    array_push(mem, &group->consumers, (XConsumer){0});
    for (uint32_t i = group->consumers.count - 1; i > at; i--)
        group->consumers.items[i] = group->consumers.items[i - 1];
    group->consumers.items[at] =
        (XConsumer){.number = ++group->numbers, .name = blob_copy(mem, name)};
    return &group->consumers.items[at];
}

void xgroup_remove_consumer(XGroup *group, XConsumer *consumer, Mem *mem)
{
    for (uint32_t i = group->pending.count; i-- > 0;) {
        if (xgroup_pending_at(group, i)->consumer == consumer->number)
            rank_tree_remove(&group->pending, i, mem);
    }
    blob_free(mem, &consumer->name);
    array_remove(&group->consumers, (uint32_t)(consumer - group->consumers.items));
}

/* --- pending entries --- */

static bool is_pending_before(const void *pending, const void *id)
{
    return xstream_id_compare(((const XPending *)pending)->id, *(const StreamId *)id) < 0;
}

uint32_t xgroup_seek(const XGroup *group, StreamId id)
{
    return rank_tree_search(&group->pending, is_pending_before, &id);
}

XPending *xgroup_pending(const XGroup *group, StreamId id)
{
    uint32_t at = xgroup_seek(group, id);
    if (at == group->pending.count) return NULL;
    XPending *pending = xgroup_pending_at(group, at);
    return xstream_id_compare(pending->id, id) == 0 ? pending : NULL;
}

XPending *xgroup_need_pending(XGroup *group, StreamId id, Mem *mem)
{
    XPending *found = xgroup_pending(group, id);
    if (found) return found;
    XPending added = {.id = id, .times = 1};
    return rank_tree_insert(&group->pending, xgroup_seek(group, id), &added, sizeof(added), mem);
}

static XConsumer *by_number(const XGroup *group, uint32_t number)
{
    for (uint32_t i = 0; i < group->consumers.count; i++)
        if (group->consumers.items[i].number == number) return &group->consumers.items[i];
    return NULL;
}

const XConsumer *xgroup_owner(const XGroup *group, const XPending *pending)
{
    const XConsumer *owner = by_number(group, pending->consumer);
    SIM_ASSERT(owner);
    return owner;
}

void xgroup_give(XGroup *group, XPending *pending, XConsumer *consumer)
{
    XConsumer *before = by_number(group, pending->consumer);
    if (before) before->pending--;
    consumer->pending++;
    pending->consumer = consumer->number;
}

void xgroup_remove_pending(XGroup *group, const XPending *pending, Mem *mem)
{
    XConsumer *owner = by_number(group, pending->consumer);
    if (owner) owner->pending--;
    rank_tree_remove(&group->pending, xgroup_seek(group, pending->id), mem);
}

/* --- copies --- */

/* A bit in the time at which a consumer was seen: its active time follows. Images of Redis 7.0 have none. */
#define HAS_ACTIVE_TIME (UINT64_C(1) << 63)

void xgroups_write(const XGroups *groups, ByteWriter *out)
{
    bytes_put_varint(out, groups->count);
    for (uint32_t i = 0; i < groups->count; i++) {
        const XGroup *group = &groups->items[i];
        bytes_put_text(out, group->name.chars, group->name.size);
        xstream_id_write(group->last, out);
        bytes_put_varint(out, (uint64_t)(group->read + 1));
        bytes_put_varint(out, group->consumers.count);
        for (uint32_t k = 0; k < group->consumers.count; k++) {
            const XConsumer *consumer = &group->consumers.items[k];
            bytes_put_text(out, consumer->name.chars, consumer->name.size);
            uint64_t seen_ms = consumer->seen_ms & ~HAS_ACTIVE_TIME;
            bytes_put_varint(out, seen_ms | (consumer->active_ms != 0 ? HAS_ACTIVE_TIME : 0));
            if (consumer->active_ms != 0) bytes_put_varint(out, (uint64_t)consumer->active_ms);
        }
        bytes_put_varint(out, group->pending.count);
        for (uint32_t k = 0; k < group->pending.count; k++) {
            const XPending *pending = xgroup_pending_at(group, k);
            xstream_id_write(pending->id, out);
            bytes_put_varint(out,
                             (uint64_t)(xgroup_owner(group, pending) - group->consumers.items));
            bytes_put_varint(out, pending->given_ms);
            bytes_put_varint(out, pending->times);
        }
    }
}

static Slice get_name(ByteReader *in)
{
    Slice name;
    name.chars = bytes_get_text(in, &name.size);
    return name;
}

/* Consumers are numbered anew, in the order of their names; a name twice is refused. */
static void read_group(ByteReader *in, XGroup *group, Mem *mem)
{
    group->last = xstream_id_read(in);
    group->read = (int64_t)bytes_get_varint(in) - 1;
    for (uint64_t count = bytes_get_varint(in); count > 0 && !in->failed; count--) {
        Slice name = get_name(in);
        uint64_t seen_ms = bytes_get_varint(in);
        int64_t active_ms = seen_ms & HAS_ACTIVE_TIME ? (int64_t)bytes_get_varint(in) : 0;
        if (xgroup_consumer(group, name)) in->failed = true;
        if (in->failed) return;
        XConsumer *consumer = xgroup_add_consumer(group, name, mem);
        consumer->seen_ms = seen_ms & ~HAS_ACTIVE_TIME;
        consumer->active_ms = active_ms;
    }
    for (uint64_t count = bytes_get_varint(in); count > 0 && !in->failed; count--) {
        StreamId id = xstream_id_read(in);
        uint64_t owner = bytes_get_varint(in), given_ms = bytes_get_varint(in),
                 times = bytes_get_varint(in);
        if (owner >= group->consumers.count || xgroup_pending(group, id)) in->failed = true;
        if (in->failed) return;
        XPending *pending = xgroup_need_pending(group, id, mem);
        xgroup_give(group, pending, &group->consumers.items[owner]);
        pending->given_ms = given_ms;
        pending->times = times;
    }
}

void xgroups_read(ByteReader *in, XGroups *groups, Mem *mem)
{
    for (uint64_t count = bytes_get_varint(in); count > 0 && !in->failed; count--) {
        Slice name = get_name(in);
        XGroup *group = in->failed ? NULL : xgroup_add(groups, name, mem);
        if (group) read_group(in, group, mem);
        else in->failed = true;
    }
}
