/* xgroup.h -- consumer groups of a stream: who was given which entries, and has not acknowledged them.
 *
 * Groups and consumers lie in the order of their names, pending entries in that of their IDs. */
#ifndef STORE_XGROUP_H
#define STORE_XGROUP_H

#include "sim/store/types/xstream.h"

#define XGROUP_READ_UNKNOWN (-1)

typedef struct XConsumer {
    uint32_t number; /* from 1: pending entries name it */
    uint32_t pending;
    uint64_t seen_ms;
    int64_t active_ms; /* when it last got an entry; -1: never; 0: Redis 7.0 has not recorded it */
    Blob name;
} XConsumer;

static inline int64_t xconsumer_active_ms(const XConsumer *consumer)
{
    return consumer->active_ms != 0 ? consumer->active_ms : (int64_t)consumer->seen_ms;
}

typedef struct XPending {
    StreamId id;
    uint32_t consumer; /* 0: XCLAIM with FORCE has just made it */
    uint64_t given_ms; /* Unix ms */
    uint64_t times;    /* it was given */
} XPending;

struct XGroup {
    Blob name;
    StreamId last; /* the last entry that was given to anybody */
    int64_t read;  /* how many of all that ever were, or XGROUP_READ_UNKNOWN */
    uint32_t numbers;
    ARRAY_OF(XConsumer) consumers;
    ARRAY_OF(XPending) pending;
};

XGroup *xgroup_find(const XGroups *groups, Slice name);              /* NULL */
XGroup *xgroup_add(XGroups *groups, Slice name, Mem *mem);           /* NULL: there is one */
void xgroup_remove(XGroups *groups, XGroup *group, Mem *mem);        /* those behind it move */
XConsumer *xgroup_consumer(XGroup *group, Slice name);               /* NULL */
XConsumer *xgroup_add_consumer(XGroup *group, Slice name, Mem *mem); /* others may move */
/* Its pending entries go with it. */
void xgroup_remove_consumer(XGroup *group, XConsumer *consumer, Mem *mem);

/* The first pending entry with this ID or a higher one. */
uint32_t xgroup_seek(const XGroup *group, StreamId id);
XPending *xgroup_pending(const XGroup *group, StreamId id); /* NULL */
XPending *xgroup_need_pending(XGroup *group, StreamId id,
                              Mem *mem); /* made with no consumer, given once */
void xgroup_give(XGroup *group, XPending *pending, XConsumer *consumer);
void xgroup_remove_pending(XGroup *group, XPending *pending);
const XConsumer *xgroup_owner(const XGroup *group, const XPending *pending);

void xgroups_free(XGroups *groups, Mem *mem);
void xgroups_write(const XGroups *groups, ByteWriter *out);
void xgroups_read(ByteReader *in, XGroups *groups, Mem *mem);

#endif
