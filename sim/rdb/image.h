/* image.h -- An image is a whole keyspace serialized in Slotscope's own format. Simulated nodes use it instead of RDB
 * for full synchronization and on their disks, because it is quick to write and read. Its size is close to that of an
 * uncompressed RDB file. Data that leaves the simulator has the format of redis-server (rdb.h). */
#ifndef RDB_IMAGE_H
#define RDB_IMAGE_H

#include "sim/base/bytes.h"
#include "sim/store/keyspace.h"

/* Writes the keys of all databases with their expiries, and the function libraries. */
void image_save(const Keyspace *keys, ByteWriter *out);
uint64_t image_count(Slice bytes); /* the number of keys in a serialized keyspace */
/* Replaces the contents of `keys` with what image_save wrote. On invalid bytes, returns false and empties `keys`. */
bool image_load(Keyspace *keys, Slice bytes, Mem *mem);
/* Adds to `names` the keys of these slots that image_save wrote, with their expiries but without their values. */
void image_list_keys(Keyspace *names, Slice bytes, const uint64_t *slots);

#endif
