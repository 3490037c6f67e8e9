/* xstream.h -- A Stream stores the value of a Redis stream: entries in ID order, each with its fields and values.
 *
 * As in Redis, entries are grouped in nodes of up to 100 entries or 4096 bytes, because trimming with '~' removes only
 * whole nodes. A deleted entry still counts towards its node's size until the node is empty. A stream without entries
 * still exists as a key. */
#ifndef STORE_XSTREAM_H
#define STORE_XSTREAM_H

#include "sim/base/bytes.h"
#include "sim/store/value.h"

#define XSTREAM_NODE_ENTRIES 100  /* the default of stream-node-max-entries */
#define XSTREAM_NODE_BYTES   4096 /* the default of stream-node-max-bytes */

typedef struct StreamId {
    uint64_t ms, seq;
} StreamId;

#define XSTREAM_ID_MAX ((StreamId){UINT64_MAX, UINT64_MAX})

typedef struct StreamEntry {
    StreamId id;
    Blob packed;    /* the fields and values; read them with xstream_word */
    uint32_t words; /* the number of fields plus values, which alternate */
} StreamEntry;

/* An iterator position between two entries of a stream. */
typedef struct StreamPlace {
    uint32_t node, entry;
} StreamPlace;

int xstream_id_compare(StreamId a, StreamId b);
/* These increment and decrement an ID. At the end of the range they return false and leave *id unchanged. */
bool xstream_id_next(StreamId *id);
bool xstream_id_previous(StreamId *id);

void xstream_id_write(StreamId id, ByteWriter *out);
StreamId xstream_id_read(ByteReader *in);

Stream *xstream_create(Mem *mem);
void xstream_destroy(Stream *stream, Mem *mem);
Stream *xstream_copy(const Stream *stream, Mem *mem);
bool xstream_equal(const Stream *a, const Stream *b);
uint32_t xstream_count(const Stream *stream);
uint64_t xstream_bytes(const Stream *stream);  /* the size of the listpacks in a real server */
uint64_t xstream_memory(const Stream *stream); /* bytes of entries and pending-entry lists */

/* The metadata of a stream that outlasts its entries. */
typedef struct StreamHistory {
    StreamId last;        /* the highest ID ever added */
    StreamId max_deleted; /* the highest ID that XDEL has deleted */
    uint64_t added;       /* the number of entries ever added */
} StreamHistory;

StreamHistory *xstream_history(Stream *stream);

typedef struct XGroup XGroup; /* a consumer group */
typedef ARRAY_OF(XGroup) XGroups;
XGroups *xstream_groups(Stream *stream);

/* The first and the last entry; NULL when there are none. */
const StreamEntry *xstream_first(const Stream *stream);
const StreamEntry *xstream_last(const Stream *stream);

/* Has XDEL left a gap at or after the ID `from`? Deletions before the stream's first entry do not count. */
bool xstream_has_gap(const Stream *stream, StreamId from);
/* Returns the number of entries ever added up to and including this ID, or -1 if that cannot be determined. */
int64_t xstream_ordinal(const Stream *stream, StreamId id);

/* Returns the position before the first entry whose ID is at least `id`. */
StreamPlace xstream_seek(const Stream *stream, StreamId id);
/* These return the entry after, or before, *place and move *place past it. They return NULL at the end. */
const StreamEntry *xstream_next(const Stream *stream, StreamPlace *place);
const StreamEntry *xstream_previous(const Stream *stream, StreamPlace *place);
/* Returns the entry's next field or value, and advances *at. Start with *at = 0. */
Slice xstream_word(const StreamEntry *entry, uint32_t *at);

/* Appends an entry. Its ID must be higher than history.last. */
void xstream_add(Stream *stream, StreamId id, const Slice *words, uint32_t count, Mem *mem);
bool xstream_remove(Stream *stream, StreamId id, Mem *mem); /* false if there is no such entry */

/* The options of XTRIM, which removes the oldest entries until `count` are left, or with `by_id`, those before `id`. */
typedef struct StreamTrim {
    bool by_id;
    uint64_t count;
    StreamId id;
    bool whole_nodes; /* the option '~' of XTRIM: remove only whole listpack nodes */
    uint64_t limit;   /* the most entries to remove; 0 means no limit */
} StreamTrim;
/* Trims the stream, and returns the number of entries removed. */
uint32_t xstream_trim(Stream *stream, const StreamTrim *trim, Mem *mem);
/* Returns the ID with which the first listpack node began, even if that entry was deleted; 0-0 without nodes. */
StreamId xstream_start(const Stream *stream);

/* These count the listpack nodes, and the nodes of the radix tree in which a real server would keep them. */
uint32_t xstream_nodes(const Stream *stream);
uint32_t xstream_tree_nodes(const Stream *stream);

void xstream_write(const Stream *stream, ByteWriter *out);
/* Deserializes a stream. Sets in->failed on invalid input; the caller must still destroy the result. */
Stream *xstream_read(ByteReader *in, Mem *mem);

#endif
