/* xgroup.h -- This module keeps the consumer groups of a stream, and their pending entries: those that were delivered
 * to a consumer but not yet acknowledged. Groups and consumers are sorted by name, and pending entries by ID. */
#ifndef STORE_XGROUP_H
#define STORE_XGROUP_H

#include "sim/store/types/rank_tree.h"
#include "sim/store/types/xstream.h"

#define XGROUP_READ_UNKNOWN (-1)

typedef struct XConsumer {
    uint32_t number; /* counts from 1; pending entries refer to their consumer by this number */
    uint32_t pending;
    uint64_t seen_ms;
    /* When this consumer was last given an entry; -1 if never. Always 0 in Redis 7.0, which does not record it. */
    int64_t active_ms;
    Blob name;
} XConsumer;

static inline int64_t xconsumer_active_ms(const XConsumer *consumer)
{
    return consumer->active_ms != 0 ? consumer->active_ms : (int64_t)consumer->seen_ms;
}

typedef struct XPending {
    StreamId id;
    /* The number of the consumer that owns this pending entry; 0 while XCLAIM FORCE is creating the entry. */
    uint32_t consumer;
    uint64_t given_ms; /* the time of the last delivery, in Unix ms */
    uint64_t times;    /* the delivery count */
} XPending;

struct XGroup {
    Blob name;
    StreamId last; /* the last ID that was delivered to any consumer */
    int64_t read;  /* the entries-read counter, or XGROUP_READ_UNKNOWN */
    uint32_t numbers;
    ARRAY_OF(XConsumer) consumers;
    RankTree pending; /* of XPending */
};

static inline XPending *xgroup_pending_at(const XGroup *group, uint32_t index)
{
    return rank_tree_at(&group->pending, index);
}

XGroup *xgroup_find(const XGroups *groups, Slice name);    /* NULL if there is no such group */
XGroup *xgroup_add(XGroups *groups, Slice name, Mem *mem); /* NULL if the name is taken */
/* Removes a group. This invalidates pointers to later groups. */
void xgroup_remove(XGroups *groups, XGroup *group, Mem *mem);
XConsumer *xgroup_consumer(XGroup *group, Slice name); /* NULL if there is no such consumer */
/* Adds a new consumer. This may move the other consumers in memory. */
XConsumer *xgroup_add_consumer(XGroup *group, Slice name, Mem *mem);
/* Removes a consumer together with its pending entries. */
void xgroup_remove_consumer(XGroup *group, XConsumer *consumer, Mem *mem);

/* Returns the index of the first pending entry whose ID is at least `id`. */
uint32_t xgroup_seek(const XGroup *group, StreamId id);
XPending *xgroup_pending(const XGroup *group, StreamId id); /* NULL if the entry is not pending */
/* Returns the pending entry with this ID. A new one has no consumer, and a delivery count of 1. */
XPending *xgroup_need_pending(XGroup *group, StreamId id, Mem *mem);
void xgroup_give(XGroup *group, XPending *pending, XConsumer *consumer);
void xgroup_remove_pending(XGroup *group, const XPending *pending, Mem *mem);
const XConsumer *xgroup_owner(const XGroup *group, const XPending *pending);

void xgroups_free(XGroups *groups, Mem *mem);
void xgroups_write(const XGroups *groups, ByteWriter *out);
void xgroups_read(ByteReader *in, XGroups *groups, Mem *mem);

#endif
