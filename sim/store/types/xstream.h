/* xstream.h -- a stream: entries in the order of their IDs, each with its fields and values.
 *
 * As in Redis, entries lie in nodes of up to 100 entries or 4096 bytes, since trimming with '~' removes whole
 * nodes only. An entry that is taken out still counts in its node, until the node has no others. A stream without
 * entries is still a key. */
#ifndef STORE_XSTREAM_H
#define STORE_XSTREAM_H

#include "sim/base/bytes.h"
#include "sim/store/value.h"

#define XSTREAM_NODE_ENTRIES 100  /* stream-node-max-entries */
#define XSTREAM_NODE_BYTES   4096 /* stream-node-max-bytes */

typedef struct StreamId {
    uint64_t ms, seq;
} StreamId;

#define XSTREAM_ID_MAX ((StreamId){UINT64_MAX, UINT64_MAX})

typedef struct StreamEntry {
    StreamId id;
    Blob packed;    /* its words: see xstream_word */
    uint32_t words; /* fields and values in turn */
} StreamEntry;

/* A place between entries; begins with xstream_seek. */
typedef struct StreamPlace {
    uint32_t node, entry;
} StreamPlace;

int xstream_id_compare(StreamId a, StreamId b);
/* The next ID and the one before; false, and *id unchanged, when there is none. */
bool xstream_id_next(StreamId *id);
bool xstream_id_previous(StreamId *id);

void xstream_id_write(StreamId id, ByteWriter *out);
StreamId xstream_id_read(ByteReader *in);

Stream *xstream_create(Mem *mem);
void xstream_destroy(Stream *stream, Mem *mem);
Stream *xstream_copy(const Stream *stream, Mem *mem);
bool xstream_equal(const Stream *a, const Stream *b);
uint32_t xstream_count(const Stream *stream);
uint64_t xstream_bytes(const Stream *stream);  /* of the listpacks */
uint64_t xstream_memory(const Stream *stream); /* with what is pending */

/* What it remembers beside its entries. */
typedef struct StreamHistory {
    StreamId last;        /* the highest ID that ever was */
    StreamId max_deleted; /* the highest that XDEL took out */
    uint64_t added;       /* entries that ever were */
} StreamHistory;

StreamHistory *xstream_history(Stream *stream);

typedef struct XGroup XGroup; /* xgroup.h */
typedef ARRAY_OF(XGroup) XGroups;
XGroups *xstream_groups(Stream *stream);

/* The first and the last entry; NULL when there are none. */
const StreamEntry *xstream_first(const Stream *stream);
const StreamEntry *xstream_last(const Stream *stream);

/* XDEL took out an entry with this ID or a higher one, behind the first that is left. */
bool xstream_has_gap(const Stream *stream, StreamId from);
/* How many entries ever were up to this ID, where that can be told; else -1. */
int64_t xstream_ordinal(const Stream *stream, StreamId id);

/* Before the first entry with this ID or a higher one. */
StreamPlace xstream_seek(const Stream *stream, StreamId id);
/* The entry behind the place, or before it, and the place moves over it; NULL: there is none. */
const StreamEntry *xstream_next(const Stream *stream, StreamPlace *place);
const StreamEntry *xstream_previous(const Stream *stream, StreamPlace *place);
/* The word at *at, which begins with 0 and moves to the next. */
Slice xstream_word(const StreamEntry *entry, uint32_t *at);

/* Appends an entry; its ID is higher than history.last. */
void xstream_add(Stream *stream, StreamId id, const Slice *words, uint32_t count, Mem *mem);
bool xstream_remove(Stream *stream, StreamId id, Mem *mem); /* false: no such entry */

/* What is to go: the oldest entries, until `count` are left, or those before `id`. */
typedef struct StreamTrim {
    bool by_id;
    uint64_t count;
    StreamId id;
    bool whole_nodes; /* '~' */
    uint64_t limit;   /* entries at most; 0: all */
} StreamTrim;
uint32_t xstream_trim(Stream *stream, const StreamTrim *trim, Mem *mem); /* how many went */
/* The ID with which the first node begins, whose entry may be gone; 0-0 when there is none. */
StreamId xstream_start(const Stream *stream);

/* The nodes, and those of the radix tree in which a real server keeps them. */
uint32_t xstream_nodes(const Stream *stream);
uint32_t xstream_tree_nodes(const Stream *stream);

void xstream_write(const Stream *stream, ByteWriter *out);
/* Sets in->failed for bytes that are no stream; the caller destroys what is returned anyway. */
Stream *xstream_read(ByteReader *in, Mem *mem);

#endif
