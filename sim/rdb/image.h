/* image.h -- a whole keyspace as bytes, in a form of our own: what a full synchronisation between nodes and their disks
 * carry. It is quick to write and to read, and its sizes are near those of an RDB without compression.
 *
 * What leaves the simulator has the form of redis-server: rdb.h. */
#ifndef RDB_IMAGE_H
#define RDB_IMAGE_H

#include "sim/base/bytes.h"
#include "sim/store/keyspace.h"

/* The keys of all databases with their expiries, and the libraries of functions. */
void image_save(const Keyspace *keys, ByteWriter *out);
uint64_t image_count(Slice bytes); /* keys in them */
/* Replaces the contents of `keys`; false (and empty keys) for bytes that are none. */
bool image_load(Keyspace *keys, Slice bytes, Mem *mem);

#endif
